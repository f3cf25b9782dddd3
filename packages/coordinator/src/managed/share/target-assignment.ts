import type { OffsetsRecord } from '../../api/offsets-log.ts';
import type { AssignmentMember, PartitionsByTopic } from '../assignors/assignor.ts';
import { shareAssignor } from '../assignors/assignors.ts';
import type { Steps } from '../assignors/steps.ts';
import { assignInSteps, isAssignmentDue, isSameTarget, stepSizeOf } from '../target-assignment.ts';
import type { Change } from './change.ts';
import type { ShareMember } from './member.ts';
import { assignmentEpochRecord, currentRecord, targetRecord } from './records.ts';
import type { ShareGroup } from './share-group.ts';

const nothing: PartitionsByTopic = new Map();

/** Computes the target assignment of the present epoch, unless the last one is too recent. */
export function updateTarget(change: Change): void {
  const { turn, shares } = change;
  const { assignmentIntervalMs } = turn.state.surroundings.settingsOf(shares.groupId).share;
  if (!isAssignmentDue(change, shares, assignmentIntervalMs)) return;
  // Reset the flag, so that it reports only partitions that start after this assignment.
  shares.started.areNew = false;
  assignInSteps(change, shares, findTargets(shares));
}

function* findTargets(shares: ShareGroup): Steps<(records: OffsetsRecord[]) => void> {
  const members = [...shares.members.values()];
  const targets = yield* shareAssignor(assignmentMembers(shares), assignableTopics(shares));
  const changed: { readonly member: ShareMember; readonly target: PartitionsByTopic; record: OffsetsRecord }[] = [];
  for (const member of members) {
    const { memberId } = member;
    const target = targets.get(memberId) ?? nothing;
    if (isSameTarget(member.target, target)) continue;
    const record = targetRecord(shares, { memberId, target });
    changed.push({ member, target, record });
    yield stepSizeOf(record);
  }
  return (records) => {
    for (const { member, target, record } of changed) {
      if (shares.members.get(member.memberId) !== member) continue;
      shares.update(member, { target });
      records.push(record);
    }
    records.push(assignmentEpochRecord(shares));
  };
}

/** Gives the member its target assignment, without the topics to which it does not subscribe any more. */
export function assignMember({ shares, records }: Change, member: ShareMember): void {
  const isBehind = member.memberEpoch !== shares.assignmentEpoch;
  const topicIds = shares.subscriptions.topicIdsOf(member.subscription);
  const planned = isBehind ? member.target : member.assigned;
  const wanted = new Map([...planned].filter(([topicId]) => topicIds.has(topicId)));
  const assigned = isSameTarget(wanted, member.assigned) ? member.assigned : wanted;
  if (!isBehind && assigned === member.assigned) return;
  const epochs = isBehind ? { memberEpoch: shares.assignmentEpoch, previousMemberEpoch: member.memberEpoch } : {};
  shares.update(member, { assigned, ...epochs });
  records.push(currentRecord(shares, member));
}

/** Every started partition of the member's topics. A member that reads them all is never idle while records wait. */
export function allPartitions(shares: ShareGroup, member: ShareMember): PartitionsByTopic {
  const topicIds = shares.subscriptions.topicIdsOf(member.subscription);
  const all = new Map<string, number[]>();
  for (const [topicId, length] of assignableTopics(shares)) {
    if (topicIds.has(topicId))
      all.set(
        topicId,
        Array.from({ length }, (_, partition) => partition),
      );
  }
  return all;
}

/** Whether partitions have started that no member has. After a failover this follows from the assignments. */
export function hasUnassignedPartitions(shares: ShareGroup): boolean {
  const counts = new Map<string, number>();
  for (const { target } of shares.members.values()) {
    for (const [topicId, partitions] of target)
      counts.set(topicId, Math.max(counts.get(topicId) ?? 0, (partitions.at(-1) ?? -1) + 1));
  }
  for (const [topicId, count] of assignableTopics(shares)) if (counts.get(topicId) !== count) return true;
  return false;
}

/** The subscribed topics, with the partitions in which the group has started. */
function assignableTopics({ subscriptions, started }: ShareGroup): Map<string, number> {
  const counts = new Map<string, number>();
  for (const [topicId, partitionCount] of subscriptions.topics) {
    const count = Math.min(partitionCount, started.countOf(topicId));
    if (count > 0) counts.set(topicId, count);
  }
  return counts;
}

function assignmentMembers({ members, subscriptions }: ShareGroup): Map<string, AssignmentMember> {
  const views = new Map<string, AssignmentMember>();
  for (const { memberId, details, subscription, target } of members.values()) {
    const topicIds = subscriptions.topicIdsOf(subscription);
    views.set(memberId, { memberId, instanceId: null, rackId: details.rackId, topicIds, assigned: target });
  }
  return views;
}
