import { createCompression } from '@streambus/kafka';
import { openPartition, type Partition, type ReplicaMemory } from '@streambus/replication';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk, type MemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createReplicas, followerRequest, leaderResponse, registration, send, valuesIn } from './replicas.ts';
import { testSettings } from './settings.ts';

/** A memory of one replica that says what it was told; what it is told is durable when `isDurable` resolves. */
function createMemory(isDurable: Promise<void> = Promise.resolve()) {
  const told: string[] = [];
  let highWatermark: number | undefined;
  const memory: ReplicaMemory = {
    get highWatermark() {
      return highWatermark;
    },
    async begin() {
      told.push('begin');
      highWatermark = 0;
      await isDurable;
    },
    raise(to) {
      if (highWatermark !== undefined) highWatermark = Math.max(highWatermark, to);
    },
    async lower(endOffset) {
      told.push(`lower ${endOffset}`);
      highWatermark = endOffset === 0 ? undefined : endOffset;
    },
  };
  return { memory, told };
}

/** A leader (1) and a follower (2) that have `a` to `c`; the last of them is not known to be replicated where `isLastOpen`. */
async function replicated(memory: ReplicaMemory, disk?: MemoryDisk) {
  const replicas = createReplicas();
  const leader = await replicas.open(1);
  const follower = await replicas.open(2, { memory, ...(disk && { disk }) });
  leader.becomeLeader(registration());
  follower.becomeFollower({ leaderEpoch: 1, leader: 1 });
  for (const value of ['a', 'b', 'c']) send(leader, [value]);
  await replicas.clock.settle();
  await replicas.catchUp(leader, follower, 2);
  await replicas.catchUp(leader, follower, 2);
  expect([follower.logEndOffset, follower.highWatermark]).toEqual([3, 3]);
  return { ...replicas, leader, follower };
}

describe('the first records of a replica', () => {
  it('are acknowledged once it is remembered that there are some', async () => {
    const { clock, open } = createReplicas();
    const durable = Promise.withResolvers<void>();
    const { memory, told } = createMemory(durable.promise);
    const leader = await open(1, { memory });
    leader.becomeLeader(registration({ replicas: [1], isr: [1] }));
    const endOffset = send(leader, ['a']);
    let isStored = false;
    const stored = leader.whenStored(endOffset).then(() => {
      isStored = true;
    });
    await clock.settle();
    expect([isStored, leader.highWatermark, told]).toEqual([false, 0, ['begin']]);
    durable.resolve();
    await clock.until(Promise.all([stored, leader.whenAcknowledged(endOffset)]));
    expect([leader.highWatermark, memory.highWatermark]).toEqual([1, 1]);
  });

  it('do not count for the leader of a replica that follows before that', async () => {
    const { clock, open } = createReplicas();
    const durable = Promise.withResolvers<void>();
    const [leader, follower] = [await open(1), await open(2, { memory: createMemory(durable.promise).memory })];
    leader.becomeLeader(registration());
    follower.becomeFollower({ leaderEpoch: 1, leader: 1 });
    send(leader, ['a']);
    await clock.settle();
    const fetch = follower.nextFetch();
    if (fetch === undefined) throw new Error('the follower must ask');
    const taken = follower.takeAnswer(fetch, leaderResponse(await leader.fetch(followerRequest(fetch, 2))));
    await clock.settle();
    expect([follower.logEndOffset, follower.nextFetch()]).toEqual([1, undefined]);
    durable.resolve();
    await clock.until(taken);
    expect(follower.nextFetch()).toMatchObject({ fetchOffset: 1 });
  });
});

