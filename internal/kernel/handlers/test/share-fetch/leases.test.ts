import { PartitionError } from '@streambus/replication';
import { expect, it, vi } from 'vitest';
import type { SharedPartition } from '../../src/share-fetch/shared-partition.ts';
import { connect, topicId, World } from './world.ts';

const partitions = [
  { partitionIndex: 0, partitionMaxBytes: 0, acknowledgementBatches: [], claimsLeases: true, heldOffsets: [7] },
];
const claiming = { shareSessionEpoch: 0, maxRecords: 0, wantsExtensions: true, topics: [{ topicId, partitions }] };

/** Makes the partition a queue, in a new leader epoch. */
function beginEpoch(world: World, changed = async () => {}) {
  const queue = { claim: vi.fn(), deliveries: { releaseMember: vi.fn() }, changed };
  world.queue = queue as unknown as SharedPartition;
  return queue;
}

it('applies a claim once in each leader epoch, until one has stored it', async () => {
  const world = new World(1, 1);
  const member = connect('worker', 0);
  const fetch = (shareSessionEpoch: number) =>
    world.clock.until(world.fetch(member, { shareSessionEpoch, maxRecords: 0 }));
  const first = beginEpoch(world, () =>
    Promise.reject(new PartitionError('PARTITION_NOT_LEADER', 'the epoch has ended')),
  );
  await world.clock.until(world.fetch(member, claiming));
  await fetch(1);
  const second = beginEpoch(world);
  await fetch(2);
  const third = beginEpoch(world);
  await fetch(3);
  const claims = [first, second, third].map(({ claim }) => claim.mock.calls.map(([, offsets]) => offsets));
  expect(claims).toEqual([[[7]], [[7]], []]);
});

it.each([
  ['confirmed', 1],
  ['isolated', 0],
])('a connection that closes while the broker is %s counts as %i crashes', async (state, crashes) => {
  const world = new World(1, 1);
  const member = connect('worker', 0);
  const { deliveries } = beginEpoch(world);
  await world.clock.until(world.fetch(member, claiming));
  world.isolation.state = state;
  member.connection.abort();
  expect(deliveries.releaseMember).toHaveBeenCalledTimes(crashes);
});
