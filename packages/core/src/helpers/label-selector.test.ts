import { expect, it } from "vitest";
import type { LabelSelector } from "../kinds/index.ts";
import { labelMatcher, selectorText } from "./label-selector.ts";

it("NACOS-922 writes a selector as the API takes it", () => {
  expect(selectorText({ matchLabels: { app: "demo", "a.io/b": "c" } })).toBe("app=demo,a.io/b=c");
  const expressions: LabelSelector = {
    matchExpressions: [
      { key: "a", operator: "In", values: ["x", "y"] },
      { key: "b", operator: "NotIn", values: ["z"] },
      { key: "c", operator: "Exists" },
      { key: "d", operator: "DoesNotExist" },
    ],
  };
  expect(selectorText(expressions)).toBe("a in (x,y),b notin (z),c,!d");
  expect(selectorText(undefined)).toBe("");
});

it.each([
  ["In", [true, false, false]],
  ["NotIn", [false, true, true]],
  ["Exists", [true, true, false]],
  ["DoesNotExist", [false, false, true]],
  ["Gt", [false, false, false]],
])(
  "CORE-179 %s goes by the labels that an object has, whatever their keys are called",
  (operator, expected) => {
    for (const key of ["team", "constructor"]) {
      const matches = labelMatcher({ matchExpressions: [{ key, operator, values: ["a"] }] });
      expect([{ [key]: "a" }, { [key]: "" }, {}].map(matches)).toEqual(expected);
    }
  },
);
