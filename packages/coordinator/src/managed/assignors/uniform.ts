import type { Assignment, Assignor } from './assignor.ts';
import { balanceSubscriptions } from './balance-subscriptions.ts';
import type { Steps } from './steps.ts';
import { AssignmentBuilder, type Subscriptions, sortedTopicIds, subscriptionsOf } from './subscriptions.ts';

/**
 * Spreads all partitions evenly over the members, and moves as few as possible for that. With equal subscriptions the
 * numbers of partitions of two members differ by at most one.
 */
export const uniform: Assignor = function* (byId, partitionCounts) {
  const subscriptions = subscriptionsOf(byId, partitionCounts);
  yield byId.size;
  return yield* subscriptions.areEqual ? spreadEvenly(subscriptions) : balanceSubscriptions(subscriptions);
};

const free = -1;

/** The number of a topic's partitions that are examined in one step. */
const partitionsPerStep = 256;

function* spreadEvenly({ members, topics }: Subscriptions): Steps<Assignment> {
  const owners = new Map(topics.map(({ topicId, partitionCount }) => [topicId, newOwners(partitionCount)]));
  const total = topics.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
  const share = Math.floor(total / members.length);
  // This many members get one extra partition.
  let remainder = total % members.length;
  const counts = new Int32Array(members.length);
  for (const [member, { assigned }] of members.entries()) {
    for (const topicId of sortedTopicIds(assigned)) {
      const owned = owners.get(topicId);
      if (owned === undefined) continue;
      for (const partition of assigned.get(topicId) ?? []) {
        const count = counts[member] ?? 0;
        if (owned[partition] !== free || count > share || (count === share && remainder === 0)) continue;
        if (count === share) remainder--;
        owned[partition] = member;
        counts[member] = count + 1;
      }
    }
    yield 1 + (counts[member] ?? 0);
  }
  const builder = new AssignmentBuilder(members);
  let next = 0;
  for (const [topicId, owned] of owners) {
    for (const [partition, owner] of owned.entries()) {
      if (partition % partitionsPerStep === 0) yield Math.min(partitionsPerStep, owned.length - partition);
      if (owner !== free) {
        builder.add(owner, topicId, partition);
        continue;
      }
      while (!hasCapacity(next)) next++;
      builder.add(next, topicId, partition);
      counts[next] = (counts[next] ?? 0) + 1;
    }
  }
  return builder.finish();

  function hasCapacity(member: number): boolean {
    const count = counts[member] ?? 0;
    if (count !== share) return count < share;
    if (remainder === 0) return false;
    remainder--;
    return true;
  }
}

/** The owner of each partition, as an index into the list of members. */
function newOwners(partitionCount: number): Int32Array {
  return new Int32Array(partitionCount).fill(free);
}
