import { assert, getOrSet } from '@streambus/runtime';
import type { GroupErrorName } from '../../api/errors.ts';
import type { GroupTopics } from '../../api/group-topics.ts';
import type { OffsetsRecord } from '../../api/offsets-log.ts';
import type { StreamsTopologyDescription } from '../../api/streams-groups.ts';
import type { Deadline } from '../../state/deadlines.ts';
import type { DeadlineEvent } from '../../state/group.ts';
import type { CommittedTopic, ManagedGroup, OffsetsCaller } from '../../state/managed-group.ts';
import { checkCommit, checkFetch, type PartitionOwners } from '../offset-access.ts';
import { topicsHash } from '../topics-hash.ts';
import type { CurrentTasks, MemberDetails, StreamsMember, TaskOffsets } from './member.ts';
import { groupRecords } from './records.ts';
import type { StreamsState } from './streams-state.ts';
import { countTasks, eachTask, type TaskRole, type TasksByRole, taskRoles } from './tasks/tasks.ts';
import { type ConfiguredTopology, configureTopology, requiredTopics } from './topology/configure-topology.ts';
import { sourceTopicsOf, type Topology, topologyBytes } from './topology/topology.ts';

/** The time after which another member is asked, if the first one has not responded. */
const requestAgainAfterMs = 60_000;

/** The states of a streams group, with Kafka's names. */
export const streamsGroupStates = ['Empty', 'NotReady', 'Assigning', 'Reconciling', 'Stable'] as const;

/**
 * - `NotReady`: topics are missing or have the wrong number of partitions.
 * - `Assigning`: members, topics or settings changed since the target assignment was computed.
 * - `Reconciling`: some members do not have their target assignment yet.
 */
export type StreamsGroupState = (typeof streamsGroupStates)[number];

/** Approximate size of a member without its strings and tasks, and of a task that it has. */
const memberOverheadBytes = 800;
const taskBytes = 50;

/** A sentinel epoch: the topics of the group's topology have not been validated. */
const unvalidated = -1;

/**
 * A group that runs a Kafka Streams application (KIP-1071). Invariants:
 * 1. A task has at most one member that has it as active, in `assigned` or `revoking`.
 * 2. A process has a task at most once.
 * 3. `assignmentEpoch` is at most `epoch`.
 * 4. `staticMembers` maps each instance id to the member that has it.
 */
export class StreamsGroup implements ManagedGroup, StreamsState, PartitionOwners<StreamsMember> {
  readonly type = 'streams';
  readonly groupId: string;
  readonly topics: GroupTopics;
  readonly members: Map<string, StreamsMember> = new Map();
  readonly staticMembers: Map<string, string> = new Map();
  readonly holders: TaskHolders = new TaskHolders();
  /** Runs while a new group waits for more members before its first assignment. */
  readonly initialDelay: Deadline<DeadlineEvent>;
  epoch = 1;
  topicsHash = 0;
  validatedTopologyEpoch: number = unvalidated;
  assignmentSettings: ReadonlyMap<string, string> = new Map();
  assignmentEpoch = 1;
  assignedAtMs = 0;
  /** Grows when tasks of a member with an endpoint change. Not stored. */
  endpointEpoch = 0;
  /** The member that asked all others to stop. Not stored. */
  shutdownBy: string | undefined;
  description: TopologyDescription = new TopologyDescription();
  #heldBytes = 0;
  #topologyBytes = 0;
  #topology: Topology | undefined;
  #configured: { readonly version: number; readonly topology: ConfiguredTopology; readonly hash: number } | undefined;
  #sources: ReadonlyMap<string, string> | undefined;

  constructor(groupId: string, topics: GroupTopics, initialDelay: Deadline<DeadlineEvent>) {
    this.groupId = groupId;
    this.topics = topics;
    this.initialDelay = initialDelay;
  }

  get memberCount(): number {
    return this.members.size;
  }

  get heldBytes(): number {
    return this.#heldBytes + this.#topologyBytes + this.description.length;
  }

