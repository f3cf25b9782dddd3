import { expect, it } from 'vitest';
import { runScenario, type Tally } from './simulation/scenario.ts';

const seeds = Number(process.env['RAFT_NODE_SEEDS'] ?? 2);
const first = Number(process.env['TEST_SEED'] ?? 1);
const seedsPerTest = 20;

for (let from = first; from < first + seeds; from += seedsPerTest) {
  const end = Math.min(from + seedsPerTest, first + seeds);
  it(`seeds ${from} to ${end - 1}: there is one cluster, and a leader whenever a majority runs`, async () => {
    const tally: Tally = {};
    for (let seed = from; seed < end; seed++) await runScenario(seed, tally);
    expect(tally['acknowledged writes']).toBeGreaterThan(end - from);
  });
}
