/** Time for a condition on a busy machine, for `vi.waitFor`, whose own default is a second. */
export const waitOptions = { timeout: 120_000, interval: 20 };
