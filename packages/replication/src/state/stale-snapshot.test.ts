import { encodeRecordBatch, stampBatch } from '@streambus/kafka';
import { openLog } from '@streambus/log';
import { silentLogger } from '@streambus/runtime';
import { createManualClock, createMemoryDisk } from '@streambus/runtime/testing';
import { describe, expect, it } from 'vitest';
import { recordBatchFormat } from '../records/record-batch-format.ts';
import { PartitionState } from './partition-state.ts';

const directory = '/data/orders/0';

describe('what a partition knows beside its records', () => {
  it('is not saved while records are taken back, and forgets their producers', async () => {
    const disk = createMemoryDisk({ directories: ['/data'] });
    const clock = createManualClock();
    const options = { directory, format: recordBatchFormat, lock: false };
    const { log } = await clock.until(openLog(options, { disk, clock }));
    const partitionState = new PartitionState(directory, log, {
      disk,
      clock,
      logger: silentLogger,
      highWatermark: () => 1,
    });
    await clock.until(partitionState.restore());
    for (const sequence of [0, 1]) {
      const bytes = encodeRecordBatch([{ value: 'v' }], { producerId: 9, producerEpoch: 0, baseSequence: sequence });
      stampBatch(bytes, 0, sequence, 0);
      log.append({ chunks: [bytes], firstOffset: sequence, nextOffset: sequence + 1, maxTimestampMs: -1 });
      const sequences = { firstSequence: sequence, lastSequence: sequence };
      const batch = { producerId: 9, producerEpoch: 0, ...sequences, isTransactional: false };
      partitionState.record({
        batch,
        marker: undefined,
        firstOffset: sequence,
        endOffset: sequence + 1,
        leaderEpoch: 0,
        timestampMs: 0,
        sizeBytes: bytes.length,
      });
    }
    await clock.until(log.whenDurable(2));
    partitionState.invalidate();
    await clock.until(log.truncateSuffix(1));
    // Such as by a compaction that ends just now.
    await clock.until(partitionState.save());
    await clock.until(partitionState.restore());
    expect(partitionState.producers.remembers(9, 0)).toBe(true);
    expect(partitionState.producers.remembers(9, 1)).toBe(false);
    await clock.until(log.close());
  });
});
