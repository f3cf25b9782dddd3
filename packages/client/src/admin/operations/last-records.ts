import {
  type AbortedTransactionStart,
  apis,
  batchBaseOffset,
  batchBytes,
  batchCompression,
  batchHeaderBytes,
  batchIsControl,
  batchLastOffset,
  batchRecordCount,
  CommittedFilter,
  createCompression,
  decodeRecords,
  errorCodes,
} from '@streambus/kafka';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { isRemoteOffset } from './offsets.ts';
import { type LedPartition, partitionName } from './partitions.ts';
import { requireSuccess } from './results.ts';
import type { AdminTransport } from './transport.ts';

/** Consecutive batches, starting with the one that contains the requested offset. */
export interface FetchedBatches {
  readonly bytes: Uint8Array;
  readonly abortedTransactions: readonly AbortedTransactionStart[];
}

/** The offset range in which to search for the last records. */
export interface LogRange {
  readonly start: number;
  readonly end: number;
  fetch(offset: number): Promise<FetchedBatches>;
}

/** A batch that is visible to `read_committed` consumers. */
interface CountedBatch {
  readonly baseOffset: number;
  readonly records: number;
}

/** The minimum number of offsets by which the search steps back. */
const minStep = 100;

/**
 * Returns the offset of the last `count` records of a log. It cannot be computed from the end offset, because
 * transaction markers, aborted records and compacted records take offsets too.
 */
export async function findLastRecords({ start, end, fetch }: LogRange, count: number): Promise<number> {
  if (count === 0) return end;
  let missing = count;
  let to = end;
  for (let step = Math.max(count, minStep); missing > 0 && to > start; step *= 2) {
    const from = Math.max(start, to - step);
    const { first, batches } = await countRecords(fetch, from, to);
    for (const { baseOffset, records } of batches.reverse()) {
      if (records > missing) return offsetInBatch({ start, fetch }, baseOffset, records - missing);
      missing -= records;
      if (missing === 0) return Math.max(start, baseOffset);
    }
    to = Math.min(from, first);
  }
  return start;
}

/** @returns the batches of a range in their order, and where the first one begins, which may be before the range */
async function countRecords(
  fetch: LogRange['fetch'],
  from: number,
  to: number,
): Promise<{ readonly first: number; readonly batches: CountedBatch[] }> {
  const batches: CountedBatch[] = [];
  let first = from;
  for (let at = from; at < to;) {
    const fetched = await fetch(at);
    let next = at;
    for (const batch of completeBatches(fetched.bytes)) {
      if (batchBaseOffset(batch) >= to) break;
      first = Math.min(first, batchBaseOffset(batch));
      next = Math.max(next, batchLastOffset(batch) + 1);
    }
    batches.push(...committedBatches(fetched).filter(({ baseOffset }) => baseOffset < to));
    // The rest of the range was compacted away.
    if (next === at) break;
    at = next;
  }
  return { first, batches };
}

/** The last batch of a Fetch response may be truncated. */
export function* completeBatches(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; bytes.length - at >= batchHeaderBytes;) {
    const end = at + batchBytes(bytes, at);
    if (end > bytes.length) return;
    yield bytes.subarray(at, end);
    at = end;
  }
}

function committedBatches({ bytes, abortedTransactions }: FetchedBatches): readonly CountedBatch[] {
  const filter = new CommittedFilter(abortedTransactions);
  return [...completeBatches(bytes)]
    .filter((batch) => filter.classify(batch) === 'visible')
    .map((batch) => ({ baseOffset: batchBaseOffset(batch), records: batchRecordCount(batch) }));
}

/** The offset of the record at an index of a batch, or the log start offset if that record is deleted. */
async function offsetInBatch(
  { start, fetch }: Omit<LogRange, 'end'>,
  baseOffset: number,
  index: number,
): Promise<number> {
  // After DeleteRecords the log may start inside a batch, whose base offset is then out of range.
  const records = await firstBatchRecords(await fetch(Math.max(start, baseOffset)));
  return Math.max(start, records[index]?.offset ?? baseOffset + index);
}

export async function firstBatchRecords({
  bytes,
}: Pick<FetchedBatches, 'bytes'>): Promise<readonly { readonly offset: number; readonly timestamp: number }[]> {
  const [batch] = completeBatches(bytes);
  if (batch === undefined) return [];
  const codec = await createCompression().load(batchCompression(batch) ?? 'none');
  return [...decodeRecords(batch, 0, { codec })];
}

/** Finds where the last `count` committed records of a partition begin. @throws ClientError */
export function findLastOffset(
  transport: AdminTransport,
  partition: LedPartition & Pick<LogRange, 'end' | 'start'>,
  count: number,
): Promise<number> {
  const fetch = (offset: number) =>
    fetchBatches(transport, partition, offset, { maxBytes: 1024 * 1024, committed: true });
  return findLastRecords({ start: partition.start, end: partition.end, fetch }, count);
}

/** The timestamp of the first record at or after an offset. @throws ClientError */
export async function timestampAt(
  transport: AdminTransport,
  partition: LedPartition,
  offset: number,
): Promise<number | undefined> {
  for (let at = offset; ;) {
    // A broker sends the first batch whole, however small the limit is.
    const fetched = await fetchBatches(transport, partition, at, { maxBytes: 1, committed: false });
    const [batch] = completeBatches(fetched.bytes);
    if (batch === undefined || batchLastOffset(batch) < at) return undefined;
    // A transaction marker has the time of the commit, which can be far from the timestamps of the records.
    const records = batchIsControl(batch) ? [] : await firstBatchRecords(fetched);
    const found = records.find((record) => record.offset >= offset);
    if (found !== undefined) return found.timestamp;
    // A compacted batch keeps its offset range, even if it has lost its last records.
    at = batchLastOffset(batch) + 1;
  }
}

/** Later versions identify topics by id. */
const lastVersionWithNames = 12;
/** The broker waits for remote storage in each attempt, by default for 500 ms. */
const maxRemoteAttempts = 60;

/** Returns no batches only if the log has none from this offset on. */
export async function fetchBatches(
  transport: AdminTransport,
  source: LedPartition,
  fetchOffset: number,
  {
    maxBytes,
    committed,
    attempts = maxRemoteAttempts,
  }: { readonly maxBytes: number; readonly committed: boolean; readonly attempts?: number | undefined },
): Promise<FetchedBatches> {
  const { topic, partition, leader: broker } = source;
  const topics = [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: maxBytes }] }];
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes, isolationLevel: committed ? 1 : 0, topics };
  const what = `cannot read ${partitionName(source)}`;
  for (let attempt = 0; attempt < attempts; attempt++) {
    const response = await transport.call({ broker }, apis.fetch, request, { maxVersion: lastVersionWithNames });
    const entry = response.responses[0]?.partitions[0];
    // A broker returns no partitions to a client that exceeds its quota.
    if (entry === undefined && response.throttleTimeMs > 0)
      throw protocolError(what, errorCodes.THROTTLING_QUOTA_EXCEEDED);
    requireSuccess(entry, what);
    const bytes = entry.records ?? new Uint8Array();
    const isMissing = bytes.length === 0 && fetchOffset < (committed ? entry.lastStableOffset : entry.highWatermark);
    if (!isMissing || !(await isRemoteOffset(transport, source, fetchOffset)))
      return { bytes, abortedTransactions: entry.abortedTransactions ?? [] };
  }
  throw protocolError(what, errorCodes.REQUEST_TIMED_OUT, `offset ${fetchOffset} is still loading from remote storage`);
}
