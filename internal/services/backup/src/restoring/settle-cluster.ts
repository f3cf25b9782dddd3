import {
  committedBeyond,
  decodeTransactionRecord,
  type StoredTransaction,
  sharedBeyond,
  transactionRecord,
} from '@streambus/coordinator';
import {
  encodeTransactionMarker,
  isInternalTopic,
  offsetsTopicName,
  shareStateTopicName,
  transactionsTopicName,
} from '@streambus/kafka';
import { copiedOffsetsOf, type MetadataState } from '@streambus/metadata';
import { findUndecided, mayReplaceDecision, recoverDecisions } from './compacted-decisions.ts';
import { appendRecords, coordinatorBatches } from './coordinator-batches.ts';
import { DecisionMatcher } from './decision-matcher.ts';
import type { AbortedTransaction } from './describe-losses.ts';
import { type DoubtfulTransaction, doubtAt } from './doubtful-transactions.ts';
import {
  type Decision,
  type Decisions,
  lateMarkersMs,
  noDecisions,
  type SavedTransaction,
  type SettledPartition,
} from './match-decisions.ts';
import type { CorrectTime } from './record-times.ts';
import type { RestoredPartition } from './restore-records.ts';
import { type AbortedDelays, type DelaysDependencies, findAbortedDelays, settleDelays } from './settle-delays.ts';
import { type Settlement, settleTransactions } from './settle-transactions.ts';
import type { FoundMarker } from './transaction-tail.ts';
import { createUnmarkedCommitFinder } from './unmarked-commits.ts';
import { findUnproven } from './unproven-commits.ts';

interface SettleDependencies extends DelaysDependencies {
  readonly correctTime: CorrectTime;
}

interface SettledCluster {
  /** For each partition, the commit markers that must become abort markers. */
  readonly aborted: ReadonlyMap<RestoredPartition, readonly FoundMarker[]>;
  /** The transactions without a marker that were aborted although they may have been committed. */
  readonly unmarked: readonly AbortedTransaction[];
  readonly doubts: readonly DoubtfulTransaction[];
  /** Describes the delayed records that are lost, or outlive their transaction. */
  readonly problems: readonly string[];
  /** The producer ids that the transaction coordinators know. */
  readonly transactional: ReadonlySet<number>;
}

/**
 * No producer ever gets this epoch. A running one may have any other, since it rises with each transaction (KIP-890). The
 * next producer with the transactional id gets a new producer id.
 */
const fencingEpoch = 2 ** 15 - 1;

/**
 * Brings the partitions of a restored cluster to one point in time: transactions are complete or absent, none is open,
 * and groups do not skip records. A partition whose mirror continues stays an exact prefix of its source, with its open
 * transactions.
 *
 * @param completeMs - the time until which all partitions are saved (`commonTime`)
 */
