import { createGroupCoordinator, type GroupCoordinator } from '@streambus/coordinator';
import { createCompression, encodeRecordBatch, offsetsTopicName } from '@streambus/kafka';
import { emptyState } from '@streambus/metadata';
import { openPartition, type Partition, type PartitionSettings } from '@streambus/replication';
import { replaceFile, silentLogger } from '@streambus/runtime';
import { seedRange } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryDisk, createSeededRandom, type ManualClock } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { createOffsetsLog } from './offsets-log.ts';
import { type BeforeLoad, openGroupRewind } from './rewind-groups.ts';

const seeds = seedRange(1, 10);

const settings: PartitionSettings = {
  log: {},
  maxMessageBytes: 1024 * 1024,
  timestampType: 'CreateTime',
  minInsyncReplicas: 1,

  timestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
  timestampAfterMaxMs: 3_600_000,
  producerExpirationMs: 86_400_000,
  compacted: true,
  deleted: false,
  retentionMs: undefined,
  retentionBytes: undefined,
};

/** Segments of some records, and tombstones that are removed soon. */
const smallSettings: PartitionSettings = {
  ...settings,
  log: { segmentBytes: 1000, indexIntervalBytes: 200 },
  compaction: { deleteRetentionMs: 1000 },
};

/** A partition of the offsets topic that this broker leads. */
async function openOffsetsPartition(clock: ManualClock, changed = settings): Promise<Partition> {
  const { partition } = await openPartition(
    {
      topic: offsetsTopicName,
      partition: 0,
      brokerId: 1,
      folder: '/data/0',
      lagTimeMaxMs: 1000,
      settings: changed,
    },
    {
      disk: createMemoryDisk({ directories: ['/data'] }),
      clock,
      logger: silentLogger,
      compression: createCompression(),
    },
  );
  partition.becomeLeader({ leaderEpoch: 1, partitionEpoch: 1, replicas: [1], isr: [1], minInsyncReplicas: 1 });
  return partition;
}

/** A coordinator that has read the partition. */
async function load(
  clock: ManualClock,
  partition: Partition,
  contact = { isLost: false },
  beforeLoad?: BeforeLoad,
): Promise<GroupCoordinator> {
  const partitions = { lookup: () => ({ kind: 'leading', partition }) as const };
  const store = { state: emptyState() };
  const offsetsLog = createOffsetsLog(
    { topic: offsetsTopicName, store, partitions, contact, beforeLoad, clock },
    new AbortController().signal,
  );
  const dependencies = { clock, random: createSeededRandom(1), offsetsLog };
  const coordinator = createGroupCoordinator({ partitionCount: 1 }, dependencies);
  await clock.until(coordinator.load(0));
  return coordinator;
}

const marker = { producerId: 7, producerEpoch: 0, coordinatorEpoch: 3, committed: true };

function fetchOffsets(coordinator: GroupCoordinator): unknown {
  const topics = [{ name: 'orders', partitionIndexes: [0, 1, 2] }];
  const { topics: fetched } = coordinator.fetchOffsets({ groupId: 'readers', topics, requireStable: true });
  return fetched[0]?.partitions.map(({ offset, error }) => (error === 'NONE' ? offset : error));
}

it('stores transactions, which another coordinator reads', async () => {
  const clock = createManualClock();
  const partition = await openOffsetsPartition(clock);
  const coordinator = await load(clock, partition);
  const commit = async (partitionIndex: number, offset: number, isConfirmed = true): Promise<unknown> => {
    const guard = isConfirmed ? partition.verifyTransaction(7, 0) : undefined;
    const { topics } = await clock.until(
      coordinator.commitTransactionOffsets({
        groupId: 'readers',
        generationId: -1,
        memberId: '',
        groupInstanceId: null,
        apiVersion: 5,
        topics: [{ name: 'orders', partitions: [{ partitionIndex, offset, leaderEpoch: -1, metadata: null }] }],
        transaction: { producerId: 7, producerEpoch: 0, ...(guard && { guard }) },
      }),
    );
    return topics[0]?.partitions[0]?.error;
  };
  const end = (changes = {}): Promise<unknown> => clock.until(coordinator.endTransaction(0, { ...marker, ...changes }));

  // Without the confirmation of its coordinator, a transaction would never end.
  expect(await commit(0, 5, false)).toBe('INVALID_TXN_STATE');
  // The records of these have no sequence numbers, and none is taken for a repetition of another.
  expect([await commit(0, 5), await commit(1, 6), await commit(2, 7)]).toEqual(['NONE', 'NONE', 'NONE']);
  const pending = Array.from({ length: 3 }, () => 'UNSTABLE_OFFSET_COMMIT');
  expect([fetchOffsets(coordinator), fetchOffsets(await load(clock, partition))]).toEqual([pending, pending]);

  expect([await end(), await end()]).toEqual(['NONE', 'NONE']);
  expect(await end({ coordinatorEpoch: 2 })).toBe('TRANSACTION_COORDINATOR_FENCED');
  expect([await commit(0, 9), await end({ committed: false })]).toEqual(['NONE', 'NONE']);
  expect([fetchOffsets(coordinator), fetchOffsets(await load(clock, partition))]).toEqual([
    [5, 6, 7],
    [5, 6, 7],
  ]);
  expect(partition.lastStableOffset).toBe(partition.highWatermark);
  await clock.until(partition.close());
});

