/** Growing pauses for what fails outside the cluster (section 10). */
import { exponentialBackoff } from "@quartet/core";

const FIRST_MS = 1_000;
const MOST_MS = 300_000;
/** Part of a pause that is left to chance. */
const JITTER = 0.2;

export interface Backoff {
  /** Milliseconds until the next try of a key. */
  next(key: string): number;
  /** The key succeeded, or is gone. */
  reset(key: string): void;
}

export function createBackoff(random: () => number = Math.random): Backoff {
  const { delayFor, forget } = exponentialBackoff(FIRST_MS, MOST_MS);
  return { next: (key) => Math.round(delayFor(key) * (1 - JITTER + 2 * JITTER * random())), reset: forget };
}
