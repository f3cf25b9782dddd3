import type { AssignmentMember, Assignor } from './assignor.ts';
import type { Steps } from './steps.ts';
import { AssignmentBuilder, type SubscribedTopic, sortedTopicIds, subscriptionsOf } from './subscriptions.ts';

/**
 * The assignor of share groups, whose members may share partitions. With more members than partitions, every partition
 * gets the same number of members, so that each member has at least one. Otherwise every partition has one member. The
 * loads of members differ by at most one. If their subscriptions differ, this holds for each topic.
 */
export const simple: Assignor = function* (byId, partitionCounts) {
  const { members, topics, areEqual } = subscriptionsOf(byId, partitionCounts);
  const parts = areEqual && topics.length > 0 ? [topics] : topics.map((topic) => [topic]);
  const builder = new AssignmentBuilder(members);
  for (const part of parts) {
    const seats = new Seats(members, part);
    yield* seats.keepAssigned();
    yield* seats.fill();
    yield* seats.addTo(builder);
  }
  return builder.finish();
};

/** A partition and the members that it is assigned to. */
interface Shared {
  readonly topicId: string;
  readonly partition: number;
  /** No duplicates. Most partitions have one member, and for that a Set is many times slower than an array. */
  readonly members: number[];
}

/** The assignment of topics with the same subscribers. Each partition has the same number of seats for members. */
class Seats {
  readonly #members: readonly AssignmentMember[];
  readonly #subscribers: readonly number[];
  readonly #partitions: readonly Shared[];
  readonly #seatsPerPartition: number;
  /** The number of partitions that each subscriber still needs, indexed by its position. */
  readonly #missing: number[];

  constructor(members: readonly AssignmentMember[], topics: readonly SubscribedTopic[]) {
    this.#members = members;
    this.#subscribers = topics[0]?.subscribers ?? [];
    this.#partitions = topics.flatMap(({ topicId, partitionCount }) =>
      Array.from({ length: partitionCount }, (_, partition) => ({ topicId, partition, members: [] as number[] })),
    );
    this.#seatsPerPartition = Math.ceil(this.#subscribers.length / this.#partitions.length);
    this.#missing = [];
  }

  /** Lets members keep the partitions that they have, up to their share. */
  *keepAssigned(): Steps<void> {
    const seats = this.#seatsPerPartition * this.#partitions.length;
    const share = Math.floor(seats / this.#subscribers.length);
    let remainder = seats % this.#subscribers.length;
    const byTopic = Map.groupBy(this.#partitions, ({ topicId }) => topicId);
    for (const member of this.#subscribers) {
      const assigned = this.#members[member]?.assigned ?? new Map<string, readonly number[]>();
      let kept = 0;
      const topicIds = byTopic.size < assigned.size ? byTopic.keys() : sortedTopicIds(assigned);
      for (const topicId of topicIds) {
        const partitions = byTopic.get(topicId) ?? [];
        for (const partition of assigned.get(topicId) ?? []) {
          const shared = partitions[partition];
          if (shared === undefined || shared.members.length === this.#seatsPerPartition) continue;
          if (kept > share || (kept === share && remainder === 0)) break;
          if (kept === share) remainder--;
          shared.members.push(member);
          kept++;
        }
      }
      this.#missing.push(share - kept);
      yield 1 + kept;
    }
    // A member that kept one partition above its share has -1 missing. Each of the others may still get one extra.
    for (let position = 0; remainder > 0; position++) {
      const missing = this.#missing[position] ?? 0;
      if (missing < 0) continue;
      this.#missing[position] = missing + 1;
      remainder--;
    }
  }

  /** Gives the free seats to the members that still need partitions. */
  *fill(): Steps<void> {
    let next = 0;
    for (const [position, member] of this.#subscribers.entries()) {
      for (let missing = this.#missing[position] ?? 0; missing > 0; missing--) {
        const free = this.#findFree(member, next);
        if (free === undefined) this.#exchange(member);
        else {
          this.#partitions[free]?.members.push(member);
          next = free + 1;
        }
        yield 1;
      }
    }
  }

  /** The next partition with a free seat that the member does not have. */
  #findFree(member: number, from: number): number | undefined {
    const count = this.#partitions.length;
    for (let step = 0; step < count; step++) {
      const index = (from + step) % count;
      const members = this.#partitions[index]?.members;
      if (members !== undefined && members.length < this.#seatsPerPartition && !members.includes(member)) return index;
    }
    return undefined;
  }

  /** The member already has every partition with a free seat, so another member moves there and frees its own seat. */
  #exchange(member: number): void {
    const open = this.#partitions.find(({ members }) => members.length < this.#seatsPerPartition);
    if (open === undefined) return;
    for (const { members } of this.#partitions) {
      if (members.includes(member)) continue;
      for (const [seat, other] of members.entries()) {
        if (open.members.includes(other)) continue;
        members.splice(seat, 1);
        members.push(member);
        open.members.push(other);
        return;
      }
    }
  }

  *addTo(builder: AssignmentBuilder): Steps<void> {
    for (const { topicId, partition, members } of this.#partitions) {
      for (const member of members) builder.add(member, topicId, partition);
      yield members.length;
    }
  }
}
