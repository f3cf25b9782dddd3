import { apis } from '@streambus/kafka';
import { delay } from '@streambus/runtime';
import { errorName, type KnownPartition } from '../kafka/kafka-client.ts';
import type { GroupOwnership } from '../kafka/kafka-observer.ts';
import { Reader, type ReaderParts } from '../kafka/reader.ts';
import type { GroupTraits } from '../setup/broker-traits.ts';
import { TopicIds, type TopicPartitions } from './topic-ids.ts';

/** What a member is made with. */
export interface ConsumerMemberParts extends ReaderParts {
  readonly traits: GroupTraits;
  /** Of a static member. */
  readonly instanceId: string | null;
  /** Of the whole run. */
  readonly nowMs: () => number;
  /** From then on, members neither leave nor disappear. */
  readonly isCalm: () => boolean;
}

/** The group that all members belong to. */
const groupId = 'consumers';
const heartbeatVersion = 1;
const offsetVersion = 9;
const leaveEpoch = -1;
/** Of a static member that comes back. */
const awayEpoch = -2;
/** No member is removed for revoking slowly. */
const rebalanceTimeoutMs = 300_000;
/** A broker's clock may run faster than that of the run. */
const certainPartOfSession = 0.9;
const metadataEveryHeartbeats = 5;
const maxRevocationMs = 300;

/** All but internal ones. */
const anyTopic = '[^_].*';

/**
 * A member of a consumer group of KIP-848, as Kafka's clients are: it names its subscription and the partitions that it owns, and takes and gives back
 * partitions step by step. It leaves or disappears now and then, and joins again.
 */
export class ConsumerMember {
  readonly #parts: ConsumerMemberParts;
  readonly #reader: Reader;
  readonly #topics: TopicIds;
  readonly #owned = new Map<string, KnownPartition>();
  /** Where it continues in partitions that it owns. */
  readonly #positions = new Map<string, number>();
  /** Those that it is about to give back. */
  readonly #leaving = new Set<string>();
  #memberId = '';
  /** Counts how often it has lost everything. */
  #life = 0;
  #epoch = 0;
  #coordinator: number | undefined;
  /** A heartbeat without a response is followed by one that names everything. */
  #isKnown = false;
  #heldUntilMs = 0;
  #joins = 0;
  #usesPattern = false;
  /** The number of topics in its subscription. */
  #subscribed = 0;
  /** What the coordinator lets it own. */
  #assignment: readonly TopicPartitions[] = [];

  constructor(parts: ConsumerMemberParts) {
    this.#parts = parts;
    this.#reader = new Reader(parts);
    this.#topics = new TopicIds(parts.client);
  }

