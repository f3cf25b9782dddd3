import { markerEpoch, type StoredTransaction } from '@streambus/coordinator';
import type { OpenTransaction } from '@streambus/kafka';
import { type FoundMarker, isVersion2, type TransactionTail } from './transaction-tail.ts';

// A marker identifies its decision by its epoch (transaction version 2) or by `decidedMs`. The leader's timestamp
// proves an order only if it differs from the coordinator's by more than the clock skew.

/** A partition whose transactions are resolved. */
export interface SettledPartition {
  readonly topic: string;
  readonly partition: number;
  readonly tail: TransactionTail;
  /** Earlier offsets were deleted. */
  readonly startOffset: number;
  /** Its transactions are decided by the source cluster of a mirror, so its markers count whatever their time. */
  readonly isMirrored?: boolean;
  /** The wall time of its leader until which it is saved. */
  readonly savedMs?: number | undefined;
}

/** A record of `__transaction_state`. */
export interface SavedTransaction extends StoredTransaction {
  readonly offset: number;
  /** The wall time of the coordinator's broker until which the log is saved. */
  readonly savedMs: number;
}

/** A decision about a transaction. */
export interface Decision {
  readonly transaction: SavedTransaction;
  readonly committed: boolean;
  /** All its markers were replicated by this time, on the clock of any broker. */
  readonly markedMs?: number;
}

/** The saved decisions of the transaction coordinators, by producer id. */
export interface Decisions {
  /** The time until which all partitions are saved. */
  readonly completeMs: number;
  readonly clockSkewMs: number;
  /** The last one until that time. */
  readonly inTime: Map<number, Decision>;
  /** The highest time of those in time. The last one has a lower time if its coordinator's clock is behind. */
  readonly highestMs: Map<number, number>;
  /** The later ones, oldest first. */
  readonly late: Map<number, Decision[]>;
  /** The last state, whether it is a decision or not. */
  readonly states: Map<number, SavedTransaction>;
  /** The producers whose last state is `Ongoing` and was uploaded in time, so all their markers are saved. */
  readonly begunInTime: Set<number>;
  /** The first late state, if compaction may have removed a decision before it. */
  readonly replaced: Map<number, StoredTransaction>;
  /** The epoch of the last commit in version 2 that only a marker shows to be in time. */
  readonly recovered: Map<number, number>;
  /** The last state after a gap in the log. Compaction has removed no later decision. */
  readonly afterGap: Map<number, SavedTransaction>;
  /** The decisions of the remembered markers, by `decisionId`. */
  readonly matched: Map<string, SavedTransaction>;
  /** The lowest time at which a leader has written a marker, by `decisionId`. */
  readonly markedMs: Map<string, number>;
  /** The decisions about open transactions, where the order of the logs identifies them. */
  readonly ofOpen: Map<OpenTransaction, SavedTransaction>;
}

interface Verdict {
  readonly isKept: boolean;
  /** Other partitions may have come to the opposite result. */
  readonly isGuess?: boolean;
}

/** The marker of a transaction may come this much later than its decision. */
export const lateMarkersMs = 60_000;

/** Decisions to which nothing is added yet. */
export function noDecisions(completeMs: number, clockSkewMs: number): Decisions {
  return {
    completeMs,
    clockSkewMs,
    inTime: new Map(),
    highestMs: new Map(),
    late: new Map(),
    states: new Map(),
    begunInTime: new Set(),
    replaced: new Map(),
    recovered: new Map(),
    afterGap: new Map(),
    matched: new Map(),
    markedMs: new Map(),
    ofOpen: new Map(),
  };
}

/** Whether a marker's transaction was decided in time. @param previous - the producer's last marker that is kept */
export function classifyMarker(
  decisions: Decisions,
  partition: SettledPartition,
  marker: FoundMarker,
  previous: FoundMarker | undefined,
): Verdict {
  const { producerId, producerEpoch, decidedMs, timestampMs } = marker;
  const { completeMs, clockSkewMs, markedMs, matched } = decisions;
  // A marker follows its decision, whatever the coordinator's clock shows.
  const isEarly = (markedMs.get(marker.decisionId) ?? timestampMs) + clockSkewMs <= completeMs;
  if (isVersion2(marker)) return { isKept: isEarly || producerEpoch <= keptEpoch(decisions, producerId) };
  const decision = decidedMs === undefined ? undefined : matched.get(marker.decisionId);
  if (decision !== undefined) return { isKept: isEarly || isInTime(decisions, decision) };
  // A larger difference may come from a coordinator with a wrong clock.
  if (decidedMs === undefined || Math.abs(timestampMs - decidedMs) > lateMarkersMs)
    return classifyByLeaderTime(decisions, partition, marker, previous);
  return { isKept: decidedMs <= completeMs && !isUnsaved(decisions, producerId, decidedMs) };
}

/** A decision that precedes one in time is in time too, even if the coordinator's clock has gone back between them. */
function isInTime({ inTime }: Decisions, { markerProducerId, offset }: SavedTransaction): boolean {
  return offset <= (inTime.get(markerProducerId)?.transaction.offset ?? -1);
}

/** The highest marker epoch of a producer that is in time; -1 without one. */
export function keptEpoch({ inTime, recovered }: Decisions, producerId: number): number {
  const decision = inTime.get(producerId);
  return recovered.get(producerId) ?? (decision === undefined ? -1 : markerEpoch(decision.transaction));
}