describe('a replica whose files are gone, or end too early', () => {
  const clock = createManualClock();
  const open = async (disk: MemoryDisk, memory: ReplicaMemory) => {
    const { partition, missing } = await clock.until(
      openPartition(
        { topic: 'orders', partition: 0, brokerId: 2, folder: '/data/orders/0', settings: testSettings(), memory },
        { disk, clock, logger: silentLogger, compression: createCompression() },
      ),
    );
    await clock.until(partition.close());
    return missing;
  };

  it('is found when it is opened, and is whole again when it has caught up', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const { memory } = createMemory();
    const { follower } = await replicated(memory, disk);
    await follower.close();
    expect(await open(disk, memory)).toBeUndefined();
    memory.raise(4);
    expect(await open(disk, memory)).toBe('tail');
    await disk.remove('/data/orders/0');
    expect(await open(disk, memory)).toBe('everything');
  });

  it('is a new one where it never had records, or they were truncated', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const { memory, told } = createMemory();
    expect(await open(disk, memory)).toBeUndefined();
    const { follower, open: openReplica, catchUp } = await replicated(memory, disk);
    const empty = await openReplica(3);
    empty.becomeLeader(registration({ leaderEpoch: 2, partitionEpoch: 2, replicas: [2, 3], isr: [3] }));
    follower.becomeFollower({ leaderEpoch: 2, leader: 3, uncleanEpoch: 2 });
    await catchUp(empty, follower, 2);
    expect(told).toEqual(['begin', 'lower 0']);
    await follower.close();
    expect(await open(disk, memory)).toBeUndefined();
  });

  it('does not remember records again while it truncates them all', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const { memory, told } = createMemory();
    const replicas = await replicated(memory, disk);
    const { follower } = replicas;
    const empty = await replicas.open(3);
    empty.becomeLeader(registration({ leaderEpoch: 2, partitionEpoch: 2, replicas: [2, 3], isr: [3] }));
    follower.becomeFollower({ leaderEpoch: 2, leader: 3, uncleanEpoch: 2 });
    const lowered = Promise.withResolvers<void>();
    const { lower } = memory;
    memory.lower = (endOffset) => lower(endOffset).then(() => lowered.promise);
    const fetch = follower.nextFetch();
    if (fetch === undefined) throw new Error('the follower must ask');
    const truncated = follower.takeAnswer(fetch, leaderResponse(await empty.fetch(followerRequest(fetch, 2))));
    await replicas.clock.settle();
    expect([told, follower.logEndOffset]).toEqual([['begin', 'lower 0'], 3]);
    const stored = follower.whenStored(3);
    await replicas.clock.settle();
    lowered.resolve();
    await replicas.clock.until(Promise.all([truncated, stored]));
    expect(told).toEqual(['begin', 'lower 0']);
    await follower.close();
    expect(await open(disk, memory)).toBeUndefined();
  });
});

describe('a leader that lacks records that were replicated', () => {
  async function afterElection(
    uncleanEpoch: number,
  ): Promise<{ follower: Partition; values: readonly string[]; kinds: readonly string[] }> {
    const { clock, open, follower, replicate } = await replicated(createMemory().memory);
    const behind = await open(3);
    behind.becomeLeader(registration({ leaderEpoch: 5, partitionEpoch: 5, replicas: [2, 3], isr: [3] }));
    send(behind, ['other']);
    await clock.settle();
    follower.becomeFollower({ leaderEpoch: 5, leader: 3, uncleanEpoch });
    const kinds = [];
    for (let times = 0; times < 3; times++) kinds.push((await replicate(behind, follower, 2)).kind);
    return { follower, kinds, values: await valuesIn(clock, follower) };
  }

  it.each([-1, 1])(
    'is not followed: the replica keeps what it has (last unclean election in epoch %i)',
    async (uncleanEpoch) => {
      expect(await afterElection(uncleanEpoch)).toMatchObject({
        kinds: ['failed', 'failed', 'failed'],
        values: ['a', 'b', 'c'],
      });
    },
  );

  it.each([2, 5])('is followed after an unclean election (in epoch %i)', async (uncleanEpoch) => {
    const { kinds, follower } = await afterElection(uncleanEpoch);
    expect(kinds.slice(0, 2)).toEqual(['truncated', 'appended']);
    expect(follower.logEndOffset).toBe(1);
  });
});
