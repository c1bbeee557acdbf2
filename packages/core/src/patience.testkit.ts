/** Options of `vi.waitFor`, whose own limit of a second a busy machine exceeds; milliseconds. */
export const PATIENTLY = { timeout: 60_000 } as const;