export async function settleCluster(
  restored: Iterable<RestoredPartition>,
  { topicNamesById, resourceConfigs }: MetadataState,
  completeMs: number,
  dependencies: SettleDependencies,
): Promise<SettledCluster> {
  const partitions = [...restored];
  const { compression, correctTime } = dependencies;
  for (const partition of partitions) await correctMarkers(partition, correctTime);
  const mirrorOf = ({ configs }: RestoredPartition): string => configs.get('mirror.name') ?? '';
  const tails = partitions.map((partition) => ({
    ...partition,
    tail: partition.log.transactions,
    isMirrored: mirrorOf(partition) !== '',
    savedMs: partition.position?.completeMs,
    own: partition,
  }));
  const decisions = noDecisions(completeMs, dependencies.clockSkewMs);
  await settleCoordinators(partitions, decisions, new DecisionMatcher(tails, decisions), dependencies);
  recoverDecisions(tails, decisions);
  const settled = settleTransactions(tails, decisions);
  const doubts = [
    ...settled.flatMap(findCompacted),
    ...settled.flatMap(({ partition, guessed }) =>
      guessed.map((offset) => doubtAt(partition, offset, 'marker-ambiguous')),
    ),
    ...findUnproven(settled, decisions),
  ];
  const aborted = new Map<RestoredPartition, readonly FoundMarker[]>();
  const abortedDelays = new Map<string, AbortedDelays>();
  const unmarked: AbortedTransaction[] = [];
  const findUnmarkedCommits = createUnmarkedCommitFinder(settled, decisions);
  for (const settlement of settled) {
    const { own } = settlement.partition;
    if (settlement.aborted.length > 0) aborted.set(own, settlement.aborted);
    if (resourceConfigs.mirror.has(mirrorOf(own))) continue;
    const copies = openCopies(own, settlement.partition.isMirrored);
    const place = { topic: own.topic, partition: own.partition, toOffset: own.log.endOffset };
    const commits = findUnmarkedCommits(settlement)
      .filter(({ producerId }) => !copies.some((copy) => copy.producerId === producerId))
      .map((commit) => ({ ...place, ...commit }));
    unmarked.push(...copies, ...commits);
    doubts.push(...findUndecided(settlement, decisions));
    abortedDelays.set(own.key, await findAbortedDelays(own, settlement, dependencies));
    for (const marker of settlement.markers) await own.log.appendBatch(encodeTransactionMarker(marker, completeMs));
  }
  const ends = new Map(partitions.map(({ topic, partition, log }) => [`${topic}/${partition}`, log.endOffset]));
  const endOf = (topic: string, index: number): number | undefined => ends.get(`${topic}/${index}`);
  const endById = (topicId: string, index: number): number | undefined =>
    endOf(topicNamesById.get(topicId) ?? '', index);
  for (const partition of partitions) {
    const { topic, log } = partition;
    if ((topic !== offsetsTopicName && topic !== shareStateTopicName) || log.isEmpty) continue;
    const abortedOffsets = new Set(aborted.get(partition)?.map(({ markerOffset }) => markerOffset));
    const batches = coordinatorBatches(await log.open(), compression, abortedOffsets);
    const records = topic === offsetsTopicName ? committedBeyond(batches, endOf) : sharedBeyond(batches, endById);
    await appendRecords(partition, await records, completeMs);
  }
  const problems = await settleDelays(partitions, abortedDelays, completeMs, dependencies);
  for (const partition of partitions) {
    // A mirror compares its last batch with its source, and only the broker reads internal topics.
    if (resourceConfigs.mirror.has(mirrorOf(partition)) || isInternalTopic(partition.topic)) continue;
    await partition.log.closeFinalGap(completeMs);
  }
  return { aborted, unmarked, doubts, problems, transactional: new Set(decisions.states.keys()) };
}

/** Compacted records stay, because the values that they have replaced may be gone. */
function findCompacted({ partition, late }: Settlement<SettledPartition>): readonly DoubtfulTransaction[] {
  return late.flatMap(({ committed, compactedOffset }) =>
    committed && compactedOffset !== undefined ? doubtAt(partition, compactedOffset, 'compacted') : [],
  );
}

/**
 * A mirror copies only decided transactions, so an open one may be committed, and complete in other partitions. A
 * partition may have been saved before a stop that the metadata has.
 */
function openCopies({ topic, partition, configs, log }: RestoredPartition, isMirrored: boolean): AbortedTransaction[] {
  const copiedEnd = isMirrored ? log.endOffset : (copiedOffsetsOf(configs)?.ends[partition] ?? 0);
  return [...log.transactions.open.values()]
    .filter(({ firstOffset }) => firstOffset < copiedEnd)
    .map(({ producerId, firstOffset: fromOffset }) => {
      return { topic, partition, producerId, fromOffset, toOffset: log.endOffset, reason: 'mirrored' };
    });
}

async function correctMarkers({ key, log }: RestoredPartition, correctTime: CorrectTime): Promise<void> {
  const { markers } = log.transactions;
  for (const [at, marker] of markers.entries()) {
    const timestampMs = await correctTime(key, marker.markerOffset, marker.timestampMs);
    const { decidedMs } = marker;
    if (timestampMs === marker.timestampMs) {
      // Only the coordinator's clock may have been ahead. With a larger difference, the leader's time decides.
      if (decidedMs !== undefined && decidedMs - timestampMs <= lateMarkersMs)
        markers[at] = { ...marker, decidedMs: await correctTime(key, marker.markerOffset, decidedMs) };
      continue;
    }
    // The decision was made before the marker was saved.
    markers[at] = {
      ...marker,
      timestampMs,
      ...(decidedMs !== undefined && { decidedMs: Math.min(decidedMs, timestampMs) }),
    };
  }
}

/**
 * Ends the open transactions in `__transaction_state`, and fences all producers: one that is still running may have
 * begun a transaction after the backup, and must not commit the rest of it.
 */
