import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import { type Disk, DiskError, silentLogger } from '@streambus/runtime';
import { isFull } from '@streambus/runtime/seeds';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { RestoredLog } from './restored-log.ts';

const mebibyte = 1024 * 1024;

/** Restores one backup segment, which has the offsets from 0 up to `toOffset`. @returns the written end offset */
async function restore(
  batches: readonly Uint8Array[],
  toOffset: number,
  { disk = createMemoryDisk({ directories: ['/data'] }) as Disk, segmentBytes = 2 ** 30, onWritten = () => {} } = {},
): Promise<number> {
  const clock = createManualClock();
  const options = { directory: '/data/log', segmentBytes, startOffset: 0, transactionsSinceMs: 0 };
  const log = new RestoredLog(options, {
    disk,
    clock,
    logger: silentLogger,
    resources: createLogResources({ disk }),
    compression: createCompression(),
  });
  const bytes = Buffer.concat(batches);
  const records = {
    bytes,
    reload: async () => bytes,
    objectMs: 0,
    fromOffset: 0,
    toOffset,
    startOffset: 0,
    epoch: 0,
    isSegment: true,
  };
  await clock.until(log.add(records));
  const { writtenEndOffset } = await log.open();
  onWritten();
  await clock.settle();
  await clock.until(log.close());
  return writtenEndOffset;
}

const batchAt = (baseOffset: number, sizeBytes: number): Uint8Array =>
  encodeRecordBatch([{ value: new Uint8Array(sizeBytes) }], { baseOffset, partitionLeaderEpoch: 0 });

it('takes saved segments that are larger than what a log lets wait', async () => {
  const batches = Array.from({ length: 40 }, (_, offset) => batchAt(offset, mebibyte));
  expect(await restore(batches, 40)).toBe(40);
});

if (isFull()) {
  it('takes a batch above the default frame limit of a log', async () => {
    expect(await restore([batchAt(0, 65 * mebibyte)], 1)).toBe(1);
  });
}

if (isFull()) {
  it('fills compacted offsets after a batch that is larger than the queue of a log', async () => {
    expect(await restore([batchAt(0, 33 * mebibyte), batchAt(5, 1)], 10)).toBe(10);
  });
}

it('fails if the background sync of a full segment fails after the last write', async () => {
  const written = Promise.withResolvers<void>();
  const disk = createMemoryDisk({
    directories: ['/data'],
    async beforeOperation({ kind, path }) {
      if (kind !== 'sync' || !path.endsWith('0.log')) return;
      await written.promise;
      throw new DiskError('DISK_FULL', 'the volume is full');
    },
  });
  const options = { disk, segmentBytes: mebibyte, onWritten: written.resolve };
  await expect(restore([batchAt(0, 600_000), batchAt(1, 600_000)], 2, options)).rejects.toThrow('the volume is full');
});