  /** Resolves when it was stopped, and has left. */
  async run(): Promise<void> {
    await Promise.all([this.#belong(), this.#work()]);
  }

  async #belong(): Promise<void> {
    const { client, isStopped, traits, isCalm, instanceId } = this.#parts;
    const { random, clock } = client.parts.process;
    while (!isStopped()) {
      this.#memberId = `${this.#parts.name}-${++this.#joins}`;
      this.#usesPattern = traits.usePatterns && random.below(2) === 0;
      this.#forget();
      let left = 1 + random.below(traits.heartbeats);
      while (!isStopped() && (left > 0 || isCalm())) {
        if (await this.#beat()) left--;
        else await client.backOff();
        await delay(clock, 1 + random.below(traits.heartbeatIntervalMs));
      }
      // Otherwise it disappears, and its session has to end.
      if (isStopped() || random.below(2) === 0)
        await this.#leave(instanceId !== null && !isStopped() ? awayEpoch : leaveEpoch);
    }
  }

  /** @returns whether there was a response that helps */
  async #beat(): Promise<boolean> {
    const { client, instanceId, nowMs, traits } = this.#parts;
    if (!this.#isKnown || client.parts.process.random.below(metadataEveryHeartbeats) === 0) {
      await client.refresh();
      await this.#topics.refresh();
      this.#reconcile();
    }
    this.#coordinator ??= await this.#parts.client.findCoordinator({ key: groupId });
    if (this.#coordinator === undefined) return false;
    const names = this.#topics.names;
    const subscription = this.#usesPattern
      ? { subscribedTopicNames: [], subscribedTopicRegex: anyTopic }
      : { subscribedTopicNames: names };
    const isNew = !this.#isKnown || (!this.#usesPattern && names.length !== this.#subscribed);
    const request = {
      groupId,
      memberId: this.#memberId,
      memberEpoch: this.#epoch,
      instanceId,
      ...(isNew && { rebalanceTimeoutMs, ...subscription }),
      topicPartitions: this.#topics.group([...this.#owned.values()]),
    };
    // A static member returns in the epoch that it had.
    if (this.#epoch === 0 && instanceId === null) this.#parts.observer.onJoining(groupId, this.#memberId);
    const sentMs = nowMs();
    const broker = this.#coordinator;
    const response = await client.attempt(() =>
      client.call(broker, apis.consumerGroupHeartbeat, heartbeatVersion, request),
    );
    if (response?.errorCode !== 0) {
      this.#heed(response?.errorCode);
      return false;
    }
    this.#isKnown = true;
    this.#subscribed = names.length;
    this.#heldUntilMs = sentMs + traits.sessionTimeoutMs * certainPartOfSession;
    this.#epoch = response.memberEpoch;
    this.#assignment = response.assignment?.topicPartitions ?? this.#assignment;
    this.#reconcile();
    // A static member keeps its epoch when it comes back under another id.
    const assigned = { group: groupId, member: instanceId ?? this.#memberId, partitions: [...this.#owned.keys()] };
    this.#parts.observer.onAssigned({ ...assigned, generationId: this.#epoch });
    return true;
  }

  #heed(code: number | undefined): void {
    const error = code === undefined ? 'no response' : errorName(code);
    this.#parts.note(() => `${this.#memberId} in epoch ${this.#epoch}: ${error}`);
    this.#coordinator = undefined;
    this.#isKnown = false;
    if (!['UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH', 'GROUP_ID_NOT_FOUND'].includes(error)) return;
    this.#forget();
    this.#tell();
  }

  #forget(): void {
    this.#epoch = 0;
    this.#isKnown = false;
    this.#coordinator = undefined;
    this.#assignment = [];
    this.#life++;
    this.#leaving.clear();
    this.#owned.clear();
    this.#positions.clear();
  }

  /** Takes what is new, as far as it knows the topics, and begins to give back what is not its own any more. */
  #reconcile(): void {
    const target = new Map(
      this.#topics.resolve(this.#assignment).map((each) => [`${each.topic}-${each.partition}`, each]),
    );
    for (const name of this.#owned.keys()) if (!target.has(name)) void this.#giveBack(name);
    for (const [name, partition] of target) if (!this.#leaving.has(name)) this.#owned.set(name, partition);
    this.#parts.note(() => `${this.#memberId} owns ${[...this.#owned.keys()]} in epoch ${this.#epoch}`);
    this.#tell();
  }

  /** Applications finish their work first. Until then the coordinator hears that the member has the partition. */
  async #giveBack(name: string): Promise<void> {
    if (this.#leaving.has(name)) return;
    const { clock, random } = this.#parts.client.parts.process;
    const life = this.#life;
    this.#leaving.add(name);
    await delay(clock, 1 + random.below(maxRevocationMs));
    if (life !== this.#life) return;
    this.#leaving.delete(name);
    this.#owned.delete(name);
    this.#positions.delete(name);
    this.#tell();
  }

  #tell(): void {
    const { observer, nowMs } = this.#parts;
    const ownership: GroupOwnership = {
      group: groupId,
      member: this.#memberId,
      partitions: [...this.#owned.keys()],
      atMs: nowMs(),
      heldUntilMs: this.#heldUntilMs,
    };
    observer.onOwned(ownership);
  }

  /** Handles records beside the heartbeats, one partition after the other. */
  async #work(): Promise<void> {
    const { client, isStopped } = this.#parts;
    const { clock, random } = client.parts.process;
    while (!isStopped()) {
      for (const [name, target] of [...this.#owned]) {
        if (!isStopped() && this.#owned.has(name)) await this.#handle(name, target);
      }
      await delay(clock, 1 + random.below(client.parts.traits.thinkMs));
    }
  }

  async #handle(name: string, { topic, partition }: KnownPartition): Promise<void> {
    const { client, observer } = this.#parts;
    const position = this.#positions.get(name) ?? (await this.#committed(topic, partition));
    const target = client.partition(topic, partition);
    if (position === undefined || target === undefined || this.#coordinator === undefined) return;
    this.#positions.set(name, position);
    const next = await this.#reader.readFrom(target, position);
    if (next === undefined || next === position || !this.#owned.has(name)) return;
    const partitions = [{ partitionIndex: partition, committedOffset: next, committedMetadata: null }];
    const request = {
      groupId,
      memberId: this.#memberId,
      generationIdOrMemberEpoch: this.#epoch,
      topics: [{ name: topic, partitions }],
    };
    observer.onHandled(groupId, name, position, next);
    const coordinator = this.#coordinator;
    const response = await client.attempt(() => client.call(coordinator, apis.offsetCommit, offsetVersion, request));
    // What was not committed is handled again.
    if (response?.topics[0]?.partitions[0]?.errorCode === 0 && this.#owned.has(name)) this.#positions.set(name, next);
  }

  async #committed(topic: string, partition: number): Promise<number | undefined> {
    const coordinator = this.#coordinator;
    if (coordinator === undefined) return undefined;
    const { client } = this.#parts;
    const topics = [{ name: topic, partitionIndexes: [partition] }];
    const groups = [{ groupId, memberId: this.#memberId, memberEpoch: this.#epoch, topics }];
    const request = { groups, requireStable: true };
    const response = await client.attempt(() => client.call(coordinator, apis.offsetFetch, offsetVersion, request));
    const result = response?.groups[0]?.topics[0]?.partitions[0];
    if (response?.groups[0]?.errorCode !== 0 || result?.errorCode !== 0) return undefined;
    return Math.max(0, result.committedOffset);
  }

  async #leave(memberEpoch: number): Promise<void> {
    const { client, instanceId } = this.#parts;
    this.#owned.clear();
    this.#tell();
    const coordinator = this.#coordinator ?? (await client.findCoordinator({ key: groupId }));
    if (coordinator === undefined || this.#epoch === 0) return;
    const request = { groupId, memberId: this.#memberId, memberEpoch, instanceId };
    await client.attempt(() => client.call(coordinator, apis.consumerGroupHeartbeat, heartbeatVersion, request));
  }
}
