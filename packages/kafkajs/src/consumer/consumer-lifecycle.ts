import { type ClusterLink, isCalledByWork, PausedPartitions, partitionName } from '@streambus/client/parts';
import { type Deferred, type Timer, toError } from '@streambus/runtime';
import { checkArray, invalid } from '../arguments/check.ts';
import { backoffAfter } from '../connection/retry-times.ts';
import type { Session } from '../connection/session.ts';
import { convertError, converting } from '../errors/convert-error.ts';
import { KafkaJSNonRetriableError, KafkaJSNumberOfRetriesExceeded } from '../errors/errors.ts';
import type { Emitter } from '../events/emitter.ts';
import { describeTopics } from '../topics/describe-topics.ts';
import type { Assigner } from '../types/cluster.ts';
import type { RetryOptions } from '../types/connection.ts';
import type { Consumer, ConsumerConfig, ConsumerRunConfig, GroupDescription } from '../types/consumer.ts';
import { consumerEvents } from '../types/event-names.ts';
import type { Logger } from '../types/logger.ts';
import type { TopicPartitionOffset, TopicPartitionOffsetAndMetadata } from '../types/topics.ts';
import { assignerCluster } from './assigner-cluster.ts';
import { checkCommit, checkSelections, topicsOf } from './check-arguments.ts';
import { ConsumerRun } from './consumer-run.ts';
import { type ConsumerSettings, consumerSettings } from './consumer-settings.ts';
import { describeGroups } from './describe-groups.ts';
import type { RunningMembers } from './running-members.ts';
import { StartOffsets } from './start-offsets.ts';

export interface ConsumerDependencies {
  readonly session: Session;
  readonly emitter: Emitter;
  readonly logger: Logger;
  readonly members: RunningMembers;
  readonly config: ConsumerConfig;
  readonly retry: RetryOptions;
}

/**
 * One call of `run`, or one restart after a crash. It exists before anything is awaited, so that `seek` and `pause`
 * work on the next line. As in kafkajs, seeks and pauses end with it.
 */
interface Attempt {
  readonly config: ConsumerRunConfig;
  readonly paused: PausedPartitions;
  readonly seeks: Map<string, number>;
  /** Resolves when the member has joined its group for the first time, or has failed to. */
  readonly started: Deferred<void>;
  /** Set once the consumer is connected. */
  run?: ConsumerRun;
}

/** Starts, stops and restarts a consumer. */
export class ConsumerLifecycle {
  readonly #dependencies: ConsumerDependencies;
  readonly #settings: ConsumerSettings;
  readonly #assigners: readonly Assigner[];
  readonly #subscriptions: Subscriptions;
  /** Lasts until the application stops the consumer. */
  #starts = new StartOffsets();
  #link: ClusterLink | undefined;
  #attempt: Attempt | undefined;
  #stopping: Promise<void> | undefined;
  /** Set while the application's `stop` or `disconnect` is in progress. It never rejects. */
  #requestedStop: Promise<void> | undefined;
  /** Set from a crash, or a `run` during a stop, until the restart. The application cancels it with `run`, `stop` or `disconnect`. */
  #restart: { timer?: Timer } | undefined;

