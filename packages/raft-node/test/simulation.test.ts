import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { runScenario, type Tally } from './simulation/scenario.ts';
import { recordWarnings } from './warnings.ts';

const seeds = seedCount(1, 500);
const seedsPerTest = 20;
const bug = /broke an invariant|refused what it must take|state machine threw/;

for (let from = firstSeed; from < firstSeed + seeds; from += seedsPerTest) {
  const end = Math.min(from + seedsPerTest, firstSeed + seeds);
  it(`seeds ${from} to ${end - 1}: there is one cluster, and a leader whenever a majority runs`, async () => {
    using warnings = recordWarnings();
    const tally: Tally = {};
    for (let seed = from; seed < end; seed++) await runScenario(seed, tally);
    expect(tally['acknowledged writes']).toBeGreaterThan(end - from);
    // Nodes report the kills, lost directories and wrong options of a scenario. It restarts them, which would hide a bug.
    expect(warnings.all.filter((warning) => bug.test(warning))).toEqual([]);
  });
}
