/** Time for a condition on a busy machine, for `vi.waitFor`, whose own default is a second. */
export const waitOptions = { timeout: process.env['TEST_SET'] === 'ordinary' ? 20_000 : 120_000, interval: 20 };
