import type {
  BeginReassignmentCommand,
  CancelReassignmentCommand,
  ChangePartitionCommand,
  ElectPreferredLeadersCommand,
  ElectUncleanLeadersCommand,
  FinishReassignmentCommand,
  IsrMember,
  TopicPartition,
  UncleanElection,
} from '../commands/commands.ts';
import type { ElectionOutcome, ElectLeadersResult, PartitionResult } from '../commands/results.ts';
import { MetadataError } from '../errors/errors.ts';
import { metadataLevel, remoteStorageFromLevel } from '../features/metadata-level.ts';
import { hasRemoteStorage } from '../settings/remote-storage.ts';
import type { Draft } from '../state/draft.ts';
import type { Partition } from '../state/state.ts';
import { electionRules } from './election-rules.ts';
import {
  electLeader,
  firstActive,
  ledBy,
  uncleanCandidate,
  uncleanlyLedBy,
  type WantedPartition,
} from './elections.ts';
import { isActive, isFitToLead, noBrokers, only } from './partition-transitions.ts';
import {
  canFinishReassignment,
  isBeingReassigned,
  replicasBeforeReassignment,
  targetReplicas,
} from './reassignment.ts';
import { requireReplicas } from './replica-assignment.ts';

export function changePartition(draft: Draft, command: ChangePartitionCommand): PartitionResult {
  const partition = draft.requirePartition(command.name, command.partition);
  requireEpochs(command, partition);
  const replicas = command.replicas === undefined ? partition.replicas : newReplicas(draft, command, partition);
  const inSync = command.isr === undefined ? partition.isr : newIsr(draft, command, command.isr, partition, replicas);
  if (!keepsComplete(partition, inSync, replicas)) {
    throw new MetadataError(
      'INVALID_REPLICA_ASSIGNMENT',
      `partition ${textOf(command)}: nobody who has everything acknowledged is among ${JSON.stringify(replicas)}; one must be`,
    );
  }
  const isr = command.replicas === undefined ? inSync : only(replicas, (brokerId) => inSync.includes(brokerId));
  const leader = command.leader === undefined ? partition.leader : newLeader(draft, command.leader, partition, isr);
  // A new ISR comes from the leader, or from a replica whose disk has failed, and is meant to let the partition
  // continue without the other replicas.
  const released = command.isr === undefined ? undefined : 'all';
  const startOffset = newStartOffset(draft, command);
  return replacePartition(draft, command.kind, command, { replicas, isr, leader, released, startOffset });
}

export function beginReassignment(draft: Draft, command: BeginReassignmentCommand): PartitionResult {
  const partition = draft.requirePartition(command.name, command.partition);
  const target = command.targetReplicas;
  requireReplicas(draft, target);
  // It replaces a reassignment in progress (KIP-455), so the original replicas are those from before both.
  const original = replicasBeforeReassignment(partition);
  const removingReplicas = original.filter((brokerId) => !target.includes(brokerId));
  const replicas = [...target, ...removingReplicas];
  requireComplete(command, partition, replicas);
  const addingReplicas = target.filter((brokerId) => !original.includes(brokerId));
  const reassignment = { addingReplicas, removingReplicas };
  return replacePartition(draft, command.kind, command, {
    replicas,
    ...reassignment,
    originalReplicas: isBeingReassigned(reassignment) ? original : noBrokers,
  });
}

export function finishReassignment(draft: Draft, command: FinishReassignmentCommand): PartitionResult {
  const partition = requireReassignment(draft, command);
  if (!canFinishReassignment(partition)) {
    const { addingReplicas, isr } = partition;
    throw new MetadataError(
      'REASSIGNMENT_NOT_READY',
      `partition ${textOf(command)}: in sync are ${JSON.stringify(isr)}; the added replicas ${JSON.stringify(addingReplicas)} must be, ` +
        'and as many must stay as were before, or as are wanted',
    );
  }
  return endReassignment(draft, command, partition, targetReplicas(partition));
}

export function cancelReassignment(draft: Draft, command: CancelReassignmentCommand): PartitionResult {
  const partition = requireReassignment(draft, command);
  return endReassignment(draft, command, partition, replicasBeforeReassignment(partition));
}

