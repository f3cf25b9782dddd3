import { createCompression, decodeRecords, encodeRecordBatch, nextBatch } from '@streambus/kafka';
import { openPartition, type Partition, type PartitionSettings, soleReplica } from '@streambus/replication';
import { type Disk, silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { testSettings } from './settings.ts';

const compression = createCompression();
const batchCount = 40;
const valueBytes = 4000;
const hourMs = 3_600_000;
const unlimited = { neededOffset: Number.POSITIVE_INFINITY, maxCopyBytes: Number.POSITIVE_INFINITY };

async function open(disk: Disk, changes: Partial<PartitionSettings>, leaderEpoch = 0): Promise<Partition> {
  const settings = testSettings({ log: { segmentBytes: 2 ** 30 }, ...changes });
  const { partition } = await openPartition(
    { topic: 'orders', partition: 0, brokerId: 1, directory: '/data/orders/0', settings },
    { disk, clock: nodeClock, logger: silentLogger, compression },
  );
  partition.becomeLeader(soleReplica(1, leaderEpoch));
  return partition;
}

async function append(partition: Partition, timestamp: number): Promise<void> {
  const value = Buffer.alloc(valueBytes, ' ');
  value.write(String(partition.logEndOffset));
  const result = partition.append(encodeRecordBatch([{ key: 'same', value, timestamp }]));
  if (result.kind === 'refused') throw new Error(result.message);
  await partition.whenAcknowledged(result.endOffset);
}

/** A partition with all records in its active segment. The first 30 are two hours old. */
async function filled(disk: Disk, changes: Partial<PartitionSettings>): Promise<Partition> {
  const partition = await open(disk, changes);
  const timestampOf = (offset: number) => nodeClock.wallTimeMs() - (offset < 30 ? 2 * hourMs : 0);
  await Promise.all(Array.from({ length: batchCount }, (_, offset) => append(partition, timestampOf(offset))));
  return partition;
}

async function expectRecordsFrom(partition: Partition, startOffset: number): Promise<void> {
  expect(partition.logStartOffset).toBe(startOffset);
  const values: number[] = [];
  while (startOffset + values.length < partition.highWatermark) {
    const { chunks } = await partition.read({
      fromOffset: startOffset + values.length,
      maxBytes: 1e6,
      minOneBatch: true,
    });
    const bytes = Buffer.concat(chunks);
    for (let at = 0; at < bytes.length; at = nextBatch(bytes, at))
      for (const { value } of decodeRecords(bytes, at)) values.push(Number(Buffer.from(value ?? []).toString()));
  }
  expect(values).toEqual(Array.from({ length: partition.logEndOffset - startOffset }, (_, at) => startOffset + at));
}

const batchesIn = ({ sizeBytes }: Partition): number => Math.round(sizeBytes / (valueBytes + 75));

describe('reclaim frees a part of the active segment', () => {
  it.each([
    ['by age', { retentionMs: hourMs }, 30],
    ['by size, and keeps at least retention.bytes', { retentionBytes: 5.5 * valueBytes }, 34],
    ['entirely', { retentionBytes: 0 }, 40],
    ['nothing without a limit', {}, 0],
    ['nothing if the topic is not subject to retention', { retentionMs: hourMs, deleted: false }, 0],
  ])('%s', async (_, changes, startOffset) => {
    const disk = createMemoryDisk();
    const partition = await filled(disk, changes);
    await partition.reclaim?.(unlimited);
    expect(batchesIn(partition)).toBe(batchCount - startOffset);
    await append(partition, nodeClock.wallTimeMs());
    await expectRecordsFrom(partition, startOffset);
    disk.crash('unsynced');
    await using reopened = await open(disk, changes, 1);
    expect(reopened.logEndOffset).toBe(batchCount + 1);
    await expectRecordsFrom(reopened, startOffset);
  });

  it('keeps the records that a service still needs', async () => {
    await using partition = await filled(createMemoryDisk(), { retentionBytes: 0 });
    await partition.reclaim?.({ ...unlimited, neededOffset: 12 });
    await expectRecordsFrom(partition, 12);
  });

  it('frees deleted records only when the copy of the others fits', async () => {
    await using partition = await filled(createMemoryDisk(), {});
    await partition.deleteRecordsBefore(20);
    await partition.reclaim?.({ ...unlimited, maxCopyBytes: 19 * valueBytes });
    expect(batchesIn(partition)).toBe(batchCount);
    await partition.reclaim?.({ ...unlimited, maxCopyBytes: 21 * valueBytes });
    expect(batchesIn(partition)).toBe(20);
    await expectRecordsFrom(partition, 20);
  });

  it('does not count deleted records toward retention.bytes', async () => {
    await using partition = await filled(createMemoryDisk(), { retentionBytes: 9.5 * valueBytes });
    await partition.deleteRecordsBefore(25);
    for (const maxCopyBytes of [0, 0, 1e6, 1e6]) await partition.reclaim?.({ ...unlimited, maxCopyBytes });
    expect(batchesIn(partition)).toBe(10);
    await expectRecordsFrom(partition, 30);
  });

  it('closes the active segment of a compacted topic for the cleaner', async () => {
    await using partition = await filled(createMemoryDisk(), { compacted: true, deleted: false });
    await partition.reclaim?.(unlimited);
    await partition.compact({ maxKeyBytes: 1e6 });
    expect(batchesIn(partition)).toBe(1);
  });

  it('loses no record in a power failure at any step', async () => {
    const changes = { retentionMs: hourMs };
    for (let step = 0, isComplete = false; !isComplete; step++) {
      let stepsLeft = Number.POSITIVE_INFINITY;
      const crashed = Promise.withResolvers<boolean>();
      const disk = createMemoryDisk({
        beforeOperation({ kind }) {
          // Only these change what a power failure leaves.
          if (stepsLeft >= 0 && /^(write|sync)/.test(kind)) stepsLeft--;
          if (stepsLeft >= 0) return undefined;
          crashed.resolve(false);
          return new Promise<void>(() => {});
        },
      });
      const partition = await filled(disk, changes);
      stepsLeft = step;
      isComplete = await Promise.race([
        crashed.promise,
        (async () => partition.reclaim?.(unlimited))().then(() => true),
      ]);
      disk.crash('unsynced');
      stepsLeft = Number.POSITIVE_INFINITY;
      await using reopened = await open(disk, changes, 1);
      expect(reopened.logEndOffset).toBe(batchCount);
      await expectRecordsFrom(reopened, reopened.logStartOffset === 0 ? 0 : 30);
    }
  });
});
