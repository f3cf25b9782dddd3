import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createCompression } from '../compression/compression.ts';
import { compressionTypes } from '../compression/compression-type.ts';
import * as header from './batch-header.ts';
import { encodeRecordBatch, type RecordBatchOptions, type RecordInput } from './encode-batch.ts';
import { decodeRecords, recordSection } from './records.ts';
import { batchIsGap, committedBatchOf, emptyBatchOf, encodeEmptyBatch, retainRecords } from './retain-records.ts';
import { decodeTransactionMarker, encodeTransactionMarker } from './transaction-marker.ts';
import { validateBatch } from './validate-batch.ts';

const compression = createCompression();
const afterCompaction = { maxBatchBytes: 1_000_000, allowGaps: true };

const record: fc.Arbitrary<RecordInput> = fc.record(
  {
    key: fc.string({ maxLength: 5 }),
    value: fc.option(fc.uint8Array({ maxLength: 200 })),
    timestamp: fc.integer({ min: 1e12, max: 1e12 + 1e9 }),
    headers: fc.array(fc.record({ key: fc.string({ maxLength: 3 }), value: fc.constant('h') }), { maxLength: 2 }),
  },
  { requiredKeys: ['key'] },
);

describe('retaining some records of a batch', () => {
  it('leaves them as they were, in a batch that spans the same offsets (property)', async () => {
    const choice = fc.array(fc.tuple(record, fc.boolean()), { minLength: 1, maxLength: 20 });
    const type = fc.constantFrom(...compressionTypes);
    const horizon = fc.option(fc.integer({ min: 1, max: 2 ** 51 - 1 }), { nil: undefined });
    const property = fc.property(
      choice,
      type,
      horizon,
      fc.boolean(),
      async (records, name, deleteHorizonMs, appendTime) => {
        const codec = name === 'none' ? {} : { codec: await compression.load(name) };
        const batch = encodeRecordBatch(
          records.map(([input]) => input),
          {
            ...codec,
            baseOffset: 100,
            partitionLeaderEpoch: 3,
            producerId: 9,
            producerEpoch: 1,
            baseSequence: 7,
            ...(appendTime && ({ timestampType: 'append', timestamp: 5 } satisfies RecordBatchOptions)),
          },
        );
        const before = [...decodeRecords(batch, 0, codec)];
        const expected = before.filter((_, index) => records[index]?.[1]);
        const thinned = retainRecords(
          batch,
          recordSection(batch, 0, codec),
          ({ offsetDelta }) => records[offsetDelta]?.[1] === true,
          { ...codec, ...(deleteHorizonMs !== undefined && { deleteHorizonMs }) },
        );
        if (expected.length === 0) {
          expect(thinned).toBeUndefined();
          return;
        }
        if (thinned === undefined) throw new Error('records stay');
        const notes = deleteHorizonMs !== undefined && expected.some(({ value }) => value === null);
        if (expected.length === before.length && !notes) expect(thinned).toBe(batch);
        expect(validateBatch(thinned, 0, afterCompaction)).toBe(thinned.length);
        expect([...decodeRecords(thinned, 0, codec)]).toEqual(expected);
        expect(header.batchDeleteHorizon(thinned)).toBe(notes ? deleteHorizonMs : undefined);
        for (const field of [
          header.batchBaseOffset,
          header.batchLastOffset,
          header.batchBaseSequence,
          header.batchProducerId,
        ]) {
          expect(field(thinned)).toBe(field(batch));
        }
        if (thinned === batch) return;
        const latest = Math.max(...expected.map(({ timestamp }) => timestamp));
        expect(header.batchMaxTimestamp(thinned)).toBe(latest);
      },
    );
    await fc.assert(property, { numRuns: 200 });
  });

  it('notes once from when on tombstones may go', () => {
    const batch = encodeRecordBatch([
      { key: 'a', timestamp: 1000 },
      { key: 'b', value: 'v', timestamp: 2000 },
    ]);
    const keepAll = (bytes: Uint8Array, deleteHorizonMs: number): Uint8Array =>
      retainRecords(bytes, recordSection(bytes), () => true, { deleteHorizonMs }) ?? bytes;
    const noted = keepAll(batch, 50_000);
    expect(header.batchDeleteHorizon(noted)).toBe(50_000);
    expect(keepAll(noted, 60_000)).toBe(noted);
  });
});

describe('batches of transactions', () => {
  it('store from when on their marker may go', () => {
    const marker = { producerId: 9, producerEpoch: 1, coordinatorEpoch: 4, committed: true };
    const batch = encodeTransactionMarker(marker, 1000);
    const noted = retainRecords(batch, recordSection(batch), () => true, { deleteHorizonMs: 50_000 }) ?? batch;
    expect(header.batchDeleteHorizon(noted)).toBe(50_000);
    expect(decodeTransactionMarker(noted)).toEqual(marker);
    expect(Array.from(decodeRecords(noted), ({ timestamp }) => timestamp)).toEqual([1000]);
  });

  it('are the same outside of it when it is committed', () => {
    const options = { producerId: 9, producerEpoch: 1, baseSequence: 7, baseOffset: 3, isTransactional: true };
    const batch = encodeRecordBatch([{ key: 'a', value: 'b', timestamp: 5 }], options);
    const committed = committedBatchOf(batch);
    expect(validateBatch(committed, 0, afterCompaction)).toBe(batch.length);
    expect([header.batchIsTransactional(batch), header.batchIsTransactional(committed)]).toEqual([true, false]);
    expect([...decodeRecords(committed)]).toEqual([...decodeRecords(batch)]);
    expect([header.batchProducerId(committed), header.batchBaseSequence(committed)]).toEqual([9, 7]);
  });
});

describe('a batch without records', () => {
  it('stands for the offsets that are gone', () => {
    const gap = encodeEmptyBatch({ firstOffset: 5, lastOffset: 5_000_000, partitionLeaderEpoch: 2 });
    expect(validateBatch(gap, 0, afterCompaction)).toBe(header.batchHeaderBytes);
    expect([header.batchBaseOffset(gap), header.batchLastOffset(gap)]).toEqual([5, 5_000_000]);
    expect([header.batchPartitionLeaderEpoch(gap), header.batchMaxTimestamp(gap)]).toEqual([2, -1]);
    expect([...decodeRecords(gap)]).toEqual([]);
    expect(batchIsGap(gap)).toBe(true);
  });

  it('keeps what is known of its producer', async () => {
    const options = { producerId: 9, producerEpoch: 1, baseSequence: 7, codec: await compression.load('gzip') };
    const emptied = emptyBatchOf(encodeRecordBatch([{ key: 'a' }, { key: 'b' }], options));
    expect(validateBatch(emptied, 0, afterCompaction)).toBe(header.batchHeaderBytes);
    expect([header.batchProducerId(emptied), header.batchProducerEpoch(emptied)]).toEqual([9, 1]);
    expect([header.batchBaseSequence(emptied), header.batchLastOffsetDelta(emptied)]).toEqual([7, 1]);
    expect([...decodeRecords(emptied)]).toEqual([]);
    expect(batchIsGap(emptied)).toBe(false);
  });
});
