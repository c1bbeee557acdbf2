/** Starts of managers for tests that run side by side in one process. */
import type { TestManager } from "./manager.ts";

/** Starts a manager when those before it are at work, and resolves when it is too. */
export type StartInTurn = (start: () => Promise<TestManager>) => Promise<TestManager>;

/**
 * Each manager opens dozens of watches, and with the double both ends of each TLS handshake are this process's work. Hundreds
 * at once keep all managers from their work for more than a minute on a busy machine.
 */
export function inTurns(): StartInTurn {
  let last: Promise<unknown> = Promise.resolve();
  return (start) => {
    const started = last.then(async () => {
      const manager = await start();
      await manager.working();
      return manager;
    });
    // Whoever asked for a start is told of its failure; the next one goes on.
    last = started.catch(() => {});
    return started;
  };
}
