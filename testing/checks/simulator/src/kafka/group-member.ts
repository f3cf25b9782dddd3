import { apis, type JoinGroupResponse } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { errorName, type KafkaClient, type KnownPartition } from './kafka-client.ts';
import type { GroupAssignment } from './kafka-observer.ts';
import { Reader, type ReaderParts } from './reader.ts';

/** A member of one generation of a group. */
interface Membership {
  readonly coordinator: number;
  readonly memberId: string;
  readonly generationId: number;
}

/** The next offset to read, and the leader epoch in which it was reached. */
interface Position {
  readonly offset: number;
  readonly leaderEpoch: number;
}

/** The group that all members of a run belong to. */
const groupId = 'workers';
const protocolType = 'simulated';
const sessionTimeoutMs = 2000;
const rebalanceTimeoutMs = 3000;
const commitVersion = 7;

/** Reads its share of all partitions, each from where the group has committed, and commits behind what it has handled. */
export class GroupMember {
  readonly #parts: ReaderParts;
  readonly #reader: Reader;
  #memberId = '';

  constructor(parts: ReaderParts) {
    this.#parts = parts;
    this.#reader = new Reader(parts);
  }

  /** Resolves when it was stopped, and has left. */
  async run(): Promise<void> {
    const { client, isStopped } = this.#parts;
    while (!isStopped()) {
      await client.refresh();
      const membership = await this.#join();
      const partitions = membership && (await this.#sync(membership));
      if (membership === undefined || partitions === undefined) await client.backOff();
      else await this.#work(membership, partitions);
    }
    await this.#leave();
  }

  /** @returns undefined where it has to be tried again */
  async #join(): Promise<(Membership & Pick<JoinGroupResponse, 'leader' | 'members'>) | undefined> {
    const coordinator = await this.#parts.client.findCoordinator({ key: groupId });
    if (coordinator === undefined) return undefined;
    const { client } = this.#parts;
    const protocols = [{ name: 'spread', metadata: new Uint8Array(0) }];
    const request = {
      groupId,
      sessionTimeoutMs,
      rebalanceTimeoutMs,
      memberId: this.#memberId,
      protocolType,
      protocols,
    };
    const timeoutMs = rebalanceTimeoutMs + client.parts.traits.requestTimeoutMs;
    const response = await client.attempt(() => client.call(coordinator, apis.joinGroup, 5, request, timeoutMs));
    const error = this.#heed(response?.errorCode);
    if (error === 'MEMBER_ID_REQUIRED') this.#memberId = response?.memberId ?? '';
    if (response === undefined || error !== 'NONE') return undefined;
    const { memberId, generationId, leader, members } = response;
    this.#memberId = memberId;
    return { coordinator, memberId, generationId, leader, members };
  }

