import { expect, it, vi } from 'vitest';
import { connect, groupId, topicId, World } from './world.ts';

it.each([
  { wantsExtensions: true, prefetchDeliveryLimit: 2, removedRecords: 3 },
  { wantsExtensions: false, prefetchDeliveryLimit: 0, removedRecords: 0 },
])(
  'sends its own fields only to clients that ask: $wantsExtensions',
  async ({ wantsExtensions, prefetchDeliveryLimit, removedRecords }) => {
    const world = new World(1, 1);
    await world.store.initialize({ groupId, topicId, partition: 0 }, { stateEpoch: 0, startOffset: 0 });
    const addUnprocessed = vi.spyOn(world.meters, 'addUnprocessed');
    world.produce(3);
    world.startOffset = 3;
    const topics = [{ topicId, partitions: [{ partitionIndex: 0, partitionMaxBytes: 0, acknowledgementBatches: [] }] }];
    const response = await world.clock.until(
      world.fetch(connect('a', 0), { shareSessionEpoch: 0, topics, wantsExtensions }),
    );
    expect(response).toMatchObject({ prefetchDeliveryLimit, responses: [{ partitions: [{ removedRecords }] }] });
    expect(addUnprocessed.mock.calls).toEqual([['orders', 3]]);
    expect(world.logger.lines).toMatchObject([{ level: 'warn', fields: { groupId, records: 3 } }]);
  },
);

it('counts the records that fail', async () => {
  const world = new World(1, 1);
  await world.store.initialize({ groupId, topicId, partition: 0 }, { stateEpoch: 0, startOffset: 0 });
  const addFailed = vi.spyOn(world.meters, 'addFailed');
  world.produce(3);
  const member = connect('a', 0);
  const topicsWith = (
    ...acknowledgementBatches: { firstOffset: number; lastOffset: number; acknowledgeTypes: number[] }[]
  ) => [{ topicId, partitions: [{ partitionIndex: 0, partitionMaxBytes: 0, acknowledgementBatches }] }];
  await world.clock.until(world.fetch(member, { shareSessionEpoch: 0, topics: topicsWith() }));
  const topics = topicsWith({ firstOffset: 0, lastOffset: 2, acknowledgeTypes: [3, 3, 1] });
  await world.clock.until(world.fetch(member, { shareSessionEpoch: 1, topics, maxRecords: 0 }));
  expect(addFailed.mock.calls).toEqual([['orders', 2]]);
});
