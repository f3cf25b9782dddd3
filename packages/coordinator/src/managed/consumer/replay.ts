import type { MessageOf } from '@streambus/kafka';
import type { PartitionState } from '../../state/partition-state.ts';
import { type InGroup, type OfMember, type ReplayRecord, replayOf, replaySteps } from '../replay-record.ts';
import { ConsumerGroup } from './consumer-group.ts';
import { createMember, unassigned } from './create-member.ts';
import type { ConsumerMember, CurrentAssignment } from './member.ts';
import { type OwnedPartitions, OwnedPartitionsBuilder, owns } from './owned-partitions.ts';
import { storedStates } from './records.ts';
import {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
  consumerGroupPartitionMetadataKey,
  consumerGroupRegularExpressionKey,
  consumerGroupRegularExpressionValue,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
} from './schemas.ts';

const { find, findOrCreate, findOrAddMember, replayTargetEpoch } = replaySteps(
  'consumer',
  (state, { groupId }) => new ConsumerGroup(groupId, state.surroundings.topics),
  createMember,
);

/** Replays one record, by the type of its key. */
export const replayByType: ReadonlyMap<number, ReplayRecord> = new Map([
  replayOf(consumerGroupMetadataKey, consumerGroupMetadataValue, replayEpoch),
  // Written by Kafka up to 4.0.
  [consumerGroupPartitionMetadataKey.fields.recordType.default, () => undefined],
  replayOf(consumerGroupMemberMetadataKey, consumerGroupMemberMetadataValue, replayMember),
  replayOf(consumerGroupTargetAssignmentMetadataKey, consumerGroupTargetAssignmentMetadataValue, replayTargetEpoch),
  replayOf(consumerGroupTargetAssignmentMemberKey, consumerGroupTargetAssignmentMemberValue, replayTarget),
  replayOf(consumerGroupCurrentMemberAssignmentKey, consumerGroupCurrentMemberAssignmentValue, replayCurrent),
  replayOf(consumerGroupRegularExpressionKey, consumerGroupRegularExpressionValue, replayRegex),
]);

type StoredPartitions = MessageOf<typeof consumerGroupCurrentMemberAssignmentValue>['assignedPartitions'];

function replayEpoch(
  state: PartitionState,
  { groupId }: InGroup,
  value: MessageOf<typeof consumerGroupMetadataValue> | null,
): void {
  if (value === null) {
    const group = state.groups.get(groupId);
    if (group?.managed instanceof ConsumerGroup) group.managed = undefined;
    return;
  }
  const consumers = findOrCreate(state, groupId);
  consumers.epoch = value.epoch;
  consumers.topicsHash = value.metadataHash;
  consumers.isStored = true;
}

function replayMember(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof consumerGroupMemberMetadataValue> | null,
): void {
  if (value === null) {
    const consumers = find(state, key.groupId);
    const member = consumers?.members.get(key.memberId);
    if (member !== undefined) consumers?.remove(member);
    return;
  }
  const [consumers, member] = findOrAddMember(state, key);
  const { subscribedTopicNames, subscribedTopicRegex, classicMemberMetadata: classic, ...details } = value;
  consumers.subscribe(member, subscribedTopicNames, subscribedTopicRegex ?? '');
  consumers.setDetails(member, { ...details, classic });
}

function replayTarget(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof consumerGroupTargetAssignmentMemberValue> | null,
): void {
  if (value === null) {
    const member = find(state, key.groupId)?.members.get(key.memberId);
    if (member !== undefined) member.target = new Map();
    return;
  }
  const [, member] = findOrAddMember(state, key);
  member.target = new Map(value.topicPartitions.map(({ topicId, partitions }) => [topicId, partitions]));
}

function replayCurrent(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof consumerGroupCurrentMemberAssignmentValue> | null,
): void {
  if (value === null) {
    const consumers = find(state, key.groupId);
    const member = consumers?.members.get(key.memberId);
    if (member !== undefined) consumers?.setCurrent(member, unassigned);
    return;
  }
  const [consumers, member] = findOrAddMember(state, key);
  const { memberEpoch, previousMemberEpoch } = value;
  const current: CurrentAssignment = {
    memberEpoch,
    previousMemberEpoch,
    state: storedStates[value.state] ?? 'unrevoked',
    assigned: restored(value.assignedPartitions, memberEpoch),
    revoking: restored(value.partitionsPendingRevocation, memberEpoch),
  };
  fenceFormerOwners(consumers, member, current);
  consumers.setCurrent(member, current);
}

function restored(topics: StoredPartitions, memberEpoch: number): OwnedPartitions {
  const owned = new OwnedPartitionsBuilder();
  for (const { topicId, partitions, assignmentEpochs } of topics) {
    for (const [index, partition] of partitions.entries())
      owned.add(topicId, partition, assignmentEpochs?.[index] ?? memberEpoch);
  }
  return owned.finish();
}

/**
 * Removes a member's partitions from other members that still appear to own them. This happens when the record in which
 * another member gave up its partitions could not be written, but the next record could. That member must join again,
 * as it may have been removed meanwhile.
 */
function fenceFormerOwners(consumers: ConsumerGroup, member: ConsumerMember, current: CurrentAssignment): void {
  const formerOwners = new Set<ConsumerMember>();
  for (const [topicId, partitions] of [...current.assigned, ...current.revoking]) {
    for (const partition of partitions.keys()) {
      const owner = consumers.ownerOf(topicId, partition);
      if (owner !== undefined && owner !== member) formerOwners.add(owner);
    }
  }
  for (const owner of formerOwners) {
    const without = (owned: OwnedPartitions): OwnedPartitions => {
      const kept = new OwnedPartitionsBuilder();
      for (const [topicId, partitions] of owned) {
        for (const [partition, since] of partitions) {
          const isTaken = owns(current.assigned, topicId, partition) || owns(current.revoking, topicId, partition);
          if (!isTaken) kept.add(topicId, partition, since);
        }
      }
      return kept.finish();
    };
    const { assigned, revoking } = owner.current;
    consumers.setCurrent(owner, { ...unassigned, assigned: without(assigned), revoking: without(revoking) });
  }
}

function replayRegex(
  state: PartitionState,
  { groupId, regularExpression }: InGroup & { readonly regularExpression: string },
  value: MessageOf<typeof consumerGroupRegularExpressionValue> | null,
): void {
  if (value === null) {
    find(state, groupId)?.subscriptions.resolve(regularExpression, undefined);
    return;
  }
  const resolved = { topicNames: new Set(value.topics), resolvedAtMs: value.timestamp };
  findOrCreate(state, groupId).subscriptions.resolve(regularExpression, resolved);
}
