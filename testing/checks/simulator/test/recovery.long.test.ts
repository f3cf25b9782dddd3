import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { recoveryBugs } from '../src/plant/recovery-bugs.ts';
import { describeProductFailure, neverHappened, runProductSwarm } from '../src/product/product-swarm.ts';

const minSeeds = seedCount(30);
const common = {
  subject: 'recovery',
  from: firstSeed,
  maxMs: Number.POSITIVE_INFINITY,
  workers: 1,
  stopAtFirst: true,
} as const;

it(`a survivor keeps its records and names every loss that it can know, in at least ${minSeeds} seeds`, async () => {
  const tally = await runProductSwarm({
    ...common,
    seeds: minSeeds + 300,
    isEnough: (found) => found.runs >= minSeeds && neverHappened(found).length === 0,
  });
  expect(tally.failed.map(describeProductFailure)).toEqual([]);
  expect(neverHappened(tally)).toEqual([]);
});

it.each(Object.entries(recoveryBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation of a lost majority finds $name: $what',
  async ({ name, violates }) => {
    const { failed, runs } = await runProductSwarm({ ...common, seeds: 300, planted: name });
    console.log(`${name}: within ${runs} seeds: ${failed[0]?.violation?.message}`);
    expect(
      failed.map(({ violation }) => violation?.invariant),
      `TEST_SEED=${firstSeed}`,
    ).toEqual([violates]);
  },
);
