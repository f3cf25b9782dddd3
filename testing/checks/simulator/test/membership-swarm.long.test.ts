import { firstSeed, seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { membershipBugs } from '../src/plant/membership-bugs.ts';
import { runProductSwarm } from '../src/product/product-swarm.ts';
import { membershipOutcomes } from '../src/product/setup/membership-kinds.ts';
import { allowLongSwarms, expectPassingProduct } from './support/swarms.ts';

allowLongSwarms();

const checked = ['records acknowledged', 'transactions committed', ...membershipOutcomes] as const;

it('brokers are added, removed and replaced during faults, and nothing is lost', async () => {
  await expectPassingProduct(seedCount(40), ({ counts }) => checked.filter((kind) => !counts[kind]), 'membership');
});

it.each(Object.entries(membershipBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation of brokers that come and go finds $name: $what',
  async ({ name, violates }) => {
    const { failed, runs } = await runProductSwarm({
      subject: 'membership',
      planted: name,
      from: firstSeed,
      seeds: 200,
      maxMs: Number.POSITIVE_INFINITY,
      workers: 1,
      stopAtFirst: true,
    });
    const violation = failed[0]?.violation;
    console.log(`${name}: within ${runs} seeds: ${violation?.message}`);
    expect(violates, `TEST_SEED=${firstSeed}`).toContain(violation?.invariant);
  },
);
