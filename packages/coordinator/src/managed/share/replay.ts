import type { MessageOf } from '@streambus/kafka';
import type { PartitionState } from '../../state/partition-state.ts';
import type { PartitionsByTopic } from '../assignors/assignor.ts';
import { type InGroup, type OfMember, type ReplayRecord, replayOf, replaySteps } from '../replay-record.ts';
import { createMember } from './create-member.ts';
import {
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
  shareGroupMetadataKey,
  shareGroupMetadataValue,
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMemberValue,
  shareGroupTargetAssignmentMetadataKey,
  shareGroupTargetAssignmentMetadataValue,
} from './schemas.ts';
import { ShareGroup } from './share-group.ts';
import type { PartitionsOfTopics } from './started-partitions.ts';

const { find, findOrCreate, findOrAddMember, replayTargetEpoch } = replaySteps(
  'share',
  (state, { groupId }) => new ShareGroup(groupId, state.surroundings.topics),
  createMember,
);

/** Replays one record, by the type of its key. */
export const replayByType: ReadonlyMap<number, ReplayRecord> = new Map([
  replayOf(shareGroupMetadataKey, shareGroupMetadataValue, replayEpoch),
  replayOf(shareGroupMemberMetadataKey, shareGroupMemberMetadataValue, replayMember),
  replayOf(shareGroupTargetAssignmentMetadataKey, shareGroupTargetAssignmentMetadataValue, replayTargetEpoch),
  replayOf(shareGroupTargetAssignmentMemberKey, shareGroupTargetAssignmentMemberValue, replayTarget),
  replayOf(shareGroupCurrentMemberAssignmentKey, shareGroupCurrentMemberAssignmentValue, replayCurrent),
  replayOf(shareGroupStatePartitionMetadataKey, shareGroupStatePartitionMetadataValue, replayStarted),
]);

function replayEpoch(
  state: PartitionState,
  { groupId }: InGroup,
  value: MessageOf<typeof shareGroupMetadataValue> | null,
): void {
  if (value === null) {
    const group = state.groups.get(groupId);
    if (group?.managed instanceof ShareGroup) group.managed = undefined;
    return;
  }
  const shares = findOrCreate(state, groupId);
  shares.epoch = value.epoch;
  shares.topicsHash = value.metadataHash;
  shares.isStored = true;
}

function replayMember(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof shareGroupMemberMetadataValue> | null,
): void {
  if (value === null) {
    const shares = find(state, key.groupId);
    const member = shares?.members.get(key.memberId);
    if (member !== undefined) shares?.remove(member);
    return;
  }
  const [shares, member] = findOrAddMember(state, key);
  const { subscribedTopicNames, ...details } = value;
  shares.subscribe(member, subscribedTopicNames);
  shares.update(member, { details });
}

function replayTarget(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof shareGroupTargetAssignmentMemberValue> | null,
): void {
  if (value === null) {
    const shares = find(state, key.groupId);
    const member = shares?.members.get(key.memberId);
    if (member !== undefined) shares?.update(member, { target: new Map() });
    return;
  }
  const [shares, member] = findOrAddMember(state, key);
  shares.update(member, { target: restored(value.topicPartitions) });
}

function replayCurrent(
  state: PartitionState,
  key: OfMember,
  value: MessageOf<typeof shareGroupCurrentMemberAssignmentValue> | null,
): void {
  if (value === null) {
    const shares = find(state, key.groupId);
    const member = shares?.members.get(key.memberId);
    if (member !== undefined) shares?.update(member, { assigned: new Map(), memberEpoch: 0, previousMemberEpoch: 0 });
    return;
  }
  const [shares, member] = findOrAddMember(state, key);
  const { memberEpoch, previousMemberEpoch, assignedPartitions } = value;
  shares.update(member, { memberEpoch, previousMemberEpoch, assigned: restored(assignedPartitions) });
}

function replayStarted(
  state: PartitionState,
  { groupId }: InGroup,
  value: MessageOf<typeof shareGroupStatePartitionMetadataValue> | null,
): void {
  if (value === null) {
    const shares = find(state, groupId);
    shares?.started.forget(shares.started.all());
    return;
  }
  const { started } = findOrCreate(state, groupId);
  started.started = restoredTopics(value.initializedTopics);
  started.pending = restoredTopics(value.initializingTopics);
}

function restored(
  topics: readonly { readonly topicId: string; readonly partitions: readonly number[] }[],
): PartitionsByTopic {
  return new Map(topics.map(({ topicId, partitions }) => [topicId, partitions]));
}

function restoredTopics(
  topics: MessageOf<typeof shareGroupStatePartitionMetadataValue>['initializedTopics'],
): PartitionsOfTopics {
  return new Map(
    topics.map(({ topicId, topicName, partitions }) => [topicId, { topicName, partitions: new Set(partitions) }]),
  );
}
