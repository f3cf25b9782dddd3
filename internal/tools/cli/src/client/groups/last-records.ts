import {
  type AbortedTransactionStart,
  apis,
  batchBaseOffset,
  batchBytes,
  batchCompression,
  batchHeaderBytes,
  batchLastOffset,
  batchRecordCount,
  CommittedFilter,
  createCompression,
  decodeRecords,
} from '@streambus/kafka';
import { mapLimited } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import type { NamedPartition } from './described-groups.ts';
import { leadersOf, nameOf } from './end-offsets.ts';
import type { GroupCluster } from './found-groups.ts';

/** Batches from the one with an offset on. */
export interface FetchedBatches {
  readonly bytes: Uint8Array;
  readonly abortedTransactions: readonly AbortedTransactionStart[];
}

/** A part of a log, whose last records are searched. */
export interface LogRange {
  readonly start: number;
  readonly end: number;
  fetch(offset: number): Promise<FetchedBatches>;
}

/** A batch with records that a reader of committed records gets. */
interface CountedBatch {
  readonly baseOffset: number;
  readonly records: number;
}

/** The least that is read in one step back. */
const minStep = 100;

/**
 * Returns the offset of the last `count` records before the end of a log. Offsets alone do not tell it: markers of transactions, aborted records and
 * compacted ones take offsets too.
 */
export async function findLastRecords({ start, end, fetch }: LogRange, count: number): Promise<number> {
  if (count === 0) return end;
  let missing = count;
  let to = end;
  for (let step = Math.max(count, minStep); missing > 0 && to > start; step *= 2) {
    const from = Math.max(start, to - step);
    const { first, batches } = await countRecords(fetch, from, to);
    for (const { baseOffset, records } of batches.reverse()) {
      if (records > missing) return offsetInBatch(fetch, baseOffset, records - missing);
      missing -= records;
      if (missing === 0) return baseOffset;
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
  for (let at = from; at < to; ) {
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

/** A broker may cut the last batch. */
function* completeBatches(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; bytes.length - at >= batchHeaderBytes; ) {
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

const compression = createCompression();

/** The offset of the record at an index of a batch. */
async function offsetInBatch(fetch: LogRange['fetch'], baseOffset: number, index: number): Promise<number> {
  const [batch] = completeBatches((await fetch(baseOffset)).bytes);
  if (batch === undefined) return baseOffset + index;
  const codec = await compression.load(batchCompression(batch) ?? 'none');
  return [...decodeRecords(batch, 0, { codec })][index]?.offset ?? baseOffset + index;
}

/** Fetch has isolation levels since version 4, and topic ids from version 13 on. */
const fetchVersions = { min: 4, max: 12 };
const readCommitted = 1;
const maxBytes = 1024 * 1024;
const fetchesAtOnce = 16;

/** Finds the offset of the last `count` records of each partition, as readers of committed records see them. @returns them by {@link nameOf} */
export async function findLastOffsets(
  { cluster, call }: GroupCluster,
  partitions: readonly (NamedPartition & { readonly start: number; readonly end: number })[],
  count: number,
): Promise<ReadonlyMap<string, number>> {
  const leaders = leadersOf(cluster);
  const found = await mapLimited(nodeClock, partitions, fetchesAtOnce, async ({ start, end, ...partition }) => {
    const fetch = async (fetchOffset: number): Promise<FetchedBatches> => {
      const wanted = [{ partition: partition.partition, fetchOffset, partitionMaxBytes: maxBytes }];
      const topics = [{ topic: partition.topic, partitions: wanted }];
      const request = { maxWaitMs: 0, minBytes: 0, maxBytes, isolationLevel: readCommitted, topics };
      const { responses } = await call(leaders.get(nameOf(partition)) ?? -1, apis.fetch, request, fetchVersions);
      const { records, abortedTransactions } = responses[0]?.partitions[0] ?? {};
      return { bytes: records ?? new Uint8Array(), abortedTransactions: abortedTransactions ?? [] };
    };
    return [nameOf(partition), await findLastRecords({ start, end, fetch }, count)] as const;
  });
  return new Map(found);
}
