import { getOrSet } from '@streambus/runtime';
import { compareStrings } from '../../state/group.ts';
import type { AssignmentMember, PartitionsByTopic } from './assignor.ts';

/** A topic with at least one partition and at least one subscriber. */
export interface SubscribedTopic {
  readonly topicId: string;
  readonly partitionCount: number;
  /** Indexes into the list of members, ascending. Most topics with the same subscribers share the list. */
  readonly subscribers: readonly number[];
}

/** Members sorted by id, and their topics sorted by id. */
export interface Subscriptions {
  readonly members: readonly AssignmentMember[];
  readonly topics: readonly SubscribedTopic[];
  /** Whether all members subscribe to the same topics. */
  readonly areEqual: boolean;
}

export function subscriptionsOf(
  byId: ReadonlyMap<string, AssignmentMember>,
  partitionCounts: ReadonlyMap<string, number>,
): Subscriptions {
  const members = [...byId.values()].sort((one, other) => compareStrings(one.memberId, other.memberId));
  const topics: SubscribedTopic[] = [];
  for (const [topicId, subscribers] of findSubscribers(members)) {
    const partitionCount = partitionCounts.get(topicId) ?? 0;
    if (partitionCount > 0) topics.push({ topicId, partitionCount, subscribers });
  }
  topics.sort((one, other) => compareStrings(one.topicId, other.topicId));
  return { members, topics, areEqual: topics.every((topic) => topic.subscribers.length === members.length) };
}

/**
 * The members of each topic. A thousand members with a thousand topics have a million subscriptions, but few distinct topic lists, so members with the same list are processed together.
 */
function findSubscribers(members: readonly AssignmentMember[]): ReadonlyMap<string, readonly number[]> {
  const sharing = new Map<AssignmentMember['topicIds'], number[]>();
  for (const [index, { topicIds }] of members.entries()) {
    const others = sharing.get(topicIds);
    if (others === undefined) sharing.set(topicIds, [index]);
    else others.push(index);
  }
  const none: SubscriberList = { before: undefined, added: [], next: new Map(), all: undefined };
  const found = new Map<string, SubscriberList>();
  for (const [topicIds, added] of sharing) {
    for (const topicId of new Set(topicIds)) {
      const before = found.get(topicId) ?? none;
      const list = getOrSet(before.next, added, () => ({ before, added, next: new Map(), all: undefined }));
      found.set(topicId, list);
    }
  }
  return new Map(Array.from(found, ([topicId, list]) => [topicId, allOf(list)]));
}

/**
 * A linked list of the subscribers of some topics: the earlier list, plus members that subscribe to all of these
 * topics.
 */
interface SubscriberList {
  readonly before: SubscriberList | undefined;
  readonly added: readonly number[];
  readonly next: Map<readonly number[], SubscriberList>;
  all: readonly number[] | undefined;
}

function allOf(list: SubscriberList): readonly number[] {
  if (list.all === undefined) {
    const all: number[] = [];
    for (let part: SubscriberList | undefined = list; part !== undefined; part = part.before) all.push(...part.added);
    list.all = all.sort((one, other) => one - other);
  }
  return list.all;
}

export function sortedTopicIds(partitions: PartitionsByTopic): readonly string[] {
  return [...partitions.keys()].sort(compareStrings);
}

/** Collects the result of an assignor. Partitions have to be added in ascending order. */
export class AssignmentBuilder {
  readonly #members: readonly AssignmentMember[];
  readonly #assignments: readonly Map<string, number[]>[];

  constructor(members: readonly AssignmentMember[]) {
    this.#members = members;
    this.#assignments = members.map(() => new Map());
  }

  add(member: number, topicId: string, partition: number): void {
    const assignment = this.#assignments[member];
    const partitions = assignment?.get(topicId);
    if (partitions === undefined) assignment?.set(topicId, [partition]);
    else partitions.push(partition);
  }

  finish(): ReadonlyMap<string, PartitionsByTopic> {
    return new Map(this.#members.map(({ memberId }, index) => [memberId, this.#assignments[index] ?? new Map()]));
  }
}
