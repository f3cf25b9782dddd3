import { seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { allowLongSwarms, expectPassingSwarm } from './support/swarms.ts';

allowLongSwarms();

it('each transaction is visible whole or not at all', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['transactions'], seedCount(60));
  expect(brokerFigures.transactionsCommitted).toBeGreaterThan(5 * runs);
  expect(brokerFigures.transactionsAborted).toBeGreaterThan(runs);
});

it('each delayed record is delivered once', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['delays'], seedCount(20));
  expect(brokerFigures.recordsPostponed).toBeGreaterThan(10 * runs);
});
