import { assert, getOrSet } from '@streambus/runtime';
import type { GroupErrorName } from '../../api/errors.ts';
import type { GroupTopics } from '../../api/group-topics.ts';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import { protocolBytes } from '../../groups/members.ts';
import type { Deadline } from '../../state/deadlines.ts';
import type { DeadlineEvent } from '../../state/group.ts';
import type { CommittedTopic, ManagedGroup, OffsetsCaller } from '../../state/managed-group.ts';
import type { TopicPattern } from '../assignors/topic-pattern.ts';
import { checkCommit, checkFetch, type PartitionOwners } from '../offset-access.ts';
import type { ConsumerState } from './consumer-state.ts';
import type { ConsumerMember, CurrentAssignment, MemberDetails } from './member.ts';
import { countPartitions, type OwnedPartitions } from './owned-partitions.ts';
import { groupRecords } from './records.ts';
import { Subscriptions } from './subscriptions.ts';

/** The states of a consumer group, with Kafka's names. */
export const consumerGroupStates = ['Empty', 'Assigning', 'Reconciling', 'Stable'] as const;

/**
 * - `Assigning`: members or topics changed since the target assignment was computed.
 * - `Reconciling`: some members do not have their target assignment yet.
 */
export type ConsumerGroupState = (typeof consumerGroupStates)[number];

/** Approximate size of a member without its strings and partitions, and of a partition that it has. */
const memberOverheadBytes = 500;
const partitionBytes = 50;

/**
 * A group whose members take the assignment of the coordinator step by step (KIP-848). Invariants:
 * 1. A partition has at most one owner: the member that has it in `assigned` or `revoking`.
 * 2. `assignmentEpoch` is at most `epoch`.
 * 3. `staticMembers` maps each instance id to the member that has it.
 */
export class ConsumerGroup implements ConsumerState, ManagedGroup, PartitionOwners<ConsumerMember> {
  readonly type = 'consumer';
  readonly groupId: string;
  readonly topics: GroupTopics;
  readonly members: Map<string, ConsumerMember> = new Map();
  readonly staticMembers: Map<string, string> = new Map();
  readonly subscriptions: Subscriptions;
  epoch = 1;
  topicsHash = 0;
  assignmentEpoch = 1;
  assignedAtMs = 0;
  /** Size of the members without their subscriptions. */
  #memberBytes = 0;
  /** Whether the group's epoch has been written to the log. */
  isStored = false;
  /** The running search for topics that match the members' regular expressions, if any. */
  search: RegexSearch | undefined;
  /** The version of the cluster's topics at the last search. */
  searchedVersion = -1;
  #topicsVersion = -1;
  readonly #owners = new Map<string, Map<number, ConsumerMember>>();

  constructor(groupId: string, topics: GroupTopics) {
    this.groupId = groupId;
    this.topics = topics;
    this.subscriptions = new Subscriptions(topics);
  }

  get heldBytes(): number {
    return this.#memberBytes + this.subscriptions.bytes;
  }

  get memberCount(): number {
    return this.members.size;
  }

