/**
 * Gives the memory that a start or a burst of work took back to the system, once the process is at rest. V8 alone had not
 * done so after 70 s, and after 135 s not in every process. All figures: CORE-529.
 */
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Clock, systemClock } from "@quartet/core";

const MIB = 1024 * 1024;
const LOOK_MS = 2_000;
/** Share of the time between two looks that the event loop of a process at rest works at most. */
const REST_SHARE = 0.02;
/** Least time between two collections. */
const APART_MS = 30_000;
/** Growth of the heap that is worth a collection. */
const GROWTH_BYTES = 8 * MIB;
/** A collection stops webhooks and the renewal of the Lease, the longer the more is in use: larger heaps are left to V8. */
const MAX_HEAP_BYTES = 64 * MIB;

/** What is known of the process, and done to it. */
export interface ProcessMemory {
  /** Milliseconds that the event loop has worked since the start. */
  activeMs(): number;
  /** What the heap has taken from the system. */
  claimedBytes(): number;
  /** What of that is in use, garbage included. */
  usedBytes(): number;
  /** Collects all garbage, compacts the heap and returns its free pages. */
  collect(): void;
}

/** This process. */
export const OWN_MEMORY: ProcessMemory = {
  activeMs: () => performance.eventLoopUtilization().active,
  claimedBytes: () => getHeapStatistics().total_physical_size,
  usedBytes: () => getHeapStatistics().used_heap_size,
  collect() {
    // Not on the command line: while the flag is set Node cannot use the compiled code of its own modules.
    setFlagsFromString("--expose-gc");
    const gc = runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined;
    setFlagsFromString("--no-expose-gc");
    gc?.({ type: "major", execution: "sync", flavor: "last-resort" });
  },
};

/** Begins to look, for the life of the process, which it does not prolong. For whoever owns the process to call. */
export function releaseMemoryAtRest(clock: Clock = systemClock, memory: ProcessMemory = OWN_MEMORY): void {
  let releasedAt = Number.NEGATIVE_INFINITY;
  /** Least size of the heap since then. */
  let least = 0;
  const look = (activeBefore: number): void => {
    const claimed = memory.claimedBytes();
    least = Math.min(least, claimed);
    const isAtRest = memory.activeMs() - activeBefore <= REST_SHARE * LOOK_MS;
    const isDue = claimed - least >= GROWTH_BYTES && clock.monotonic() - releasedAt >= APART_MS;
    if (isAtRest && isDue && memory.usedBytes() <= MAX_HEAP_BYTES) {
      memory.collect();
      releasedAt = clock.monotonic();
      least = memory.claimedBytes();
    }
    arm();
  };
  const arm = (): void => {
    const active = memory.activeMs();
    clock.setTimer(LOOK_MS, () => look(active), { unref: true });
  };
  arm();
}
