import type { TransactionMarker } from '@streambus/kafka';
import { classifyMarker, classifyOpen, type Decisions, keptEpoch, type SettledPartition } from './match-decisions.ts';
import type { FoundMarker } from './transaction-tail.ts';

/** The changes that a partition needs. */
export interface Settlement<Partition> {
  readonly partition: Partition;
  /** Commit markers that must become abort markers. */
  readonly aborted: readonly FoundMarker[];
  /** The markers with records, commits and aborts, of transactions that were decided too late. */
  readonly late: readonly FoundMarker[];
  /** Markers to append for open transactions. */
  readonly markers: readonly TransactionMarker[];
  /** The first offsets of transactions that may have another outcome in other partitions. */
  readonly guessed: readonly number[];
}

const lastEpoch = 2 ** 15 - 1;

/**
 * Makes each transaction complete or absent. Partitions are saved up to slightly different times, but all have
 * everything written until `completeMs`. Transactions that were decided later are aborted everywhere.
 */
export function settleTransactions<Partition extends SettledPartition>(
  partitions: Iterable<Partition>,
  decisions: Decisions,
): readonly Settlement<Partition>[] {
  return Array.from(partitions, (partition) => {
    const { tail, isMirrored = false } = partition;
    const { aborted, late, guessed } = settleMarkers(partition, decisions);
    const own = Map.groupBy(tail.ownMarkers(), ({ producerId }) => producerId);
    const markers = Array.from(tail.open, ([producerId, open]): TransactionMarker => {
      const { isKept, isGuess = false } =
        isMirrored || tail.doubtful.has(producerId)
          ? { isKept: false }
          : classifyOpen(decisions, partition, open, own.get(producerId) ?? []);
      if (isGuess) guessed.push(open.firstOffset);
      const epoch = isKept ? keptEpoch(decisions, producerId) : open.producerEpoch + 1;
      return { producerId, producerEpoch: Math.min(epoch, lastEpoch), coordinatorEpoch: 0, committed: isKept };
    });
    return { partition, aborted, late, markers, guessed };
  });
}

function settleMarkers(partition: SettledPartition, decisions: Decisions) {
  const { tail, isMirrored = false } = partition;
  const last = new Map([...tail.earlierMarkers].filter(([, marker]) => !tail.isCopied(marker)));
  const dropped = new Set<FoundMarker>();
  const late: FoundMarker[] = [];
  const guessed: number[] = [];
  for (const marker of isMirrored ? [] : tail.markers) {
    if (tail.isCopied(marker)) {
      if (marker.timestampMs > decisions.completeMs) dropped.add(marker);
      continue;
    }
    const { isKept, isGuess } = classifyMarker(decisions, partition, marker, last.get(marker.producerId));
    if (isKept) last.set(marker.producerId, marker);
    else dropped.add(marker);
    const firstOffset = marker.compactedOffset ?? marker.firstOffset;
    if (firstOffset === undefined) continue;
    if (!isKept) late.push(marker);
    if (isGuess && marker.committed) guessed.push(firstOffset);
  }
  const aborted = tail.markers.filter(
    (marker) => (dropped.has(marker) || marker.isDoubtful) && marker.committed && marker.firstOffset !== undefined,
  );
  return { aborted, late, guessed };
}