  get stateName(): ConsumerGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    for (const { current } of this.members.values()) {
      if (current.state !== 'stable' || current.memberEpoch !== this.assignmentEpoch) return 'Reconciling';
    }
    return 'Stable';
  }

  records(): Iterable<OffsetsRecord> {
    return groupRecords(this);
  }

  checkCommit(caller: OffsetsCaller, topics: readonly CommittedTopic[]): GroupErrorName {
    return checkCommit(this, caller, topics);
  }

  checkFetch(caller: OffsetsCaller): GroupErrorName {
    return checkFetch(this, caller);
  }

  usesClassicProtocol({ details }: ConsumerMember): boolean {
    return details.classic !== null;
  }

  grantEpochOf({ current }: ConsumerMember, topicName: string, partition: number): number | undefined {
    const topicId = this.topics.byName(topicName)?.topicId;
    if (topicId === undefined) return undefined;
    return current.assigned.get(topicId)?.get(partition) ?? current.revoking.get(topicId)?.get(partition);
  }

  subscribesTo(topic: string): boolean {
    return this.subscriptions.includes(topic);
  }

  insert(member: ConsumerMember): void {
    const { memberId, details, current } = member;
    assert(!this.members.has(memberId), () => `group ${this.groupId} already has member ${memberId}`);
    this.members.set(memberId, member);
    if (details.instanceId !== null) this.staticMembers.set(details.instanceId, memberId);
    this.#take(member, current.assigned);
    this.#take(member, current.revoking);
    this.#memberBytes += detailsBytes(member) + ownedBytes(current);
  }

  remove(member: ConsumerMember): void {
    const { memberId, details, current, subscription } = member;
    assert(this.members.delete(memberId), () => `group ${this.groupId} has no member ${memberId}`);
    this.#forgetInstance(member, details);
    this.#release(member, current.assigned);
    this.#release(member, current.revoking);
    this.subscriptions.remove(subscription);
    this.#memberBytes -= detailsBytes(member) + ownedBytes(current);
  }

  setDetails(member: ConsumerMember, details: MemberDetails): void {
    this.#memberBytes -= detailsBytes(member);
    this.#forgetInstance(member, member.details);
    member.details = details;
    if (details.instanceId !== null) this.staticMembers.set(details.instanceId, member.memberId);
    this.#memberBytes += detailsBytes(member);
  }

  /** Changes the member's subscription; returns false if it is the same. */
  subscribe(member: ConsumerMember, topicNames: readonly string[], topicRegex: string): boolean {
    const { subscription } = member;
    if (isSameSubscription(subscription, topicNames, topicRegex)) return false;
    member.subscription = this.subscriptions.add(topicNames, topicRegex);
    this.subscriptions.remove(subscription);
    return true;
  }

  setCurrent(member: ConsumerMember, next: CurrentAssignment): void {
    const { current } = member;
    if (next.assigned !== current.assigned || next.revoking !== current.revoking) {
      this.#release(member, current.assigned);
      this.#release(member, current.revoking);
      this.#take(member, next.assigned);
      this.#take(member, next.revoking);
      this.#memberBytes += ownedBytes(next) - ownedBytes(current);
    }
    member.current = next;
  }

  /** Whether the subscribed topics have changed since the present epoch began. */
  haveTopicsChanged(): boolean {
    if (this.topics.version === this.#topicsVersion) return false;
    this.#topicsVersion = this.topics.version;
    return this.subscriptions.hash !== this.topicsHash;
  }

  /** The member that owns the partition, or has not revoked it yet. */
  ownerOf(topicId: string, partition: number): ConsumerMember | undefined {
    return this.#owners.get(topicId)?.get(partition);
  }

  #take(member: ConsumerMember, owned: OwnedPartitions): void {
    for (const [topicId, partitions] of owned) {
      const owners = getOrSet(this.#owners, topicId, () => new Map());
      for (const partition of partitions.keys()) owners.set(partition, member);
    }
  }

  #release(member: ConsumerMember, owned: OwnedPartitions): void {
    for (const [topicId, partitions] of owned) {
      const owners = this.#owners.get(topicId);
      for (const partition of partitions.keys()) {
        if (owners?.get(partition) === member) owners.delete(partition);
      }
      if (owners?.size === 0) this.#owners.delete(topicId);
    }
  }

  #forgetInstance({ memberId }: ConsumerMember, { instanceId }: MemberDetails): void {
    if (instanceId !== null && this.staticMembers.get(instanceId) === memberId) this.staticMembers.delete(instanceId);
  }
}

/** Whether the subscription has these topics, which are sorted. */
export function isSameSubscription(
  { topicNames: present, topicRegex: presentRegex }: ConsumerMember['subscription'],
  topicNames: readonly string[],
  topicRegex: string,
): boolean {
  if (presentRegex !== topicRegex) return false;
  if (present === topicNames) return true;
  return present.length === topicNames.length && present.every((name, index) => name === topicNames[index]);
}

function detailsBytes({ memberId, details }: ConsumerMember): number {
  const protocols = details.classic?.supportedProtocols ?? [];
  return memberOverheadBytes + memberId.length + details.clientId.length + protocolBytes(protocols);
}

function ownedBytes({ assigned, revoking }: CurrentAssignment): number {
  return partitionBytes * (countPartitions(assigned) + countPartitions(revoking));
}

/** A search for the topics that the regular expressions of a group match. */
export interface RegexSearch {
  readonly topicNames: readonly string[];
  readonly topicsVersion: number;
  readonly maySee: (topicName: string) => boolean;
  readonly patterns: readonly {
    readonly topicRegex: string;
    readonly pattern: TopicPattern | undefined;
    readonly matches: Set<string>;
  }[];
  readonly timer: Deadline<DeadlineEvent>;
  /** The next topic to match. */
  position: number;
  /** Names to match in the next step. */
  stepSize: number;
}
