import type { Clock } from "@quartet/core";
import { expect, it } from "vitest";
import { OWN_MEMORY, releaseMemoryAtRest } from "./release-memory.ts";

const MIB = 1024 * 1024;

/** A process whose heap a collection takes down to what is in use; sizes in MiB, times in seconds. */
function watched(used: number) {
  const heap = { claimed: used + 20, collectedAt: [] as number[] };
  let [now, active] = [0, 0];
  let timer = { ms: 0, fn() {} };
  const clock: Clock = {
    monotonic: () => now,
    now: () => now,
    setTimer(ms, fn) {
      timer = { ms, fn };
      return () => {};
    },
  };
  releaseMemoryAtRest(clock, {
    activeMs: () => active,
    claimedBytes: () => heap.claimed * MIB,
    usedBytes: () => used * MIB,
    collect() {
      heap.claimed = used;
      heap.collectedAt.push(now / 1000);
    },
  });
  const runUntil = (seconds: number, busyShare = 0): void => {
    while (now < seconds * 1000) {
      now += timer.ms;
      active += busyShare * timer.ms;
      timer.fn();
    }
  };
  return { heap, runUntil };
}

it("CORE-529 memory goes back when the work is over, and not again while the heap does not grow", () => {
  const { heap, runUntil } = watched(15);
  runUntil(60, 0.1);
  runUntil(100);
  heap.claimed += 7;
  runUntil(3_600);
  expect(heap.collectedAt).toEqual([62]);
});

it("CORE-529 bursts that follow each other cost one collection in 30 s", () => {
  const { heap, runUntil } = watched(15);
  for (let second = 4; second <= 80; second += 4) {
    heap.claimed += 10;
    runUntil(second);
  }
  expect(heap.collectedAt).toEqual([2, 32, 62]);
});

it("CORE-529 a process with a large heap is not stopped", () => {
  const { heap, runUntil } = watched(65);
  runUntil(600);
  expect(heap.collectedAt).toEqual([]);
});

it("CORE-529 this Node hands back the pages of what is no longer used", () => {
  const burst = Array.from({ length: 1_000_000 }, (_, index) => ({ index }));
  const before = OWN_MEMORY.claimedBytes();
  burst.length = 0;
  OWN_MEMORY.collect();
  expect(before - OWN_MEMORY.claimedBytes()).toBeGreaterThan(20 * MIB);
});