export function electPreferredLeaders(draft: Draft, command: ElectPreferredLeadersCommand): ElectLeadersResult {
  const elections =
    command.partitions === undefined
      ? [...everyPartition(draft)]
          .map((wanted) => electPreferredLeader(draft, wanted))
          .filter((election) => election.outcome !== 'notNeeded')
      : command.partitions.map((wanted) => electPreferredLeader(draft, wanted));
  return { kind: 'electPreferredLeaders', elections };
}

function electPreferredLeader(draft: Draft, { name, partition: index }: TopicPartition): ElectionOutcome {
  const partition = draft.topic(name)?.partitions[index];
  if (partition === undefined) return { name, partition: index, outcome: 'unknownPartition' };
  const preferred = partition.replicas[0];
  if (preferred === partition.leader) return { name, partition: index, outcome: 'notNeeded' };
  if (preferred === undefined || !isFitToLead(draft.brokers, preferred) || !partition.isr.includes(preferred)) {
    return { name, partition: index, outcome: 'notAvailable' };
  }
  draft.putPartition(name, index, ledBy(partition, preferred));
  return { name, partition: index, outcome: 'elected' };
}

export function electUncleanLeaders(draft: Draft, command: ElectUncleanLeadersCommand): ElectLeadersResult {
  const elections = command.partitions.map((wanted) => electUncleanLeader(draft, wanted));
  return { kind: 'electUncleanLeaders', elections };
}

function electUncleanLeader(draft: Draft, { name, partition: index, leader: named }: UncleanElection): ElectionOutcome {
  const partition = draft.topic(name)?.partitions[index];
  if (partition === undefined) return { name, partition: index, outcome: 'unknownPartition' };
  if (partition.leader !== undefined) return { name, partition: index, outcome: 'notNeeded' };
  const leader =
    named === undefined
      ? uncleanCandidate(draft.brokers, partition)
      : firstActive(
          draft.brokers,
          partition.replicas.filter((each) => each === named),
        );
  if (leader === undefined) return { name, partition: index, outcome: 'notAvailable' };
  const rules = electionRules(draft.requireTopic(name).configs, draft);
  draft.putPartition(name, index, uncleanlyLedBy(rules, partition, leader));
  return { name, partition: index, outcome: 'elected' };
}

function* everyPartition(draft: Draft): Generator<TopicPartition, undefined, undefined> {
  for (const { name, partitions } of draft.topics.values()) {
    for (const partition of partitions.keys()) yield { name, partition };
  }
}

function requireEpochs(command: ChangePartitionCommand, partition: Partition): void {
  if (command.partitionEpoch !== partition.partitionEpoch) {
    throw new MetadataError(
      'STALE_PARTITION_EPOCH',
      `partition ${textOf(command)} is at partition epoch ${partition.partitionEpoch}; the command names ${command.partitionEpoch}`,
    );
  }
  if (command.leaderEpoch !== undefined && command.leaderEpoch !== partition.leaderEpoch) {
    throw new MetadataError(
      'STALE_LEADER_EPOCH',
      `partition ${textOf(command)} is at leader epoch ${partition.leaderEpoch}; the command names ${command.leaderEpoch}`,
    );
  }
}

function newStartOffset(draft: Draft, command: ChangePartitionCommand): number | undefined {
  const { name, startOffset } = command;
  if (startOffset === undefined) return undefined;
  if (metadataLevel(draft) < remoteStorageFromLevel) {
    throw new MetadataError('INVALID_FEATURE', `a start offset needs metadata level ${remoteStorageFromLevel}`);
  }
  if (hasRemoteStorage(draft.requireTopic(name).configs)) return startOffset;
  throw new MetadataError('INVALID_REQUEST', `partition ${textOf(command)} has no remote storage`);
}

function newReplicas(draft: Draft, command: ChangePartitionCommand, partition: Partition): readonly number[] {
  const replicas = command.replicas ?? partition.replicas;
  requireNoReassignment(command, partition);
  requireReplicas(draft, replicas);
  return [...replicas];
}