it.each([
  [true, [50, 50, 20]],
  [false, [50, 10, 20]],
])(
  'a recovery lowers only its own offsets, also those of a transaction that commits: %s',
  async (committed, expected) => {
    const clock = createManualClock();
    const partition = await openOffsetsPartition(clock);
    let coordinator = await load(clock, partition);
    const commitOf = (...offsets: readonly number[]) => {
      const partitions = offsets.map((offset, partitionIndex) => ({
        partitionIndex,
        offset,
        leaderEpoch: -1,
        metadata: null,
      }));
      const member = { groupId: 'readers', generationId: -1, memberId: '', groupInstanceId: null };
      return { ...member, apiVersion: 5, retentionTimeMs: -1, topics: [{ name: 'orders', partitions }] };
    };
    await clock.until(coordinator.commitOffsets(commitOf(80, 10, 20)));
    const guard = partition.verifyTransaction(7, 0);
    const transaction = { producerId: 7, producerEpoch: 0, ...(guard && { guard }) };
    await clock.until(coordinator.commitTransactionOffsets({ ...commitOf(90, 90), transaction }));

    const ports = { disk: createMemoryDisk({ directories: ['/data'] }), logger: silentLogger };
    const topics = [
      { name: offsetsTopicName, topicId: 'a', endOffsets: [5], leaderEpochs: [100] },
      { name: 'orders', topicId: 'b', endOffsets: [50, 50, null], leaderEpochs: [100, 100, 100] },
    ];
    await replaceFile(ports.disk, '/data/recovered-1.json', Buffer.from(JSON.stringify(topics)));
    const restart = async (epoch: number) => {
      partition.becomeLeader({
        leaderEpoch: epoch,
        partitionEpoch: epoch,
        replicas: [1],
        isr: [1],
        minInsyncReplicas: 1,
      });
      return load(clock, partition, undefined, await openGroupRewind('/data', '1', ports));
    };
    coordinator = await restart(100);
    await clock.until(coordinator.endTransaction(0, { ...marker, committed }));
    // A broker that joins later has only the log.
    expect([coordinator, await load(clock, partition)].map(fetchOffsets)).toEqual([expected, expected]);
    await clock.until(coordinator.commitOffsets(commitOf(60, 70)));
    expect(fetchOffsets(await restart(101))).toEqual([60, 70, 20]);
    await clock.until(partition.close());
  },
);

it('a coordinator closes while it waits for followers that are gone', async () => {
  const clock = createManualClock();
  const partition = await openOffsetsPartition(clock);
  const lead = (epoch: number): void => {
    const both = { replicas: [1, 2], isr: [1, 2], minInsyncReplicas: 1 };
    partition.becomeLeader({ ...both, leaderEpoch: epoch, partitionEpoch: epoch });
  };
  lead(2);
  partition.append(encodeRecordBatch([{ key: 'a', value: 'one' }]), { acks: 'all' });
  await clock.settle();
  lead(3);
  const ending = new AbortController();
  const partitions = { lookup: () => ({ kind: 'leading', partition }) as const };
  const contact = { isLost: false };
  const log = { topic: offsetsTopicName, store: { state: emptyState() }, partitions, contact, clock };
  const offsetsLog = createOffsetsLog(log, ending.signal);
  const coordinator = createGroupCoordinator(
    { partitionCount: 1 },
    { clock, random: createSeededRandom(1), offsetsLog },
  );
  const loaded = coordinator.load(0).catch(String);
  await clock.advance(10_000);
  expect(partition.latestOffset).toBeUndefined();
  ending.abort(new Error('the broker is stopping'));
  await clock.until(coordinator.close());
  expect(await loaded).toBe('Error: the broker is stopping');
  await clock.until(partition.close());
});