  get stateName(): StreamsGroupState {
    if (this.members.size === 0) return 'Empty';
    if (this.#topology === undefined || this.#topology.epoch !== this.validatedTopologyEpoch) return 'NotReady';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    for (const { current } of this.members.values())
      if (current.state !== 'stable' || current.memberEpoch !== this.assignmentEpoch) return 'Reconciling';
    return 'Stable';
  }

  get topology(): Topology | undefined {
    return this.#topology;
  }

  set topology(topology: Topology | undefined) {
    this.#topology = topology;
    this.#topologyBytes = topology === undefined ? 0 : topologyBytes(topology);
    this.#configured = undefined;
    this.#sources = undefined;
    this.description = new TopologyDescription();
  }

  /** The topology, resolved against the topics that currently exist. */
  get configured(): ConfiguredTopology {
    return this.#configure().topology;
  }

  /** Changes when topics of the topology do. */
  get presentTopicsHash(): number {
    return this.#configure().hash;
  }

  /** The epoch of the topology if tasks can be assigned now, else -1. */
  get presentValidatedEpoch(): number {
    const { problem } = this.configured;
    return problem === undefined && this.#topology !== undefined ? this.#topology.epoch : unvalidated;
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

  usesClassicProtocol(): boolean {
    return false;
  }

  /** A partition belongs to the active task that reads it. */
  grantEpochOf({ current }: StreamsMember, topicName: string, partition: number): number | undefined {
    const id = this.subtopologyOf(topicName);
    if (id === undefined) return undefined;
    return current.assigned.active.get(id)?.get(partition) ?? current.revoking.active.get(id)?.get(partition);
  }

  subscribesTo(topic: string): boolean {
    return this.members.size > 0 && this.subtopologyOf(topic) !== undefined;
  }

  subtopologyOf(topic: string): string | undefined {
    this.#sources ??= new Map(
      (this.#topology?.subtopologies ?? []).flatMap((subtopology) =>
        sourceTopicsOf(subtopology).map((name) => [name, subtopology.subtopologyId] as const),
      ),
    );
    return this.#sources.get(topic);
  }

  /** The member that owns the task as active, or has not revoked it yet. */
  activeOwnerOf(subtopologyId: string, partition: number): StreamsMember | undefined {
    return this.holders.of(subtopologyId, partition).find(({ role }) => role === 'active')?.member;
  }

  insert(member: StreamsMember): void {
    const { memberId, details } = member;
    assert(!this.members.has(memberId), () => `group ${this.groupId} already has member ${memberId}`);
    this.members.set(memberId, member);
    if (details.instanceId !== null) this.staticMembers.set(details.instanceId, memberId);
    this.holders.add(member);
    this.#heldBytes += bytesOf(member);
  }

  remove(member: StreamsMember): void {
    assert(this.members.delete(member.memberId), () => `group ${this.groupId} has no member ${member.memberId}`);
    this.#forgetInstance(member);
    this.holders.remove(member);
    this.#heldBytes -= bytesOf(member);
    if (this.members.size === 0) this.shutdownBy = undefined;
  }

  setDetails(member: StreamsMember, details: MemberDetails): void {
    this.#heldBytes -= bytesOf(member);
    this.#forgetInstance(member);
    member.details = details;
    if (details.instanceId !== null) this.staticMembers.set(details.instanceId, member.memberId);
    this.#heldBytes += bytesOf(member);
  }

  /** Sets the current offsets and the end offsets of the member's task state. */
  setOffsets(member: StreamsMember, offsets: TaskOffsets, endOffsets: TaskOffsets): void {
    this.#heldBytes -= bytesOf(member);
    member.offsets = offsets;
    member.endOffsets = endOffsets;
    this.#heldBytes += bytesOf(member);
  }

  setCurrent(member: StreamsMember, next: CurrentTasks): void {
    this.#heldBytes -= bytesOf(member);
    this.holders.remove(member);
    member.current = next;
    this.holders.add(member);
    this.#heldBytes += bytesOf(member);
  }

  #configure(): { readonly topology: ConfiguredTopology; readonly hash: number } {
    const { version } = this.topics;
    if (this.#configured?.version === version) return this.#configured;
    const topology = this.#topology ?? { epoch: unvalidated, subtopologies: [] };
    const counts = new Map<string, number>();
    for (const name of requiredTopics(topology)) {
      const topic = this.topics.byName(name);
      if (topic !== undefined) counts.set(topic.topicId, topic.partitionCount);
    }
    this.#configured = { version, topology: configureTopology(topology, this.topics), hash: topicsHash(counts) };
    return this.#configured;
  }

  #forgetInstance({ memberId, details: { instanceId } }: StreamsMember): void {
    if (instanceId !== null && this.staticMembers.get(instanceId) === memberId) this.staticMembers.delete(instanceId);
  }
}

