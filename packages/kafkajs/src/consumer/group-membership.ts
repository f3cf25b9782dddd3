import {
  type ClassicHost,
  ClassicMembership,
  type ClientError,
  type ClusterLink,
  type GroupMember,
  type PartitionOwner,
  type RebalanceInput,
  type RebalanceResult,
} from '@streambus/client/parts';
import type { JoinGroupResponse } from '@streambus/kafka';
import { type Deferred, delay } from '@streambus/runtime';
import { exhausted } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import type { Assigner } from '../types/cluster.ts';
import { consumerEvents } from '../types/event-names.ts';
import type { Assignment } from '../types/topics.ts';
import { AssignerProtocol } from './assigner-protocol.ts';
import type { ConsumerSettings } from './consumer-settings.ts';

export interface MembershipDependencies {
  readonly link: ClusterLink;
  readonly emitter: Emitter;
  readonly settings: ConsumerSettings;
  readonly assigners: readonly Assigner[];
  /** The `fromBeginning` flag of each subscribed topic. */
  readonly topics: ReadonlyMap<string, boolean>;
}

export interface JoinedGroup {
  readonly identity: GroupMembership['identity'];
  readonly leaderId: string;
  readonly groupProtocol: string;
  readonly assignment: Assignment;
}

/** Consumes the partitions that a member is assigned. */
export interface GenerationOwner {
  readonly stopping: AbortSignal;
  begin(joined: JoinedGroup): void;
  /** Ends the generation. Resolves when its handlers have returned and its offsets are committed. */
  end(): Promise<void>;
  /** Asked before each heartbeat. @returns false while a stalled handler should lose its partitions */
  isAlive(): boolean;
  /** Called when requests have kept failing for as long as kafkajs retries them. */
  onOutage(error: Error): void;
  fail(thrown: unknown): void;
}

/** Gives the client's membership and lease the assigners, timeouts and events of kafkajs. */
export class GroupMembership implements ClassicHost, PartitionOwner {
  readonly timing: ClassicHost['timing'];
  /** That of the last completed join, because the coordinator does not fence a commit without a member id. */
  identity: Required<Omit<GroupMember, 'instanceId'>>;
  readonly #parts: MembershipDependencies;
  readonly #owner: GenerationOwner;
  readonly #connectionId;
  readonly #member: ClassicMembership;
  #confirmedMs = 0;
  #nextHeartbeat: Deferred<void> | undefined;
  #failingSinceMs: number | undefined;
  #isOnlyMember = false;
  #isAlive = true;

