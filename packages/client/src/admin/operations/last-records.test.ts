import { apis, batchLastOffset, encodeRecordBatch, encodeTransactionMarker, stampBatch } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { findLastOffset, findLastRecords, type LogRange, timestampAt } from './last-records.ts';
import type { AdminTransport } from './transport.ts';

const producer = { producerId: 7, producerEpoch: 0 };

type Part = 'abort' | 'commit' | 'gap' | readonly string[];

/** A log with a batch for each part, in their order. A gap is an offset that compaction has removed. */
function logOf(parts: readonly Part[], aborted: readonly number[] = []): LogRange {
  const batches: Uint8Array[] = [];
  let end = 0;
  for (const part of parts) {
    if (part === 'gap') {
      end += 1;
      continue;
    }
    const isMarker = typeof part === 'string';
    const batch = isMarker
      ? encodeTransactionMarker({ ...producer, committed: part === 'commit', coordinatorEpoch: 0 }, 0)
      : encodeRecordBatch(
          part.map((value) => ({ value: Buffer.from(value) })),
          { ...producer, baseSequence: 0, isTransactional: true },
        );
    stampBatch(batch, 0, end, 0);
    batches.push(batch);
    end = batchLastOffset(batch) + 1;
  }
  return {
    start: 0,
    end,
    // Two batches at a time.
    fetch: async (offset) => ({
      bytes: Buffer.concat(batches.filter((batch) => batchLastOffset(batch) >= offset).slice(0, 2)),
      abortedTransactions: aborted.map((firstOffset) => ({ producerId: 7, firstOffset })),
    }),
  };
}

const committed = (...values: readonly string[]): readonly Part[] =>
  values.flatMap((value) => [[value], 'commit'] as const);

it.each([
  ['counts no markers', logOf(committed('a', 'b', 'c', 'd', 'e')), 1, 8],
  ['goes back further for the markers that it has met', logOf(committed('a', 'b', 'c', 'd', 'e')), 3, 4],
  ['counts no aborted records', logOf([['a', 'b'], 'commit', ['lost', 'lost'], 'abort'], [3]), 1, 1],
  ['counts no compacted records', logOf([['a'], 'gap', 'gap', ['b', 'c'], 'gap']), 3, 0],
  ['begins inside of a batch', logOf([['a', 'b', 'c', 'd']]), 3, 1],
  ['begins with the log if there are fewer', logOf(committed('a', 'b')), 9, 0],
  ['begins at the end for none', logOf(committed('a')), 0, 2],
  [
    'goes back in several steps',
    logOf([...committed('a'), ...Array.from({ length: 500 }, () => 'commit' as const)]),
    1,
    0,
  ],
])('%s', async (_, log, count, offset) => expect(await findLastRecords(log, count)).toBe(offset));

it.each([
  [1, 3],
  [3, 2],
  [4, 2],
])('finds the last %i records of a log that starts inside a batch', async (count, offset) => {
  const { end, fetch } = logOf([['deleted', 'deleted', 'c', 'd']]);
  const start = 2;
  const fetchInRange = (at: number) => (at < start ? Promise.reject(new Error('OFFSET_OUT_OF_RANGE')) : fetch(at));
  expect(await findLastRecords({ start, end, fetch: fetchInRange }, count)).toBe(offset);
});

const orders = { topic: 'orders', partition: 0, leader: 1, start: 0, end: 3 };

/** A leader with three records, whose first `emptyResponses` Fetch responses have none. */
function leaderOf(localStart: number, emptyResponses: number): AdminTransport {
  const batch = encodeRecordBatch([1000, 2000, 3000].map((timestamp) => ({ value: Buffer.from('a'), timestamp })));
  const entry = { partitionIndex: 0, errorCode: 0, highWatermark: 3, lastStableOffset: 3 };
  let fetches = 0;
  const respond = (key: number): object =>
    key === apis.listOffsets.key
      ? { topics: [{ name: 'orders', partitions: [{ ...entry, offset: localStart }] }] }
      : { responses: [{ partitions: [{ ...entry, records: fetches++ < emptyResponses ? null : batch }] }] };
  return { call: async (_, api) => respond(api.key) as never };
}

it('waits for records that are loading from remote storage', async () => {
  expect(await timestampAt(leaderOf(3, 2), orders, 1)).toBe(2000);
  expect(await findLastOffset(leaderOf(3, 2), orders, 1)).toBe(2);
});

it('fails if remote storage does not deliver the records', async () => {
  const error = { kafkaError: 'REQUEST_TIMED_OUT', retriable: true };
  await expect(timestampAt(leaderOf(3, Infinity), orders, 1)).rejects.toMatchObject(error);
});

it('finds no timestamp if compaction has emptied the end of a local log', async () => {
  expect(await timestampAt(leaderOf(0, Infinity), orders, 1)).toBeUndefined();
});

it('takes no timestamp from a transaction marker', async () => {
  const marker = encodeTransactionMarker({ ...producer, committed: true, coordinatorEpoch: 0 }, 9000);
  const record = encodeRecordBatch([{ value: Buffer.from('a'), timestamp: 1000 }]);
  stampBatch(record, 0, 1, 0);
  const batches = [marker, record];
  const call = async () => ({ responses: [{ partitions: [{ errorCode: 0, records: batches.shift() }] }] }) as never;
  expect(await timestampAt({ call }, orders, 0)).toBe(1000);
});