it('refuses a marker that arrives late and would end the next transaction', async () => {
  const clock = createManualClock();
  const partition = await openOffsetsPartition(clock);
  const coordinator = await load(clock, partition);
  const commit = async (producerEpoch: number, offset: number): Promise<void> => {
    const guard = partition.verifyTransaction(7, producerEpoch);
    const partitions = [{ partitionIndex: 0, offset, leaderEpoch: -1, metadata: null }];
    await clock.until(
      coordinator.commitTransactionOffsets({
        groupId: 'readers',
        generationId: -1,
        memberId: '',
        groupInstanceId: null,
        apiVersion: 5,
        topics: [{ name: 'orders', partitions }],
        transaction: { producerId: 7, producerEpoch, ...(guard && { guard }) },
      }),
    );
  };
  const end = (): Promise<unknown> =>
    clock.until(coordinator.endTransaction(0, { ...marker, producerEpoch: 1, transactionVersion: 2 }));
  await commit(0, 5);
  expect(await end()).toBe('NONE');
  await commit(1, 6);
  // The coordinator has sent the marker twice, because the first response was lost.
  expect(await end()).toBe('INVALID_PRODUCER_EPOCH');
  expect(fetchOffsets(coordinator)).toEqual(['UNSTABLE_OFFSET_COMMIT', -1, -1]);
  await clock.until(partition.close());
});

it.each(seeds)('gives the same offsets after each compaction (TEST_SEED=%i)', async (seed) => {
  const clock = createManualClock();
  const random = createSeededRandom(seed);
  const partition = await openOffsetsPartition(clock, smallSettings);
  const coordinator = await load(clock, partition);
  const member = { generationId: -1, memberId: '', groupInstanceId: null };
  const groupIds = ['a', 'b', 'c'];
  const change = async (offset: number): Promise<void> => {
    const groupId = groupIds[random.below(3)] ?? '';
    const producerId = 1 + random.below(3);
    const partitions = [{ partitionIndex: random.below(3), offset, leaderEpoch: -1, metadata: null }];
    const request = { ...member, groupId, topics: [{ name: 'orders', partitions }] };
    const choice = random.below(20);
    if (choice === 0) await coordinator.deleteGroup(groupId);
    else if (choice < 7)
      await coordinator.endTransaction(0, { ...marker, producerId, committed: random.below(2) === 0 });
    else if (choice < 11) await coordinator.commitOffsets(request);
    else {
      const guard = partition.verifyTransaction(producerId, 0);
      const transaction = { producerId, producerEpoch: 0, ...(guard && { guard }) };
      await coordinator.commitTransactionOffsets({ ...request, apiVersion: 5, transaction });
    }
  };
  let removed = 0;
  for (let round = 0; round < 60; round++) {
    for (let changes = 0; changes < 10; changes++) await clock.until(change(round * 10 + changes));
    await clock.advance(500);
    const sizeBytes = partition.sizeBytes;
    await clock.until(partition.compact({ maxKeyBytes: 100_000 }));
    removed += sizeBytes - partition.sizeBytes;
    const reloaded = await load(clock, partition);
    for (const requireStable of [false, true]) {
      for (const groupId of groupIds) {
        const request = { groupId, topics: null, requireStable };
        expect(reloaded.fetchOffsets(request)).toEqual(coordinator.fetchOffsets(request));
      }
    }
    expect(reloaded.statistics().pendingOffsets).toBe(coordinator.statistics().pendingOffsets);
  }
  expect(removed).toBeGreaterThan(10_000);
  await clock.until(partition.close());
});

it('a broker without contact to the controller does not serve groups, because another one may lead them', async () => {
  const clock = createManualClock();
  const partition = await openOffsetsPartition(clock);
  const contact = { isLost: false };
  const coordinator = await load(clock, partition, contact);
  expect(coordinator.fetchOffsets({ groupId: 'group', topics: null }).error).toBe('NONE');
  contact.isLost = true;
  expect(coordinator.fetchOffsets({ groupId: 'group', topics: null }).error).toBe('NOT_COORDINATOR');
  contact.isLost = false;
  expect(coordinator.fetchOffsets({ groupId: 'group', topics: null }).error).toBe('NONE');
});
