import {
  batchHeaderBytes,
  committedBatchOf,
  encodeEmptyBatch,
  encodeRecordBatch,
  retainRecordsInSteps,
  stampBatch,
} from '@streambus/kafka';
import { type Partition, PartitionError } from '@streambus/replication';
import { assert, expect, it } from 'vitest';
import { isOtherBatch, readLastBatch, receivedEpochs } from './last-batch.ts';

function batch(firstOffset: number, epoch: number): Buffer {
  const bytes = Buffer.from(encodeRecordBatch([{ value: 'a' }], { timestamp: 5 }));
  stampBatch(bytes, 0, firstOffset, epoch);
  return bytes;
}

it('finds where epochs end, up to a batch with a damaged size', () => {
  const batches = [batch(0, 1), batch(1, 1), batch(2, 4)];
  const epochs = [
    { epoch: 1, endOffset: 1 },
    { epoch: 4, endOffset: 3 },
  ];
  expect(receivedEpochs(Buffer.concat(batches))).toEqual(epochs);
  for (const size of [-2_000_000_000, -12, 0, 2_000_000_000]) {
    batches[1]?.writeInt32BE(size, 8);
    expect(receivedEpochs(Buffer.concat(batches))).toEqual(epochs.slice(0, 1));
  }
});

it.each([true, false])('tells another batch from a compacted one (compacted here: %s)', async (compacted) => {
  const original = (value: string, producerId = 7, timestamp = 5): Uint8Array =>
    encodeRecordBatch(
      [
        { key: 'a', value },
        { key: 'a', value: null },
      ],
      { timestamp, producerId, producerEpoch: 0, baseSequence: 0, isTransactional: true },
    );
  const compact = (bytes: Uint8Array, fromDelta: number): Uint8Array => {
    const section = bytes.subarray(batchHeaderBytes);
    const { value } = retainRecordsInSteps(bytes, section, ({ offsetDelta }) => offsetDelta >= fromDelta, {
      deleteHorizonMs: 99,
    }).next();
    assert(value !== undefined && !(value instanceof Uint8Array));
    return value.intoBatch(value.records);
  };
  const isOther = async (here: Uint8Array, there: Uint8Array): Promise<boolean> => {
    const read = async () => ({ chunks: [here] });
    const partition = { highWatermark: 2, earliestOffset: 0, settings: { compacted }, read };
    const last = await readLastBatch(partition as unknown as Partition);
    return last !== undefined && isOtherBatch(last, there);
  };
  const forms = [original('x'), compact(original('x'), 0), compact(original('x'), 1), committedBatchOf(original('x'))];
  expect(await isOther(original('x'), original('y'))).toBe(true);
  expect(await isOther(original('x'), committedBatchOf(original('y', 7, 6)))).toBe(true);
  for (const here of forms) {
    for (const there of forms) expect(await isOther(here, there)).toBe(false);
    expect(await isOther(here, encodeEmptyBatch({ firstOffset: 0, lastOffset: 5, partitionLeaderEpoch: 0 }))).toBe(
      false,
    );
    expect(await isOther(here, batch(2, 0))).toBe(false);
    expect(await isOther(here, compact(original('x', 8), 1))).toBe(true);
  }
});

it('reads a last batch that is only in the remote storage, and takes no failed read for its absence', async () => {
  const offsets = { earliestOffset: 0, logStartOffset: 1, highWatermark: 1, settings: {} };
  const remote = { ...offsets, read: async () => ({ chunks: [encodeRecordBatch([{ value: 'old' }])] }) };
  expect(await readLastBatch(remote as never)).toMatchObject({ offset: 0 });
  const error = new PartitionError('PARTITION_STORAGE_FAILED', 'the bucket is unavailable');
  const failing = { ...offsets, read: () => Promise.reject(error) };
  await expect(readLastBatch(failing as never)).rejects.toBe(error);
  await expect(readLastBatch({ ...failing, logStartOffset: 0 } as never)).rejects.toBe(error);
});
