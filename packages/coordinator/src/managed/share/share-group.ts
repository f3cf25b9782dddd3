import { assert } from '@streambus/runtime';
import type { GroupErrorName } from '../../api/errors.ts';
import type { GroupTopics } from '../../api/group-topics.ts';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import type { ManagedGroup } from '../../state/managed-group.ts';
import { Subscriptions, subscriptionBytes } from '../consumer/subscriptions.ts';
import type { ShareMember } from './member.ts';
import { groupRecords } from './records.ts';
import type { ShareGroupState } from './share-group-state.ts';
import { StartedPartitions } from './started-partitions.ts';

/** Approximate size of a member without its strings and partitions. */
const memberOverheadBytes = 500;
const partitionBytes = 16;

/**
 * A group whose members share partitions (KIP-932). A member adopts a new assignment immediately, because nothing needs
 * to be revoked first: records that it has acquired stay locked for it.
 */
export class ShareGroup implements ManagedGroup, ShareGroupState {
  readonly type = 'share';
  readonly groupId: string;
  readonly topics: GroupTopics;
  readonly members: Map<string, ShareMember> = new Map();
  readonly subscriptions: Subscriptions;
  readonly started: StartedPartitions = new StartedPartitions();
  epoch = 1;
  topicsHash = 0;
  assignmentEpoch = 1;
  assignedAtMs = 0;
  heldBytes = 0;
  /** Whether the group's epoch has been written to the log. */
  isStored = false;
  #topicsVersion = -1;

  constructor(groupId: string, topics: GroupTopics) {
    this.groupId = groupId;
    this.topics = topics;
    this.subscriptions = new Subscriptions(topics);
  }

  get memberCount(): number {
    return this.members.size;
  }

  get stateName(): 'Empty' | 'Stable' {
    return this.members.size === 0 ? 'Empty' : 'Stable';
  }

  records(): Iterable<OffsetsRecord> {
    return groupRecords(this);
  }

  /** Share groups have no committed offsets. */
  checkCommit(): GroupErrorName {
    return 'GROUP_ID_NOT_FOUND';
  }

  checkFetch(): GroupErrorName {
    return 'NONE';
  }

  subscribesTo(topic: string): boolean {
    return this.subscriptions.includes(topic);
  }

  insert(member: ShareMember): void {
    assert(!this.members.has(member.memberId), () => `group ${this.groupId} already has member ${member.memberId}`);
    this.members.set(member.memberId, member);
    this.heldBytes += bytesOf(member);
  }

  remove(member: ShareMember): void {
    assert(this.members.delete(member.memberId), () => `group ${this.groupId} has no member ${member.memberId}`);
    this.subscriptions.remove(member.subscription);
    this.heldBytes -= bytesOf(member);
  }

  /** Changes a member and updates the group's size accounting. */
  update(member: ShareMember, changes: Partial<Omit<ShareMember, 'memberId' | 'session'>>): void {
    this.heldBytes -= bytesOf(member);
    Object.assign(member, changes);
    this.heldBytes += bytesOf(member);
  }

  /** Changes the member's subscription; returns false if it is the same. */
  subscribe(member: ShareMember, topicNames: readonly string[]): boolean {
    const { subscription } = member;
    const present = subscription.topicNames;
    if (present.length === topicNames.length && present.every((name, index) => name === topicNames[index]))
      return false;
    this.update(member, { subscription: this.subscriptions.add(topicNames, '') });
    this.subscriptions.remove(subscription);
    return true;
  }

  /** Whether the subscribed topics have changed since the present epoch began. */
  haveTopicsChanged(): boolean {
    if (this.topics.version === this.#topicsVersion) return false;
    this.#topicsVersion = this.topics.version;
    return this.subscriptions.hash !== this.topicsHash;
  }
}

function bytesOf({ memberId, details, subscription, assigned, target }: ShareMember): number {
  let bytes =
    memberOverheadBytes + memberId.length + details.clientId.length + subscriptionBytes(subscription.topicNames);
  for (const partitions of [...assigned.values(), ...target.values()])
    bytes += partitionBytes * (2 + partitions.length);
  return bytes;
}
