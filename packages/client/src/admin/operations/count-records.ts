// Transaction markers, aborted records and compacted records take offsets too, so only the log tells a number of records.
import { batchBaseOffset, batchLastOffset, batchRecordCount, CommittedFilter } from '@streambus/kafka';
import { rethrowProgrammingError } from '@streambus/runtime';
import type { OffsetRange } from '../../records/finished-ranges.ts';
import { completeBatches, fetchBatches, firstBatchRecords } from './last-records.ts';
import type { LedPartition } from './partitions.ts';
import type { AdminTransport } from './transport.ts';

/** Counts the records from one offset up to another. */
export type CountRecords = (from: number, to: number) => number;

export const countOffsets: CountRecords = (from, to) => Math.max(0, to - from);

const maxBytes = 256 * 1024;
/** Limits of a preview: for each partition, and for all together. */
const maxPreviewOffsets = 100_000;
const maxPreviewBytes = 8 * 1024 * 1024;

/** Yields the offsets of the committed records in a range, for each fetch. An open transaction ends it early. */
async function* scan(transport: AdminTransport, partition: LedPartition, { from, to }: OffsetRange, attempts?: number) {
  for (let next = from; next < to;) {
    const at = next;
    const { bytes, abortedTransactions } = await fetchBatches(transport, partition, at, {
      maxBytes,
      committed: true,
      attempts,
    });
    const filter = new CommittedFilter(abortedTransactions);
    const batches: number[][] = [];
    for (const batch of completeBatches(bytes)) {
      if (next >= to) break;
      next = Math.min(to, Math.max(next, batchLastOffset(batch) + 1));
      if (filter.classify(batch) === 'visible') batches.push(await offsetsOf(batch));
    }
    if (next === at) return;
    yield { offsets: batches.flat().filter((offset) => offset >= at && offset < to), next, bytes: bytes.length };
  }
}

async function offsetsOf(batch: Uint8Array): Promise<number[]> {
  const [base, length] = [batchBaseOffset(batch), batchRecordCount(batch)];
  if (length === 0 || base + length > batchLastOffset(batch)) return Array.from({ length }, (_, index) => base + index);
  return (await firstBatchRecords({ bytes: batch })).map(({ offset }) => offset);
}

/** The offset after the first `count` committed records of a range, or after all of them. @throws ClientError */
export async function findOffsetAfter(
  transport: AdminTransport,
  partition: LedPartition,
  range: OffsetRange,
  count: number,
): Promise<number> {
  let [missing, reached] = [count, range.from];
  for await (const { offsets, next } of scan(transport, partition, range)) {
    const last = offsets[missing - 1];
    if (last !== undefined) return last + 1;
    missing -= offsets.length;
    reached = next;
  }
  return reached;
}

/** Counts records for one preview, which must stay fast and never fails for that. */
export class RecordCounter {
  readonly #transport: AdminTransport;
  #bytes = 0;

  constructor(transport: AdminTransport) {
    this.#transport = transport;
  }

  /** @returns undefined if the range is too long or cannot be read. Outside of it, each offset counts as a record */
  async read(partition: LedPartition, range: OffsetRange): Promise<CountRecords | undefined> {
    if (range.from >= range.to) return countOffsets;
    if (range.to - range.from > maxPreviewOffsets || this.#bytes >= maxPreviewBytes) return undefined;
    const found: number[][] = [];
    try {
      for await (const { offsets, next, bytes } of scan(this.#transport, partition, range, 1)) {
        found.push(offsets);
        this.#bytes += bytes;
        if (next === range.to) return toCount(range, found.flat());
        if (this.#bytes >= maxPreviewBytes) break;
      }
    } catch (thrown) {
      rethrowProgrammingError(thrown);
      // A quota or remote storage would delay the other partitions too.
      this.#bytes = maxPreviewBytes;
    }
    return undefined;
  }
}

function toCount(range: OffsetRange, offsets: readonly number[]): CountRecords {
  const gaps = [0];
  for (let offset = range.from, records = 0; offset < range.to; offset++) {
    if (offsets[records] === offset) records++;
    gaps.push(gaps.length - records);
  }
  const gapsBefore = (offset: number): number => gaps[Math.min(offset, range.to) - range.from] ?? 0;
  return (from, to) => countOffsets(from - gapsBefore(from), to - gapsBefore(to));
}
