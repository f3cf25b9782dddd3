import type { ConfigValues, MetadataDelta, MetadataState, Topic } from '@streambus/metadata';
import type { Partition, PartitionSettings } from '@streambus/replication';
import {
  assert,
  createTurns,
  InvariantError,
  nextTurn,
  reportIfProgrammingError,
  StepQueue,
  withDeadline,
} from '@streambus/runtime';
import { ReadAheadDisk } from '../disk/read-ahead.ts';
import { ParentDirectories, TopicDirectory } from '../disk/topic-directory.ts';
import { type HostedReplica, type HostedTopic, lookupOf, type PartitionLookup } from './hosted-replica.ts';
import { ReplicaDeletions } from './replica-deletions.ts';
import { ReplicaFailures } from './replica-failures.ts';
import {
  ReplicaLifecycle,
  type ReplicaLifecycleDependencies,
  type ReplicaLifecycleOptions,
} from './replica-lifecycle.ts';
import { ReplicaLosses, type ReplicaLossesDependencies } from './replica-losses.ts';
import { roleOf } from './replica-role.ts';

/** Time for which a rejected write counts as a problem of a partition. */
const rejectionCountsMs = 10_000;

/** Number of logs that start closing per event-loop turn, which then takes a few milliseconds. */
const closedPerTurn = 50;

export interface PartitionManagerOptions extends ReplicaLifecycleOptions {
  /** Directory with one subdirectory for each topic. */
  readonly topicsDirectory: string;
  /** Reads the settings of a topic's partitions from the metadata. */
  readonly settingsOf: (state: MetadataState, topic: Topic) => PartitionSettings;
}

export interface PartitionManagerDependencies extends ReplicaLifecycleDependencies, ReplicaLossesDependencies {}

/** A partition that cannot be read or written. */
export interface PartitionProblem {
  readonly topic: string;
  readonly partition: number;
  readonly error: Error;
}

/**
 * Manages this broker's replicas according to the metadata. A replica is opened when its topic is created, leads in the
 * epoch that the controller assigns, and is deleted with its files when the topic is deleted or the partition moves to
 * other brokers.
 */
export class PartitionManager {
  /** Replicas with a failing disk or lost records. */
  readonly failures: ReplicaFailures;
  readonly #options: PartitionManagerOptions;
  readonly #dependencies: PartitionManagerDependencies;
  readonly #disk: ReadAheadDisk;
  readonly #topics = new Map<string, HostedTopic>();
  readonly #lifecycle: ReplicaLifecycle;
  readonly #parents = new ParentDirectories();
  readonly #deletions: ReplicaDeletions;
  /** A change of the metadata can concern thousands of partitions. */
  readonly #changes: StepQueue;
  readonly #checks: StepQueue;
  /** Dynamic settings of this broker at the last change of the metadata. */
  #brokerConfigs: ConfigValues | undefined;
  #isClosed = false;
  #neededOffset: (partition: Partition) => number = () => Number.POSITIVE_INFINITY;

