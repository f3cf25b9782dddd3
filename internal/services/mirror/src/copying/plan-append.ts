import {
  type AbortedTransactionStart,
  batchBaseOffset,
  batchBytes,
  batchHeaderBytes,
  batchIsTransactional,
  batchProducerId,
  batchRecordCount,
  CommittedFilter,
  type EndedTransaction,
  KafkaError,
  TransactionTracker,
} from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import type { PartitionNotes } from './partition-notes.ts';

/** Keeps one metadata command small. The remaining transactions are fetched again. */
const maxNotesAtOnce = 200;

/** How much of a Fetch response can be appended now. */
export interface AppendPlan {
  /** The batches before the first transaction whose outcome is not stored yet. */
  readonly appendable: Uint8Array;
  /** The notes to store before the rest is fetched again. */
  readonly missingNotes: readonly string[];
  /** The first offset of an open transaction that would get the wrong outcome from the batch after the appendable ones. */
  readonly contradictedOffset?: number;
}

/** Holds back the transactions of a read_committed response until a later leader could find their outcome. */
export function planAppend(
  records: Uint8Array,
  aborted: readonly AbortedTransactionStart[] | null,
  partition: Partition,
  notes: PartitionNotes,
): AppendPlan {
  const filter = new CommittedFilter(aborted);
  const missing = new Set<string>();
  let tracker: TransactionTracker | undefined;
  let endAt = records.length;
  for (let at = 0; at + batchHeaderBytes <= records.length && missing.size < maxNotesAtOnce;) {
    const nextAt = at + batchBytes(records, at);
    // The log refuses a batch with a damaged size, and everything after it.
    if (nextAt < at + batchHeaderBytes || nextAt > records.length) break;
    if (batchIsTransactional(records, at)) {
      tracker ??= trackerOf(partition);
      const firstOffset = batchBaseOffset(records, at);
      const producerId = batchProducerId(records, at);
      const isNew = firstOffset >= partition.logEndOffset && batchRecordCount(records, at) > 0;
      const openOffset = tracker.open.get(producerId)?.firstOffset;
      let ended: EndedTransaction | undefined;
      try {
        filter.classify(records, at);
        if (isNew) ended = tracker.add(records, at);
      } catch (thrown) {
        if (!(thrown instanceof KafkaError)) throw thrown;
        // The log reports the damaged marker.
        endAt = Math.min(endAt, nextAt);
        break;
      }
      const isCommitted = ended?.committed ?? !filter.isAborting(producerId);
      if (isNew && contradicts(openOffset, isCommitted, partition, notes)) {
        const appendable = records.subarray(0, Math.min(endAt, at));
        return { appendable, missingNotes: [...missing], contradictedOffset: openOffset };
      }
      if (isNew && tracker.open.get(producerId)?.firstOffset === firstOffset)
        for (const member of notes.missingFor(firstOffset, filter.isAborting(producerId))) missing.add(member);
      if (missing.size > 0) endAt = Math.min(endAt, at);
    }
    at = nextAt;
  }
  return { appendable: records.subarray(0, endAt), missingNotes: [...missing] };
}

/**
 * Whether a batch has another outcome than the copied transaction that it would continue. It then belongs to a later
 * transaction of the producer, and the source cluster has removed the marker between them.
 */
function contradicts(
  openOffset: number | undefined,
  isCommitted: boolean,
  { logEndOffset }: Partition,
  notes: PartitionNotes,
): openOffset is number {
  if (openOffset === undefined || openOffset >= logEndOffset) return false;
  return notes.outcomeOf(openOffset) === (isCommitted ? 'aborted' : 'committed');
}

function trackerOf({ producers, lastStableOffset, logEndOffset }: Partition): TransactionTracker {
  if (lastStableOffset === logEndOffset) return new TransactionTracker();
  const open = [...producers].flatMap(({ producerId, epoch, openSinceOffset }) =>
    openSinceOffset === undefined ? [] : [{ producerId, producerEpoch: epoch, firstOffset: openSinceOffset }],
  );
  return new TransactionTracker(open);
}