/** A decision that was still being replicated during the last upload cannot complete the partitions without a marker. */
function isUnsaved({ states, highestMs, completeMs }: Decisions, producerId: number, decidedMs: number): boolean {
  const stored = states.get(producerId);
  if (stored?.state !== 'Ongoing' || stored.savedMs < completeMs || decidedMs < stored.updatedMs) return false;
  return decidedMs > (highestMs.get(producerId) ?? -1);
}

function classifyByLeaderTime(
  { completeMs, clockSkewMs, inTime, late, replaced }: Decisions,
  partition: SettledPartition,
  { producerId, producerEpoch, timestampMs }: FoundMarker,
  previous: FoundMarker | undefined,
): Verdict {
  const latestMs = timestampMs + clockSkewMs;
  if (latestMs <= completeMs) return { isKept: true };
  const isHidden = replaced.has(producerId);
  if (timestampMs <= completeMs) {
    const mayBeLate = (late.get(producerId) ?? []).some(
      ({ transaction, committed }) => committed && transaction.startedMs <= latestMs,
    );
    return { isKept: true, isGuess: isHidden || mayBeLate };
  }
  const decision = inTime.get(producerId);
  if (
    decision === undefined ||
    !commits(decision, partition, producerEpoch) ||
    timestampMs > (decision.markedMs ?? timestampMs)
  )
    return { isKept: false, isGuess: isHidden || timestampMs - clockSkewMs < completeMs };
  // The marker of a transaction that was decided in time may be late. The next transaction begins after it.
  return { isKept: (previous?.timestampMs ?? -1) < decision.transaction.updatedMs, isGuess: true };
}

/**
 * Whether an open transaction was committed in time. It is never committed by a guess.
 * @param markers - the last ones of its producer in this partition, oldest first
 */
export function classifyOpen(
  decisions: Decisions,
  partition: SettledPartition,
  open: OpenTransaction,
  markers: readonly FoundMarker[],
): Verdict {
  const { inTime, recovered, clockSkewMs, ofOpen } = decisions;
  const { producerId, producerEpoch } = open;
  if (markers.some((marker) => marker.producerEpoch > producerEpoch)) return { isKept: false };
  if (recovered.has(producerId)) return { isKept: recovered.get(producerId) === producerEpoch + 1 };
  const decision = inTime.get(producerId);
  if (decision === undefined) return { isKept: false };
  const { transaction, markedMs = Number.POSITIVE_INFINITY } = decision;
  const raisesEpoch = transaction.transactionVersion >= 2;
  const mayCommit = commits(decision, partition, producerEpoch + Number(raisesEpoch));
  if (mayCommit && raisesEpoch) return { isKept: true };
  const { savedMs = transaction.updatedMs } = partition;
  // The times guard against a decision about a deleted topic with the same name.
  const mayLackMarker = mayCommit && savedMs >= transaction.updatedMs && savedMs < markedMs;
  const own = ofOpen.get(open);
  if (own === transaction && mayLackMarker) return { isKept: true };
  if (own !== undefined) return { isKept: false, isGuess: own.state === 'PrepareCommit' && isInTime(decisions, own) };
  if (savedMs >= transaction.updatedMs && mayHideEarlier(decisions, transaction, open))
    return { isKept: false, isGuess: true };
  return { isKept: false, isGuess: mayLackMarker && !hasMarker(transaction, markers, clockSkewMs) };
}

/**
 * Whether an open transaction may belong to a decision before the last one in time. That one only looks early if the
 * coordinator's clock has gone back: after commits at 2900 and "100", the first may still lack its marker at 3000.
 */
function mayHideEarlier({ highestMs }: Decisions, last: SavedTransaction, open: OpenTransaction): boolean {
  if (last.transactionVersion >= 2 && markerEpoch(last) > open.producerEpoch + 1) return true;
  return last.updatedMs < (highestMs.get(open.producerId) ?? -1);
}

/** Whether the transaction has added the partition. */
export function includes({ partitions }: StoredTransaction, { topic, partition }: SettledPartition): boolean {
  return partitions.get(topic)?.has(partition) === true;
}

/** One pass of one broker has saved both, so the state came before the end of the partition. */
export function isSavedWith({ savedMs, updatedMs }: SavedTransaction, partition: SettledPartition): boolean {
  return savedMs === partition.savedMs && updatedMs <= savedMs;
}

function commits({ transaction, committed }: Decision, partition: SettledPartition, epoch: number): boolean {
  return committed && markerEpoch(transaction) === epoch && includes(transaction, partition);
}

/** Whether the marker of a decision was certainly written. */
function hasMarker(
  { startedMs, updatedMs }: StoredTransaction,
  markers: readonly FoundMarker[],
  clockSkewMs: number,
): boolean {
  if (markers.some(({ timestampMs, decidedMs = timestampMs }) => decidedMs - clockSkewMs > updatedMs)) return true;
  if (!markers.some(({ decidedMs }) => decidedMs === updatedMs)) return false;
  // The previous transaction may have been decided in the same millisecond.
  return startedMs !== updatedMs || (markers.at(-1)?.decidedMs ?? -1) > updatedMs;
}
