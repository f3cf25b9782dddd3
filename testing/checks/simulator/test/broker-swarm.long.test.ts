import { seedCount } from '@streambus/runtime/seeds';
import { expect, it } from 'vitest';
import { allowLongSwarms, expectPassingSwarm, zerosOf } from './support/swarms.ts';

allowLongSwarms();

/** Only lost disks need an operator, and only some swarms have transactions, new group protocols or slow brokers. */
const ofOthers = [
  ...['brokersAdded', 'uncleanElections', 'transactionsCommitted', 'transactionsAborted'],
  ...['settledGroups', 'recordsDelivered', 'recordsPostponed'],
  ...['demotions', 'faultsWhileDemoted', 'faultsWhileRecovering', 'secondSlowBrokers'],
];

it('whole brokers with Kafka clients lose nothing that was acknowledged', async () => {
  await expectPassingSwarm(['everything'], seedCount(10), ({ brokerFigures }) =>
    zerosOf(brokerFigures).filter((name) => !ofOthers.includes(name)),
  );
});

it('in groups that the coordinator assigns, no partition has two owners, and each has one soon', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['groups'], seedCount(20));
  expect(brokerFigures.settledGroups).toBe(runs);
  expect(brokerFigures.recordsDelivered).toBeGreaterThan(runs);
});
