const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const count = Number(process.env['GROUP_SEEDS'] ?? 4);

/** The seeds of each simulation. A failing one is repeated with the `TEST_SEED` in its title. */
export const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);
