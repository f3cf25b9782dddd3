import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { expect, it } from 'vitest';
import { RestoredLog } from './restored-log.ts';

const batchBytes = 1024 * 1024;

it('takes saved segments that are larger than what a log lets wait', async () => {
  const disk = createMemoryDisk({ directories: ['/data'] });
  const clock = createManualClock();
  const options = { folder: '/data/log', segmentBytes: 2 ** 30, startOffset: 0, transactionsSinceMs: 0 };
  const log = new RestoredLog(options, {
    disk,
    clock,
    logger: silentLogger,
    resources: createLogResources({ disk }),
    compression: createCompression(),
  });
  const value = new Uint8Array(batchBytes);
  const batches = Array.from({ length: 40 }, (_, baseOffset) =>
    encodeRecordBatch([{ value }], { baseOffset, partitionLeaderEpoch: 0 }),
  );
  const bytes = Buffer.concat(batches);
  const records = {
    bytes,
    reload: async () => bytes,
    objectMs: 0,
    fromOffset: 0,
    toOffset: 40,
    startOffset: 0,
    epoch: 0,
    isSegment: true,
  };
  await clock.until(log.add(records));
  const restored = await log.open();
  expect(restored.endOffset).toBe(40);
  expect(restored.writtenEndOffset).toBe(40);
  await clock.until(log.close());
});
