import { compressionTypes, createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import {
  createMetadataStateMachine,
  diffStates,
  emptyState,
  type MetadataStateMachine,
  metadataFeature,
  supportedFeatures,
} from '@streambus/metadata';
import type { FollowedPartition, PartitionSettings } from '@streambus/replication';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  type MemoryDisk,
} from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { testSettings } from '../../test/settings.ts';
import { HighWatermarks } from '../disk/high-watermarks.ts';
import type { LostReplica } from '../failures/replica-loss.ts';
import { PartitionManager } from './partition-manager.ts';

const topicId = '00000000-0000-4000-8000-000000000001';
const directory = `/data/topics/orders/${topicId}`;
const clock = createManualClock();
const compression = createCompression();
// Opening a compacted topic loads them, which takes real time.
await Promise.allSettled(compressionTypes.map((type) => compression.load(type)));
const endpoints = [{ listener: 'k', host: 'h', port: 1 }];

/** Brokers 1 to 3, of which 1 is this one, and a topic on 1 and 2. */
function createCluster(configs: Readonly<Record<string, string>> = {}, level = 1): MetadataStateMachine {
  const machine = createMetadataStateMachine();
  for (const brokerId of [1, 2, 3]) {
    machine.apply({ kind: 'registerBroker', brokerId, incarnation: 'first', endpoints, supportedFeatures });
    machine.apply({ kind: 'unfenceBroker', brokerId, incarnation: 'first' });
  }
  if (level > 0) machine.apply({ kind: 'setFeatureLevel', name: metadataFeature, level });
  const placement = { kind: 'explicit', replicas: [[1, 2]] } as const;
  machine.apply({ kind: 'createTopic', name: 'orders', topicId, placement, configs });
  return machine;
}

/** Opens what broker 1 holds. */
async function open(disk: MemoryDisk, machine: MetadataStateMachine) {
  const logger = createRecordingLogger();
  const lost: LostReplica[] = [];
  const followed = new Set<FollowedPartition>();
  const memory = await HighWatermarks.open('/data/high-watermarks', true, { disk, clock, logger });
  const settingsOf = (): PartitionSettings =>
    testSettings({
      log: { segmentBytes: 100 },
      compacted: machine.state.topics.get('orders')?.configs.get('cleanup.policy') === 'compact',
    });
  const partitions = new PartitionManager(
    { nodeId: 1, topicsDirectory: '/data/topics', lagTimeMaxMs: 30_000, settingsOf },
    {
      disk,
      clock,
      logger,
      memory,
      compression,
      resources: createLogResources({ disk }),
      followers: { follow: (partition) => followed.add(partition), release: (partition) => followed.delete(partition) },
      onLoss: (replica) => lost.push(replica),
      observer: { onDamage: (partition) => partitions.failures.checkDamage(partition) },
    },
  );
  const unsubscribe = machine.onDelta((delta, state) => partitions.follow(delta, state));
  // As the store does for who subscribes.
  partitions.follow(diffStates(emptyState(), machine.state), machine.state);
  await clock.until(partitions.allSettled());
  return {
    partitions,
    lost,
    logger,
    kind: () => partitions.lookup('orders', 0).kind,
    ends: () => [...followed].map((partition) => partition.nextFetch()?.fetchOffset),
    async close() {
      unsubscribe();
      await clock.until(partitions.close());
      await clock.until(memory.close());
    },
  };
}

function change(machine: MetadataStateMachine, isr: readonly number[], leader?: number): void {
  const { partitionEpoch } = machine.state.topics.get('orders')?.partitions[0] ?? {};
  if (partitionEpoch === undefined) throw new Error('there is no such topic');
  const members = isr.map((brokerId) => ({ brokerId }));
  const where = { name: 'orders', partition: 0, partitionEpoch } as const;
  const response = machine.apply({
    kind: 'changePartition',
    ...where,
    isr: members,
    ...(leader !== undefined && { leader }),
  });
  expect(response.status).toBe('applied');
}

/** Writes three batches, each in a segment of its own, as the leader and only replica in sync. */
async function fill(disk: MemoryDisk, machine: MetadataStateMachine): Promise<void> {
  change(machine, [1]);
  const { partitions, close } = await open(disk, machine);
  const lookup = partitions.lookup('orders', 0);
  if (lookup.kind !== 'leading') throw new Error(`it is ${lookup.kind}`);
  for (const value of ['a', 'b', 'c']) {
    const taken = lookup.partition.append(encodeRecordBatch([{ key: 'k', value }]));
    if (taken.kind !== 'appended') throw new Error(`it is ${taken.kind}`);
    await clock.until(lookup.partition.whenAcknowledged(taken.endOffset));
  }
  change(machine, [1, 2]);
  await close();
}

