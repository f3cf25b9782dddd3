import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import type { Tally } from '../simulation/scenario.ts';
import { plantedBugs } from './planted-bugs.ts';
import { runStoreScenario } from './scenario.ts';

const seeds = seedCount(2, 500);
const seedsPerTest = 50;

for (let from = firstSeed; from < firstSeed + seeds; from += seedsPerTest) {
  const end = Math.min(from + seedsPerTest, firstSeed + seeds);
  it(`seeds ${from} to ${end - 1}: transactions are strictly serializable, and replicas are identical`, async () => {
    const tally: Tally = {};
    for (let seed = from; seed < end; seed++) await runStoreScenario(seed, tally);
    for (const event of ['wrote', 'observed', 'conflict']) expect(tally[event]).toBeGreaterThan(0);
  });

  it(`seeds ${from} to ${end - 1}: so they are with indexes and expiry whose definitions differ`, async () => {
    const tally: Tally = {};
    for (let seed = from; seed < end; seed++) await runStoreScenario(seed, tally, { isIndexed: true });
    const rare = end - from === seedsPerTest ? ['refused lookup', 'sweep'] : [];
    for (const event of ['wrote', 'conflict', 'lookup', ...rare]) expect(tally[event], event).toBeGreaterThan(0);
  });
}

it.each(Object.entries(plantedBugs))('finds a conflict check that %s', async (_, bug) => {
  const search = async (): Promise<void> => {
    for (let seed = firstSeed; seed < firstSeed + 20; seed++) await runStoreScenario(seed, {}, { bug });
  };
  await expect(search()).rejects.toThrow('not serializable');
});
