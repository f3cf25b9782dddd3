import {
  createCompression,
  encodeEmptyBatch,
  encodeRecordBatch,
  encodeTransactionMarker,
  stampBatch,
} from '@streambus/kafka';
import { silentLogger } from '@streambus/runtime';
import { nodeClock as clock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { openPartition, type Partition, soleReplica } from '../src/index.ts';
import { testSettings } from './settings.ts';

const settings = testSettings({ log: {}, timestampAfterMaxMs: Number.MAX_SAFE_INTEGER });
const producer = { producerId: 7, producerEpoch: 3 };

/** Opens the same partition again and again, each time as its leader. */
function createDirectory() {
  const disk = createMemoryDisk({ directories: ['/data'] });
  let leaderEpoch = 0;
  return async (mirroredBy?: string): Promise<Partition> => {
    const { partition } = await openPartition(
      { topic: 'orders', partition: 0, brokerId: 1, folder: '/data/orders', settings: { ...settings, mirroredBy } },
      { disk, clock, logger: silentLogger, compression: createCompression() },
    );
    partition.becomeLeader(soleReplica(1, leaderEpoch++));
    return partition;
  };
}

/** A batch as another cluster has stored it. */
function copied(firstOffset: number, baseSequence: number, isTransactional = false): Uint8Array {
  const batch = encodeRecordBatch([{ value: 'a' }], { timestamp: 5, ...producer, baseSequence, isTransactional });
  stampBatch(batch, 0, firstOffset, 40);
  return batch;
}

it('keeps offsets, fills gaps, and skips what the log has', async () => {
  const partition = await createDirectory()('old');
  expect(partition.copies.append(copied(5, 0))).toMatchObject({ kind: 'copied', endOffset: 6 });
  expect(partition.copies.append(copied(5, 0))).toMatchObject({ kind: 'copied', endOffset: 6, sizeBytes: 0 });
  expect(partition.copies.skipTo(9)).toMatchObject({ kind: 'copied', endOffset: 9 });
  const damaged = copied(9, 1);
  damaged[damaged.length - 1] = 99;
  expect(partition.copies.append(damaged)).toMatchObject({ kind: 'invalid', message: expect.stringContaining('CRC') });
  expect(partition.logEndOffset).toBe(9);
  await partition.close();
});

it.each([{}, { isolation: 'committed' as const }])('moves a consumer past a gap at the end: %o', async (options) => {
  await using partition = await createDirectory()('old');
  const reader = { kind: 'consumer' as const, readsFromFollowers: false, ...options };
  const request = { reader, currentLeaderEpoch: -1, lastFetchedEpoch: -1, maxBytes: 1, minOneBatch: true };
  const fetch = async (fetchOffset: number) => partition.fetch({ ...request, fetchOffset });
  partition.copies.skipTo(3);
  partition.copies.skipTo(9);
  await partition.whenAcknowledged(9);
  const gap = encodeEmptyBatch({ firstOffset: 1, lastOffset: 8, partitionLeaderEpoch: 0 });
  expect(await fetch(1)).toMatchObject({ chunks: [gap], isGap: true });
  expect(await fetch(9)).toMatchObject({ chunks: [] });
  const batch = copied(9, 0);
  partition.copies.append(batch);
  await partition.whenAcknowledged(10);
  expect(await fetch(1)).toMatchObject({ sizeBytes: batch.length });
});

it.each([
  ['its size is negative', (batch: Buffer) => batch.writeInt32BE(-12, 8), 'bytes'],
  ['it is cut', (batch: Buffer) => batch.writeInt32BE(1_000_000, 8), 'incomplete'],
  ['its offset is beyond the next batch', (batch: Buffer) => batch.writeBigInt64BE(9n, 0), 'what follows begins at 2'],
])('stops at a damaged batch: %s', async (_case, damage, message) => {
  const partition = await createDirectory()('old');
  const batches = [copied(0, 0), copied(1, 1), copied(2, 2)].map((batch) => Buffer.from(batch));
  damage(batches[1] as Buffer);
  const first = partition.copies.append(Buffer.concat(batches), 3);
  expect(first).toMatchObject({ kind: 'copied', endOffset: 1 });
  const rest = partition.copies.append(Buffer.concat(batches.slice(1)), 3);
  expect(rest).toMatchObject({ kind: 'invalid', message: expect.stringMatching(`^at offset 1: .*${message}`) });
  await partition.close();
});

it('refuses producers until the copy ends, and then forgets those of the source cluster', async () => {
  const open = createDirectory();
  const mirrored = await open('old');
  const own = (): Uint8Array =>
    encodeRecordBatch([{ value: 'b' }], { timestamp: 6, ...producer, producerEpoch: 0, baseSequence: 0 });
  expect(mirrored.append(own())).toMatchObject({ kind: 'refused', code: 'POLICY_VIOLATION' });
  mirrored.copies.append(copied(0, 0));
  mirrored.copies.append(copied(1, 1, true));
  expect(mirrored.copies.finish()).toMatchObject({ kind: 'copied', endOffset: 4 });
  await mirrored.whenAcknowledged(4);
  expect(mirrored.lastStableOffset).toBe(4);
  expect(mirrored.abortedTransactions(0, 4)).toMatchObject([{ producerId: 7, firstOffset: 1 }]);
  expect([...mirrored.producers]).toEqual([]);
  await mirrored.close();
  const partition = await open();
  expect([...partition.producers]).toEqual([]);
  expect(partition.append(own())).toMatchObject({ kind: 'appended', firstOffset: 4 });
  await partition.close();
});

it('copies committed transactions with their markers', async () => {
  const partition = await createDirectory()('old');
  const marker = encodeTransactionMarker({ ...producer, coordinatorEpoch: 2, committed: true }, 7);
  stampBatch(marker, 0, 1, 40);
  partition.copies.append(Buffer.concat([copied(0, 0, true), marker]));
  await partition.whenAcknowledged(2);
  expect(partition.lastStableOffset).toBe(2);
  expect(partition.abortedTransactions(0, 2)).toEqual([]);
  await partition.close();
});

it('removes what earlier leaders appended after the end of the common records, once', async () => {
  const open = createDirectory();
  const partition = await open();
  const send = (value: string): void => {
    partition.append(encodeRecordBatch([{ value }], { timestamp: 5 }));
  };
  for (const value of ['a', 'b', 'c']) send(value);
  await partition.whenAcknowledged(3);
  const cut = { offset: 1, beforeEpoch: 1 };
  partition.becomeLeader({ ...soleReplica(1, 1), cut });
  await partition.whenRoleTaken();
  expect([partition.logEndOffset, partition.highWatermark, partition.leaderEpoch]).toEqual([1, 1, 1]);
  send('other b');
  send('other c');
  partition.becomeLeader({ ...soleReplica(1, 2), cut });
  await partition.whenRoleTaken();
  expect([partition.logEndOffset, partition.leaderEpoch]).toEqual([3, 2]);
  await partition.close();
});

it('applies no retention to an open transaction, whose first offset identifies its outcome', async () => {
  await using partition = await createDirectory()('old');
  partition.configure({ ...settings, mirroredBy: 'old', retentionMs: 1000 });
  partition.copies.append(copied(0, 0, true));
  await partition.whenAcknowledged(1);
  await partition.maintain();
  expect([partition.logStartOffset, partition.epochOf(0)]).toEqual([0, 0]);
  partition.copies.endTransactions(() => false);
  await partition.whenAcknowledged(2);
  await partition.maintain();
  expect(partition.logStartOffset).toBeGreaterThan(0);
});
