import { showValue } from '@streambus/runtime';
import type { TopicPartition } from '../../../records/topic-partition.ts';
import { ClientError } from '../../../support/errors/client-error.ts';
import { isThenable, messageOf } from '../../../support/options/callbacks.ts';

/** A member of a group, as an assignor sees it. */
export interface AssignableMember {
  readonly id: string;
  readonly instanceId: string | null;
  readonly topics: readonly string[];
  /** The partitions that the member currently owns. */
  readonly owned: readonly TopicPartition[];
}

/**
 * Assigns partitions to members, and returns the partitions by member id.
 *
 * An application's assignor is called once per topic, with the members that subscribe to it.
 */
export type Assign = (
  members: readonly AssignableMember[],
  partitions: readonly TopicPartition[],
) => ReadonlyMap<string, readonly TopicPartition[]>;

export const partitionName = ({ topic, partition }: TopicPartition): string => `${partition} ${topic}`;

/**
 * Balances the partitions while moving as few as possible. As with Kafka's sticky assignor, no member ends up with a
 * partition whose topic has a subscriber with at least two partitions fewer.
 */
export const assignSticky: Assign = (members, partitions) => {
  const assigned = new Map<string, TopicPartition[]>();
  const free = new Map(partitions.map((partition) => [partitionName(partition), partition]));
  /** For each topic, the assignments of its subscribers. */
  const subscribers = new Map<string, TopicPartition[][]>(partitions.map(({ topic }) => [topic, []]));
  for (const { id, topics, owned } of members) {
    const kept: TopicPartition[] = [];
    const subscribed = new Set(topics);
    assigned.set(id, kept);
    for (const topic of subscribed) subscribers.get(topic)?.push(kept);
    for (const partition of owned) {
      const known = free.get(partitionName(partition));
      if (known === undefined || !subscribed.has(partition.topic)) continue;
      kept.push(known);
      free.delete(partitionName(partition));
    }
  }
  const choices = ({ topic }: TopicPartition): number => subscribers.get(topic)?.length ?? 0;
  // Partitions with many possible owners go last, so that they fill the gaps.
  for (const partition of [...free.values()].sort((one, other) => choices(one) - choices(other)))
    smallest(subscribers.get(partition.topic))?.push(partition);
  const assignments = [...assigned.values()];
  while (moveOne(assignments, subscribers));
  return assigned;
};

/**
 * Moves a partition out of the largest assignment that can give one to a member with at least two fewer. Each move
 * lowers the sum of the squared sizes, so repeating it ends.
 *
 * @returns false if the assignments are balanced
 */
function moveOne(assignments: TopicPartition[][], subscribers: ReadonlyMap<string, TopicPartition[][]>): boolean {
  const receivers = new Map<string, TopicPartition[] | undefined>();
  for (const giver of assignments.sort((one, other) => other.length - one.length)) {
    // The last partitions are those that the member does not own yet.
    const at = giver.findLastIndex(({ topic }) => {
      if (!receivers.has(topic)) receivers.set(topic, smallest(subscribers.get(topic)));
      return (receivers.get(topic) ?? giver).length + 1 < giver.length;
    });
    if (at < 0) continue;
    for (const partition of giver.splice(at, 1)) receivers.get(partition.topic)?.push(partition);
    return true;
  }
  return false;
}

function smallest(assignments: readonly TopicPartition[][] = []): TopicPartition[] | undefined {
  return assignments.reduce((least, own) => (own.length < (least?.length ?? 0) ? own : least), assignments[0]);
}

/** Gives each member a contiguous range of each topic, like Kafka's `range` assignor. */
export const assignRange: Assign = (members, partitions) => {
  const assigned = new Map<string, TopicPartition[]>(members.map(({ id }) => [id, []]));
  for (const [topic, own] of Map.groupBy(partitions, (partition) => partition.topic)) {
    const subscribers = members
      .filter(({ topics }) => topics.includes(topic))
      .sort((one, other) => compare(one.instanceId ?? one.id, other.instanceId ?? other.id));
    const sorted = own.toSorted((one, other) => one.partition - other.partition);
    let next = 0;
    for (const [at, { id }] of subscribers.entries()) {
      const size = Math.floor(own.length / subscribers.length) + (at < own.length % subscribers.length ? 1 : 0);
      assigned.get(id)?.push(...sorted.slice(next, next + size));
      next += size;
    }
  }
  return assigned;
};

