/**
 * Options of `vi.waitFor`, whose own limit of a second a busy machine exceeds; milliseconds. Half the time-out of a
 * request, so that a socket that is seen to close was not closed by that.
 */
export const PATIENTLY = { timeout: 30_000, interval: 5 } as const;
