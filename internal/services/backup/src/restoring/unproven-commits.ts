import { markerEpoch } from '@streambus/coordinator';
import { type Doubt, type DoubtfulTransaction, doubtAt } from './doubtful-transactions.ts';
import { findBesideAborted, findBesideCommitted } from './legacy-markers.ts';
import {
  type Decisions,
  includes,
  isSavedWith,
  type SavedTransaction,
  type SettledPartition,
} from './match-decisions.ts';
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

/**
 * What a partition shows of a commit.
 *
 * - `marked`: it has the marker, or something that the producer wrote afterwards, and so all records.
 * - `unmarked`: it certainly lacks the marker.
 * - `unknown`: the marker may have been removed, or written by an earlier version. Only the clocks are left.
 */
type Evidence = 'marked' | 'unmarked' | 'unknown';

type Traces = ReadonlyMap<SettledPartition, Trace>;

/** Finds the visible transactions that other partitions may lack in part. Call this before appending markers. */
export function findUnproven(
  settlements: readonly Settlement<SettledPartition>[],
  decisions: Decisions,
): readonly DoubtfulTransaction[] {
  const partitions = settlements.map(({ partition }) => partition).filter(({ isMirrored }) => !isMirrored);
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic);
  const traces = findTraces(partitions, decisions);
  const completed = settlements.flatMap((settlement) => findCompleted(settlement, decisions));
  const unproven = [...findCommits(settlements, decisions), ...completed].flatMap((commit) => {
    const doubt = doubtOf(commit, traces.get(commit.producerId) ?? new Map(), byTopic, decisions);
    return doubt === undefined ? [] : commit.visible.map(({ partition, offset }) => doubtAt(partition, offset, doubt));
  });
  const ambiguous = [...findBesideAborted(settlements, decisions), ...findBesideCommitted(settlements, decisions)];
  return [...unproven, ...ambiguous.map(({ partition, offset }) => doubtAt(partition, offset, 'marker-ambiguous'))];
}

/** @returns undefined if the commit is whole */
function doubtOf(
  commit: Commit,
  traces: Traces,
  byTopic: ReadonlyMap<string, readonly SettledPartition[]>,
  decisions: Decisions,
): Doubt | undefined {
  if (commit.isAbortedSomewhere) return 'aborted-elsewhere';
  const { decision } = commit;
  if (decision === undefined && isUnsaved(commit, decisions)) return 'decision-not-saved';
  const evidence =
    decision === undefined
      ? evidenceWithoutDecision(commit, traces)
      : [...decision.partitions.keys()]
          .flatMap((topic) => byTopic.get(topic) ?? [])
          .filter((partition) => includes(decision, partition) && !isSavedWith(decision, partition))
          .map((partition) => evidenceOf(traces.get(partition), commit));
  if (evidence.includes('unmarked')) return 'marker-absent';
  return evidence.includes('unknown') && !isEarlyByTwoClocks(commit, decisions) ? 'clocks-disagree' : undefined;
}

/** Only the decision lists the partitions, so any other may be one of them, above all those with an open transaction. */
function evidenceWithoutDecision(commit: Commit, traces: Traces): readonly Evidence[] {
  const open = [...traces.values()].filter((trace) => isOpen(trace, commit));
  return ['unknown', ...open.map((trace) => evidenceOf(trace, commit))];
}

function evidenceOf(trace: Trace | undefined, commit: Commit): Evidence {
  if (trace === undefined) return 'unknown';
  if (isPastCommit(trace, commit)) return 'marked';
  if (isOpen(trace, commit)) return 'unmarked';
  const { partition, last } = trace;
  if (last === undefined || partition.tail.lastGapOffset > last.markerOffset) return 'unknown';
  return last.decidedMs !== undefined || last.producerEpoch < commit.producerEpoch ? 'unmarked' : 'unknown';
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
function isPastCommit({ partition, ids, last, decisionOffset }: Trace, commit: Commit): boolean {
  const { producerId, producerEpoch, decision, marker } = commit;
  if (marker !== undefined && ids.has(marker.decisionId)) return true;
  if (decision !== undefined && decisionOffset >= decision.offset) return true;
  const epoch = Math.max(last?.producerEpoch ?? -1, partition.tail.open.get(producerId)?.producerEpoch ?? -1);
  const raisesEpoch = decision === undefined ? marker?.decidedMs === undefined : decision.transactionVersion >= 2;
  return epoch > producerEpoch - Number(raisesEpoch);
}

const isOpen = ({ partition }: Trace, { producerId }: Commit): boolean => partition.tail.open.has(producerId);
