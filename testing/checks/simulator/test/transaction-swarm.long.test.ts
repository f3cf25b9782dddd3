import { expect, it } from 'vitest';
import { allowLongSwarms, expectPassingSwarm, scale } from './support/swarms.ts';

allowLongSwarms();

it('each transaction is visible whole or not at all', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['transactions'], 60 * scale);
  expect(brokerFigures.transactionsCommitted).toBeGreaterThan(5 * runs);
  expect(brokerFigures.transactionsAborted).toBeGreaterThan(runs);
});

it('each delayed record is delivered once', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['delays'], 20 * scale);
  expect(brokerFigures.recordsPostponed).toBeGreaterThan(10 * runs);
});
