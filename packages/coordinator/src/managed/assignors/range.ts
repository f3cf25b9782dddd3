import { compareStrings } from '../../state/group.ts';
import type { AssignmentMember, Assignor } from './assignor.ts';
import { AssignmentBuilder, subscriptionsOf } from './subscriptions.ts';

/**
 * Divides each topic into consecutive ranges, one for each subscriber. Topics with equal partition counts and
 * subscribers are divided alike, so that a member can join their records by key.
 */
export const range: Assignor = function* (byId, partitionCounts) {
  const { members, topics } = subscriptionsOf(byId, partitionCounts);
  const builder = new AssignmentBuilder(members);
  // Topics with the same subscribers mostly share one list, which is then sorted once.
  const queues = new Map<readonly number[], readonly number[]>();
  for (const { topicId, partitionCount, subscribers } of topics) {
    const queue = queues.get(subscribers) ?? inServingOrder(subscribers, members);
    queues.set(subscribers, queue);
    const costOfRange = 1 + Math.floor(partitionCount / queue.length);
    let partition = 0;
    for (const [served, member] of queue.entries()) {
      // Each takes its share of what is left, rounded up. Of 8 partitions, three subscribers take 8/3, 5/2 and 2/1,
      // which is 3, 3 and 2. So the sizes differ by at most one, the larger ones come first, and none is left over.
      const end = partition + Math.ceil((partitionCount - partition) / (queue.length - served));
      while (partition < end) builder.add(member, topicId, partition++);
      yield costOfRange;
      if (partition === partitionCount) break;
    }
  }
  return builder.finish();
};

/**
 * Static members come first, by instance id, so that a restart under a new member id moves no partition. Dynamic ones
 * keep the order of `subscribers`, which is that of their member ids.
 */
function inServingOrder(subscribers: readonly number[], members: readonly AssignmentMember[]): readonly number[] {
  const statics: { readonly index: number; readonly instanceId: string }[] = [];
  const dynamics: number[] = [];
  for (const index of subscribers) {
    const instanceId = members[index]?.instanceId ?? null;
    if (instanceId === null) dynamics.push(index);
    else statics.push({ index, instanceId });
  }
  statics.sort((one, other) => compareStrings(one.instanceId, other.instanceId));
  return [...statics.map(({ index }) => index), ...dynamics];
}
