import { firstSeed } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { seedsPerRound } from '../src/late/cases/index.ts';
import { lateBugs } from '../src/plant/late-bugs.ts';
import {
  describeProductFailure,
  describeProductTally,
  neverHappened,
  runProductSwarm,
} from '../src/product/product-swarm.ts';
import { allowLongSwarms } from './support/swarms.ts';

allowLongSwarms();

const common = { subject: 'late-requests', from: firstSeed, maxMs: Number.POSITIVE_INFINITY, workers: 1 } as const;

it(`every late request is fenced, or has the effect of a new one (TEST_SEED=${firstSeed})`, async () => {
  const beganMs = performance.now();
  const tally = await runProductSwarm({ ...common, seeds: 3 * seedsPerRound, stopAtFirst: false });
  console.log(describeProductTally(tally, performance.now() - beganMs));
  expect(tally.failed.map(describeProductFailure)).toEqual([]);
  expect(neverHappened(tally)).toEqual([]);
});

it.each(Object.entries(lateBugs))('the simulation of late requests finds %s', async (planted, { foundBy }) => {
  const { failed } = await runProductSwarm({ ...common, seeds: 10 * seedsPerRound, planted, stopAtFirst: true });
  const [first] = failed;
  console.log(first && describeProductFailure(first));
  expect(['A Fenced Copy Changes Nothing', 'The Client Goes On']).toContain(first?.violation?.invariant);
  expect(first?.summary.at(-1), 'the late copy has arrived').toMatch(/^the connection (stays|ends)/);
  expect(first?.summary.join()).toContain(foundBy);
});