  /** @returns its share; undefined where the group has to be joined again */
  async #sync(
    joined: Membership & Pick<JoinGroupResponse, 'leader' | 'members'>,
  ): Promise<readonly string[] | undefined> {
    const { client, observer } = this.#parts;
    const { coordinator, memberId, generationId, leader, members } = joined;
    const assignments = leader === memberId ? spread(client.partitions, members) : [];
    const request = { groupId, generationId, memberId, assignments };
    const timeoutMs = rebalanceTimeoutMs + client.parts.traits.requestTimeoutMs;
    const response = await client.attempt(() => client.call(coordinator, apis.syncGroup, 3, request, timeoutMs));
    if (response === undefined || this.#heed(response.errorCode) !== 'NONE') return undefined;
    const partitions = JSON.parse(Buffer.from(response.assignment).toString() || '[]') as readonly string[];
    const assignment: GroupAssignment = { group: groupId, member: memberId, generationId, partitions };
    observer.onAssigned(assignment);
    return partitions;
  }

  /** Handles records until the group changes. */
  async #work(membership: Membership, names: readonly string[]): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { process, traits } = client.parts;
    const positions = new Map<string, Position>();
    while (!isStopped()) {
      for (const name of names) {
        const target = client.partitions.find(({ topic, partition }) => `${topic}-${partition}` === name);
        if (target !== undefined && !(await this.#handle(membership, target, name, positions))) return;
      }
      if (!(await this.#beat(membership))) return;
      await delay(process.clock, process.random.below(traits.thinkMs) + 1);
    }
  }

  /** @returns false when the group has changed, or may have */
  async #handle(
    membership: Membership,
    target: KnownPartition,
    name: string,
    positions: Map<string, Position>,
  ): Promise<boolean> {
    const { client, observer } = this.#parts;
    const position = positions.get(name) ?? (await this.#committed(membership, target));
    if (position === undefined) return false;
    const leaderEpoch = client.partition(target.topic, target.partition)?.leaderEpoch ?? -1;
    // A deposed leader lacks the offsets that another member committed in a later epoch (KIP-320).
    const isDeposed = leaderEpoch < position.leaderEpoch;
    const offset = isDeposed ? undefined : await this.#reader.readFrom(target, position.offset);
    if (offset === undefined) await client.refresh();
    if (offset === undefined || offset === position.offset) return true;
    observer.onHandled(groupId, name, position.offset, offset);
    const next = { offset, leaderEpoch };
    positions.set(name, next);
    return await this.#commit(membership, target, next);
  }

  async #committed({ coordinator }: Membership, { topic, partition }: KnownPartition): Promise<Position | undefined> {
    const { client } = this.#parts;
    const request = { groupId, topics: [{ name: topic, partitionIndexes: [partition] }], requireStable: true };
    const response = await client.attempt(() => client.call(coordinator, apis.offsetFetch, 7, request));
    const result = response?.topics[0]?.partitions[0];
    if (response?.errorCode !== 0 || result?.errorCode !== 0) return undefined;
    return { offset: Math.max(0, result.committedOffset), leaderEpoch: result.committedLeaderEpoch };
  }

  async #commit(
    membership: Membership,
    { topic, partition }: KnownPartition,
    { offset, leaderEpoch }: Position,
  ): Promise<boolean> {
    const { client } = this.#parts;
    const { coordinator, memberId, generationId: generationIdOrMemberEpoch } = membership;
    const partitions = [
      {
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: leaderEpoch,
        committedMetadata: null,
      },
    ];
    const request = { groupId, memberId, generationIdOrMemberEpoch, topics: [{ name: topic, partitions }] };
    const response = await client.attempt(() => client.call(coordinator, apis.offsetCommit, commitVersion, request));
    return this.#heed(response?.topics[0]?.partitions[0]?.errorCode) === 'NONE';
  }

  async #beat({ coordinator, memberId, generationId }: Membership): Promise<boolean> {
    const { client } = this.#parts;
    const request = { groupId, memberId, generationId };
    const response = await client.attempt(() => client.call(coordinator, apis.heartbeat, 3, request));
    return this.#heed(response?.errorCode) === 'NONE';
  }

  async #leave(): Promise<void> {
    const { client } = this.#parts;
    const coordinator = await client.findCoordinator({ key: groupId });
    if (coordinator === undefined || this.#memberId === '') return;
    const request = { groupId, members: [{ memberId: this.#memberId }] };
    await client.attempt(() => client.call(coordinator, apis.leaveGroup, 3, request));
  }

  /** A member that is no longer known joins as a new one. @returns the error's name */
  #heed(code: number | undefined): string {
    const error = code === undefined ? 'no response' : errorName(code);
    if (error === 'UNKNOWN_MEMBER_ID') this.#memberId = '';
    return error;
  }
}

/** Gives each member every so manyth partition. */
function spread(
  partitions: KafkaClient['partitions'],
  members: JoinGroupResponse['members'],
): readonly { readonly memberId: string; readonly assignment: Uint8Array }[] {
  const names = partitions.map(({ topic, partition }) => `${topic}-${partition}`);
  return members.map(({ memberId }, at) => {
    const share = names.filter((_, index) => index % members.length === at);
    return { memberId, assignment: Buffer.from(JSON.stringify(share)) };
  });
}
