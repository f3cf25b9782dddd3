import {
  batchCrc,
  batchLastOffset,
  batchRecordCount,
  computeBatchCrc,
  decodeRecords,
  encodeRecordBatch,
  nextBatch,
  zeroUuid,
} from '@streambus/kafka';
import { expect, it } from 'vitest';
import { decodeHeldBack, encodeHeldBack } from './held-back.ts';

it.each([1, 2, 3, 64, 65, 8192, 8193, 3_000_000])(
  'a control batch for %i offsets has records at both ends',
  (count) => {
    const content = {
      topicId: zeroUuid,
      othersCount: 0,
      receivedMs: 1234,
      batch: encodeRecordBatch([{ value: 'job' }]),
    };
    const producer = { producerId: 5, producerEpoch: 1, firstSequence: 7, isTransactional: false };
    const batch = encodeHeldBack(content, { count, producer });
    expect(batchCrc(batch)).toBe(computeBatchCrc(batch));
    expect(nextBatch(batch, 0)).toBe(batch.length);
    expect([...decodeRecords(batch)].map(({ offset }) => offset)).toEqual(count === 1 ? [0] : [0, count - 1]);
    expect([batchLastOffset(batch), batchRecordCount(batch)]).toEqual([count - 1, Math.min(count, 2)]);
    expect(decodeHeldBack(batch)).toEqual({ ...content, batch: expect.any(Uint8Array) });
    expect(batch.length).toBeLessThan(300);
  },
);

it('does not take a producer’s record with the bytes of a control record for one', () => {
  const content = { topicId: zeroUuid, othersCount: 0, receivedMs: 1, batch: encodeRecordBatch([{ value: 'a' }]) };
  const control = encodeHeldBack(content, { count: 1 });
  const copies = Array.from(decodeRecords(control), ({ key, value }) => ({ key, value }));
  expect(decodeHeldBack(encodeRecordBatch(copies, { isControl: true }))).toBeDefined();
  expect(decodeHeldBack(encodeRecordBatch(copies))).toBeUndefined();
  expect(decodeHeldBack(encodeRecordBatch([{ value: control }]))).toBeUndefined();
});
