import { expect, it, vi } from 'vitest';
import { connect, groupId, topicId, World } from './world.ts';

it('does not wait if a record has arrived while another partition was loaded', async () => {
  const world = new World(1, 1);
  // Both partitions have the same log, and the second begins after the record.
  for (const partition of [0, 1])
    await world.store.initialize({ groupId, topicId, partition }, { stateEpoch: 0, startOffset: partition });
  const { read } = world.store;
  vi.spyOn(world.store, 'read').mockImplementation((key, leaderEpoch) => {
    if (key.partition === 1) world.produce(1);
    return read(key, leaderEpoch);
  });
  const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, acknowledgementBatches: [] }));
  const request = { shareSessionEpoch: 0, maxWaitMs: 60_000, topics: [{ topicId, partitions }] };
  const { responses } = await world.clock.until(world.fetch(connect('member', 0), request));
  expect(responses[0]?.partitions.map(({ acquiredRecords }) => acquiredRecords?.length)).toEqual([1, 0]);
  expect(world.clock.monotonicMs()).toBeLessThan(request.maxWaitMs);
});
