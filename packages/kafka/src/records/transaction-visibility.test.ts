import { describe, expect, it } from 'vitest';
import { writeInt16 } from '../bytes/integers.ts';
import { batchAttributes, batchPlaces, stampBatch } from './batch-header.ts';
import { encodeRecordBatch } from './encode-batch.ts';
import { emptyBatchOf } from './retain-records.ts';
import { encodeTransactionMarker } from './transaction-marker.ts';
import { CommittedFilter, TransactionTracker } from './transaction-visibility.ts';

const record = { key: Uint8Array.of(0, 0, 0x53, 0x42), value: Buffer.from('value') };
const plain = (): Uint8Array => encodeRecordBatch([record]);
const data = (producerId: number, options = {}): Uint8Array =>
  encodeRecordBatch([record], { producerId, producerEpoch: 0, isTransactional: true, ...options });
const marker = (producerId: number, committed: boolean): Uint8Array =>
  encodeTransactionMarker({ producerId, producerEpoch: 0, coordinatorEpoch: 0, committed }, 0);
const commit = (producerId: number): Uint8Array => marker(producerId, true);
const abort = (producerId: number): Uint8Array => marker(producerId, false);

function logOf(...batches: Uint8Array[]): Uint8Array[] {
  for (const [offset, batch] of batches.entries()) stampBatch(batch, 0, offset, 0);
  return batches;
}

describe('TransactionTracker', () => {
  it('pairs each marker with the first batch of its transaction', () => {
    const tracker = new TransactionTracker();
    const log = logOf(data(1), data(2), plain(), data(1), abort(2), commit(1), data(2));
    expect(log.flatMap((batch) => tracker.add(batch) ?? [])).toMatchObject([
      { producerId: 2, committed: false, firstOffset: 1, markerOffset: 4 },
      { producerId: 1, committed: true, firstOffset: 0, markerOffset: 5 },
    ]);
    expect([...tracker.open.values()]).toEqual([{ producerId: 2, producerEpoch: 0, firstOffset: 6 }]);
  });

  it('attributes no records to a repeated marker or an empty transaction', () => {
    const tracker = new TransactionTracker();
    const log = logOf(data(1), commit(1), commit(1), abort(1));
    expect(log.flatMap((batch) => tracker.add(batch) ?? []).map(({ firstOffset }) => firstOffset)).toEqual([
      0,
      undefined,
      undefined,
    ]);
  });

  it('continues from earlier open transactions', () => {
    const earlier = [2, 1].map((producerId) => ({ producerId, producerEpoch: 0, firstOffset: producerId }));
    const tracker = new TransactionTracker(earlier);
    tracker.add(data(1, { baseOffset: 7, producerEpoch: 3 }));
    expect([...tracker.open.values()]).toEqual([{ producerId: 1, producerEpoch: 3, firstOffset: 1 }, earlier[0]]);
  });

  it('opens a transaction for delayed records, but not for the header of a compacted marker', () => {
    const tracker = new TransactionTracker();
    const emptied = emptyBatchOf(commit(2));
    writeInt16(emptied, batchPlaces.attributes, batchAttributes.transactional | batchAttributes.control);
    for (const batch of logOf(data(1, { isControl: true }), emptied)) tracker.add(batch);
    expect([...tracker.open.keys()]).toEqual([1]);
  });
});

describe('CommittedFilter', () => {
  const aborted = [
    { producerId: 2, firstOffset: 1 },
    { producerId: 1, firstOffset: 0 },
  ];

  it.each([
    ['markers', aborted],
    ['first offsets', aborted.toReversed()],
  ])('accepts aborted transactions in the order of their %s', (_, listed) => {
    const filter = new CommittedFilter(listed);
    const log = logOf(data(1), data(2), plain(), abort(2), data(2), abort(1), commit(2));
    expect(log.map((batch) => filter.classify(batch)).join(' ')).toBe(
      'aborted aborted visible control visible control control',
    );
  });

  it('ends an aborted transaction only at its marker', () => {
    const filter = new CommittedFilter([{ producerId: 1, firstOffset: 0 }]);
    const log = logOf(data(1, { isControl: true }), data(1), abort(1));
    expect(log.map((batch) => [filter.classify(batch), filter.isAborting(1)])).toEqual([
      ['control', true],
      ['aborted', true],
      ['control', false],
    ]);
  });
});
