import {
  type Broker,
  machineOf,
  type Partition,
  partitionsInReassignment,
  type Topic,
  targetReplicas,
} from '@streambus/metadata';
import { partitionKey } from '@streambus/runtime';
import { type BalanceMove, type BalanceView, replicaKey, servedKey } from './balance-view.ts';

/** A partition whose replicas may be moved. */
export interface MovablePartition {
  readonly topic: Topic;
  readonly partition: number;
  readonly replicas: readonly number[];
}

/** A partition that is being reassigned. */
export interface MovingPartition {
  readonly name: string;
  readonly partition: number;
  readonly key: string;
  /** The replicas before and after the move. */
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

const marginPercent = 5;

/** Counts replicas and bytes of each broker as they will be after the moves under way and those planned so far. */
export class BalanceBoard {
  readonly view: BalanceView;
  readonly moving: readonly MovingPartition[];
  readonly moves: BalanceMove[] = [];
  /** Partitions that are moving, are planned to move, or must not move. */
  readonly #taken: Set<string>;
  readonly #ownMoves: number;
  readonly #replicas = new Map<number, number>();
  readonly #preferred = new Map<number, number>();
  readonly #racks = new Map<number, string | undefined>();
  /** Bytes that disks will get and lose. */
  readonly #arriving = new Map<number, number>();
  readonly #leaving = new Map<number, number>();

