import type { AcquiredRecords, ReadBatch } from '@streambus/coordinator';
import {
  batchBaseOffset,
  batchBytes,
  batchLastOffset,
  batchRecordCount,
  CommittedFilter,
  type ErrorName,
} from '@streambus/kafka';
import type { AbortedTransaction, Partition, PartitionFetchAnswer } from '@streambus/replication';
import { lowerBound } from '@streambus/runtime';

/** The minimum read size. Records that the first member does not acquire are kept for other members. */
const minLoadBytes = 64 * 1024;
/** Maximum number of batches kept from one read. */
const maxLoadedBatches = 4096;

interface LocatedBatch extends ReadBatch {
  readonly chunk: Uint8Array;
  /** The positions of its first byte and after its last one in the chunk. */
  readonly from: number;
  readonly to: number;
}

/** The last batches of a partition that were read for a share group, from which several members take records. */
export class LoadedRecords {
  readonly #partition: Partition;
  readonly #isCommitted: () => boolean;
  #batches: readonly LocatedBatch[] = [];
  /** Offsets from here up to the end of the last batch are loaded. */
  #fromOffset = 0;
  #reading: Promise<ErrorName> | undefined;
  /** Whether the remote storage did not respond in time to the last read. */
  isLate = false;

  /** @param isCommitted - leaves out records of transactions that were aborted, and waits for the end of others */
  constructor(partition: Partition, isCommitted: () => boolean) {
    this.#partition = partition;
    this.#isCommitted = isCommitted;
  }

  /** The end of the records that the group may receive. */
  get readableEnd(): number {
    return this.#isCommitted() ? this.#partition.lastStableOffset : this.#partition.highWatermark;
  }

  /** Frees the memory. */
  clear(): void {
    this.#batches = [];
  }

  has(offset: number): boolean {
    return offset >= this.#fromOffset && offset <= (this.#batches.at(-1)?.lastOffset ?? -1);
  }

  /** Counts the bytes of the loaded batches from `offset` on, as far as `wantedBytes`. */
  countBytes(offset: number, wantedBytes: number): number {
    return this.#end(offset, wantedBytes).bytes;
  }

  /** The loaded batches from `offset` on, up to `maxBytes`, but at least one batch. */
  from(offset: number, maxBytes: number): readonly LocatedBatch[] {
    const { first, last, bytes } = this.#end(offset, maxBytes);
    return this.#batches.slice(first, bytes > maxBytes && last > first + 1 ? last - 1 : last);
  }

  /** Finds the batches from `offset` on that total at least `wantedBytes`, or else all batches. */
  #end(offset: number, wantedBytes: number): { readonly first: number; readonly last: number; readonly bytes: number } {
    if (!this.has(offset)) return { first: 0, last: 0, bytes: 0 };
    const first = lowerBound(this.#batches, ({ lastOffset }) => lastOffset < offset);
    let last = first;
    let bytes = 0;
    for (; last < this.#batches.length && (bytes < wantedBytes || last === first); last++) {
      const { from = 0, to = 0 } = this.#batches[last] ?? {};
      bytes += to - from;
    }
    return { first, last, bytes };
  }

  /**
   * Reads the batches from `offset` on, which is below {@link readableEnd}. While another read is in progress, it waits for
   * that one instead, and the caller has to look again.
   *
   * @returns the error of the read, or `NONE`
   * @throws PartitionError
   */
  load(offset: number, records: number): ErrorName | Promise<ErrorName> {
    if (this.#reading !== undefined) return this.#reading;
    const isCommitted = this.#isCommitted();
    const response = this.#partition.fetch({
      reader: { kind: 'consumer', readsFromFollowers: false, ...(isCommitted && { isolation: 'committed' }) },
      currentLeaderEpoch: -1,
      lastFetchedEpoch: -1,
      fetchOffset: offset,
      minOneBatch: true,
      maxBytes: sizeOf(this.#partition, records),
    });
    if (!(response instanceof Promise)) return this.#take(response, offset);
    this.#reading = response
      .then((later) => this.#take(later, offset))
      .finally(() => {
        this.#reading = undefined;
      });
    return this.#reading;
  }

  #take(response: PartitionFetchAnswer, offset: number): ErrorName {
    this.#fromOffset = offset;
    this.isLate = response.kind === 'records' && response.isLate === true;
    this.#batches = response.kind === 'records' ? locate(response.chunks, response.abortedTransactions ?? []) : [];
    return response.kind === 'refused' ? response.error : 'NONE';
  }
}

/** Estimates the bytes of this many records. */
function sizeOf({ sizeBytes, logStartOffset, logEndOffset }: Partition, records: number): number {
  const averageBytes = sizeBytes / Math.max(1, logEndOffset - logStartOffset);
  return Math.ceil(Math.max(minLoadBytes, 2 * averageBytes * records));
}

function locate(chunks: readonly Uint8Array[], aborted: readonly AbortedTransaction[]): LocatedBatch[] {
  const batches: LocatedBatch[] = [];
  const filter = new CommittedFilter(aborted);
  for (const chunk of chunks) {
    for (let from = 0; from < chunk.length && batches.length < maxLoadedBatches;) {
      const to = from + batchBytes(chunk, from);
      const firstOffset = batchBaseOffset(chunk, from);
      const isDelivered = filter.classify(chunk, from) === 'visible' && batchRecordCount(chunk, from) > 0;
      batches.push({ firstOffset, lastOffset: batchLastOffset(chunk, from), isDelivered, chunk, from, to });
      from = to;
    }
  }
  return batches;
}

/** Returns the batches that contain acquired records, as views. */
export function batchesWith(batches: readonly LocatedBatch[], acquired: readonly AcquiredRecords[]): Uint8Array[] {
  const views: Uint8Array[] = [];
  let open: { readonly chunk: Uint8Array; readonly from: number; to: number } | undefined;
  let index = 0;
  for (const { chunk, from, to, firstOffset, lastOffset } of batches) {
    while ((acquired[index]?.lastOffset ?? Number.POSITIVE_INFINITY) < firstOffset) index++;
    const range = acquired[index];
    if (range === undefined) break;
    if (range.firstOffset > lastOffset) continue;
    if (open?.chunk === chunk && open.to === from) open.to = to;
    else {
      if (open !== undefined) views.push(open.chunk.subarray(open.from, open.to));
      open = { chunk, from, to };
    }
  }
  if (open !== undefined) views.push(open.chunk.subarray(open.from, open.to));
  return views;
}