function newIsr(
  draft: Draft,
  command: ChangePartitionCommand,
  members: readonly IsrMember[],
  partition: Partition,
  replicas: readonly number[],
): readonly number[] {
  const isr = only(replicas, (brokerId) => members.some((member) => member.brokerId === brokerId));
  // Replicas are distinct. Equal lengths mean that the members are distinct too.
  if (isr.length === 0 || isr.length !== members.length) {
    const wanted = new Set(members.map((member) => member.brokerId));
    throw new MetadataError(
      'INVALID_REPLICA_ASSIGNMENT',
      `partition ${textOf(command)}: in sync are ${JSON.stringify([...wanted])}; ` +
        `they must be distinct, at least one, and among the replicas ${JSON.stringify(replicas)}`,
    );
  }
  for (const member of members) if (!partition.isr.includes(member.brokerId)) requireEligible(draft, partition, member);
  return isr;
}

/**
 * Whether a replica with all acknowledged records remains, provided that one exists: an ISR member or, if there is no
 * leader, an eligible replica.
 */
function keepsComplete(
  { leader, eligibleReplicas }: Partition,
  isr: readonly number[],
  replicas: readonly number[],
): boolean {
  const complete = leader === undefined ? eligibleReplicas : isr;
  return complete.length === 0 || complete.some((brokerId) => replicas.includes(brokerId));
}

function requireEligible(draft: Draft, partition: Partition, { brokerId, incarnation }: IsrMember): void {
  const broker = draft.requireBroker(brokerId);
  // Without a leader, no replica can catch up.
  const problem =
    partition.leader === undefined
      ? 'the partition has no leader'
      : broker.status !== 'active'
        ? `it is ${broker.status}`
        : incarnation !== undefined && incarnation !== broker.incarnation
          ? `it is incarnation ${broker.incarnation} now`
          : undefined;
  if (problem === undefined) return;
  throw new MetadataError('INELIGIBLE_REPLICA', `broker ${brokerId} cannot enter the ISR: ${problem}`);
}

function newLeader(draft: Draft, leader: number, partition: Partition, isr: readonly number[]): number {
  const mayLead = isr.includes(leader) && (leader === partition.leader || isActive(draft.brokers, leader));
  if (mayLead) return leader;
  throw new MetadataError(
    'ELECTION_NOT_POSSIBLE',
    `broker ${leader} cannot lead; it must be active and among the replicas in sync, ${isr.join(', ')}`,
  );
}

function requireNoReassignment(where: TopicPartition, partition: Partition): void {
  if (!isBeingReassigned(partition)) return;
  throw new MetadataError('REASSIGNMENT_IN_PROGRESS', `partition ${textOf(where)} is being reassigned`);
}

function requireReassignment(draft: Draft, where: TopicPartition): Partition {
  const partition = draft.requirePartition(where.name, where.partition);
  if (isBeingReassigned(partition)) return partition;
  throw new MetadataError('NO_REASSIGNMENT_IN_PROGRESS', `partition ${textOf(where)} is not being reassigned`);
}

function endReassignment(
  draft: Draft,
  command: FinishReassignmentCommand | CancelReassignmentCommand,
  partition: Partition,
  replicas: readonly number[],
): PartitionResult {
  requireComplete(command, partition, replicas);
  return replacePartition(draft, command.kind, command, {
    replicas,
    addingReplicas: noBrokers,
    removingReplicas: noBrokers,
    originalReplicas: noBrokers,
  });
}

function requireComplete(where: TopicPartition, partition: Partition, replicas: readonly number[]): void {
  if (keepsComplete(partition, partition.isr, replicas)) return;
  throw new MetadataError(
    'REASSIGNMENT_NOT_READY',
    `partition ${textOf(where)}: nobody who has everything acknowledged is among ${replicas.join(', ')}, who would stay; one must be`,
  );
}

function replacePartition(
  draft: Draft,
  kind: PartitionResult['kind'],
  { name, partition: index }: TopicPartition,
  wanted: WantedPartition,
): PartitionResult {
  const rules = electionRules(draft.requireTopic(name).configs, draft);
  const before = draft.requirePartition(name, index);
  const { replicas = before.replicas, isr = before.isr } = wanted;
  // The replicas may have another order now.
  const inOrder = only(replicas, (brokerId) => isr.includes(brokerId));
  const after = electLeader(draft.brokers, rules, before, { ...wanted, isr: inOrder });
  if (after !== before) draft.putPartition(name, index, after);
  const { partitionEpoch, leaderEpoch, leader } = after;
  return { kind, partitionEpoch, leaderEpoch, leader, isr: after.isr };
}

function textOf({ name, partition }: TopicPartition): string {
  return `${name}-${partition}`;
}