async function settleCoordinators(
  partitions: readonly RestoredPartition[],
  decisions: Decisions,
  matcher: DecisionMatcher,
  dependencies: SettleDependencies,
): Promise<void> {
  const { completeMs } = decisions;
  for (const partition of partitions) {
    if (partition.topic !== transactionsTopicName || partition.log.isEmpty) continue;
    const latest = await readCoordinator(partition, decisions, matcher, dependencies);
    for (const { state, offset, producerId, transactionVersion } of latest.values()) {
      if (state === 'Ongoing' && transactionVersion < 2 && offset < (await dependencies.savedEnd(partition.key)))
        decisions.begunInTime.add(producerId);
    }
    const records = Array.from(latest, ([id, stored]) => transactionRecord(id, endedState(stored, completeMs)));
    await appendRecords(partition, records, completeMs);
  }
}

/** Adds to `decisions`. @returns the last state of each transactional id */
async function readCoordinator(
  partition: RestoredPartition,
  decisions: Decisions,
  matcher: DecisionMatcher,
  { compression, correctTime, savedEnd }: SettleDependencies,
): Promise<ReadonlyMap<string, SavedTransaction>> {
  const latest = new Map<string, SavedTransaction>();
  const { completeMs } = decisions;
  const savedMs = partition.position?.completeMs ?? 0;
  let [nextOffset, gapOffset] = [0, -1];
  for await (const { records } of coordinatorBatches(await partition.log.open(), compression, new Set())) {
    for (const record of records) {
      const { offset } = record;
      if (offset > nextOffset) gapOffset = offset - 1;
      nextOffset = offset + 1;
      const decoded = decodeTransactionRecord(record);
      if (decoded === undefined) continue;
      const { transactionalId } = decoded;
      if (decoded.stored === null) {
        latest.delete(transactionalId);
        continue;
      }
      const updatedMs = await correctTime(partition.key, offset, decoded.stored.updatedMs);
      const stored = { ...decoded.stored, updatedMs, offset, savedMs };
      const previous = latest.get(transactionalId);
      latest.set(transactionalId, stored);
      noteDecision(decisions, stored);
      const followsGap = gapOffset > (previous?.offset ?? -1);
      // The gaps of old compactions follow the state of every idle producer.
      const followsNewGap = followsGap && gapOffset >= (await savedEnd(partition.key));
      if (followsGap) matcher.noteGap(stored, followsNewGap);
      matcher.note(stored, decoded.stored.updatedMs);
      const mayHideInTime = previous === undefined ? followsGap : followsNewGap;
      if (mayHideInTime && mayReplaceDecision(stored, previous, completeMs))
        decisions.replaced.set(stored.markerProducerId, stored);
    }
  }
  return latest;
}

function noteDecision(decisions: Decisions, stored: SavedTransaction): void {
  const { inTime, highestMs, late, states, completeMs, clockSkewMs } = decisions;
  const { state, markerProducerId, updatedMs } = stored;
  for (const id of [stored.producerId, stored.previousProducerId, markerProducerId])
    if (id >= 0) states.set(id, stored);
  const last = inTime.get(markerProducerId);
  // The coordinator does not store a completion if the next transaction begins soon.
  if (last !== undefined && last.markedMs === undefined && !state.startsWith('Prepare'))
    inTime.set(markerProducerId, { ...last, markedMs: updatedMs + clockSkewMs });
  if (state === 'Empty' || state === 'Ongoing') return;
  const decision = { transaction: stored, committed: state === 'PrepareCommit' || state === 'CompleteCommit' };
  // The completed state has no partitions any more, and a later time.
  const completes = (known: Decision | undefined): boolean =>
    state.startsWith('Complete') &&
    known?.transaction.state.startsWith('Prepare') === true &&
    known.transaction.producerEpoch === stored.producerEpoch &&
    known.transaction.startedMs === stored.startedMs;
  if (updatedMs <= completeMs) {
    if (completes(last)) return;
    inTime.set(markerProducerId, decision);
    highestMs.set(markerProducerId, Math.max(updatedMs, highestMs.get(markerProducerId) ?? -1));
    return;
  }
  const own = late.get(markerProducerId) ?? [];
  late.set(markerProducerId, own);
  if (!completes(own.at(-1) ?? last)) own.push(decision);
}

function endedState(stored: StoredTransaction, completeMs: number): StoredTransaction {
  const isCommitted = stored.state === 'PrepareCommit' && stored.updatedMs <= completeMs;
  const isEnded = ['Empty', 'CompleteCommit', 'CompleteAbort'].includes(stored.state);
  return {
    ...stored,
    ...(!isEnded && { state: isCommitted ? 'CompleteCommit' : 'CompleteAbort' }),
    producerEpoch: fencingEpoch,
    previousProducerId: -1,
    markerProducerId: stored.producerId,
    partitions: new Map(),
  };
}
