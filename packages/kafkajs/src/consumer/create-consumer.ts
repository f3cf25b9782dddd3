import { type ClusterLink, isCalledByWork } from '@streambus/client/parts';
import { type Timer, toError } from '@streambus/runtime';
import { pauseAfter } from '../connection/retry-times.ts';
import type { Session } from '../connection/session.ts';
import { convertError, converting } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSNumberOfRetriesExceeded } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import { consumerEvents } from '../events/event-names.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import type { Assigner } from '../types/cluster.ts';
import type { RetryOptions } from '../types/connection.ts';
import type { Consumer, ConsumerConfig, ConsumerRunConfig, GroupDescription } from '../types/consumer.ts';
import type { Logger } from '../types/logger.ts';
import type { TopicPartitionOffsetAndMetadata } from '../types/topics.ts';
import { assignerCluster } from './assigner-cluster.ts';
import { checkCommit, checkOffset, checkPlace, checkSelections, topicsOf } from './check-arguments.ts';
import { ConsumerRun } from './consumer-run.ts';
import { describeGroups } from './describe-groups.ts';
import { PartitionAssigners } from './partition-assigners.ts';
import { PausedPartitions } from './paused-partitions.ts';
import type { RunningMembers } from './running-members.ts';

export interface ConsumerParts {
  readonly session: Session;
  readonly emitter: Emitter;
  readonly logger: Logger;
  readonly members: RunningMembers;
  readonly config: ConsumerConfig;
  readonly retry: RetryOptions;
}

const defaults = {
  sessionTimeout: 30_000,
  rebalanceTimeout: 60_000,
  heartbeatInterval: 3000,
  metadataMaxAge: 300_000,
  maxBytesPerPartition: 1_048_576,
  maxBytes: 10_485_760,
  rackId: '',
} as const;

export function createConsumer(parts: ConsumerParts): Consumer {
  const { emitter, logger, config } = parts;
  const { groupId, heartbeatInterval, sessionTimeout } = { ...defaults, ...config };
  if (typeof groupId !== 'string' || groupId === '')
    throw new KafkaJSNonRetriableError('Consumer groupId must be a non-empty string.');
  if (heartbeatInterval >= sessionTimeout)
    throw new KafkaJSNonRetriableError(
      `Consumer heartbeatInterval (${heartbeatInterval}) must be lower than sessionTimeout (${sessionTimeout}); a third of it is a good choice`,
    );
  const running = new RunningConsumer(parts);
  return {
    connect: () => running.connect(),
    disconnect: () => running.outsideOfHandlers(() => running.disconnect()),
    subscribe: (subscription) => running.subscribe(subscription),
    stop: () => running.outsideOfHandlers(() => running.stop()),
    run: (run = {}) => running.run(run),
    commitOffsets: (offsets = []) => running.commitOffsets(offsets),
    seek: (place) => {
      checkPlace(place);
      checkOffset(place.offset, true);
      running.require().seek(place);
    },
    describeGroup: () => running.describeGroup(),
    pause: (selections = []) => running.changePauses(selections, 'pause'),
    paused: () => running.paused(),
    resume: (selections = []) => running.changePauses(selections, 'resume'),
    on: (name: string, listener: (event: never) => void) => emitter.on(name, listener as () => void),
    events: consumerEvents,
    logger: () => logger,
  };
}

class RunningConsumer {
  readonly #parts: ConsumerParts;
  readonly #assigners: readonly Assigner[];
  readonly #topics = new Map<string, boolean>();
  readonly #paused = new PausedPartitions();
  #link: ClusterLink | undefined;
  #run: ConsumerRun | undefined;
  #stopping: Promise<void> | undefined;
  #restart: Timer | undefined;

  constructor(parts: ConsumerParts) {
    this.#parts = parts;
    const { groupId, partitionAssigners = [PartitionAssigners.roundRobin] } = parts.config;
    const cluster = assignerCluster(
      () => this.#link,
      () => this.#connected(),
    );
    this.#assigners = partitionAssigners.map((create) => create({ cluster, groupId, logger: parts.logger }));
  }

  async connect(): Promise<void> {
    await this.#parts.session.connect();
    await this.#connected();
    this.#parts.emitter.emit(consumerEvents.CONNECT);
  }

  async disconnect(): Promise<void> {
    await this.stop();
    this.#parts.session.close();
    this.#link = undefined;
    this.#parts.emitter.emit(consumerEvents.DISCONNECT);
  }

