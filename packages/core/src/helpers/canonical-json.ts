/** Canonical JSON: the same text for the same value, whatever the order of keys. */

const SURROGATE = /[\ud800-\udfff]/;

/** Order of two texts by their UTF-8 bytes: JavaScript's own compares UTF-16 units, which differs above U+FFFF. */
export function compareBytes(a: string, b: string): number {
  if (a === b) return 0;
  if (SURROGATE.test(a) || SURROGATE.test(b)) return Buffer.compare(Buffer.from(a), Buffer.from(b));
  return a < b ? -1 : 1;
}

/**
 * Keys sorted by their UTF-8 bytes, no white space, no HTML escapes, integers without exponent; an `undefined` member is
 * absent. Revisions of running pods are hashes of this text: it must never change. For values whose depth is bounded, as
 * that of cached and admitted objects is.
 */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => canonicalJson(item)).join(",")}]`;
  if (typeof value === "number") return numberText(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  const members = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .sort(([a], [b]) => compareBytes(a, b));
  return `{${members.map(([key, member]) => `${JSON.stringify(key)}:${canonicalJson(member)}`).join(",")}}`;
}

function numberText(value: number): string {
  return Number.isInteger(value) ? BigInt(value).toString() : JSON.stringify(value);
}

/** Size of a value in bytes of its compact JSON. */
export function jsonBytes(value: unknown): number {
  return Buffer.byteLength(canonicalJson(value), "utf8");
}
