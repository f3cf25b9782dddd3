import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { plantedIndexBugs } from './planted-bugs.ts';
import { runStoreScenario } from './scenario.ts';

process.env['TEST_FULL'] = 'true';
await import('./simulation.test.ts');

it.each(Object.entries(plantedIndexBugs))('finds a conflict check that %s', async (_, bug) => {
  const search = async (): Promise<void> => {
    for (let seed = firstSeed; seed < firstSeed + 60; seed++)
      await runStoreScenario(seed, {}, { isIndexed: true, bug });
  };
  await expect(search()).rejects.toThrow('not serializable');
});
