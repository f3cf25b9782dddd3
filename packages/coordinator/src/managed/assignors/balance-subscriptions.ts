import { assert } from '@streambus/runtime';
import type { Assignment } from './assignor.ts';
import type { Steps } from './steps.ts';
import { AssignmentBuilder, type Subscriptions, sortedTopicIds } from './subscriptions.ts';

/**
 * Spreads partitions over members with different subscriptions as evenly as possible, keeping as much of the previous
 * assignment as it can. In the result, no move of a partition, or chain of moves, would reduce the larger of two loads.
 */
export function* balanceSubscriptions(subscriptions: Subscriptions): Steps<Assignment> {
  const balancer = new Balancer(subscriptions);
  yield* balancer.keepAssigned();
  yield* balancer.assignFree();
  yield* balancer.balance();
  return yield* balancer.finish();
}

/** Members and topics are indexes into their lists. */
class Balancer {
  readonly #subscriptions: Subscriptions;
  /** The number of partitions of each member. */
  readonly #loads: Int32Array;
  /** The partitions of each member by topic; previously owned partitions come first. */
  readonly #held: readonly Map<number, number[]>[];
  readonly #isOwned: readonly Uint8Array[];
  /** Members whose load cannot be reduced, nor the load of any member that could take their partitions. */
  readonly #isSettled: Uint8Array;
  readonly #averageLoad: number;
  #searches = 0;
  /** The members that the last search has reached, in order. */
  #reached: number[] = [];
  /** For each member: the last search that reached it, and the member and topic through which it was reached. */
  readonly #reachedIn: Int32Array;
  readonly #cameFrom: Int32Array;
  readonly #cameBy: Int32Array;

  constructor(subscriptions: Subscriptions) {
    const { members, topics } = subscriptions;
    this.#subscriptions = subscriptions;
    this.#loads = new Int32Array(members.length);
    this.#held = members.map(() => new Map());
    this.#isOwned = topics.map(({ partitionCount }) => new Uint8Array(partitionCount));
    this.#isSettled = new Uint8Array(members.length);
    this.#reachedIn = new Int32Array(members.length);
    this.#cameFrom = new Int32Array(members.length);
    this.#cameBy = new Int32Array(members.length);
    const total = topics.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
    this.#averageLoad = Math.ceil(total / members.length);
  }

