import { seedCount } from '@streambus/runtime/seeds';
import { it } from 'vitest';
import { membershipBugs } from '../src/plant/membership-bugs.ts';
import { membershipOutcomes } from '../src/product/setup/membership-kinds.ts';
import { allowLongSwarms, expectFoundInProduct, expectPassingProduct } from './support/swarms.ts';

allowLongSwarms();

const checked = ['records acknowledged', 'transactions committed', ...membershipOutcomes] as const;

it('brokers are added, removed and replaced during faults, and nothing is lost', async () => {
  await expectPassingProduct(seedCount(40), ({ counts }) => checked.filter((kind) => !counts[kind]), 'membership');
});

it.each(Object.entries(membershipBugs).map(([name, bug]) => ({ name, ...bug })))(
  'the simulation of brokers that come and go finds $name: $what',
  async ({ name, violates }) => {
    await expectFoundInProduct({ subject: 'membership', planted: name, seeds: 200 }, violates);
  },
);
