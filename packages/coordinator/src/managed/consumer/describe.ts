import type { DescribedConsumerGroup } from '../../api/consumer-groups.ts';
import { isValidGroupId } from '../../state/member-checks.ts';
import type { PartitionState } from '../../state/partition-state.ts';
import { Refusal } from '../refusal.ts';
import { findManaged } from '../take-over.ts';
import type { ConsumerGroup } from './consumer-group.ts';
import type { ConsumerMember } from './member.ts';
import { listPartitions, mergePartitions, type TopicPartitions } from './owned-partitions.ts';
import { preferredAssignor } from './target-assignment.ts';

/** Handles ConsumerGroupDescribe for one group. */
export function describeGroup(state: PartitionState, groupId: string): DescribedConsumerGroup {
  if (!isValidGroupId(groupId, { mayBeEmpty: false }))
    return refusedDescription(groupId, new Refusal('INVALID_GROUP_ID', 'the group id is empty or too long'));
  const found = findManaged<ConsumerGroup>(state, groupId, 'consumer');
  if (found instanceof Refusal) return refusedDescription(groupId, found);
  const group = found.managed;
  return {
    error: 'NONE',
    errorMessage: null,
    groupId,
    groupState: group.stateName,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: preferredAssignor(group, state.surroundings.settingsOf(groupId).consumer.assignors),
    members: Array.from(group.members.values(), (member) => describeMember(group, member)),
  };
}

/** The description of a group that cannot be described. */
export function refusedDescription(
  groupId: string,
  { error, message }: Refusal,
): Omit<DescribedConsumerGroup, 'members'> & { members: never[] } {
  const nothing = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
  return { error, errorMessage: message, groupId, ...nothing };
}

function describeMember(
  group: ConsumerGroup,
  { memberId, details, subscription, current, target }: ConsumerMember,
): DescribedConsumerGroup['members'][number] {
  const { instanceId, rackId, clientId, clientHost, classic } = details;
  // The member owns the partitions that it is asked to revoke until it confirms the revocation.
  const owned = mergePartitions(current.assigned, current.revoking);
  const targets = Array.from(target, ([topicId, partitions]) => ({ topicId, partitions }));
  return {
    memberId,
    instanceId,
    rackId,
    clientId,
    clientHost,
    memberEpoch: current.memberEpoch,
    subscribedTopicNames: subscription.topicNames,
    subscribedTopicRegex: subscription.topicRegex,
    assignment: { topicPartitions: withNames(group, listPartitions(owned)) },
    targetAssignment: { topicPartitions: withNames(group, targets) },
    memberType: classic === null ? 1 : 0,
  };
}

/** Adds topic names. Deleted topics are omitted, because their names are unknown. */
export function withNames(
  { topics }: Pick<ConsumerGroup, 'topics'>,
  partitions: readonly TopicPartitions[],
): (TopicPartitions & { readonly topicName: string })[] {
  return partitions.flatMap((topic) => {
    const topicName = topics.byId(topic.topicId)?.name;
    return topicName === undefined ? [] : [{ ...topic, topicName }];
  });
}
