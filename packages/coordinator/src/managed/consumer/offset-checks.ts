import type { GroupErrorName } from '../../api/errors.ts';
import type { CommittedTopic, OffsetsCaller } from '../../state/managed-group.ts';
import type { ConsumerState } from './consumer-state.ts';
import type { ConsumerMember } from './member.ts';

/** The first version of OffsetCommit with a member epoch. */
const memberEpochFromVersion = 9;

/** Whether the caller may commit offsets for all these partitions. */
export function checkCommit(
  group: ConsumerState,
  caller: OffsetsCaller,
  topics: readonly CommittedTopic[],
): GroupErrorName {
  const { memberId, memberEpoch, groupInstanceId, transactional, apiVersion } = caller;
  // No member owns a partition, so a commit from outside cannot overwrite a member's progress.
  if (memberEpoch < 0 && group.members.size === 0) return 'NONE';
  // Old producers know nothing but the group id (KIP-447).
  if (transactional && memberEpoch < 0 && memberId === '' && groupInstanceId === null) return 'NONE';
  const member = group.members.get(memberId ?? '');
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (member.details.classic !== null)
    return memberEpoch === member.current.memberEpoch ? 'NONE' : 'ILLEGAL_GENERATION';
  if (!transactional && apiVersion < memberEpochFromVersion) return 'UNSUPPORTED_VERSION';
  if (memberEpoch === member.current.memberEpoch) return 'NONE';
  const isAllowed = memberEpoch < member.current.memberEpoch && hasHeldSince(group, member, memberEpoch, topics);
  return isAllowed ? 'NONE' : 'STALE_MEMBER_EPOCH';
}

/** Whether the caller may read the group's offsets. */
export function checkFetch(group: ConsumerState, { memberId, memberEpoch }: OffsetsCaller): GroupErrorName {
  if (memberId === null && memberEpoch < 0) return 'NONE';
  const member = group.members.get(memberId ?? '');
  if (member === undefined) return 'UNKNOWN_MEMBER_ID';
  if (memberEpoch === member.current.memberEpoch) return 'NONE';
  if (member.details.classic === null) return 'STALE_MEMBER_EPOCH';
  // A classic group does not check who reads its offsets. Clients that send a member id without an epoch, such as
  // `@platformatic/kafka`, would otherwise fail when the group changes its protocol.
  return memberEpoch < 0 ? 'NONE' : 'ILLEGAL_GENERATION';
}

/** Whether the member has owned all partitions since this epoch. A commit may be in flight during an epoch change. */
function hasHeldSince(
  { topics: cluster }: ConsumerState,
  { current: { assigned, revoking } }: ConsumerMember,
  epoch: number,
  topics: readonly CommittedTopic[],
): boolean {
  return topics.every(({ name, partitions }) => {
    const topicId = cluster.byName(name)?.topicId ?? '';
    return partitions.every(({ partitionIndex }) => {
      const since = assigned.get(topicId)?.get(partitionIndex) ?? revoking.get(topicId)?.get(partitionIndex);
      return since !== undefined && since <= epoch;
    });
  });
}
