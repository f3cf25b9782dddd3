import { type GroupMember, partitionName } from '@streambus/client/parts';
import { untilAborted, upgradeNotice, withDeadline } from '@streambus/runtime';
import { warnOfOutage } from '../connection/outages.ts';
import { convertError, exhausted } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSProtocolError } from '../errors/errors.ts';
import { consumerEvents } from '../types/event-names.ts';
import type { Offsets } from '../types/topics.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import { backOff, consumeGeneration, requireRetriable } from './consume-generation.ts';
import { Generation, type GenerationDependencies, type RunDependencies } from './generation.ts';
import { GroupMembership, type JoinedGroup } from './group-membership.ts';
import { GroupOffsets, type TopicCommits } from './group-offsets.ts';
import { prepareGeneration } from './prepare-generation.ts';
import type { RunningMember } from './running-members.ts';

export interface ConsumerRunDependencies extends RunDependencies {
  /** The offsets of pending seeks, by partition name. */
  readonly seeks: Map<string, number>;
  readonly waitOutOutages: boolean | undefined;
  /** Called at most once, and not after the application has stopped the consumer. */
  onCrash(error: Error): void;
}

/** A consumer between `run` and `stop`: it is a member of the group, and consumes one generation after the other. */
export class ConsumerRun implements RunningMember {
  readonly #parts: ConsumerRunDependencies & GenerationDependencies;
  readonly #stopping = new AbortController();
  readonly #started = Promise.withResolvers<void>();
  /** The last generation whose positions are known. */
  #generation: Generation | undefined;
  /** The last generation, and a promise that resolves when its work has ended. */
  #latest: { readonly generation: Generation; readonly ended: Promise<void> } | undefined;
  #joiningSinceMs: number;
  #failures = 0;
  #isStalled = false;

  constructor(parts: ConsumerRunDependencies) {
    const stopping = this.#stopping.signal;
    const membership = new GroupMembership(parts, {
      stopping,
      begin: (joined) => this.#begin(joined),
      end: () => this.#endGeneration(),
      isAlive: () => this.#checkHealth(),
      onOutage: (error) => this.#onOutage(error),
      fail: (thrown) => this.#fail(thrown),
    });
    const offsets = new GroupOffsets(parts, membership, stopping);
    this.#parts = { ...parts, consumer: this, stopping, membership, offsets };
    this.#joiningSinceMs = this.#nowMs;
  }

  /** The identity with which the {@link assigned} partitions were received. A newer one may not own them. */
  get identity(): GroupMember {
    return this.#generation?.joined.identity ?? this.#parts.membership.identity;
  }

  get hasJoined(): boolean {
    return this.#generation !== undefined;
  }

  get assigned(): readonly AssignedPartition[] {
    return this.#generation?.assigned ?? [];
  }

  owns(topic: string, partition: number): boolean {
    return this.#generation?.partitions.has(partitionName({ topic, partition })) === true;
  }

  topicIdOf(topic: string, partition: number): string | undefined {
    return this.#generation?.partitions.get(partitionName({ topic, partition }))?.topicId;
  }

  reads(topic: string): boolean {
    return this.#parts.topics.has(topic);
  }

  noteCommitted({ topics }: Offsets): void {
    this.#parts.offsets.note(this.assigned, topics);
  }

  /** Resolves when the group has assigned its partitions. @throws ClientError */
  start(): Promise<void> {
    this.#parts.membership.start();
    return untilAborted(this.#started.promise, this.#stopping.signal);
  }

  /** Finishes the messages that are being processed, commits, and leaves the group. It does not wait for a rebalance. */
  async stop(): Promise<void> {
    const { link, membership } = this.#parts;
    const stopped = new KafkaJSNonRetriableError('the consumer was stopped');
    this.#stopping.abort(stopped);
    await this.#endGeneration();
    // On a silent link, each attempt to leave would also wait for a new connection.
    const deadline = {
      clock: link.ports.clock,
      timeoutMs: link.settings.requestTimeoutMs,
      timeoutError: () => stopped,
    };
    await withDeadline(membership.leave(), deadline).catch(() => {});
  }

  /** Carries out the pending seeks of assigned partitions. The others stay pending until their partition is assigned. */
  applySeeks(): void {
    const generation = this.#generation;
    if (generation === undefined) return;
    for (const [name, offset] of this.#parts.seeks) {
      const partition = generation.partitions.get(name);
      if (partition === undefined) continue;
      if (generation.isOver) {
        // The generation's last commit must not pass the target. The seek stays pending for the next generation.
        partition.isStale = partition.isBusy;
        if (offset >= 0) partition.position = offset;
        continue;
      }
      this.#parts.seeks.delete(name);
      this.#seek(generation, partition, offset).catch((thrown) => generation.end(thrown));
    }
  }

  applyPauses(): void {
    this.#generation?.reader.applyPauses();
  }

  async #seek(generation: Generation, partition: AssignedPartition, offset: number): Promise<void> {
    const { seeks } = this.#parts;
    const seeking = generation.reader.seek(partition, offset);
    const { name, seekCount } = partition;
    if (await seeking) return generation.autoCommit((one) => one === partition);
    if (partition.seekCount !== seekCount || seeks.has(name)) return;
    // The generation ended during the offset lookup.
    seeks.set(name, offset);
    this.applySeeks();
  }

