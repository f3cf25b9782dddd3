import { ClientError, type ClusterLink, type GroupMember } from '@streambus/client/parts';
import { type Clock, delay, fallbackTo, toError } from '@streambus/runtime';
import { backoffAfter, retriesOf } from '../connection/retry-times.ts';
import { convertCommitError, convertError, isGroupMissing, protocolErrorOf } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSNumberOfRetriesExceeded } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import { consumerEvents } from '../events/event-names.ts';
import type { RetryOptions } from '../types/connection.ts';
import type { ConsumerRunConfig } from '../types/consumer.ts';
import type { Logger } from '../types/logger.ts';
import type { Offsets, TopicOffsets } from '../types/topics.ts';
import { type AssignedPartition, partitionName } from './assigned-partition.ts';
import { Committer } from './committer.ts';
import { emitIdleFetchEvents } from './fetch-events.ts';
import type { Generation } from './generation.ts';
import { callsForRejoin, GroupMembership, type MembershipSettings, membershipProblem } from './group-membership.ts';
import { GroupOffsets } from './group-offsets.ts';
import { Heartbeats } from './heartbeats.ts';
import type { ReaderSettings, TakenBatch } from './partition-reader.ts';
import type { PausedPartitions } from './paused-partitions.ts';
import { prepareGeneration } from './prepare-generation.ts';
import { isOn, type ProcessingContext, processBatch } from './process-batch.ts';
import type { RunningMember } from './running-members.ts';
import { TopicGrowth } from './topic-growth.ts';

export interface ConsumerRunDependencies {
  readonly link: ClusterLink;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly emitter: Emitter;
  readonly config: ConsumerRunConfig;
  readonly membership: MembershipSettings;
  readonly reader: ReaderSettings;
  /** The `fromBeginning` flag of each subscribed topic. */
  readonly topics: ReadonlyMap<string, boolean>;
  readonly paused: PausedPartitions;
  /** The offsets of pending seeks, by partition name. */
  readonly seeks: Map<string, number>;
  readonly retry: RetryOptions;
  readonly heartbeatMs: number;
  readonly metadataMaxAgeMs: number;
  /** Called at most once, and not after the application has stopped the consumer. */
  onCrash(error: Error): void;
}

const rebalanceInProgress = 27;
/** These errors indicate a bug in the application, so retrying does not help. */
const programmingErrors: ReadonlySet<string> = new Set(['RangeError', 'ReferenceError', 'SyntaxError', 'TypeError']);

/** A consumer between `run` and `stop`: it is a member of the group and passes messages to the handlers. */
export class ConsumerRun implements RunningMember {
  readonly #parts: ConsumerRunDependencies;
  readonly #membership: GroupMembership;
  readonly #committer: Committer;
  readonly #offsets: GroupOffsets;
  readonly #stopping = new AbortController();
  #generation: Generation | undefined;
  #consuming: Promise<void> | undefined;
  #failures = 0;

