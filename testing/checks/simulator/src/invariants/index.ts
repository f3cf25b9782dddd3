import { abortedRecordsHidden } from './aborted-records-hidden.ts';
import { acknowledgedRecordsStay } from './acknowledged-records-stay.ts';
import { appliedOnce } from './applied-once.ts';
import { boundedBrokerQueues } from './bounded-broker-queues.ts';
import { boundedQueues } from './bounded-queues.ts';
import { commitsOwnTerm } from './commits-own-term.ts';
import { committedEntriesStay } from './committed-entries-stay.ts';
import { committedOffsets } from './committed-offsets.ts';
import { correctResults } from './correct-results.ts';
import { delayedRecords } from './delayed-records.ts';
import { oneDemotedMachine } from './demotions.ts';
import { durableBeforePromised } from './durable-before-promised.ts';
import { electionSafety } from './election-safety.ts';
import { fencedProducers } from './fenced-producers.ts';
import { groupWork } from './group-work.ts';
import { highWatermark } from './high-watermark.ts';
import { inputsCountedOnce } from './inputs-counted-once.ts';
import type { CreateInvariant } from './invariant.ts';
import { keptPromises } from './kept-promises.ts';
import { lastStableOffset } from './last-stable-offset.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { linearizability } from './linearizability.ts';
import { logMatching } from './log-matching.ts';
import { logOrder } from './log-order.ts';
import { metadataDeltas } from './metadata-deltas.ts';
import { metadataModel } from './metadata-model.ts';
import { noFailureWithoutAFault } from './no-failure-without-a-fault.ts';
import { noTroubleWithoutAFault } from './no-trouble-without-a-fault.ts';
import { onceInOrder } from './once-in-order.ts';
import { oneLeaderInAnEpoch } from './one-leader-in-an-epoch.ts';
import { oneOwner } from './one-owner.ts';
import { readBarrier } from './read-barrier.ts';
import { readsAgree } from './reads-agree.ts';
import { refusedRecordsAbsent } from './refused-records-absent.ts';
import { replicasAgree } from './replicas-agree.ts';
import { singleVote } from './single-vote.ts';
import { stableOffsetAdvances } from './stable-offset-advances.ts';
import { stateMachineSafety } from './state-machine-safety.ts';
import { wholeTransactions } from './whole-transactions.ts';
import { workQueue } from './work-queue.ts';

/** Everything that must hold. */
export const invariants: readonly CreateInvariant[] = [
  electionSafety,
  singleVote,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  commitsOwnTerm,
  committedEntriesStay,
  stateMachineSafety,
  appliedOnce,
  durableBeforePromised,
  keptPromises,
  correctResults,
  readBarrier,
  logOrder,
  linearizability,
  metadataModel,
  metadataDeltas,
  noFailureWithoutAFault,
  boundedQueues,
  acknowledgedRecordsStay,
  readsAgree,
  onceInOrder,
  refusedRecordsAbsent,
  highWatermark,
  oneLeaderInAnEpoch,
  replicasAgree,
  committedOffsets,
  groupWork,
  noTroubleWithoutAFault,
  boundedBrokerQueues,
  wholeTransactions,
  abortedRecordsHidden,
  fencedProducers,
  lastStableOffset,
  stableOffsetAdvances,
  inputsCountedOnce,
  oneOwner,
  workQueue,
  delayedRecords,
  oneDemotedMachine,
];
