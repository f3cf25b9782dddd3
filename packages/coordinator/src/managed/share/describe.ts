import type { DescribedShareGroup, ShareGroupTopic, ShareOffsetsOutcome } from '../../api/share-groups.ts';
import { isValidGroupId } from '../../state/member-checks.ts';
import type { PartitionState } from '../../state/partition-state.ts';
import { refusedDescription, withNames } from '../consumer/describe.ts';
import { Refusal } from '../refusal.ts';
import { findManaged } from '../take-over.ts';
import { listPartitions, listTopics } from './records.ts';
import type { ShareGroup } from './share-group.ts';

/** The only assignor. */
const assignorName = 'simple';

/** Handles ShareGroupDescribe for one group. */
export function describeGroup(state: PartitionState, groupId: string): DescribedShareGroup {
  if (!isValidGroupId(groupId, { mayBeEmpty: false }))
    return refusedDescription(groupId, new Refusal('INVALID_GROUP_ID', 'the group id is empty or too long'));
  const found = findManaged<ShareGroup>(state, groupId, 'share');
  if (found instanceof Refusal) return refusedDescription(groupId, found);
  const group = found.managed;
  return {
    error: 'NONE',
    errorMessage: null,
    groupId,
    groupState: group.stateName,
    groupEpoch: group.epoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName,
    members: Array.from(group.members.values(), ({ memberId, details, subscription, memberEpoch, assigned }) => ({
      memberId,
      ...details,
      memberEpoch,
      subscribedTopicNames: subscription.topicNames,
      assignment: { topicPartitions: withNames(group, listPartitions(assigned)) },
    })),
  };
}

/** The partitions in which a group has started, of topics that exist. */
export function topicsOf(
  state: PartitionState,
  groupId: string,
): ShareOffsetsOutcome & { readonly topics: readonly ShareGroupTopic[] } {
  const none = { error: 'NONE', errorMessage: null, topics: [] } as const;
  if (!isValidGroupId(groupId, { mayBeEmpty: false }))
    return { ...none, error: 'INVALID_GROUP_ID', errorMessage: 'the group id is empty or too long' };
  const found = findManaged<ShareGroup>(state, groupId, 'share');
  if (found instanceof Refusal) return none;
  const { started, topics } = found.managed;
  return { ...none, topics: listTopics(started.all()).filter(({ topicId }) => topics.byId(topicId) !== undefined) };
}
