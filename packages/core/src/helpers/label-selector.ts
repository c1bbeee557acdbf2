/** Label selectors as objects hold them: what they match, and their text for a request. */

import type { LabelSelector } from "../kinds/index.ts";
import type { DeepReadonly } from "../object.ts";

type Labels = Readonly<Record<string, string>>;

/** Tells whether a set of labels is selected. */
export type LabelMatcher = (labels: Labels) => boolean;

/** One of `matchExpressions`. The operator is any text: not every schema limits it to the four that exist. */
export interface LabelRequirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

interface Selector {
  readonly matchLabels?: Labels;
  readonly matchExpressions?: readonly LabelRequirement[];
}

/** The predicate of a selector. An empty selector matches everything, one with an unknown operator nothing. */
export function labelMatcher({ matchLabels = {}, matchExpressions = [] }: Selector): LabelMatcher {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({
    key,
    operator: "In",
    values: [value],
  }));
  const all = [...equalities, ...matchExpressions].map(requirementMatcher);
  return (labels) => all.every((matches) => matches(labels));
}

function requirementMatcher({ key, operator, values }: LabelRequirement): LabelMatcher {
  const listed = new Set(values);
  // `constructor` is a valid key, which every object inherits.
  const exists: LabelMatcher = (labels) => Object.hasOwn(labels, key);
  const isListed: LabelMatcher = (labels) => listed.has(labels[key]!);
  switch (operator) {
    case "In":
      return isListed;
    case "NotIn":
      return (labels) => !isListed(labels);
    case "Exists":
      return exists;
    case "DoesNotExist":
      return (labels) => !exists(labels);
    default:
      return () => false;
  }
}

/** A selector in the text form of the API's `labelSelector` parameter. */
export function selectorText(selector: DeepReadonly<LabelSelector> | undefined): string {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  const labels = Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`);
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === "Exists") return key;
    if (operator === "DoesNotExist") return `!${key}`;
    return `${key} ${operator === "In" ? "in" : "notin"} (${values.join(",")})`;
  });
  return [...labels, ...expressions].join(",");
}