  constructor(parts: MembershipDependencies, owner: GenerationOwner) {
    const { link, settings, topics } = parts;
    const { groupId, sessionTimeout, heartbeatInterval, metadataMaxAge, rebalanceTimeout, rackId } = settings;
    this.#parts = parts;
    this.#owner = owner;
    this.identity = { groupId, memberId: '', generation: -1 };
    this.timing = {
      sessionTimeoutMs: sessionTimeout,
      heartbeatMs: Math.max(1, heartbeatInterval),
      growthMs: metadataMaxAge,
    };
    this.#connectionId = link.reserveConnection('group');
    const member = { groupId, topics: [...topics.keys()], rack: rackId, rebalanceTimeoutMs: rebalanceTimeout };
    this.#member = new ClassicMembership(
      link,
      this.#connectionId,
      { ...member, instanceId: null, assign: undefined },
      this,
      this,
    );
  }

  start(): void {
    this.#member.run().catch((thrown) => this.#owner.fail(thrown));
  }

  rejoin(): void {
    this.#member.resubscribe();
  }

  async leave(): Promise<void> {
    await this.#member.leave();
    this.#parts.link.releaseConnection(this.#connectionId);
  }

  /** @returns a promise if no work may start, because the lease is about to end */
  suspension(): Promise<void> | undefined {
    return this.#member.lease.suspension(this.#nowMs);
  }

  /** @returns a promise if a heartbeat is due, which resolves when one has succeeded */
  dueHeartbeat(): Promise<void> | undefined {
    if (this.#nowMs - this.#confirmedMs < this.timing.heartbeatMs) return undefined;
    this.#nextHeartbeat ??= Promise.withResolvers();
    return this.#nextHeartbeat.promise;
  }

  async beforeJoin(): Promise<RebalanceInput> {
    await this.#owner.end();
    this.#isOnlyMember = false;
    const { assigners, topics } = this.#parts;
    const protocols = assigners.map((assigner) => assigner.protocol({ topics: [...topics.keys()] }));
    return { protocols, assign: (joined) => this.#computeAssignment(joined), signal: this.#owner.stopping };
  }

  onJoined({ joined, assignment }: RebalanceResult): void {
    this.identity = { ...this.identity, ...this.#member.identity };
    this.#confirmedMs = this.#nowMs;
    this.#owner.begin({
      identity: this.identity,
      leaderId: joined.leader,
      groupProtocol: joined.protocolName ?? '',
      assignment: AssignerProtocol.MemberAssignment.decode(Buffer.from(assignment))?.assignment ?? {},
    });
  }

  async beforeHeartbeat(): Promise<void> {
    for (;;) {
      this.#isAlive = this.#owner.isAlive();
      // No other member could take over, so the end of the session would only repeat the handler's message.
      if (this.#isAlive || this.#isOnlyMember) return;
      await delay(this.#parts.link.ports.clock, this.timing.heartbeatMs);
    }
  }

  onRebalance(): void {
    this.#isOnlyMember = false;
  }

  onHeartbeat(): void {
    const { groupId, memberId, generation: groupGenerationId } = this.identity;
    this.#confirmedMs = this.#nowMs;
    this.#nextHeartbeat?.resolve();
    this.#nextHeartbeat = undefined;
    // Health checks notice a stalled handler by the absence of these events.
    if (this.#isAlive) this.#parts.emitter.emit(consumerEvents.HEARTBEAT, { groupId, memberId, groupGenerationId });
  }

  /** {@link onJoined} has started the work. */
  assign(): void {}

  revoke(): Promise<void> {
    return this.#owner.end();
  }

  loseAll(): void {
    void this.#owner.end();
  }

  /** The client retries forever, while kafkajs crashes after as long as it tries to connect. */
  onContact(err?: ClientError, state?: { readonly isJoinPending: boolean }): void {
    // A crash would abandon the join, and add a member that the group waits for until its session expires.
    if (!state?.isJoinPending) this.#failingSinceMs = err && (this.#failingSinceMs ?? this.#nowMs);
    if (err === undefined || this.#owner.stopping.aborted) return;
    const { ports, settings } = this.#parts.link;
    ports.logger.warn({ err, groupId: this.identity.groupId }, 'A request to the group coordinator has failed');
    if (!state?.isJoinPending && this.#nowMs - (this.#failingSinceMs ?? 0) >= settings.connectTimeoutMs)
      this.#owner.onOutage(exhausted(err, settings.connectTimeoutMs));
  }

  get #nowMs(): number {
    return this.#parts.link.ports.clock.monotonicMs();
  }

  async #computeAssignment({ members: joined, protocolName }: JoinGroupResponse) {
    const { link, assigners, topics: own } = this.#parts;
    const assigner = assigners.find(({ name }) => name === protocolName);
    if (assigner === undefined) throw new KafkaJSNonRetriableError(`there is no partition assigner ${protocolName}`);
    this.#isOnlyMember = joined.length === 1;
    const members = joined.map(({ memberId, metadata }) => ({ memberId, memberMetadata: Buffer.from(metadata) }));
    const subscribed = members.flatMap(
      (one) => AssignerProtocol.MemberMetadata.decode(one.memberMetadata)?.topics ?? [],
    );
    const topics = new Set([...own.keys(), ...subscribed]);
    for (const topic of topics) {
      if (link.view.topic(topic) !== undefined) continue;
      // A missing topic must not prevent the assignment of the others.
      topics.delete(topic);
      link.ports.logger.warn({ topic }, 'a topic of the group does not exist');
    }
    const assigning = assigner.assign({ members, topics: [...topics] });
    const assigned = await link.awaitCallback(`the partition assigner ${assigner.name}`, assigning);
    return assigned.map(({ memberId, memberAssignment }) => ({ memberId, assignment: memberAssignment }));
  }
}
