import { expect, it } from 'vitest';
import { allowLongSwarms, expectPassingSwarm, scale, zerosOf } from './support/swarms.ts';

allowLongSwarms();

/** Only lost disks need an operator, and only some swarms use transactions or groups of the new protocols. */
const ofOthers = [
  ...['brokersAdded', 'uncleanElections', 'transactionsCommitted', 'transactionsAborted'],
  ...['settledGroups', 'recordsDelivered', 'recordsPostponed'],
];

it('whole brokers with Kafka clients lose nothing that was acknowledged', async () => {
  await expectPassingSwarm(['everything'], 10 * scale, ({ brokerFigures }) =>
    zerosOf(brokerFigures).filter((name) => !ofOthers.includes(name)),
  );
});

it('in groups that the coordinator assigns, no partition has two owners, and each has one soon', async () => {
  const { runs, brokerFigures } = await expectPassingSwarm(['groups'], 20 * scale);
  expect(brokerFigures.settledGroups).toBe(runs);
  expect(brokerFigures.recordsDelivered).toBeGreaterThan(runs);
});