  async subscribe(subscription: Parameters<Consumer['subscribe']>[0]): Promise<void> {
    if (this.#run !== undefined)
      throw new KafkaJSNonRetriableError('Cannot subscribe to topic while consumer is running');
    const wanted = topicsOf(subscription);
    const link = await this.#connected();
    const { allowAutoTopicCreation: mayCreate = true } = this.#parts.config;
    await converting(async () => {
      const hasPatterns = wanted.some((topic) => topic instanceof RegExp);
      const existing = hasPatterns ? (await describeTopics(link, null)).topicMetadata.map(({ topic }) => topic) : [];
      const names = wanted.flatMap((topic) =>
        topic instanceof RegExp ? existing.filter((name) => new RegExp(topic).test(name)) : [topic],
      );
      await Promise.all(names.map((topic) => link.topic(topic, { mayCreate })));
      for (const name of names) this.#topics.set(name, subscription.fromBeginning ?? false);
    });
  }

  async run(config: ConsumerRunConfig): Promise<void> {
    const { logger, config: consumer } = this.#parts;
    const { groupId } = consumer;
    if (this.#run !== undefined) {
      logger.warn('consumer#run was called, but the consumer is already running', { groupId });
      return;
    }
    for (const handler of [config.eachMessage, config.eachBatch])
      if (handler && typeof handler !== 'function')
        throw new KafkaJSNonRetriableError(`eachMessage and eachBatch must be functions, received ${typeof handler}`);
    logger.info('Starting', { groupId });
    let run: ConsumerRun | undefined;
    try {
      run = this.#createRun(await this.#connected(), config);
      this.#run = run;
      this.#parts.members.add(run);
      await run.start();
    } catch (thrown) {
      // A failure is not a crash if the application has stopped the consumer in the meantime.
      if (run === undefined || this.#run === run) await this.#crash(convertError(thrown), config);
    }
  }

  /**
   * Stopping waits for running handlers, so a handler that awaited `stop()` would deadlock. Inside a handler this
   * returns at once, and the consumer stops when the handler has finished.
   */
  async outsideOfHandlers(stop: () => Promise<void>): Promise<void> {
    const isInside = this.#run !== undefined && isCalledByWork(this.#run);
    const stopped = stop();
    if (!isInside) return stopped;
    stopped.catch((thrown) => this.#parts.logger.error(`Could not stop: ${toError(thrown).message}`));
  }

  stop(): Promise<void> {
    this.#stopping ??= this.#stop().finally(() => {
      this.#stopping = undefined;
    });
    return this.#stopping;
  }

  async commitOffsets(offsets: readonly TopicPartitionOffsetAndMetadata[]): Promise<void> {
    for (const offset of offsets) checkCommit(offset);
    const topics = Array.from(
      Map.groupBy(offsets, ({ topic }) => topic),
      ([topic, own]) => ({
        topic,
        partitions: own.map(({ partition, offset, metadata = null }) => ({ partition, offset, metadata })),
      }),
    );
    await this.require().commit(topics);
  }

  /** @throws KafkaJSNonRetriableError before `run` */
  require(): ConsumerRun {
    if (this.#run !== undefined) return this.#run;
    throw new KafkaJSNonRetriableError('Consumer group was not initialized, consumer#run must be called first');
  }

  changePauses(selections: Parameters<Consumer['pause']>[0], change: 'pause' | 'resume'): void {
    checkSelections(selections, change);
    const run = this.require();
    this.#paused[change](selections);
    run.heedPauses();
  }

  paused(): ReturnType<Consumer['paused']> {
    return this.#paused.among(this.#run?.assigned ?? []);
  }

  async describeGroup(): Promise<GroupDescription> {
    const link = await this.#connected();
    const [group] = await describeGroups(link, [this.#parts.config.groupId]);
    return group as GroupDescription;
  }

  async #connected(): Promise<ClusterLink> {
    this.#link = await this.#parts.session.link();
    return this.#link;
  }

  #createRun(link: ClusterLink, config: ConsumerRunConfig): ConsumerRun {
    const { session, logger, emitter, retry } = this.#parts;
    const consumer = { ...defaults, ...this.#parts.config };
    const { groupId, sessionTimeout, rebalanceTimeout, maxBytes, maxBytesPerPartition, rackId } = consumer;
    return new ConsumerRun({
      link,
      clock: session.clock,
      logger,
      emitter,
      config,
      retry,
      topics: new Map(this.#topics),
      membership: {
        groupId,
        topics: [...this.#topics.keys()],
        assigners: this.#assigners,
        sessionTimeoutMs: sessionTimeout,
        rebalanceTimeoutMs: rebalanceTimeout,
      },
      reader: {
        maxBytes,
        maxBytesPerPartition,
        isCommittedOnly: consumer.readUncommitted !== true,
        checkCrcs: consumer.checkCrcs !== false,
        rack: rackId,
      },
      paused: this.#paused,
      heartbeatMs: consumer.heartbeatInterval,
      metadataMaxAgeMs: consumer.metadataMaxAge,
      onCrash: (error) => void this.#crash(error, config),
    });
  }

  async #stop(): Promise<void> {
    const { emitter, logger, members, config } = this.#parts;
    this.#restart?.cancel();
    this.#restart = undefined;
    const run = this.#run;
    if (run !== undefined) {
      await run.stop();
      members.delete(run);
      this.#run = undefined;
      emitter.emit(consumerEvents.STOP);
    }
    logger.info('Stopped', { groupId: config.groupId });
  }

  /** Handles a crash: disconnects, and restarts after a backoff if the error is retriable. */
  async #crash(error: Error, config: ConsumerRunConfig): Promise<void> {
    const { logger, emitter, retry, session, config: consumer } = this.#parts;
    const { groupId } = consumer;
    logger.error(`Crash: ${error.name}: ${error.message}`, { groupId, stack: error.stack });
    await this.disconnect();
    const restart = mayRestart(error) && (await this.#shouldRestart(error));
    emitter.emit(consumerEvents.CRASH, { error, groupId, restart });
    if (!restart) return;
    const retryTime = pauseAfter(1, retry);
    logger.error(`Restarting the consumer in ${retryTime}ms`, { groupId, retryTime });
    this.#restart = session.clock.setTimer(retryTime, () => void this.run(config));
  }

  async #shouldRestart(error: Error): Promise<boolean> {
    const { restartOnFailure } = this.#parts.retry;
    if (restartOnFailure === undefined) return true;
    try {
      return await restartOnFailure(error);
    } catch (thrown) {
      const { message } = toError(thrown);
      this.#parts.logger.error(`restartOnFailure has failed, so the consumer restarts: ${message}`);
      return true;
    }
  }
}

function mayRestart(error: Error): boolean {
  if (error instanceof KafkaJSNumberOfRetriesExceeded) return true;
  for (let each: unknown = error; each instanceof Error; each = each.cause)
    if ('retriable' in each && each.retriable === true) return true;
  return false;
}
