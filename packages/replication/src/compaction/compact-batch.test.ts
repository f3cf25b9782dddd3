import {
  batchDeleteHorizon,
  batchIsGap,
  batchIsTransactional,
  batchProducerId,
  createRecordProcessor,
  decodeRecords,
  encodeEmptyBatch,
  encodeRecordBatch,
  encodeTransactionMarker,
  type RecordInput,
} from '@streambus/kafka';
import { expect, it } from 'vitest';
import { AbortedRanges } from './aborted-ranges.ts';
import { type CompactionRules, compactBatch } from './compact-batch.ts';
import { KeyOffsets } from './key-offsets.ts';

const work = { processor: createRecordProcessor(), rest: async () => {} };
const producer = { producerId: 0, producerEpoch: 0, baseSequence: 0 };
const replaced = { key: 'replaced', value: 'v' };
const tombstone = { key: 'deleted', value: null };
const horizonMs = 1500;

const batchOf = (...records: RecordInput[]) => encodeRecordBatch(records, { timestamp: 1 });
const offsetsIn = (batch: Uint8Array) => [...decodeRecords(batch)].map(({ offset }) => offset);

/** By default, all replicas have compacted the batch before. */
function compact(batch: Uint8Array, changes: Partial<CompactionRules> = {}): Promise<Uint8Array> {
  const keys = new KeyOffsets({ memoryBytes: 1000, expectedKeys: 1 });
  keys.put(Buffer.from(replaced.key), 0, replaced.key.length, 50);
  const rules: CompactionRules = {
    keys,
    endOffset: 100,
    nowMs: 1000,
    deleteRetentionMs: 500,
    compactedOffset: 10,
    compactedEverywhereOffset: 10,
    aborted: new AbortedRanges([]),
    isRemembered: () => false,
    isOnlyMarked: () => false,
    ...changes,
  };
  return compactBatch(batch, rules, work);
}

it('keeps empty keys and values, and removes null keys and expired tombstones', async () => {
  const first = await compact(
    batchOf({ key: '', value: 'v' }, { key: 'k', value: '' }, tombstone, { value: 'v' }, replaced),
  );
  expect(offsetsIn(first)).toEqual([0, 1, 2]);
  expect(offsetsIn(await compact(first, { nowMs: horizonMs }))).toEqual([0, 1]);
});

it('keeps every record from the end offset on', async () => {
  const batch = batchOf(replaced, { value: 'v' }, replaced);
  expect(offsetsIn(await compact(batch, { endOffset: 1 }))).toEqual([1, 2]);
});

it.each([
  ['tombstone', () => batchOf(tombstone)],
  ['marker', () => encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed: true }, 1)],
])('keeps a %s until all replicas are past it and its retention time is over', async (_, encode) => {
  expect(batchDeleteHorizon(await compact(encode(), { compactedEverywhereOffset: 0 }))).toBeUndefined();
  const first = await compact(encode(), { compactedEverywhereOffset: 1 });
  expect(batchDeleteHorizon(first)).toBe(horizonMs);
  expect(await compact(first, { nowMs: horizonMs - 1 })).toBe(first);
  expect(await compact(first, { nowMs: horizonMs, compactedEverywhereOffset: 0 })).toBe(first);
  const copied = await compact(first, { nowMs: horizonMs, compactedOffset: 0, compactedEverywhereOffset: 0 });
  expect(batchDeleteHorizon(copied)).toBe(horizonMs + 500);
  expect(batchIsGap(await compact(first, { nowMs: horizonMs }))).toBe(true);
});

it('does not replace a marker with a record that has the same key', async () => {
  const marker = encodeTransactionMarker({ ...producer, coordinatorEpoch: 0, committed: false }, 1);
  const keys = new KeyOffsets({ memoryBytes: 1000, expectedKeys: 1 });
  keys.put(new Uint8Array(4), 0, 4, 50);
  expect(await compact(marker, { keys, compactedEverywhereOffset: 0 })).toBe(marker);
});

it('takes records out of their transaction only below the end offset', async () => {
  const batch = encodeRecordBatch([{ key: 'k', value: 'v' }], { ...producer, isTransactional: true });
  expect(await compact(batch, { endOffset: 0 })).toBe(batch);
  expect(batchIsTransactional(await compact(batch, { endOffset: 1 }))).toBe(false);
});

it('keeps the producer of an emptied batch while the producer state refers to it', async () => {
  const remembered = { isRemembered: () => true };
  const emptied = await compact(encodeRecordBatch([replaced], producer), remembered);
  expect([batchProducerId(emptied), offsetsIn(emptied)]).toEqual([0, []]);
  expect(await compact(emptied, remembered)).toBe(emptied);
  expect(batchIsGap(await compact(emptied))).toBe(true);
});

it('leaves a gap unchanged', async () => {
  const gap = encodeEmptyBatch({ firstOffset: 0, lastOffset: 3, partitionLeaderEpoch: 1 });
  expect(await compact(gap)).toBe(gap);
});