  constructor(dependencies: ConsumerDependencies) {
    this.#dependencies = dependencies;
    this.#settings = consumerSettings(dependencies.config);
    const { groupId, partitionAssigners, allowAutoTopicCreation } = this.#settings;
    const connect = (): Promise<ClusterLink> => this.#openLink();
    const cluster = assignerCluster(() => this.#link, connect);
    this.#assigners = partitionAssigners.map((create) => create({ cluster, groupId, logger: dependencies.logger }));
    this.#subscriptions = new Subscriptions(connect, allowAutoTopicCreation);
  }

  async connect(): Promise<void> {
    this.#link = await this.#dependencies.session.connect();
    this.#dependencies.emitter.emit(consumerEvents.CONNECT);
  }

  disconnect(): Promise<void> {
    return this.#stopForApplication(() => this.#disconnect());
  }

  stop(): Promise<void> {
    return this.#stopForApplication(() => this.#stop());
  }

  async subscribe(subscription: Parameters<Consumer['subscribe']>[0]): Promise<void> {
    if (this.#attempt !== undefined)
      throw new KafkaJSNonRetriableError('the consumer is running: call subscribe() before run(), or stop() it first');
    await this.#subscriptions.add(topicsOf(subscription), Boolean(subscription.fromBeginning));
  }

  async run(config: ConsumerRunConfig): Promise<void> {
    const { logger } = this.#dependencies;
    const { groupId } = this.#settings;
    if (this.#attempt !== undefined) {
      if (this.#requestedStop !== undefined) return this.#runAfter(this.#requestedStop, config);
      logger.warn('run() has no effect, because the consumer is running', { groupId });
      return;
    }
    for (const name of ['eachMessage', 'eachBatch'] as const)
      if (config[name] && typeof config[name] !== 'function') throw invalid(name, config[name], 'a function');
    const concurrency = config.partitionsConsumedConcurrently ?? 1;
    if (!Number.isFinite(Number(concurrency))) throw invalid('partitionsConsumedConcurrently', concurrency, 'a number');
    this.#cancelRestart();
    logger.info('Starting', { groupId });
    const started = Promise.withResolvers<void>();
    const attempt: Attempt = { config, paused: new PausedPartitions(), seeks: new Map(), started };
    this.#attempt = attempt;
    try {
      await this.#start(attempt).finally(started.resolve);
    } catch (thrown) {
      await this.#crash(convertError(thrown), attempt);
    }
  }

  async commitOffsets(offsets: readonly TopicPartitionOffsetAndMetadata[]): Promise<void> {
    for (const offset of checkArray(offsets, 'offsets')) checkCommit(offset);
    const topics = Array.from(
      Map.groupBy(offsets, ({ topic }) => topic),
      ([topic, own]) => ({
        topic,
        partitions: own.map(({ partition, offset, metadata = null }) => ({ partition, offset, metadata })),
      }),
    );
    const attempt = this.#requireAttempt('commitOffsets');
    await attempt.started.promise;
    if (!attempt.run?.hasJoined) throw new KafkaJSNonRetriableError('the consumer stopped before it joined its group');
    await attempt.run.commit(topics);
  }

  seek({ topic, partition, offset }: TopicPartitionOffset): void {
    const { seeks, run } = this.#requireAttempt('seek');
    seeks.set(partitionName({ topic, partition: Number(partition) }), Number(offset));
    run?.applySeeks();
  }

  changePauses(selections: Parameters<Consumer['pause']>[0], change: 'pause' | 'resume'): void {
    checkSelections(selections);
    const { paused, run } = this.#requireAttempt(change);
    const selectors = selections.flatMap(
      ({ topic, partitions }) => partitions?.map((partition) => ({ topic, partition: Number(partition) })) ?? { topic },
    );
    paused.set(selectors, change === 'pause');
    run?.applyPauses();
  }

  paused(): ReturnType<Consumer['paused']> {
    const paused = this.#attempt?.run?.assigned.filter((partition) => this.#attempt?.paused.has(partition)) ?? [];
    return Array.from(
      Map.groupBy(paused, ({ topic }) => topic),
      ([topic, own]) => ({ topic, partitions: own.map(({ partition }) => partition).sort((a, b) => a - b) }),
    );
  }

  async describeGroup(): Promise<GroupDescription> {
    const [group] = await describeGroups(await this.#openLink(), [this.#settings.groupId]);
    return group as GroupDescription;
  }

  #requireAttempt(method: string): Attempt {
    if (this.#attempt !== undefined) return this.#attempt;
    throw new KafkaJSNonRetriableError(`the consumer is not running: call run() before ${method}()`);
  }

  async #openLink(): Promise<ClusterLink> {
    this.#link = await this.#dependencies.session.link();
    return this.#link;
  }

  async #start(attempt: Attempt): Promise<void> {
    const topics = await this.#subscriptions.resolve();
    if (!this.#isActive(attempt)) return;
    // kafkajs connects, and emits CONNECT, at each start.
    await this.connect();
    const link = await this.#openLink();
    if (!this.#isActive(attempt)) return;
    attempt.run = this.#createRun(link, topics, attempt);
    this.#dependencies.members.add(attempt.run);
    await attempt.run.start();
  }

  #isActive(attempt: Attempt): boolean {
    return this.#attempt === attempt && this.#stopping === undefined;
  }

  #createRun(link: ClusterLink, topics: ReadonlyMap<string, boolean>, attempt: Attempt): ConsumerRun {
    const { logger, emitter, retry, session } = this.#dependencies;
    const { waitOutOutages } = session;
    const { config, paused, seeks } = attempt;
    const consumer = { logger, emitter, retry, waitOutOutages, settings: this.#settings, assigners: this.#assigners };
    const onCrash = (error: Error): void => void this.#crash(error, attempt);
    return new ConsumerRun({ ...consumer, link, topics, config, paused, seeks, starts: this.#starts, onCrash });
  }

  /**
   * Stopping waits for running handlers, so a handler that awaited `stop()` would deadlock. Inside a handler this
   * returns at once, and the consumer stops when the handler has finished.
   */
  async #stopForApplication(stop: () => Promise<void>): Promise<void> {
    this.#cancelRestart();
    this.#starts = new StartOffsets();
    const isInHandler = this.#isInHandler;
    const stopped = stop();
    const settled = Promise.allSettled([stopped]).then(() => {
      if (this.#requestedStop === settled) this.#requestedStop = undefined;
    });
    this.#requestedStop = settled;
    if (!isInHandler) return stopped;
    stopped.catch((thrown) => this.#dependencies.logger.error(`Could not stop: ${toError(thrown).message}`));
  }

  /** Inside a handler this returns at once, because the stop waits for that handler. */
  async #runAfter(stopped: Promise<void>, config: ConsumerRunConfig): Promise<void> {
    const pending = {};
    this.#restart = pending;
    const started = stopped.then(() => (this.#restart === pending ? this.run(config) : undefined));
    if (!this.#isInHandler) return started;
    started.catch((thrown) => this.#dependencies.logger.error(`Could not start: ${toError(thrown).message}`));
  }

  get #isInHandler(): boolean {
    const run = this.#attempt?.run;
    return run !== undefined && isCalledByWork(run);
  }

  #cancelRestart(): void {
    this.#restart?.timer?.cancel();
    this.#restart = undefined;
  }

  async #disconnect(): Promise<void> {
    await this.#stop();
    this.#dependencies.session.close();
    this.#link = undefined;
    this.#dependencies.emitter.emit(consumerEvents.DISCONNECT);
  }

  #stop(): Promise<void> {
    this.#stopping ??= this.#endAttempt();
    return this.#stopping;
  }

  async #endAttempt(): Promise<void> {
    const { emitter, logger, members } = this.#dependencies;
    const attempt = this.#attempt;
    try {
      await attempt?.run?.stop();
    } finally {
      if (attempt?.run !== undefined) members.delete(attempt.run);
      if (this.#attempt === attempt) this.#attempt = undefined;
      this.#stopping = undefined;
    }
    if (attempt !== undefined) emitter.emit(consumerEvents.STOP);
    logger.info('Stopped', { groupId: this.#settings.groupId });
  }

  /** Disconnects, and restarts after a backoff if the error is retriable. */
  async #crash(error: Error, attempt: Attempt): Promise<void> {
    // A failure is not a crash if the application has stopped the consumer in the meantime.
    if (!this.#isActive(attempt)) return;
    const { logger, emitter, retry, session } = this.#dependencies;
    const { groupId } = this.#settings;
    logger.error(`Crash: ${error.name}: ${error.message}`, { groupId, stack: error.stack });
    const pending: { timer?: Timer } = {};
    this.#restart = pending;
    await this.#disconnect();
    const restart = mayRestart(error) && (await this.#shouldRestart(error)) && this.#restart === pending;
    emitter.emit(consumerEvents.CRASH, { error, groupId, restart });
    // A listener may have cancelled the restart.
    if (!restart || this.#restart !== pending) return;
    const retryTime = (error instanceof KafkaJSNumberOfRetriesExceeded && error.retryTime) || backoffAfter(1, retry);
    logger.error(`The consumer restarts in ${retryTime} ms`, { groupId, retryTime });
    pending.timer = session.clock.setTimer(retryTime, () => void this.run(attempt.config));
  }

  async #shouldRestart(error: Error): Promise<boolean> {
    const { restartOnFailure } = this.#dependencies.retry;
    if (restartOnFailure === undefined) return true;
    try {
      return await restartOnFailure(error);
    } catch (thrown) {
      const { message } = toError(thrown);
      this.#dependencies.logger.error(`restartOnFailure has failed, so the consumer restarts: ${message}`);
      return true;
    }
  }
}

function mayRestart(error: Error): boolean {
  if (error instanceof KafkaJSNumberOfRetriesExceeded) return true;
  for (let each: unknown = error; typeof each === 'object' && each !== null; each = Reflect.get(each, 'cause'))
    if ('retriable' in each && each.retriable === true) return true;
  return false;
}

/** The topics of a consumer. `run` sees all earlier `subscribe` calls, even those that were not awaited. */
class Subscriptions {
  readonly #connect: () => Promise<ClusterLink>;
  readonly #mayCreate: boolean;
  readonly #topics = new Map<string, boolean>();
  readonly #pending = new Set<Promise<void>>();

  constructor(connect: () => Promise<ClusterLink>, mayCreate: boolean) {
    this.#connect = connect;
    this.#mayCreate = mayCreate;
  }

  /** As in kafkajs, a name stays subscribed even if this rejects. @throws a kafkajs error */
  add(topics: readonly (string | RegExp)[], fromBeginning: boolean): Promise<void> {
    for (const topic of topics) if (typeof topic === 'string') this.#topics.set(topic, fromBeginning);
    const loading = converting(() => this.#load(topics, fromBeginning));
    this.#pending.add(loading);
    return loading.finally(() => this.#pending.delete(loading));
  }

  /** @returns the `fromBeginning` flag of each topic */
  async resolve(): Promise<ReadonlyMap<string, boolean>> {
    await Promise.allSettled(this.#pending);
    return new Map(this.#topics);
  }

  async #load(topics: readonly (string | RegExp)[], fromBeginning: boolean): Promise<void> {
    const link = await this.#connect();
    const names = topics.filter((topic) => typeof topic === 'string');
    const patterns = topics.filter((topic) => typeof topic !== 'string');
    const existing = patterns.length > 0 ? (await describeTopics(link, null)).topicMetadata : [];
    for (const { topic } of existing) {
      // Unlike `test`, `search` ignores the `lastIndex` of a global pattern.
      if (!patterns.some((pattern) => topic.search(pattern) >= 0)) continue;
      names.push(topic);
      this.#topics.set(topic, fromBeginning);
    }
    await Promise.all(names.map((topic) => link.topic(topic, { mayCreate: this.#mayCreate })));
  }
}