const names = async (disk: MemoryDisk): Promise<string[]> => (await disk.list(directory)).map(({ name }) => name);

describe('a replica that lost records', () => {
  const segment = `${directory}/0/00000000000000000001.log`;
  const whole = { name: 'orders', topicId, partition: 0 };

  it.each([
    ['its directory', (disk: MemoryDisk) => disk.remove(`${directory}/0`), 'everything', 0, []],
    ['a segment', (disk: MemoryDisk) => disk.remove(segment), 'tail', 1, ['0.damaged']],
  ] as const)(
    '%s: is not used before the loss is reported, then follows with the remaining records',
    async (_what, lose, lacks, from, aside) => {
      const disk = createMemoryDisk({ directories: ['/data/topics'] });
      const machine = createCluster();
      await fill(disk, machine);
      await lose(disk);
      const { partitions, lost, kind, ends, logger, close } = await open(disk, machine);
      expect([kind(), lost]).toEqual(['offline', [{ ...whole, lacks }]]);
      change(machine, [2], 2);
      await clock.until(partitions.allSettled());
      expect([kind(), ends()]).toEqual(['offline', []]);
      partitions.failures.markLossReported({ ...whole, lacks });
      await clock.until(partitions.allSettled());
      expect([kind(), ends(), await names(disk)]).toEqual([
        'following',
        [from],
        ['0', ...aside].filter((name) => name !== '0' || from > 0),
      ]);
      change(machine, [1, 2]);
      await clock.until(partitions.allSettled());
      expect(await names(disk)).toEqual(from > 0 ? ['0'] : []);
      expect(logger.lines.at(-1)?.message).toBe('a replica that had lost records is complete again');
      await close();
    },
  );

  it('keeps its damaged files when it becomes leader in an unclean election', async () => {
    const disk = createMemoryDisk({ directories: ['/data/topics'] });
    const machine = createCluster();
    await fill(disk, machine);
    await disk.remove(segment);
    const { partitions, kind, close } = await open(disk, machine);
    // No other broker leads: the metadata has this broker lead, knowing what it lacks.
    partitions.failures.markLossReported({ ...whole, lacks: 'tail' });
    await clock.until(partitions.allSettled());
    expect([kind(), await names(disk)]).toEqual(['leading', ['0', '0.lost']]);
    await close();
    const again = await open(disk, machine);
    expect([again.kind(), again.lost, await names(disk)]).toEqual(['leading', [], ['0', '0.lost']]);
    await again.close();
  });

  it('deletes its damaged files when it leads after it was rebuilt from the other replicas', async () => {
    const disk = createMemoryDisk({ directories: ['/data/topics'] });
    const machine = createCluster();
    await fill(disk, machine);
    await disk.remove(segment);
    const { partitions, kind, close } = await open(disk, machine);
    change(machine, [2], 2);
    await clock.until(partitions.allSettled());
    partitions.failures.markLossReported({ ...whole, lacks: 'tail' });
    await clock.until(partitions.allSettled());
    expect(await names(disk)).toEqual(['0', '0.damaged']);
    partitions.failures.markRebuilt('orders', 0);
    change(machine, [1, 2], 1);
    await clock.until(partitions.allSettled());
    expect([kind(), await names(disk)]).toEqual(['leading', ['0']]);
    await close();
  });

  it('keeps the damaged files that it finds as a leader, beside those of an earlier loss', async () => {
    const disk = createMemoryDisk({ directories: ['/data/topics'] });
    const machine = createCluster();
    await fill(disk, machine);
    for (const name of ['0.damaged', '0.lost']) await disk.makeDirectory(`${directory}/${name}`);
    const { kind, close } = await open(disk, machine);
    expect([kind(), await names(disk)]).toEqual(['leading', ['0', '0.lost', '0.lost.2']]);
    await close();
  });

  it('is found by a read, and copied again if another replica is in sync', async () => {
    const disk = createMemoryDisk({ directories: ['/data/topics'] });
    const machine = createCluster();
    await fill(disk, machine);
    change(machine, [1, 2], 2);
    const { partitions, kind, ends, lost, close } = await open(disk, machine);
    expect(ends()).toEqual([3]);
    const file = await disk.open(segment, 'write');
    await file.write([Buffer.from('?')], 65);
    await file.close();
    const lookup = partitions.lookup('orders', 0);
    if (lookup.kind !== 'following') throw new Error(`it is ${lookup.kind}`);
    const read = lookup.partition.read({ fromOffset: 1, maxBytes: 1000, minOneBatch: true });
    await expect(clock.until(Promise.resolve(read))).rejects.toThrow('damaged');
    expect([kind(), lost]).toEqual(['offline', [{ ...whole, lacks: 'tail' }]]);
    partitions.failures.markLossReported({ ...whole, lacks: 'tail' });
    await clock.until(partitions.allSettled());
    expect([kind(), ends()]).toEqual(['following', [1]]);
    await close();
  });
});