function bytesOf({ memberId, details, current, offsets, endOffsets }: StreamsMember): number {
  const { clientId, processId, clientTags } = details;
  const tagBytes = clientTags.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
  const textBytes = memberId.length + clientId.length + processId.length + tagBytes;
  const offsetCount = countTasks(offsets) + countTasks(endOffsets);
  return (
    memberOverheadBytes + textBytes + taskBytes * (count(current.assigned) + count(current.revoking) + offsetCount)
  );
}

function count(tasks: TasksByRole): number {
  return taskRoles.reduce((sum, role) => sum + countTasks(tasks[role]), 0);
}

/**
 * The application's own description of its topology. It is purely informational, so it is not stored: each coordinator
 * requests it from a member.
 */
class TopologyDescription {
  /** Undefined until a member has sent it. */
  value: StreamsTopologyDescription | undefined;
  length = 0;
  #requestedAtMs = Number.NEGATIVE_INFINITY;
  #isRefused = false;

  /** Whether the member that has just sent a heartbeat should send the description. */
  ask(nowMs: number): boolean {
    if (this.value !== undefined || this.#isRefused || nowMs - this.#requestedAtMs < requestAgainAfterMs) return false;
    this.#requestedAtMs = nowMs;
    return true;
  }

  set(value: StreamsTopologyDescription, length: number): void {
    this.value = value;
    this.length = length;
  }

  /** Stops asking after a description was too large to keep, because every member would send the same one. */
  refuse(): void {
    this.#isRefused = true;
  }
}

/** A member that owns a task, or has not revoked it yet. */
export interface TaskHolder {
  readonly member: StreamsMember;
  readonly role: TaskRole;
}

/** The members that have each task. */
export class TaskHolders {
  readonly #holders = new Map<string, Map<number, TaskHolder[]>>();

  of(subtopologyId: string, partition: number): readonly TaskHolder[] {
    return this.#holders.get(subtopologyId)?.get(partition) ?? [];
  }

  add(member: StreamsMember): void {
    for (const [role, subtopologyId, partition] of held(member)) {
      const partitions = getOrSet(this.#holders, subtopologyId, () => new Map());
      const holders = partitions.get(partition);
      if (holders === undefined) partitions.set(partition, [{ member, role }]);
      else holders.push({ member, role });
    }
  }

  remove(member: StreamsMember): void {
    for (const [, subtopologyId, partition] of held(member)) {
      const partitions = this.#holders.get(subtopologyId);
      const others = this.of(subtopologyId, partition).filter((holder) => holder.member !== member);
      if (others.length > 0) partitions?.set(partition, others);
      else partitions?.delete(partition);
      if (partitions?.size === 0) this.#holders.delete(subtopologyId);
    }
  }
}

function* held({ current }: StreamsMember): Generator<readonly [TaskRole, string, number]> {
  for (const role of taskRoles) {
    for (const tasks of [current.assigned[role], current.revoking[role]])
      for (const [subtopologyId, partition] of eachTask(tasks)) yield [role, subtopologyId, partition];
  }
}
