import { markerEpoch } from '@streambus/coordinator';
import { nameMany } from './describe-losses.ts';
import { findBesideAborted } from './legacy-markers.ts';
import { type Decisions, includes, type SavedTransaction, type SettledPartition } from './match-decisions.ts';
import type { Settlement } from './settle-transactions.ts';
import { type FoundMarker, identifiesDecision } from './transaction-tail.ts';

// Clocks choose the transactions that a restore keeps, but a wrong clock makes a late transaction look early. A partition
// certainly has all records of a transaction only if it has its marker.

/** The markers of one producer in one partition. */
interface Trace {
  readonly partition: SettledPartition;
  readonly ids: Set<string>;
  last?: FoundMarker;
  /** The offset of the last decision for which the partition has a marker. */
  decisionOffset: number;
}

/** The markers of one commit, or an open transaction that the restore commits. */
interface Commit {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly decision: SavedTransaction | undefined;
  readonly marker?: FoundMarker;
  /** Where its records are visible. */
  readonly visible: { readonly partition: SettledPartition; readonly offset: number }[];
  isAbortedSomewhere?: boolean;
  /** The offset of the last known decision that precedes it. */
  afterOffset?: number;
}

/** Names the visible transactions that other partitions may lack in part. Call this before appending markers. */
export function describeUnproven(
  settlements: readonly Settlement<SettledPartition>[],
  decisions: Decisions,
): readonly string[] {
  const partitions = settlements.map(({ partition }) => partition).filter(({ isMirrored }) => !isMirrored);
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  const traces = findTraces(partitions, decisions);
  const completed = settlements.flatMap((settlement) => findCompleted(settlement, decisions));
  const unproven = [...findCommits(settlements, decisions), ...completed].filter((commit) => {
    const { decision, producerId, isAbortedSomewhere } = commit;
    if (isAbortedSomewhere) return true;
    const own = traces.get(producerId) ?? new Map<SettledPartition, Trace>();
    const isEarly = isEarlyByTwoClocks(commit, decisions);
    if (decision === undefined)
      return (
        !isEarly ||
        isUnsaved(commit, decisions) ||
        [...own.values()].some((trace) => isOpen(trace, commit) && !hasMarker(trace, commit))
      );
    return [...decision.partitions.keys()]
      .flatMap((topic) => byTopic.get(topic) ?? [])
      .filter((partition) => includes(decision, partition) && !isSavedWith(decision, partition))
      .map((partition) => own.get(partition))
      .some((trace) =>
        trace === undefined ? !isEarly : !hasMarker(trace, commit) && (!isEarly || lacksMarker(trace, commit)),
      );
  });
  const places = [...unproven.flatMap(({ visible }) => visible), ...findBesideAborted(settlements, decisions)];
  return Array.from(
    Map.groupBy(places, ({ partition }) => partition),
    ([{ topic, partition }, own]) => {
      const offsets = [...new Set(own.map(({ offset }) => offset))].sort((one, other) => one - other);
      return `${topic}-${partition}: a transaction may not be atomic, because no marker proves that all its partitions have the records from the offsets ${nameMany(offsets.map(String))}`;
    },
  );
}

/** By producer id. */
function findTraces(partitions: readonly SettledPartition[], { matched }: Decisions) {
  const traces = new Map<number, Map<SettledPartition, Trace>>();
  const traceOf = (producerId: number, partition: SettledPartition): Trace => {
    const own = traces.get(producerId) ?? new Map<SettledPartition, Trace>();
    const trace = own.get(partition) ?? { partition, ids: new Set<string>(), decisionOffset: -1 };
    traces.set(producerId, own.set(partition, trace));
    return trace;
  };
  for (const partition of partitions) {
    for (const producerId of partition.tail.open.keys()) traceOf(producerId, partition);
    for (const marker of partition.tail.ownMarkers()) {
      const trace = traceOf(marker.producerId, partition);
      trace.last = marker;
      trace.ids.add(marker.decisionId);
      trace.decisionOffset = Math.max(trace.decisionOffset, matched.get(marker.decisionId)?.offset ?? -1);
    }
  }
  return traces;
}

