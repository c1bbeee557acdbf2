import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createInterner } from "./interner.ts";

describe("interner", () => {
  it("leaves a JSON value equal to what it was", () => {
    const value = JSON.parse(`{"a":["x","x",null,1,{"__proto__":"y","b":""}],"long":"${"z".repeat(90)}"}`);
    const before = JSON.stringify(value);
    expect(JSON.stringify(createInterner().intern(value))).toBe(before);
  });

  it("CORE-180 knows strings of up to 80 characters, each once, and no longer ones", () => {
    const interner = createInterner();
    interner.intern({ a: "same", b: ["same", "same"], c: "x".repeat(80), d: "y".repeat(81) });
    expect(interner.size).toBe(2);
  });

  it("does not fill its table with what is different in every object", () => {
    const interner = createInterner();
    const metadata = { name: "n", uid: "u", resourceVersion: "7", namespace: "shared" };
    interner.intern({ metadata });
    expect(interner.size).toBe(1);
    expect(metadata).toEqual({ name: "n", uid: "u", resourceVersion: "7", namespace: "shared" });
  });

  it("CORE-180 never holds more strings than its table may", () => {
    const interner = createInterner(10);
    let most = 0;
    for (let i = 0; i < 1_000; i++) {
      interner.intern({ unique: `n${i}`, shared: "kept" });
      most = Math.max(most, interner.size);
    }
    expect(most).toBeLessThanOrEqual(10);
    const full = createInterner();
    for (let i = 0; i < 60_000; i++) full.intern([`n${i}`]);
    expect(full.size).toBeLessThanOrEqual(50_000);
    expect(full.size).toBeGreaterThan(20_000);
  });
});

describe("parts of objects", () => {
  /** Few keys and values, so that neighbours are often nearly equal. */
  const { json } = fc.letrec<{ json: unknown }>((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom("a", "b", 0, null, false),
      fc.array(tie("json"), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom("0", "name", "metadata", "length", "__proto__"), tie("json"), {
        maxKeys: 2,
      }),
    ),
  }));
  const partsOf = (value: unknown): unknown[] =>
    typeof value === "object" && value !== null ? [value, ...Object.values(value).flatMap(partsOf)] : [];

  it("CORE-180 are kept once where they equal those of the object before", () => {
    const interner = createInterner();
    const pod = (nodeName: string) =>
      interner.intern({ spec: { nodeName, containers: [{ env: [{ name: "A" }] }] } });
    const [first, second, third] = [pod("n1"), pod("n2"), pod("n2")];
    expect(second.spec.containers).toBe(first.spec.containers);
    expect(third.spec).toBe(second.spec);
    expect([first.spec.nodeName, second.spec.nodeName]).toEqual(["n1", "n2"]);
  });

  it("CORE-180 CORE-131 are shared without changing the text of any object, and never within one", () => {
    fc.assert(
      fc.property(fc.array(json, { minLength: 20 }), (values) => {
        const interner = createInterner();
        const texts = values.map((spec) => JSON.stringify({ spec, status: spec }));
        const kept = texts.map((text) => interner.intern(JSON.parse(text)));
        expect(kept.map((object) => JSON.stringify(object))).toEqual(texts);
        for (const parts of kept.map(partsOf)) expect(new Set(parts).size).toBe(parts.length);
      }),
    );
  });

  it.each([
    ["another order of keys", { a: 1, b: 2 }, { b: 2, a: 1 }],
    ["a key less", { a: 1, b: 2 }, { a: 1 }],
    ["an item less", [1, 2], [1]],
    ["a list for a map", {}, []],
    ["a set that a transform made", new Set([1]), new Set([2])],
  ])("CORE-180 stay apart with %s", (_, one, other) => {
    const interner = createInterner();
    const kept = [one, other].map((spec) => interner.intern({ spec }));
    expect(kept[1]!.spec).toBe(other);
  });
});
