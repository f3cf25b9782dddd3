import { expect, it } from 'vitest';
import { plantedIndexBugs } from './planted-bugs.ts';
import { runStoreScenario } from './scenario.ts';

process.env['RAFT_NODE_SEEDS'] ??= '500';
await import('./simulation.test.ts');

const first = Number(process.env['TEST_SEED'] ?? 1);

it.each(Object.entries(plantedIndexBugs))('finds a conflict check that %s', async (_, bug) => {
  const search = async (): Promise<void> => {
    for (let seed = first; seed < first + 60; seed++) await runStoreScenario(seed, {}, { isIndexed: true, bug });
  };
  await expect(search()).rejects.toThrow('not serializable');
});