  *keepAssigned(): Steps<void> {
    const { members, topics } = this.#subscriptions;
    const indexes = new Map(topics.map(({ topicId }, index) => [topicId, index]));
    for (const [member, { assigned, topicIds }] of members.entries()) {
      const subscribed = new Set(topicIds);
      for (const topicId of sortedTopicIds(assigned)) {
        const topic = indexes.get(topicId);
        if (topic === undefined || !subscribed.has(topicId)) continue;
        for (const partition of assigned.get(topicId) ?? []) {
          if (this.#isOwned[topic]?.[partition] === 0) this.#give(member, topic, partition);
        }
      }
      yield subscribed.size + this.#load(member);
    }
  }

  /** Topics with few subscribers come first, because the other topics can even out the difference. */
  *assignFree(): Steps<void> {
    const { topics } = this.#subscriptions;
    const order = [...topics.entries()].sort(([, one], [, other]) => one.subscribers.length - other.subscribers.length);
    for (const [topic, { partitionCount, subscribers }] of order) {
      const free: number[] = [];
      for (let partition = 0; partition < partitionCount; partition++) {
        if (this.#isOwned[topic]?.[partition] === 0) free.push(partition);
      }
      if (free.length > 0) this.#fill(topic, free, subscribers);
      yield partitionCount + subscribers.length;
    }
  }

  /**
   * Raises the smallest loads level by level, as water fills a basin. Five partitions on the loads 0, 0 and 1 take two
   * places at level 0, and three at level 1.
   */
  #fill(topic: number, free: readonly number[], subscribers: readonly number[]): void {
    assert(subscribers.length > 0, 'every topic has a subscriber');
    const byLoad = subscribers.toSorted((one, other) => this.#load(one) - this.#load(other));
    const remaining = free.toReversed();
    for (let level = this.#load(byLoad[0]); remaining.length > 0; level++) {
      for (const member of byLoad) {
        const partition = this.#load(member) === level ? remaining.pop() : undefined;
        if (partition === undefined) break;
        this.#give(member, topic, partition);
      }
    }
  }

  /** Moves partitions away from the members with the largest load until no move helps. */
  *balance(): Steps<void> {
    const { members } = this.#subscriptions;
    for (;;) {
      let largest = -1;
      for (let member = 0; member < members.length; member++) {
        if (this.#isSettled[member] === 0 && this.#load(member) > this.#load(largest)) largest = member;
      }
      if (this.#load(largest) < 2) return;
      this.#relieve(largest);
      yield members.length + this.#reached.length;
    }
  }

  /** Moves partitions along the shortest chain of members that ends at one with a load smaller by two or more. */
  #relieve(source: number): void {
    const target = this.#findTarget(source);
    if (target === undefined) {
      for (const member of this.#reached) this.#isSettled[member] = 1;
      return;
    }
    const chain: { readonly from: number; readonly to: number; readonly topic: number }[] = [];
    for (let to = target; to !== source; to = this.#cameFrom[to] ?? source) {
      chain.push({ from: this.#cameFrom[to] ?? source, to, topic: this.#cameBy[to] ?? 0 });
    }
    const surplus = Math.max(1, this.#load(source) - this.#averageLoad);
    const difference = Math.floor((this.#load(source) - this.#load(target)) / 2);
    // Any partitions beyond this would have to move again.
    const room = Math.max(1, this.#averageLoad - this.#load(target));
    const available = chain.map(({ from, topic }) => this.#held[from]?.get(topic)?.length ?? 0);
    const count = Math.min(surplus, room, difference, ...available);
    for (const { from, to, topic } of chain) this.#move(from, to, topic, count);
  }

  /** Searches breadth-first, from a member to all subscribers of the topics whose partitions it holds. */
  #findTarget(source: number): number | undefined {
    const { topics } = this.#subscriptions;
    const limit = this.#load(source) - 2;
    const search = ++this.#searches;
    this.#reached = [source];
    this.#reachedIn[source] = search;
    const searched = new Set<number>();
    for (const from of this.#reached) {
      for (const topic of this.#held[from]?.keys() ?? []) {
        if (searched.has(topic)) continue;
        searched.add(topic);
        let target: number | undefined;
        let smallest = limit + 1;
        for (const member of topics[topic]?.subscribers ?? []) {
          if (this.#reachedIn[member] === search) continue;
          this.#reachedIn[member] = search;
          this.#cameFrom[member] = from;
          this.#cameBy[member] = topic;
          this.#reached.push(member);
          const load = this.#loads[member] ?? 0;
          if (load >= smallest) continue;
          smallest = load;
          target = member;
        }
        if (target !== undefined) return target;
      }
    }
    return undefined;
  }

  *finish(): Steps<Assignment> {
    const { members, topics } = this.#subscriptions;
    const builder = new AssignmentBuilder(members);
    for (const [member, held] of this.#held.entries()) {
      for (const topic of [...held.keys()].sort((one, other) => one - other)) {
        const partitions = held.get(topic)?.sort((one, other) => one - other) ?? [];
        for (const partition of partitions) builder.add(member, topics[topic]?.topicId ?? '', partition);
        yield partitions.length;
      }
    }
    return builder.finish();
  }

  #load(member: number | undefined): number {
    return this.#loads[member ?? -1] ?? -1;
  }

  #give(member: number, topic: number, ...partitions: readonly number[]): void {
    const held = this.#held[member];
    const ofTopic = held?.get(topic);
    if (ofTopic === undefined) held?.set(topic, [...partitions]);
    else ofTopic.push(...partitions);
    for (const partition of partitions) (this.#isOwned[topic] ?? [])[partition] = 1;
    this.#loads[member] = this.#load(member) + partitions.length;
  }

  #move(from: number, to: number, topic: number, count: number): void {
    const held = this.#held[from]?.get(topic) ?? [];
    const moved = held.splice(held.length - count, count);
    if (held.length === 0) this.#held[from]?.delete(topic);
    this.#loads[from] = this.#load(from) - count;
    this.#give(to, topic, ...moved);
  }
}
