import { encodeMessage } from '@streambus/kafka';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import type { ShareGroupTopic } from '../../api/share-groups.ts';
import type { PartitionsByTopic } from '../assignors/assignor.ts';
import { lateRecord } from '../late-record.ts';
import type { ShareMember } from './member.ts';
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
import type { ShareGroupState } from './share-group-state.ts';
import type { PartitionsOfTopics } from './started-partitions.ts';

/** The state of a member that has its assignment. Share groups have no other. */
const stableState = 0;

/** The group epoch. */
export function epochRecord({ groupId, epoch, topicsHash: metadataHash }: ShareGroupState): OffsetsRecord {
  return {
    key: encodeMessage(shareGroupMetadataKey, 0, { groupId }),
    value: encodeMessage(shareGroupMetadataValue, 0, { epoch, metadataHash }, true),
  };
}

/** The epoch of the target assignment. */
export function assignmentEpochRecord({ groupId, assignmentEpoch, assignedAtMs }: ShareGroupState): OffsetsRecord {
  const value = { assignmentEpoch, assignmentTimestamp: assignedAtMs };
  return {
    key: encodeMessage(shareGroupTargetAssignmentMetadataKey, 0, { groupId }),
    value: encodeMessage(shareGroupTargetAssignmentMetadataValue, 0, value, true),
  };
}

/** The record that stores a member's metadata. */
export function memberRecord({ groupId }: ShareGroupState, member: ShareMember): OffsetsRecord {
  const { memberId, details, subscription } = member;
  const value = { ...details, subscribedTopicNames: subscription.topicNames };
  return {
    key: encodeMessage(shareGroupMemberMetadataKey, 0, { groupId, memberId }),
    value: encodeMessage(shareGroupMemberMetadataValue, 0, value, true),
  };
}

/** The target assignment of the member. */
export function targetRecord(
  { groupId }: ShareGroupState,
  { memberId, target }: Pick<ShareMember, 'memberId' | 'target'>,
): OffsetsRecord {
  return lateRecord(encodeMessage(shareGroupTargetAssignmentMemberKey, 0, { groupId, memberId }), () =>
    encodeMessage(shareGroupTargetAssignmentMemberValue, 0, { topicPartitions: listPartitions(target) }, true),
  );
}

/** The partitions that the member has now. */
export function currentRecord({ groupId }: ShareGroupState, member: ShareMember): OffsetsRecord {
  const { memberId, memberEpoch, previousMemberEpoch, assigned } = member;
  const assignedPartitions = listPartitions(assigned);
  const value = { memberEpoch, previousMemberEpoch, state: stableState, assignedPartitions };
  return {
    key: encodeMessage(shareGroupCurrentMemberAssignmentKey, 0, { groupId, memberId }),
    value: encodeMessage(shareGroupCurrentMemberAssignmentValue, 0, value, true),
  };
}

/** Deletes all records of a member. */
export function memberTombstones({ groupId }: ShareGroupState, memberId: string): OffsetsRecord[] {
  const keys = [shareGroupCurrentMemberAssignmentKey, shareGroupTargetAssignmentMemberKey, shareGroupMemberMetadataKey];
  return keys.map((schema) => ({ key: encodeMessage(schema, 0, { groupId, memberId }), value: null }));
}

/** The partitions in which the group has a delivery state. */
export function startedRecord({ groupId, started }: ShareGroupState): OffsetsRecord {
  const { pending, started: present } = started;
  return lateRecord(encodeMessage(shareGroupStatePartitionMetadataKey, 0, { groupId }), () => {
    const initializingTopics = listTopics(pending);
    const value = { initializingTopics, initializedTopics: listTopics(present), deletingTopics: [] };
    return encodeMessage(shareGroupStatePartitionMetadataValue, 0, value, true);
  });
}

/** All records of the group. */
export function* groupRecords(group: ShareGroupState): Generator<OffsetsRecord, void, undefined> {
  for (const member of group.members.values()) yield memberRecord(group, member);
  yield epochRecord(group);
  for (const member of group.members.values()) yield targetRecord(group, member);
  yield assignmentEpochRecord(group);
  for (const member of group.members.values()) yield currentRecord(group, member);
  yield startedRecord(group);
}

/** Converts an assignment to the message format. */
export function listPartitions(
  assignment: PartitionsByTopic,
): { readonly topicId: string; readonly partitions: readonly number[] }[] {
  return Array.from(assignment, ([topicId, partitions]) => ({ topicId, partitions }));
}

export function listTopics(topics: PartitionsOfTopics): ShareGroupTopic[] {
  return Array.from(topics, ([topicId, { topicName, partitions }]) => ({
    topicId,
    topicName,
    partitions: [...partitions].sort((left, right) => left - right),
  }));
}