  constructor(options: PartitionManagerOptions, given: PartitionManagerDependencies) {
    this.#options = options;
    this.#disk = new ReadAheadDisk(given.disk);
    const dependencies = { ...given, disk: this.#disk };
    this.#dependencies = dependencies;
    const losses = new ReplicaLosses(dependencies);
    this.#lifecycle = new ReplicaLifecycle(options, dependencies, losses);
    this.#deletions = new ReplicaDeletions(dependencies, this.#lifecycle);
    const onError = (thrown: unknown): void => {
      if (thrown instanceof InvariantError) throw thrown;
      dependencies.logger.error({ err: thrown }, 'a metadata listener failed');
    };
    this.#changes = new StepQueue(dependencies.clock, onError);
    this.#checks = new StepQueue(dependencies.clock, onError);
    this.failures = new ReplicaFailures((topic, index) => this.#find(topic, index), this.#lifecycle, losses);
  }

  /**
   * Applies one change of the metadata, after all earlier ones. A large change continues in later turns of the event loop. {@link settled} waits for that,
   * and until replicas have been opened and closed.
   */
  follow(delta: MetadataDelta, state: MetadataState): void {
    if (!this.#isClosed) this.#changes.add(this.#apply(delta, state));
  }

  *#apply(delta: MetadataDelta, state: MetadataState): Generator<void> {
    for (const topic of delta.topicsDeleted) {
      this.#deleteTopic(topic);
      yield;
    }
    for (const change of delta.partitions) {
      const topic = state.topics.get(change.name);
      if (topic === undefined || topic.topicId !== change.topicId || change.after === undefined) continue;
      if (change.after.replicas.includes(this.#options.nodeId)) this.#host(topic, change.partition, state);
      else this.#deleteReplica(topic, change.partition);
      yield;
    }
    for (const name of this.#configuredTopics(delta, state)) yield* this.#configure(name, state);
  }

  /** Finds a partition to read from or append to. */
  lookup(topic: string, partition: number): PartitionLookup {
    const replica = this.#find(topic, partition);
    if (replica?.state.kind === 'opening') this.#lifecycle.hurry(replica);
    return lookupOf(replica);
  }

  /** Resolves when no replica of these topics is being opened. */
  async opened(topics: Iterable<string>): Promise<void> {
    await this.#changes.idle();
    if (!this.#lifecycle.isOpening) return;
    for (const topic of topics) {
      const opening = this.#replicasOf(topic).filter((replica) => replica?.state.kind === 'opening');
      for (const replica of opening) if (replica !== undefined) this.#lifecycle.hurry(replica);
      await Promise.all(opening.map((replica) => replica?.work));
    }
  }

  /**
   * Resolves when all operations on a topic's replicas have ended and its new leaders are ready. A replica that is
   * elected while it truncates its log is ready once the truncation ends.
   */
  async settled(topic: string): Promise<void> {
    await this.#changes.idle();
    const replicas = this.#replicasOf(topic);
    for (const replica of replicas) if (replica !== undefined) this.#lifecycle.hurry(replica);
    await Promise.all(replicas.map((replica) => replica?.work));
    await Promise.all(
      replicas.map((replica) => (replica?.state.kind === 'open' ? replica.state.partition.whenRoleTaken() : undefined)),
    );
  }

  /** Resolves when all operations have ended, including deletions. */
  async allSettled(): Promise<void> {
    await this.#changes.idle();
    await Promise.all(Array.from(this.#replicas(), (replica) => replica.work));
    await this.#deletions.settled();
  }

  /**
   * Resolves when this broker may become active: when all replicas are open or, after `timeoutMs`, when the replicas
   * that another replica depends on are open. If one of these lacks records, that must be reported before it could be
   * elected. The remaining replicas open in the background, starting with the ones that clients request.
   */
  async openedToStart({ topics }: Pick<MetadataState, 'topics'>, timeoutMs: number): Promise<void> {
    await this.#changes.idle();
    await withDeadline(this.allSettled(), { clock: this.#dependencies.clock, timeoutMs });
    const needed = Array.from(this.#replicas()).filter(({ topic, partition, state }) => {
      const { replicas, lostReplicas } = topics.get(topic.name)?.partitions[partition] ?? {};
      return state.kind === 'opening' && !(replicas?.length === 1 && lostReplicas === undefined);
    });
    for (const replica of needed) this.#lifecycle.hurry(replica);
    await Promise.all(needed.map((replica) => replica.work));
    this.#lifecycle.openInBackground();
  }

  /** Whether no replica is offline or waits to be opened. */
  get areAllOpen(): boolean {
    return [...this.#replicas()].every(({ state }) => state.kind === 'open');
  }

  /** All partitions that are open. */
  *open(): Generator<Partition> {
    for (const { state } of this.#replicas()) if (state.kind === 'open') yield state.partition;
  }

  /** The partitions that this broker leads. */
  *led(): Generator<{ readonly topicId: string; readonly log: Partition }> {
    for (const { topic, state } of this.#replicas()) {
      if (state.kind !== 'open' || state.partition.leaderEpoch < 0) continue;
      yield { topicId: topic.topicId, log: state.partition };
    }
  }

  /** Open partitions that cannot be read or written completely. */
  *impaired(): Generator<PartitionProblem> {
    for (const { partition: replica, error } of this.inspect()) {
      if (error !== undefined) yield { topic: replica.topic, partition: replica.partition, error };
    }
  }

  /**
   * All open partitions, each with its problem. They are yielded one by one, so that a caller can yield between them.
   *
   * A rejected write counts for 10 seconds: only another write can show whether there is free space again, and a broker
   * that is not ready may get no writes. It counts for longer while the replica is suspended, because the disk is
   * probed then.
   */
  *inspect(): Generator<{ readonly partition: Partition; readonly error: Error | undefined }> {
    const rejectedAfterMs = this.#dependencies.clock.monotonicMs() - rejectionCountsMs;
    for (const { state, suspension } of this.#replicas()) {
      if (state.kind !== 'open') continue;
      const { failure, damage, rejection } = state.partition;
      const isSuspended = suspension?.mayFollow === false;
      const isRejecting = rejection !== undefined && (isSuspended || rejection.monotonicMs > rejectedAfterMs);
      yield { partition: state.partition, error: failure ?? damage ?? (isRejecting ? rejection.error : undefined) };
    }
  }

  /** Partitions that could not be opened. */
  *offline(): Generator<PartitionProblem> {
    for (const { topic, partition, state } of this.#replicas()) {
      if (state.kind === 'offline') yield { topic: topic.name, partition, error: state.error };
    }
  }

  /** Lets leaders check whether their followers keep up, and looks for damage that reads have found. */
  checkReplicas(): void {
    this.#checks.add(this.#checkAll());
  }

  *#checkAll(): Generator<void> {
    for (const partition of this.open()) {
      partition.checkReplicas();
      if (partition.damage !== undefined) this.failures.checkDamage(partition);
      yield;
    }
  }

  /** Makes retention and compaction keep the records of each partition from the offset that a service still needs. */
  keepRecords(neededOffset: (partition: Partition) => number): void {
    this.#neededOffset = neededOffset;
  }

  /** See {@link keepRecords}. */
  neededOffset(partition: Partition): number {
    return this.#neededOffset(partition);
  }

  /**
   * Runs periodic work of open partitions, such as retention, one after the other. Default: of all of them.
   *
   * @param aheadMs - see {@link Partition.maintain}
   */
  async maintain(isSelected: (partition: Partition) => boolean = () => true, aheadMs = 0): Promise<void> {
    const turns = createTurns(this.#dependencies.clock);
    for (const partition of [...this.open()]) {
      // Partitions with nothing to do need no I/O.
      if (turns.isOver()) await turns.next();
      if (this.#isClosed) return;
      if (!isSelected(partition)) continue;
      try {
        await partition.maintain(this.#neededOffset(partition), aheadMs);
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        const { topic, partition: index } = partition;
        this.#dependencies.logger.warn({ err: thrown, topic, partition: index }, 'maintenance of a partition failed');
      }
    }
  }

  /** Syncs and closes all partitions. @throws the first error, after all partitions have been closed as far as possible */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#changes.clear();
    this.#checks.clear();
    this.#lifecycle.stop();
    const closing: Promise<void>[] = [];
    for (const replica of [...this.#replicas()]) {
      const closed = this.#lifecycle.close(replica, (partition) => partition.close());
      // Avoids an unhandled rejection before the last turn. The error is thrown below.
      closed.catch(() => {});
      closing.push(closed);
      if (closing.length % closedPerTurn === 0) await nextTurn(this.#dependencies.clock);
    }
    const results = await Promise.allSettled(closing);
    await this.#deletions.settled();
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  #find(topic: string, partition: number): HostedReplica | undefined {
    return this.#topics.get(topic)?.replicas[partition];
  }

  #replicasOf(topic: string): readonly (HostedReplica | undefined)[] {
    return this.#topics.get(topic)?.replicas ?? [];
  }

  *#replicas(): Generator<HostedReplica> {
    for (const { replicas } of this.#topics.values()) {
      for (const replica of replicas) if (replica !== undefined) yield replica;
    }
  }

  /** Topics whose settings may have changed. */
  #configuredTopics(delta: MetadataDelta, { brokers }: MetadataState): Iterable<string> {
    const configs = brokers.get(this.#options.nodeId)?.configs;
    // Compare only the broker's settings: it also changes when it is fenced, and may have thousands of partitions.
    const isEveryTopic = delta.clusterConfigsChanged || configs !== this.#brokerConfigs;
    this.#brokerConfigs = configs;
    return isEveryTopic ? this.#topics.keys() : delta.topicsConfigured;
  }

  *#configure(name: string, state: MetadataState): Generator<void> {
    const topic = state.topics.get(name);
    const hosted = this.#topics.get(name);
    if (topic === undefined || hosted === undefined || hosted.topicId !== topic.topicId) return;
    const settings = this.#options.settingsOf(state, topic);
    hosted.settings = settings;
    for (const replica of hosted.replicas) {
      if (replica === undefined) continue;
      replica.settings = settings;
      replica.role = roleOf(topic, replica.partition, state, this.#options.nodeId);
      if (replica.state.kind !== 'open') continue;
      this.#lifecycle.configure(replica);
      yield;
    }
    yield;
  }

  #host(topic: Topic, partition: number, state: MetadataState): void {
    const hosted = this.#topics.get(topic.name) ?? this.#hostTopic(topic, state);
    const { topicId } = hosted;
    assert(topicId === topic.topicId, () => `topic ${topic.name} is hosted as ${topicId}, not ${topic.topicId}`);
    const role = roleOf(topic, partition, state, this.#options.nodeId);
    const known = hosted.replicas[partition];
    if (known !== undefined) {
      known.role = role;
      this.#lifecycle.update(known);
      return;
    }
    const replica: HostedReplica = {
      topic: hosted,
      partition,
      state: { kind: 'opening' },
      role,
      settings: hosted.settings,
      // A partition that was moved away and back may still have files that are being deleted.
      work: this.#deletions.whenFree(hosted.directory.pathOf(partition)),
      retry: undefined,
      suspension: undefined,
      loss: undefined,
      hasDamagedFiles: false,
    };
    hosted.replicas[partition] = replica;
    this.#lifecycle.open(replica);
  }

  #hostTopic(topic: Topic, state: MetadataState): HostedTopic {
    const { topicId, name } = topic;
    const directory = new TopicDirectory(
      `${this.#options.topicsDirectory}/${name}/${topicId}`,
      this.#disk,
      this.#parents,
    );
    const hosted = { topicId, name, directory, replicas: [], settings: this.#options.settingsOf(state, topic) };
    this.#topics.set(name, hosted);
    return hosted;
  }

  #deleteReplica({ name }: Topic, partition: number): void {
    const hosted = this.#topics.get(name);
    const replica = hosted?.replicas[partition];
    if (hosted === undefined || replica === undefined) return;
    hosted.replicas[partition] = undefined;
    this.#deletions.deleteReplica(replica);
  }

  #deleteTopic({ name, topicId }: Topic): void {
    const hosted = this.#topics.get(name);
    if (hosted === undefined || hosted.topicId !== topicId) return;
    this.#topics.delete(name);
    this.#deletions.deleteTopic(hosted);
  }
}