  /** @throws a kafkajs error */
  async commit(topics: TopicCommits): Promise<void> {
    await this.#generation?.commit(topics);
  }

  get #nowMs(): number {
    return this.#parts.link.ports.clock.monotonicMs();
  }

  #begin(joined: JoinedGroup): void {
    if (this.#stopping.signal.aborted) return;
    const generation = new Generation(this.#parts, joined);
    this.#latest = { generation, ended: this.#consume(generation).catch((thrown) => this.#fail(thrown)) };
  }

  async #endGeneration(): Promise<void> {
    this.#latest?.generation.end();
    await this.#latest?.ended;
  }

  async #consume(generation: Generation): Promise<void> {
    const { emitter, logger, stopping } = this.#parts;
    const { groupId, memberId } = generation.joined.identity;
    // An open transaction can delay the committed offsets for longer than the generation lasts.
    await untilAborted(prepareGeneration(generation), generation.signal).catch((thrown) => {
      if (!generation.isOver) throw thrown;
    });
    if (generation.isOver) return;
    this.#announce(generation);
    await consumeGeneration(generation, () => {
      this.#failures = 0;
    });
    if (stopping.aborted) return;
    if (generation.failure === undefined) logger.warn('Rejoining the group for a rebalance', { groupId, memberId });
    else {
      const error = convertError(generation.failure);
      if (error instanceof KafkaJSNonRetriableError) throw error;
      requireRetriable(generation, error, ++this.#failures);
      await backOff(generation, this.#failures);
    }
    this.#joiningSinceMs = this.#nowMs;
    if (!stopping.aborted) emitter.emit(consumerEvents.REBALANCING, { groupId, memberId });
  }

  #announce(generation: Generation): void {
    const { emitter, logger, topics } = this.#parts;
    const { identity, leaderId, assignment, groupProtocol } = generation.joined;
    // Listeners of GROUP_JOIN may seek and pause.
    this.#generation = generation;
    this.applySeeks();
    this.applyPauses();
    const payload = {
      groupId: identity.groupId,
      memberId: identity.memberId,
      leaderId,
      isLeader: leaderId === identity.memberId,
      memberAssignment: Object.fromEntries(Object.entries(assignment).filter(([topic]) => topics.has(topic))),
      groupProtocol,
      duration: Math.round(this.#nowMs - this.#joiningSinceMs),
    };
    emitter.emit(consumerEvents.GROUP_JOIN, payload);
    logger.info('Joined the group', { ...payload, topics: [...topics.keys()] });
    this.#started.resolve();
  }

  /** Crashes if fetches keep failing. @returns false while a handler is stalled, so that its partitions move */
  #checkHealth(): boolean {
    const { link, logger, settings } = this.#parts;
    const outage = this.#generation?.reader.failingFor(link.settings.connectTimeoutMs);
    if (outage !== undefined) this.#onOutage(exhausted(outage, link.settings.connectTimeoutMs));
    if (settings.heartbeatWhileStalled) return true;
    const limitMs = Math.max(settings.rebalanceTimeout, settings.sessionTimeout);
    const stalled = this.assigned.find(({ activeAtMs = this.#nowMs }) => this.#nowMs - activeAtMs > limitMs);
    if (stalled !== undefined && !this.#isStalled) {
      const { topic, partition, position: offset } = stalled;
      const message = `A handler has neither returned nor called heartbeat() for ${limitMs} ms (rebalanceTimeout), so its partitions move if the group has another member`;
      logger.error(message, { groupId: settings.groupId, topic, partition, offset });
      if (settings.heartbeatWhileStalled === undefined)
        upgradeNotice(
          `a slow handler of the group ${settings.groupId} stops HEARTBEAT events, and loses its partitions to any other member; set heartbeatWhileStalled of the consumer to true to keep both, or to false to omit this warning`,
          'SB_KAFKAJS_STALLED_HANDLER',
        );
    }
    this.#isStalled = stalled !== undefined;
    return !this.#isStalled;
  }

  #onOutage(error: Error): void {
    const { link, waitOutOutages } = this.#parts;
    if (this.#stopping.signal.aborted || (this.hasJoined && waitOutOutages)) return;
    if (this.hasJoined) warnOfOutage(link.settings.clientId, waitOutOutages);
    this.#fail(error);
  }

  #fail(thrown: unknown): void {
    if (this.#stopping.signal.aborted) return;
    const error = convertError(thrown);
    // This makes `start` reject.
    this.#stopping.abort(error);
    if (!this.hasJoined) return;
    const isRefusal = error instanceof KafkaJSProtocolError && !error.retriable;
    this.#parts.onCrash(isRefusal ? new KafkaJSNonRetriableError(error, { cause: error }) : error);
  }
}
