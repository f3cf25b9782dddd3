import { compareStrings } from '../../state/group.ts';
import type { AssignmentMember, Assignor } from './assignor.ts';
import { AssignmentBuilder, subscriptionsOf } from './subscriptions.ts';

/**
 * Gives each subscriber of a topic a contiguous range of its partitions, in the order of the members; the first members
 * get one more if the count does not divide. Topics with equal partition counts and subscribers are assigned alike, so
 * that a member can join their records by key.
 */
export const range: Assignor = function* (byId, partitionCounts) {
  const { members, topics } = subscriptionsOf(byId, partitionCounts);
  const builder = new AssignmentBuilder(members);
  const ranks = ranksOf(members);
  const sorted = new Map<readonly number[], readonly number[]>();
  for (const { topicId, partitionCount, subscribers } of topics) {
    const inOrder =
      sorted.get(subscribers) ?? subscribers.toSorted((one, other) => (ranks[one] ?? 0) - (ranks[other] ?? 0));
    sorted.set(subscribers, inOrder);
    const share = Math.floor(partitionCount / inOrder.length);
    const withOneMore = partitionCount % inOrder.length;
    let next = 0;
    for (let position = 0; next < partitionCount; position++) {
      const end = next + share + (position < withOneMore ? 1 : 0);
      for (; next < end; next++) builder.add(inOrder[position] ?? 0, topicId, next);
      yield share + 1;
    }
  }
  return builder.finish();
};

/** Static members come first, by instance id: a restart, which changes the member id, moves no partition. */
function ranksOf(members: readonly AssignmentMember[]): readonly number[] {
  const order = members.map((_, index) => index).sort((one, other) => compareMembers(members[one], members[other]));
  const ranks = new Array<number>(members.length).fill(0);
  for (const [rank, member] of order.entries()) ranks[member] = rank;
  return ranks;
}

function compareMembers(one: AssignmentMember | undefined, other: AssignmentMember | undefined): number {
  if (one === undefined || other === undefined) return 0;
  if (one.instanceId !== null && other.instanceId !== null) return compareStrings(one.instanceId, other.instanceId);
  if (one.instanceId !== null) return -1;
  if (other.instanceId !== null) return 1;
  return compareStrings(one.memberId, other.memberId);
}