/** The commits with visible records, except those whose markers are all old or identify no decision. */
function findCommits(settlements: readonly Settlement<SettledPartition>[], { matched }: Decisions): Commit[] {
  const recent = new Set(settlements.flatMap(({ partition }) => partition.tail.markers.map((one) => one.decisionId)));
  const marked = new Map<string, Commit>();
  for (const { partition, aborted } of settlements) {
    if (partition.isMirrored) continue;
    const dropped = new Set(aborted);
    const lastKnown = new Map<number, number>();
    for (const marker of partition.tail.ownMarkers()) {
      const { producerId, producerEpoch, decisionId, committed } = marker;
      const afterOffset = lastKnown.get(producerId) ?? -1;
      lastKnown.set(producerId, matched.get(decisionId)?.offset ?? afterOffset);
      const offset = marker.compactedOffset ?? marker.firstOffset;
      if (!committed || offset === undefined || !recent.has(decisionId)) continue;
      if (!identifiesDecision(marker)) continue;
      const decision = matched.get(decisionId);
      const commit: Commit = marked.get(decisionId) ?? { producerId, producerEpoch, decision, marker, visible: [] };
      marked.set(decisionId, commit);
      commit.afterOffset = Math.max(commit.afterOffset ?? -1, afterOffset);
      if (!dropped.has(marker)) commit.visible.push({ partition, offset });
      // A doubtful marker is reported with the missing offsets.
      else if (!marker.isDoubtful) commit.isAbortedSomewhere = true;
    }
  }
  return [...marked.values()].filter(({ visible }) => visible.length > 0);
}

/** The open transactions that the restore commits. */
function findCompleted({ partition, markers }: Settlement<SettledPartition>, { ofOpen }: Decisions): Commit[] {
  return markers.flatMap(({ producerId, producerEpoch, committed }) => {
    const open = partition.tail.open.get(producerId);
    if (!committed || open === undefined) return [];
    return {
      producerId,
      producerEpoch,
      decision: ofOpen.get(open),
      visible: [{ partition, offset: open.firstOffset }],
    };
  });
}

/** One pass of one broker has saved both, so the decision came before the end of the partition. */
function isSavedWith({ savedMs, updatedMs }: SavedTransaction, partition: SettledPartition): boolean {
  return savedMs === partition.savedMs && updatedMs <= savedMs;
}

/** Whether a decision that is not in the coordinator's log comes after its saved end, rather than from a gap in it. */
function isUnsaved({ producerId, producerEpoch, afterOffset = -1 }: Commit, { afterGap, states }: Decisions): boolean {
  const last = states.get(producerId);
  const next = afterGap.get(producerId);
  // A producer id without a state may have been replaced, because its epochs were exhausted.
  if (next === undefined) return last !== undefined;
  return afterOffset >= next.offset || (next.markerProducerId === producerId && producerEpoch > markerEpoch(next));
}

/** The only evidence left after retention, compaction or the deletion of a topic. */
function isEarlyByTwoClocks({ marker, decision, producerId }: Commit, decisions: Decisions): boolean {
  const { markedMs, completeMs, recovered } = decisions;
  if (marker === undefined) return decision === undefined && recovered.has(producerId);
  const decidedMs = decision?.updatedMs ?? marker.decidedMs ?? 0;
  return Math.max(decidedMs, markedMs.get(marker.decisionId) ?? marker.timestampMs) <= completeMs;
}

/** Whether the partition has the marker of a commit, or something that its producer wrote afterwards. */
function hasMarker({ partition, ids, last, decisionOffset }: Trace, commit: Commit): boolean {
  const { producerId, producerEpoch, decision, marker } = commit;
  if (marker !== undefined && ids.has(marker.decisionId)) return true;
  if (decision !== undefined && decisionOffset >= decision.offset) return true;
  const epoch = Math.max(last?.producerEpoch ?? -1, partition.tail.open.get(producerId)?.producerEpoch ?? -1);
  const raisesEpoch = decision === undefined ? marker?.decidedMs === undefined : decision.transactionVersion >= 2;
  return epoch > producerEpoch - Number(raisesEpoch);
}

/** Whether a marker that the partition does not show cannot have been removed, or written by an earlier version. */
function lacksMarker(trace: Trace, commit: Commit): boolean {
  const { partition, last } = trace;
  if (isOpen(trace, commit)) return true;
  if (last === undefined || partition.tail.lastGapOffset > last.markerOffset) return false;
  return last.decidedMs !== undefined || last.producerEpoch < commit.producerEpoch;
}

const isOpen = ({ partition }: Trace, { producerId }: Commit): boolean => partition.tail.open.has(producerId);