  constructor(parts: ConsumerRunDependencies) {
    this.#parts = parts;
    this.#membership = new GroupMembership(parts.link, parts.membership);
    this.#offsets = new GroupOffsets(parts.link, this.#membership, this.#stopping.signal);
    this.#committer = new Committer(parts.clock, parts.config, this.#offsets, (topics) => {
      const { memberId, groupId, generation } = this.#membership.identity;
      parts.emitter.emit(consumerEvents.COMMIT_OFFSETS, { groupId, memberId, groupGenerationId: generation, topics });
    });
  }

  /** The identity with which the {@link assigned} partitions were received. A newer one may not own them. */
  get identity(): GroupMember {
    return this.#generation?.joined.identity ?? this.#membership.identity;
  }

  get hasJoined(): boolean {
    return this.#generation !== undefined;
  }

  get assigned(): readonly AssignedPartition[] {
    return [...(this.#generation?.partitions.values() ?? [])];
  }

  owns(topic: string, partition: number): boolean {
    return this.#generation?.partitions.has(partitionName(topic, partition)) === true;
  }

  topicIdOf(topic: string, partition: number): string | undefined {
    return this.#generation?.partitions.get(partitionName(topic, partition))?.topicId;
  }

  reads(topic: string): boolean {
    return this.#parts.topics.has(topic);
  }

  noteCommitted({ topics }: Offsets): void {
    this.#committer.note(this.assigned, topics);
  }

  /** Resolves when the group has assigned its partitions. @throws ClientError */
  async start(): Promise<void> {
    void this.#run(await this.#join());
  }

  /** Finishes the messages that are being processed, commits, and leaves the group. It does not wait for a rebalance. */
  async stop(): Promise<void> {
    this.#stopping.abort(new KafkaJSNonRetriableError('the consumer was stopped'));
    this.#generation?.end();
    await this.#consuming;
    // On a silent link, each attempt to leave would also wait for a new connection.
    const due = Promise.withResolvers<void>();
    const timer = this.#parts.clock.setTimer(this.#parts.link.settings.requestTimeoutMs, due.resolve);
    await Promise.race([this.#membership.leave(), due.promise]).finally(() => timer.cancel());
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
    if (await seeking) return this.#autoCommit([partition]);
    if (partition.seekCount !== seekCount || seeks.has(name)) return;
    // The generation ended during the offset lookup.
    seeks.set(name, offset);
    this.applySeeks();
  }

  /** @throws a kafkajs error */
  async commit(topics: Parameters<GroupOffsets['commit']>[1]): Promise<void> {
    const generation = this.#generation;
    try {
      await this.#committer.commit(this.assigned, topics);
    } catch (thrown) {
      this.#handleCoordinatorError(thrown, generation);
      throw convertCommitError(thrown);
    }
  }

  get #isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  async #run(first: Generation): Promise<void> {
    let generation = first;
    const { emitter, logger, membership } = this.#parts;
    const { groupId } = membership;
    try {
      // A listener of GROUP_JOIN may have stopped the consumer.
      while (!this.#isStopping) {
        this.#consuming = this.#consume(generation);
        await this.#consuming;
        if (this.#isStopping) return;
        const { memberId } = this.#membership.identity;
        if (generation.failure !== undefined) await this.#recover(generation.failure);
        else logger.warn('Rejoining the group for a rebalance', { groupId, memberId });
        emitter.emit(consumerEvents.REBALANCING, { groupId, memberId });
        generation = await this.#join();
      }
      generation.heartbeats?.stop();
    } catch (thrown) {
      if (!this.#isStopping) this.#parts.onCrash(convertError(thrown));
    }
  }

  /** Retries, because the group may rebalance again before this member has started to fetch. */
  async #join(): Promise<Generation> {
    for (;;) {
      try {
        return await this.#joinOnce();
      } catch (thrown) {
        if (membershipProblem(thrown) === undefined || this.#isStopping) throw thrown;
        this.#handleCoordinatorError(thrown, undefined);
      }
    }
  }

  async #joinOnce(): Promise<Generation> {
    const { clock, link, emitter, logger, membership, topics } = this.#parts;
    const beganMs = clock.monotonicMs();
    // Applications await `run` at startup, so the first join times out like `connect`. The consumer then restarts.
    const timeoutMs = this.hasJoined ? undefined : link.settings.connectTimeoutMs;
    const joined = await this.#membership.join(this.#stopping.signal, timeoutMs);
    const preparing = prepareGeneration({
      link,
      joined,
      topics,
      logger,
      emitter,
      offsets: this.#offsets,
      identity: this.#membership.identity,
      reader: this.#parts.reader,
      paused: this.#parts.paused,
    });
    const generation = await this.#whileBeating(preparing);
    if (this.#isStopping) generation.end();
    this.#stopping.signal.throwIfAborted();
    // Listeners of GROUP_JOIN may seek and pause.
    this.#generation = generation;
    this.applySeeks();
    this.applyPauses();
    this.#startHeartbeats(generation);
    const { groupId, memberId } = this.#membership.identity;
    const payload = {
      groupId,
      memberId,
      leaderId: joined.leaderId,
      isLeader: joined.isLeader,
      memberAssignment: Object.fromEntries(Object.entries(joined.assignment).filter(([topic]) => topics.has(topic))),
      groupProtocol: joined.groupProtocol,
      duration: Math.round(clock.monotonicMs() - beganMs),
    };
    emitter.emit(consumerEvents.GROUP_JOIN, payload);
    logger.info('Joined the group', { ...payload, topics: membership.topics });
    return generation;
  }

  /** An open transaction can delay the committed offsets beyond the session timeout. @throws if a heartbeat is refused */
  async #whileBeating(preparing: Promise<Generation>): Promise<Generation> {
    const interrupted = Promise.withResolvers<never>();
    const heartbeats = new Heartbeats(this.#parts.clock, this.#parts.heartbeatMs, async () => {
      try {
        this.#stopping.signal.throwIfAborted();
        await this.#membership.heartbeat();
      } catch (thrown) {
        if (this.#isStopping || membershipProblem(thrown) !== undefined || isFatal(thrown)) interrupted.reject(thrown);
        else this.#handleCoordinatorError(thrown, undefined);
      }
    });
    try {
      const generation = await Promise.race([preparing, interrupted.promise]);
      // A heartbeat may still be in flight.
      interrupted.promise.catch((thrown) => this.#handleHeartbeatError(thrown, generation));
      return generation;
    } catch (thrown) {
      void preparing.then((unused) => unused.end(), fallbackTo(undefined));
      throw thrown;
    } finally {
      heartbeats.stop();
    }
  }

  #startHeartbeats(generation: Generation): void {
    const { clock, emitter, link, metadataMaxAgeMs, heartbeatMs } = this.#parts;
    const growth = new TopicGrowth(link, clock, generation.joined.partitionCounts, metadataMaxAgeMs);
    generation.heartbeats = new Heartbeats(clock, heartbeatMs, async () => {
      try {
        // As in kafkajs, no handler starts during the retries, and the consumer crashes after them.
        await (generation.isOver ? this.#membership.heartbeat() : this.#membership.retryHeartbeat(generation.signal));
        const { groupId, memberId, generation: groupGenerationId } = this.#membership.identity;
        emitter.emit(consumerEvents.HEARTBEAT, { groupId, memberId, groupGenerationId });
        // New partitions need a rebalance to be assigned.
        if (growth.check()) generation.end();
      } catch (thrown) {
        this.#handleHeartbeatError(thrown, generation);
        if (!generation.isOver) this.#parts.onCrash(convertError(thrown));
      }
    });
  }

  #handleHeartbeatError(thrown: unknown, generation: Generation): void {
    this.#handleCoordinatorError(thrown, generation);
    // The group will remove a member whose heartbeats it refuses, for example for a missing permission.
    if (!generation.isOver && isFatal(thrown)) generation.end(thrown);
  }

  /** Handles a coordinator error, which may mean that the group is rebalancing or that the coordinator has moved. */
  #handleCoordinatorError(thrown: unknown, generation: Generation | undefined): void {
    const problem = isGroupMissing(thrown) ? 'rebalancing' : membershipProblem(thrown);
    // The error may belong to a generation that has already ended.
    if (generation?.isOver === true) return;
    if (problem === 'unknown member') this.#membership.forget();
    if (problem !== undefined) generation?.end();
    else this.#parts.link.forgetCoordinator('group', this.#parts.membership.groupId);
  }

  /** Resolves when the generation has ended and each of its messages is processed or abandoned. */
  async #consume(generation: Generation): Promise<void> {
    const workers = this.#parts.config.partitionsConsumedConcurrently ?? 1;
    const context = this.#contextOf(generation);
    void emitIdleFetchEvents(this.#parts, () => this.assigned.every(context.isPaused), generation.signal);
    await Promise.all(Array.from({ length: Math.max(1, workers) }, () => this.#work(generation, context)));
    // An offset that the application has committed stays, unless its partition has moved on since.
    await this.#autoCommit(
      this.assigned.filter(({ position, manuallyCommittedAt }) => position !== manuallyCommittedAt),
    );
    generation.heartbeats?.stop();
  }

  async #work(generation: Generation, context: ProcessingContext): Promise<void> {
    try {
      for (;;) {
        const taken = await generation.reader.take(context.keepAlive);
        if (taken === undefined) return;
        await this.#process(generation, context, taken);
        this.#failures = 0;
      }
    } catch (thrown) {
      generation.end(thrown);
    }
  }

  async #process(generation: Generation, context: ProcessingContext, taken: TakenBatch): Promise<void> {
    const { emitter, clock } = this.#parts;
    const { partition, batch } = taken;
    const payload = {
      topic: batch.topic,
      partition: batch.partition,
      highWatermark: batch.highWatermark,
      offsetLag: batch.offsetLag(),
      offsetLagLow: batch.offsetLagLow(),
      batchSize: batch.messages.length,
      firstOffset: batch.firstOffset(),
      lastOffset: batch.lastOffset(),
    };
    const beganMs = clock.monotonicMs();
    emitter.emit(consumerEvents.START_BATCH_PROCESS, payload);
    try {
      await processBatch(context, taken);
      const duration = Math.round(clock.monotonicMs() - beganMs);
      emitter.emit(consumerEvents.END_BATCH_PROCESS, { ...payload, duration });
      await this.#autoCommit();
    } catch (thrown) {
      await this.#autoCommit();
      if (!generation.isOver) await this.#backOff(generation, partition, thrown);
    } finally {
      // Fetch the unprocessed rest of the batch again.
      if (!partition.isStale && partition.position !== batch.nextOffset) generation.reader.begin(partition);
      generation.reader.release(partition);
    }
  }

  /** Backs off after a handler failure, before the message is redelivered. @throws if no retry is left */
  async #backOff(generation: Generation, partition: AssignedPartition, thrown: unknown): Promise<void> {
    partition.failures++;
    if (callsForRejoin(thrown)) generation.end();
    else this.#requireRetriable(thrown, partition.failures);
    await delay(this.#parts.clock, backoffAfter(partition.failures, this.#parts.retry), this.#stopping.signal).catch(
      () => {},
    );
  }

  /** Backs off after a fetch failure, before the member rejoins the group. @throws if no retry is left */
  async #recover(thrown: unknown): Promise<void> {
    const error = convertError(thrown);
    if (error instanceof KafkaJSNumberOfRetriesExceeded || error instanceof KafkaJSNonRetriableError) throw error;
    this.#requireRetriable(error, ++this.#failures);
    await delay(this.#parts.clock, backoffAfter(this.#failures, this.#parts.retry), this.#stopping.signal);
  }

  #requireRetriable(thrown: unknown, failures: number): void {
    const error = toError(thrown);
    const { retriable = true } = error as { readonly retriable?: boolean };
    if (!retriable || programmingErrors.has(error.name)) throw new KafkaJSNonRetriableError(error, { cause: error });
    const { retry } = this.#parts;
    if (failures <= retriesOf(retry)) return;
    const retryTime = backoffAfter(failures, retry);
    throw new KafkaJSNumberOfRetriesExceeded(error, { retryCount: failures - 1, retryTime });
  }

  #contextOf(generation: Generation): ProcessingContext {
    const { logger, config, paused } = this.#parts;
    // Handlers that do no I/O never let the timer of the background heartbeats fire.
    const keepAlive = async (): Promise<void> => {
      if (!generation.isOver) await generation.heartbeats?.sendIfDue();
    };
    return {
      logger,
      consumer: this,
      handlers: config,
      isRunning: () => !generation.isOver,
      isPaused: ({ topic, partition }) => paused.has(topic, partition),
      keepAlive,
      heartbeat: async () => {
        await keepAlive();
        if (generation.isOver && !this.#isStopping) throw protocolErrorOf(rebalanceInProgress);
      },
      pause: ({ topic, partition }) => {
        const selection = [{ topic, partitions: [partition] }];
        paused.pause(selection);
        generation.reader.applyPauses();
        return () => {
          paused.resume(selection);
          this.applyPauses();
        };
      },
      refetch: (partition) => generation.reader.begin(partition),
      commit: ({ topics }) => this.commit(topics),
      commitIfNecessary: async () => {
        if (this.#committer.isDue(this.assigned)) await this.#commitProcessed();
      },
      uncommitted: (): TopicOffsets[] => this.#committer.uncommitted(this.assigned),
    };
  }

  async #autoCommit(partitions = this.assigned): Promise<void> {
    if (isOn(this.#parts.config.autoCommit)) await this.#commitProcessed(partitions);
  }

  async #commitProcessed(partitions = this.assigned): Promise<void> {
    const generation = this.#generation;
    try {
      await this.#committer.commit(partitions);
    } catch (thrown) {
      // A failed commit loses nothing: the messages are redelivered to this member or to another one.
      this.#handleCoordinatorError(thrown, generation);
      const { message } = toError(thrown);
      this.#parts.logger.warn(`Offsets could not be committed: ${message}`, { groupId: this.identity.groupId });
    }
  }
}

function isFatal(thrown: unknown): boolean {
  return thrown instanceof ClientError && !thrown.retriable && !isGroupMissing(thrown);
}
