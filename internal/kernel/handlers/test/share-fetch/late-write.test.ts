import { expect, it } from 'vitest';
import { acquiredIn, connect, groupId, topicId, World } from './world.ts';

const accept = 1;

it('records are not delivered again while their acceptance is being stored', async () => {
  const world = new World(1, 1);
  await world.store.initialize({ groupId, topicId, partition: 0 }, { stateEpoch: 0, startOffset: -1 });
  world.produce(3);
  const partition = { partitionIndex: 0, partitionMaxBytes: 0, acknowledgementBatches: [] };
  const topics = [{ topicId, partitions: [partition] }];
  const first = connect('first', 0);
  const given = await world.clock.until(world.fetch(first, { shareSessionEpoch: 0, topics }));
  expect(acquiredIn(given)).toEqual([{ firstOffset: 0, lastOffset: 2, deliveryCount: 1 }]);

  const blocked = Promise.withResolvers<void>();
  world.writesBlocked = blocked.promise;
  const acknowledgementBatches = [
    { firstOffset: 0, lastOffset: 2, acknowledgeTypes: [accept], releaseDelayMs: 0, isUnused: false },
  ];
  const accepted = world.acknowledge(first, {
    shareSessionEpoch: 1,
    topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }],
  });
  await world.clock.advance(100);
  // A new session reads the state of a group that does nothing.
  const others = world.fetch(connect('second', 0), { shareSessionEpoch: 0, topics });
  await world.clock.advance(100);
  blocked.resolve();
  expect((await world.clock.until(accepted)).responses[0]?.partitions[0]?.errorCode).toBe(0);
  expect(acquiredIn(await world.clock.until(others))).toEqual([]);
});
