import { markerEpoch } from '@streambus/coordinator';
import type { OpenTransaction } from '@streambus/kafka';
import { getOrSet } from '@streambus/runtime';
import { type Decisions, includes, type SavedTransaction, type SettledPartition } from './match-decisions.ts';
import { decisionId, type FoundMarker, identifiesDecision } from './transaction-tail.ts';

/** The search for the decision about an open transaction. */
interface Search {
  readonly partition: SettledPartition;
  readonly open: OpenTransaction;
  /** The last marker of the producer in this partition. */
  readonly marker: FoundMarker | undefined;
  /** `next`: the next decision that includes the partition is about the open transaction. */
  step: 'marker' | 'next' | 'ended';
  isMarkerFound: boolean;
}

/**
 * Matches saved decisions to markers and open transactions by the order of the logs, without comparing times. It keeps
 * only those that match, since the log of a coordinator can have millions.
 */
export class DecisionMatcher {
  readonly #decisions: Decisions;
  /** By producer id. */
  readonly #searches = new Map<number, Search[]>();

  constructor(partitions: readonly SettledPartition[], decisions: Decisions) {
    this.#decisions = decisions;
    const { markedMs } = decisions;
    for (const partition of partitions) {
      const { tail, isMirrored, startOffset } = partition;
      if (isMirrored) continue;
      const markers = tail.ownMarkers();
      for (const { decisionId: id, timestampMs } of markers)
        markedMs.set(id, Math.min(timestampMs, markedMs.get(id) ?? timestampMs));
      const last = new Map(markers.map((marker) => [marker.producerId, marker]));
      for (const [producerId, open] of tail.open) {
        const marker = last.get(producerId);
        const isFirst = marker === undefined && startOffset === 0 && tail.lastGapOffset < 0;
        // Compaction may have removed a later marker.
        const isLast = marker !== undefined && tail.lastGapOffset < marker.markerOffset;
        const step = isFirst ? 'next' : isLast ? 'marker' : 'ended';
        getOrSet(this.#searches, producerId, () => []).push({ partition, open, marker, step, isMarkerFound: false });
      }
    }
  }

  /**
   * Compaction may have removed decisions before a state.
   * @param isNew - false if the gap was saved early, so that the markers of those decisions are saved too
   */
  noteGap(next: SavedTransaction, isNew: boolean): void {
    const { markerProducerId: producerId, previousProducerId } = next;
    for (const id of [producerId, next.producerId, previousProducerId])
      if (id >= 0) this.#decisions.afterGap.set(id, next);
    if (!isNew) return;
    for (const search of this.#searches.get(producerId) ?? []) if (search.step === 'next') search.step = 'ended';
  }

  /** Takes the states in the order of their log. @param decidedMs - the time as it was stored */
  note(transaction: SavedTransaction, decidedMs: number): void {
    const { state, markerProducerId: producerId, transactionVersion } = transaction;
    if (!state.startsWith('Prepare')) return;
    const { markedMs, matched, ofOpen } = this.#decisions;
    const [producerEpoch, committed] = [markerEpoch(transaction), state === 'PrepareCommit'];
    const id = decisionId({ producerId, producerEpoch, committed, ...(transactionVersion < 2 && { decidedMs }) });
    if (markedMs.has(id)) matched.set(id, transaction);
    for (const search of this.#searches.get(producerId) ?? []) {
      const { partition, open, marker, step } = search;
      if (!includes(transaction, partition)) continue;
      if (marker?.decisionId === id && identifiesDecision(marker)) {
        // Two decisions may have the same millisecond.
        const isAmbiguous = search.isMarkerFound || transaction.startedMs === marker.decidedMs;
        if (isAmbiguous) ofOpen.delete(open);
        search.step = step === 'marker' && !isAmbiguous ? 'next' : 'ended';
        search.isMarkerFound = true;
      } else if (step === 'next' && producerEpoch >= open.producerEpoch) {
        ofOpen.set(open, transaction);
        search.step = 'ended';
      } else if (transactionVersion >= 2 && committed && producerEpoch === open.producerEpoch + 1) {
        ofOpen.set(open, transaction);
      }
    }
  }
}