it('a follower that finds damage while truncating is copied again', async () => {
  const disk = createMemoryDisk({ directories: ['/data/topics'] });
  // Any truncation is allowed there.
  const machine = createCluster({}, 0);
  await fill(disk, machine);
  change(machine, [1, 2], 2);
  const { partitions, kind, ends, lost, close } = await open(disk, machine);
  const lookup = partitions.lookup('orders', 0);
  if (lookup.kind !== 'following') throw new Error(`it is ${lookup.kind}`);
  const fetch = lookup.partition.nextFetch();
  if (fetch === undefined) throw new Error('it must ask');
  for (const name of await disk.list(`${directory}/0`)) {
    if (name.name.startsWith('partition-state')) await disk.remove(`${directory}/0/${name.name}`);
  }
  const file = await disk.open(`${directory}/0/00000000000000000001.log`, 'write');
  await file.write([Buffer.from('?')], 65);
  await file.close();
  const ends0 = { highWatermark: 2, logStartOffset: 0, errorCode: 0, records: null };
  await clock.until(lookup.partition.takeAnswer(fetch, { ...ends0, divergingEpoch: { epoch: 0, endOffset: 2 } }));
  expect([kind(), lost]).toEqual(['offline', [{ name: 'orders', topicId, partition: 0, lacks: 'tail' }]]);
  partitions.failures.markLossReported({ name: 'orders', topicId, partition: 0, lacks: 'tail' });
  await clock.until(partitions.allSettled());
  expect([kind(), ends()]).toEqual(['following', [1]]);
  await close();
});

describe('a replica that was moved away and back while its broker was down', () => {
  it.each([
    ['compact', 0],
    ['delete', 3],
  ])('continues with its files only if they cannot be outdated (cleanup.policy=%s)', async (policy, from) => {
    const disk = createMemoryDisk({ directories: ['/data/topics'] });
    const machine = createCluster({ 'cleanup.policy': policy });
    await fill(disk, machine);
    change(machine, [1, 2], 2);
    const where = { name: 'orders', partition: 0 } as const;
    const begin = (targetReplicas: readonly number[]): void => {
      expect(machine.apply({ kind: 'beginReassignment', ...where, targetReplicas }).status).toBe('applied');
    };
    begin([2, 3]);
    change(machine, [1, 2, 3]);
    expect(machine.apply({ kind: 'finishReassignment', ...where }).status).toBe('applied');
    begin([1, 2]);
    // The second time before it has got anything.
    for (let starts = 0; starts < 2; starts++) {
      const { ends, lost, close, partitions } = await open(disk, machine);
      // Outdated files go only after the controller knows.
      expect(lost).toMatchObject(from === 0 && starts === 0 ? [{ lacks: 'everything' }] : []);
      for (const replica of lost) {
        expect([ends(), await names(disk)]).toEqual([[], ['0']]);
        partitions.failures.markLossReported(replica);
        await clock.until(partitions.allSettled());
      }
      expect(ends()).toEqual([from]);
      await close();
    }
  });
});

it('a replica of a compacted topic is copied from the start when its data directory was replaced by an older copy', async () => {
  const disk = createMemoryDisk({ directories: ['/data/topics'] });
  const machine = createCluster({ 'cleanup.policy': 'compact' });
  await fill(disk, machine);
  machine.apply({
    kind: 'registerBroker',
    brokerId: 1,
    incarnation: 'second',
    previousIncarnation: 'older',
    endpoints,
    supportedFeatures,
  });
  const { ends, lost, close, partitions } = await open(disk, machine);
  expect([ends(), lost.length]).toEqual([[], 1]);
  for (const replica of lost) partitions.failures.markLossReported(replica);
  await clock.until(partitions.allSettled());
  expect(ends()).toEqual([0]);
  await close();
});
