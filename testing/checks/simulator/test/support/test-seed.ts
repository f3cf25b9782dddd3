/** The first seed of each test. A failure prints the command that repeats its seed. */
export const testSeed = Number(process.env['TEST_SEED'] ?? 1);
