import type { BrokerFigures } from '../run/broker-figures.ts';
import { faultKinds } from '../setup/fault-kinds.ts';
import type { Figures } from '../setup/figures.ts';
import { subjectTypes } from '../subjects/subject.ts';
import { replayCommand } from './replay-command.ts';
import type { FailedRun, Tally } from './tally.ts';

/** What many runs came to, in words: what happened in them too, so that idle runs are not taken for good ones. */
export function describeTally(tally: Tally, tookMs: number): string {
  const { runs, virtualMs, shortestMs, subjects, events, figures, faults } = tally;
  const seconds = tookMs / 1000;
  const injected = faultKinds.filter((kind) => faults[kind] > 0).map((kind) => `${kind} ${faults[kind]}`);
  const clusters = subjectTypes.filter((type) => subjects[type] > 0).map((type) => `${subjects[type]} of ${type}`);
  return [
    `${runs} seeds, ${(virtualMs / 3_600_000).toFixed(2)} virtual hours in ${seconds.toFixed(1)} s`,
    `clusters: ${clusters.join(', ')}; each for ${Math.floor(shortestMs / 1000)} virtual seconds at least`,
    `${events} events, ${Math.round(events / seconds)} in a second`,
    `faults: ${injected.join(', ')}`,
    ...tally.absentFaults.map((kind) => `NEVER INJECTED: ${kind}`),
    ...(subjects.registers + subjects.metadata > 0 ? describeOperations(figures) : []),
    ...(subjects.brokers > 0 ? describeBrokers(tally.brokerFigures) : []),
    `terms with a leader ${figures.elections}, lives of nodes ${figures.lives}, of which ended by their disk ${figures.failures}`,
    `entries committed ${figures.committed}, transfers of leadership done ${figures.transfersDone}, late votes ${figures.lateVotes}`,
    `snapshots taken ${figures.snapshotsTaken}, restored ${figures.snapshotsRestored}, received from a leader ${figures.snapshotsReceived}`,
    `converged after at most ${Math.round(tally.slowestConvergenceMs)} virtual ms`,
    ...tally.failed.map(describeFailure),
  ].join('\n');
}

function describeOperations(figures: Figures): readonly string[] {
  const { completed, unknown, rejected, barriers, repeats, sessionsOpened, membershipChanges } = figures;
  return [
    `operations: ${completed} completed (${barriers} reads), ${unknown} unknown, ${rejected} rejected; ${repeats} repeated attempts`,
    `sessions opened ${sessionsOpened}, changes of the membership ${membershipChanges}`,
  ];
}

function describeBrokers(figures: BrokerFigures): readonly string[] {
  const { recordsSent, acknowledgedByAll, acknowledgedByLeader, recordsRead, recordsReadFromFollowers } = figures;
  const {
    readyBrokers,
    partitionLeaders,
    isrShrinks,
    isrGrowths,
    offsetsCommitted,
    groupAssignments,
    settledGroups,
    recordsDelivered,
    recordsPostponed,
    compactedReplicas,
    brokersAdded,
    uncleanElections,
    transactionsCommitted,
    transactionsAborted,
  } = figures;
  return [
    `records: ${recordsSent} sent, ${acknowledgedByAll} acknowledged by all in sync, ${acknowledgedByLeader} by the leader`,
    `records read ${recordsRead}, of them from followers ${recordsReadFromFollowers}; offsets committed ${offsetsCommitted}, shares of a group given ${groupAssignments}, groups settled ${settledGroups}; records delivered by share groups ${recordsDelivered}`,
    `brokers ready ${readyBrokers}, changes of a partition's leader ${partitionLeaders}, left the in-sync replicas ${isrShrinks}, entered ${isrGrowths}; replicas compacted ${compactedReplicas}`,
    `offsets reported by followers: ${figures.fetchReports} in fetches, ${figures.streamReports} in streams`,
    `brokers given a new data directory ${brokersAdded}, partitions given a leader that may lack records ${uncleanElections}`,
    `demotions ${figures.demotions}; second faults while demoted ${figures.faultsWhileDemoted}, on the way back ${figures.faultsWhileRecovering}; second slow brokers ${figures.secondSlowBrokers}`,
    ...(transactionsCommitted + transactionsAborted > 0
      ? [`transactions committed ${transactionsCommitted}, aborted ${transactionsAborted}`]
      : []),
    ...(recordsPostponed > 0 ? [`records sent that may be due later ${recordsPostponed}`] : []),
  ];
}

/** What did not hold, and how to see it again. */
export function describeFailure({
  seed,
  subject,
  focus = 'everything',
  planted: plant,
  message,
  atMs,
}: FailedRun): string {
  const command = replayCommand({ subject: focus === 'everything' ? subject : focus, seed, plant, trace: true });
  return `FAILED: seed ${seed} at ${atMs} ms: ${message}\n  ${command}`;
}
