/** Makes equal strings and equal parts of cached objects share memory. */
import type { JsonMap } from "../../kinds/index.ts";
import { MAX_NESTING, NestingError } from "../../nesting.ts";

/** Longer strings are rarely equal. CORE-180. */
const MAX_LENGTH = 80;
/** Strings known at one time. CORE-180. */
const DEFAULT_CAPACITY = 50_000;
/** Fields of `metadata` that differ in every object: remembering them would cost memory and save none. */
const UNIQUE_FIELDS: ReadonlySet<string> = new Set(["name", "uid", "resourceVersion"]);

export interface Interner {
  /**
   * Replaces, in place, the strings of an object by the first equal ones seen, and each map and list by the one that the
   * object before has at the same path, if that is equal; returns the object. Throws
   * {@link NestingError} for one that is nested too deep to be walked safely, by this or by any later reader.
   */
  intern<T extends object>(object: T): T;
  /** Strings known now. */
  readonly size: number;
}

/**
 * The table has two generations. When the young one is full it becomes the old one, and what nobody asked for since is
 * dropped: names of objects that come and go do not crowd out the strings that all objects share.
 *
 * Maps and lists need no table: lists come in the order of names, so the pods of one workload follow each other. Since a
 * part stays at its path, none occurs twice in one object, and a `structuredClone` can be changed without surprises.
 */
export function createInterner(capacity: number = DEFAULT_CAPACITY): Interner {
  const generation = Math.max(1, Math.floor(capacity / 2));
  let young = new Map<string, string>();
  let old = new Map<string, string>();
  /** Weak: what was deleted, or refused for its size, must not stay in memory for this. */
  let last: WeakRef<object> | undefined;

  const canonical = (text: string): string => {
    const known = young.get(text);
    if (known !== undefined) return known;
    const kept = old.get(text) ?? text;
    if (young.size >= generation) {
      old = young;
      young = new Map();
    }
    young.set(kept, kept);
    return kept;
  };
  /** What to keep in place of `value`: `before` exactly if the two have the same JSON text. */
  const share = (value: unknown, before: unknown, depth: number, except?: ReadonlySet<string>): unknown => {
    if (value === before) return before;
    if (typeof value === "string") return value.length <= MAX_LENGTH ? canonical(value) : value;
    if (typeof value !== "object" || value === null) return value;
    if (depth > MAX_NESTING) throw new NestingError();
    if (!Object.isExtensible(value)) return value;
    if (Array.isArray(value)) return shareList(value, Array.isArray(before) ? before : undefined, depth);
    return isPlain(value) ? shareMap(value, isPlain(before) ? before : undefined, depth, except) : value;
  };
  const shareList = (list: unknown[], before: unknown[] | undefined, depth: number): unknown => {
    let equal = list.length === before?.length;
    for (let index = 0; index < list.length; index++) {
      const other = before?.[index];
      list[index] = share(list[index], other, depth + 1);
      equal &&= list[index] === other;
    }
    return equal ? before : list;
  };
  const shareMap = (
    map: JsonMap,
    before: JsonMap | undefined,
    depth: number,
    except?: ReadonlySet<string>,
  ): unknown => {
    const keys = Object.keys(map);
    const keysBefore = before && Object.keys(before);
    let equal = keys.length === keysBefore?.length;
    for (let index = 0; index < keys.length; index++) {
      const key = keys[index]!;
      const inPlace = key === keysBefore?.[index];
      const other = before !== undefined && (inPlace || Object.hasOwn(before, key)) ? before[key] : undefined;
      let child = map[key];
      if (typeof child !== "string" || !except?.has(key)) {
        child = share(child, other, depth + 1, key === "metadata" ? UNIQUE_FIELDS : undefined);
        map[key] = child;
      }
      equal &&= inPlace && child === other;
    }
    return equal ? before : map;
  };

  return {
    intern(object) {
      share(object, last?.deref(), 1);
      last = new WeakRef(object);
      return object;
    },
    get size() {
      return young.size + old.size;
    },
  };
}

/** False for what a transform may make beside JSON, such as a Set: its keys say nothing of its content. */
function isPlain(value: unknown): value is JsonMap {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
