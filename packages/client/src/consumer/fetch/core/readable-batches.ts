import {
  type AbortedTransactionStart,
  batchBaseOffset,
  batchBytes,
  batchCrc,
  batchHeaderBytes,
  batchLastOffset,
  batchPartitionLeaderEpoch,
  CommittedFilter,
  computeBatchCrc,
  nextBatch,
} from '@streambus/kafka';

/** The batches of a response that have records for the application. */
export interface ReadableBatches {
  readonly batches: readonly Uint8Array[];
  /** The offset to fetch next, after everything that was read. */
  readonly nextOffset: number;
  /** The leader epoch of the last record before `nextOffset`; undefined if there is no batch. */
  readonly leaderEpoch: number | undefined;
  /** The base offset of a batch with a wrong checksum. Reading has stopped before it. */
  readonly corruptOffset: number | undefined;
}

interface ReadRules {
  /** Null when uncommitted records are read. */
  readonly aborted: readonly AbortedTransactionStart[] | null;
  readonly checkCrcs: boolean;
  /** Reading stops before the first batch from this offset on. Default: none. */
  readonly limit?: number;
}

/**
 * Finds the batches of a response to read. Leaves out transaction markers, aborted transactions, batches before
 * `fetchOffset`, and a batch that is cut off at the end.
 *
 * @throws KafkaError for malformed batches and for formats before v2
 */
export function readableBatches(
  records: Uint8Array,
  fetchOffset: number,
  { aborted, checkCrcs, limit = Number.POSITIVE_INFINITY }: ReadRules,
): ReadableBatches {
  const batches: Uint8Array[] = [];
  const filter = new CommittedFilter(aborted);
  let nextOffset = fetchOffset;
  let leaderEpoch: number | undefined;
  for (let at = 0; !isCutOff(records, at);) {
    const batch = records.subarray(at, nextBatch(records, at));
    at += batch.length;
    if (batchBaseOffset(batch) >= limit) {
      // Compaction may have removed the records before the limit, whose epoch is then unknown.
      if (nextOffset < limit) return { batches, nextOffset: limit, leaderEpoch: -1, corruptOffset: undefined };
      break;
    }
    // Skipped batches are verified too, because the checksum covers the fields that decide whether to skip.
    if (checkCrcs && computeBatchCrc(batch) !== batchCrc(batch))
      return { batches, nextOffset, leaderEpoch, corruptOffset: batchBaseOffset(batch) };
    const visibility = filter.classify(batch);
    const lastOffset = batchLastOffset(batch);
    if (lastOffset < fetchOffset) continue;
    nextOffset = lastOffset + 1;
    leaderEpoch = batchPartitionLeaderEpoch(batch);
    if (visibility === 'visible') batches.push(batch);
  }
  return { batches, nextOffset, leaderEpoch, corruptOffset: undefined };
}

/** Whether no whole batch begins at `at`. Brokers cut the log at a byte limit, but never within the first batch. */
export function isCutOff(records: Uint8Array, at: number): boolean {
  const left = records.length - at;
  return left === 0 || (left < batchHeaderBytes ? at > 0 : at > 0 && batchBytes(records, at) > left);
}