  constructor(view: BalanceView) {
    this.view = view;
    for (const { brokerId, rack } of view.state.brokers.values()) this.#racks.set(brokerId, rack);
    for (const [id, { replicaCount, preferredLeaderCount }] of view.state.brokerLoads) {
      this.#replicas.set(id, replicaCount);
      this.#preferred.set(id, preferredLeaderCount);
    }
    this.moving = [...movingPartitions(view)];
    this.#taken = new Set([...view.declined, ...this.moving.map(({ key }) => key)]);
    // An absent broker may return, but moves to it must not block other moves.
    const arrives = (brokerId: number): boolean => view.steady.has(brokerId);
    this.#ownMoves = this.moving.filter(({ key, adding }) => view.started.has(key) && adding.every(arrives)).length;
    for (const { key, adding, removing, replicas } of this.moving) {
      const size = this.sizeOf(key, replicas);
      for (const id of adding) add(this.#arriving, id, size);
      for (const id of removing) {
        add(this.#leaving, id, size);
        add(this.#replicas, id, -1);
      }
    }
  }

  /** Replicas that a broker will have. */
  load(brokerId: number): number {
    return this.#replicas.get(brokerId) ?? 0;
  }

  /** The maximum number of replicas that a broker should have, unless there is a specific reason for more. */
  get share(): number {
    let total = 0;
    let brokers = 0;
    for (const { brokerId } of this.view.state.brokers.values()) {
      total += this.load(brokerId);
      if (!this.view.away.has(brokerId)) brokers += 1;
    }
    return Math.floor(total / Math.max(1, brokers));
  }

  /** Whether another move may begin. */
  get hasCapacity(): boolean {
    return this.#ownMoves + this.moves.length < this.view.maxMoves;
  }

  broker(brokerId: number): Broker | undefined {
    return this.view.state.brokers.get(brokerId);
  }

  /** Whether a broker has already received its initial share of the partitions. */
  isServed(brokerId: number): boolean {
    return this.broker(brokerId)?.configs.has(servedKey) === true;
  }

  /** The largest size that the brokers of its replicas report for a partition. */
  sizeOf(key: string, replicas: readonly number[]): number {
    return Math.max(0, ...replicas.map((id) => this.view.reports.get(id)?.sizes.get(key) ?? 0));
  }

  /** The part of a broker's disk that will be in use, in percent; undefined where it is unknown. */
  usedPercent(brokerId: number, moreBytes = 0): number | undefined {
    const disk = this.view.reports.get(brokerId)?.disk;
    if (disk === undefined) return undefined;
    const change = (this.#arriving.get(brokerId) ?? 0) - (this.#leaving.get(brokerId) ?? 0);
    return ((disk.usedBytes + change + moreBytes) / disk.totalBytes) * 100;
  }

  /** Whether a partition can be moved now. With a replica that is not in sync, it would take longer or be unsafe. */
  isMovable({ topicId }: Topic, partition: number, { leader, isr, replicas }: Partition): boolean {
    return leader !== undefined && isr.length === replicas.length && this.isFree(partitionKey(topicId, partition));
  }

  /** The partition of a {@link partitionKey} if it can be moved now. */
  findMovable(key: string): MovablePartition | undefined {
    const { topics, topicNamesById } = this.view.state;
    const [topicId = '', index] = key.split('/');
    const topic = topics.get(topicNamesById.get(topicId) ?? '');
    const partition = Number(index);
    const registered = topic?.partitions[partition];
    if (topic === undefined || registered === undefined || !this.isMovable(topic, partition, registered))
      return undefined;
    return { topic, partition, replicas: registered.replicas };
  }

  /** Whether a move of a partition may begin. */
  isFree(key: string): boolean {
    return !this.#taken.has(key);
  }

  /** Whether a broker got or gave up its replica or the leadership recently. */
  isRecent({ topic, partition }: MovablePartition, brokerId: number): boolean {
    return this.view.recent.has(replicaKey(topic.topicId, partition, brokerId));
  }

  /** Whether an operator has moved all replicas off a broker: it had its share, and is empty now. */
  isDrained(brokerId: number): boolean {
    return this.load(brokerId) === 0 && this.isServed(brokerId) && !this.view.vacated.has(brokerId);
  }

  /** Whether a broker may take over a replica. */
  canTake(moved: MovablePartition, from: number, to: number): boolean {
    return !this.isDrained(to) && this.fits(moved, from, to);
  }

  /** Whether a broker has room for a replica, without reducing the partition's spread across racks and machines. */
  fits(moved: MovablePartition, from: number, to: number): boolean {
    return this.suits(moved, from, to) && this.#hasSpace(moved, to);
  }

  /** Like {@link fits}, whatever the space on the broker's disk. */
  suits({ replicas }: MovablePartition, from: number, to: number): boolean {
    const { steady, reports } = this.view;
    if (!steady.has(to) || replicas.includes(to) || !reports.has(to)) return false;
    const others = replicas.filter((id) => id !== from);
    if (others.some((id) => this.#machineOf(id) === this.#machineOf(to))) return false;
    return this.keepsRacks(replicas, from, to);
  }

  #hasSpace({ topic, partition, replicas }: MovablePartition, to: number): boolean {
    const percent = this.usedPercent(to, this.sizeOf(partitionKey(topic.topicId, partition), replicas));
    return percent === undefined || percent <= this.roomPercent;
  }

  /** The disk usage that moves fill or drain a disk to. It is slightly below full, so that nothing moves back. */
  get roomPercent(): number {
    return this.view.fullPercent - marginPercent;
  }

  /** Whether two brokers use the same disk. */
  sharesMachine(one: number, other: number): boolean {
    return this.#machineOf(one) === this.#machineOf(other);
  }

  /** Plans to move a replica. @param leader - default: the new replica, if its broker leads less than the others */
  move(moved: MovablePartition, from: number, to: number, reason: string, leader?: number): void {
    const key = partitionKey(moved.topic.topicId, moved.partition);
    const size = this.sizeOf(key, moved.replicas);
    add(this.#arriving, to, size);
    add(this.#leaving, from, size);
    add(this.#replicas, from, -1);
    add(this.#replicas, to, 1);
    const after = this.#withLeader(moved.replicas, from, to);
    this.#plan(moved, leader === undefined ? after : leaderFirst(after, leader), reason);
  }

  /** Plans to make another replica the preferred leader. */
  prefer(moved: MovablePartition, leader: number, reason: string): void {
    this.#plan(moved, leaderFirst(moved.replicas, leader), reason);
  }

  #plan({ topic, partition, replicas: from }: MovablePartition, to: readonly number[], reason: string): void {
    const { name, topicId } = topic;
    add(this.#preferred, from[0], -1);
    add(this.#preferred, to[0], 1);
    this.#taken.add(partitionKey(topicId, partition));
    this.moves.push({ name, topicId, partition, from, to, reason });
  }

  /** The new replica becomes preferred leader if its broker has fewer leaderships. */
  #withLeader(replicas: readonly number[], from: number, to: number): readonly number[] {
    const others = replicas.filter((id) => id !== from);
    const [first] = others;
    if (first === undefined) return [to];
    const leaders = (id: number): number => this.#preferred.get(id) ?? 0;
    // If the broker that loses its replica is the leader, the first remaining replica would gain a leadership.
    const gain = replicas[0] === from ? 0 : 2;
    return leaders(first) - leaders(to) >= gain ? [to, ...others] : [...others, to];
  }

  #machineOf(brokerId: number): number {
    const broker = this.broker(brokerId);
    return broker === undefined ? brokerId : machineOf(broker);
  }

  /**
   * Whether moving a replica to another broker preserves the number of racks. This may be called for a million
   * partitions.
   */
  keepsRacks(replicas: readonly number[], from: number, to: number): boolean {
    const [left, joined] = [this.#racks.get(from), this.#racks.get(to)];
    if (left === joined) return true;
    let isInJoined = false;
    for (const id of replicas) {
      if (id === from) continue;
      const rack = this.#racks.get(id);
      if (rack === left) return true;
      isInJoined ||= rack === joined;
    }
    return !isInJoined;
  }

  rackOf(brokerId: number): string | undefined {
    return this.#racks.get(brokerId);
  }
}

function* movingPartitions({ state }: BalanceView): Generator<MovingPartition> {
  for (const { name, topicId, index: partition, partition: registered } of partitionsInReassignment(state)) {
    const { replicas, addingReplicas: adding, removingReplicas: removing } = registered;
    yield { name, partition, key: partitionKey(topicId, partition), replicas, adding, removing };
  }
}

/** The replicas of a topic on each broker, after all moves under way. */
export function countReplicas({ partitions }: Topic): Map<number, number> {
  const counts = new Map<number, number>();
  for (const partition of partitions) for (const id of targetReplicas(partition)) add(counts, id, 1);
  return counts;
}

function leaderFirst(replicas: readonly number[], leader: number): readonly number[] {
  return [leader, ...replicas.filter((id) => id !== leader)];
}

function add(counts: Map<number, number>, brokerId: number | undefined, change: number): void {
  if (brokerId !== undefined) counts.set(brokerId, (counts.get(brokerId) ?? 0) + change);
}