/** Deals the partitions of all topics to the members in turn, like Kafka's `roundrobin` assignor. */
export const assignRoundRobin: Assign = (members, partitions) => {
  const assigned = new Map<string, TopicPartition[]>(members.map(({ id }) => [id, []]));
  const circle = members.toSorted((one, other) => compare(one.instanceId ?? one.id, other.instanceId ?? other.id));
  const sorted = partitions.toSorted(
    (one, other) => compare(one.topic, other.topic) || one.partition - other.partition,
  );
  let turn = 0;
  for (const partition of sorted) {
    for (let tried = 0; tried < circle.length; tried++) {
      const member = circle[turn++ % circle.length];
      if (!member?.topics.includes(partition.topic)) continue;
      assigned.get(member.id)?.push(partition);
      break;
    }
  }
  return assigned;
};

/**
 * Calls an application's assignor for each topic.
 * @throws ClientError `CLIENT_INVALID` unless it assigns each partition to exactly one member
 */
export function assignByTopic(assign: Assign): Assign {
  return (members, partitions) => {
    const assigned = new Map<string, TopicPartition[]>(members.map(({ id }) => [id, []]));
    for (const [topic, own] of Map.groupBy(partitions, (partition) => partition.topic)) {
      const readers = members.filter(({ topics }) => topics.includes(topic));
      const left = new Map(own.map((partition) => [partitionName(partition), partition]));
      const mine = readers.map((member) => ({
        ...member,
        owned: member.owned.filter((partition) => partition.topic === topic),
      }));
      for (const [id, chosen] of callAssignor(assign, mine, own)) {
        for (const partition of chosen) {
          const known = left.get(partitionName(partition));
          if (known === undefined || !readers.some((reader) => reader.id === id)) throw misassigned(partition, id);
          left.delete(partitionName(partition));
          assigned.get(id)?.push(known);
        }
      }
      const [forgotten] = left.values();
      if (forgotten !== undefined) throw misassigned(forgotten);
    }
    return assigned;
  };
}

function callAssignor(assign: Assign, ...input: Parameters<Assign>): readonly (readonly [string, TopicPartition[]])[] {
  const allowed = 'it must synchronously return a Map from member ids to arrays of partitions';
  let result: unknown;
  try {
    result = assign(...input);
  } catch (cause) {
    throw new ClientError('CLIENT_INVALID', `assign threw: ${messageOf(cause)}`, { cause });
  }
  if (isThenable(result)) {
    result.then(undefined, () => {});
    throw new ClientError('CLIENT_INVALID', `assign returned a promise; ${allowed}`);
  }
  try {
    // A copy, so that a result of another shape fails here.
    return [...(result as ReturnType<Assign>)].map(([id, chosen]) => [
      id,
      [...chosen].map(({ topic, partition }) => ({ topic, partition })),
    ]);
  } catch {
    throw new ClientError(
      'CLIENT_INVALID',
      `assign returned ${result === undefined ? 'nothing' : showValue(result)}; ${allowed}`,
    );
  }
}

function misassigned({ topic, partition }: TopicPartition, id?: string): ClientError {
  const what =
    id === undefined
      ? `gave partition ${partition} of ${topic} to no member`
      : `gave partition ${partition} of ${topic} to ${JSON.stringify(id)}; it must give each partition to one of the members, once`;
  return new ClientError('CLIENT_INVALID', `assign ${what}`);
}

/**
 * Omits the partitions that another member still owns. That member revokes them when it sees its assignment, and the
 * next generation assigns them (KIP-429).
 */
export function withoutMoving(
  members: readonly AssignableMember[],
  assigned: ReadonlyMap<string, readonly TopicPartition[]>,
): ReadonlyMap<string, readonly TopicPartition[]> {
  const owners = new Map(members.flatMap(({ id, owned }) => owned.map((one) => [partitionName(one), id] as const)));
  return new Map(
    Array.from(assigned, ([id, partitions]) => [
      id,
      partitions.filter((partition) => (owners.get(partitionName(partition)) ?? id) === id),
    ]),
  );
}

function compare(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
