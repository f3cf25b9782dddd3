import { it } from 'vitest';
import { allowLongSwarms, expectPassingProduct, expectPassingSwarm } from './support/swarms.ts';

/* A few seeds of every kind, for each change. The files `*-swarm.long.test.ts` run enough to check that no swarm is idle. */
const seeds = Number(process.env['TEST_SIMULATED_SEEDS'] ?? 6);
allowLongSwarms();

it.each([
  ['raft', seeds],
  ['everything', Math.ceil(seeds / 13)],
  ['disks', Math.ceil(seeds / 10)],
  ['journal', Math.ceil(seeds / 2)],
  ['transactions', Math.ceil(seeds / 2)],
  ['groups', Math.ceil(seeds / 10)],
  ['delays', Math.ceil(seeds / 10)],
] as const)('%s: every invariant holds in %d seeds', async (focus, count) => {
  await expectPassingSwarm(focus, count);
});

const productSeeds = Math.ceil(seeds / 3);

it(`the whole product: every invariant holds in ${productSeeds} seeds`, async () => {
  await expectPassingProduct(productSeeds);
});
