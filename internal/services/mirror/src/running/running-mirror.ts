import { ClientError } from '@streambus/client/parts';
import { copiedOffsetsOf, isBeforeTruncation, MetadataError, type Topic } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { delay, nameSome, reportIfProgrammingError } from '@streambus/runtime';
import type { Difference } from '../comparison/find-missing.ts';
import type { CatchUpLimit } from '../copying/catch-up-limit.ts';
import { Copier } from '../copying/copier.ts';
import { describeUncopied } from '../copying/describe-uncopied.ts';
import { PartitionCopy } from '../copying/partition-copy.ts';
import { isStale, type MirrorDefinition, type MirrorState } from '../definition/mirror-definition.ts';
import { GroupCopier } from '../groups/group-copier.ts';
import { copyTopicState, notCompared } from '../kinds/topic-state.ts';
import type { DescribedPartition, MirrorSample } from '../ports/dependencies.ts';
import { readersProblem, uncoordinatedProblem } from '../returning/check-readers.ts';
import { truncationObstacleOf } from '../returning/find-returning.ts';
import { KeyCheck } from '../returning/key-check.ts';
import { endsOf } from '../returning/return-topics.ts';
import { openSource } from '../source/open-link.ts';
import type { SourceCluster } from '../source/source-cluster.ts';
import { phaseOf, topicMarks } from '../topics/topic-marks.ts';
import { ClusterWork, type ClusterWorkDependencies } from './cluster-work.ts';

/** How often the topics and groups of both clusters are compared. */
const comparisonMs = 5000;

export interface RunningMirrorDependencies extends ClusterWorkDependencies {
  readonly throttle: CatchUpLimit;
}

/** This broker's work for one mirror: it copies the partitions that it leads, and the groups that it coordinates. */
export class RunningMirror {
  readonly definition: MirrorDefinition;
  readonly keys: KeyCheck;
  readonly #dependencies: RunningMirrorDependencies;
  readonly #source: SourceCluster;
  readonly #copier: Copier;
  readonly #clusterWork: ClusterWork;
  readonly #groups: GroupCopier;
  readonly #copies = new Map<Partition, PartitionCopy>();
  readonly #closed = new AbortController();
  #state: MirrorState;

  /** @throws ClientError `CLIENT_INVALID` */
  constructor(definition: MirrorDefinition, dependencies: RunningMirrorDependencies) {
    this.definition = definition;
    this.#state = definition.state;
    this.#dependencies = dependencies;
    this.#source = openSource(definition, dependencies);
    this.keys = new KeyCheck(definition, dependencies);
    this.#copier = new Copier({ ...dependencies, source: this.#source });
    this.#clusterWork = new ClusterWork(definition, this.#source, {
      ...dependencies,
      attempt: (work) => this.#attempt(work),
    });
    this.#groups = new GroupCopier(definition, this.#source, dependencies);
    void this.#repeat(async () => {
      if (this.#state === 'active') await this.#clusterWork.run();
    });
    void this.#repeat(async () => void (await this.#groups.run()));
  }

  /** The reason why the mirror is not working; empty if there is none. */
  get problem(): string {
    return this.#copier.problem || this.#clusterWork.problem;
  }

  get sample(): MirrorSample {
    const nowMs = this.#dependencies.clock.monotonicMs();
    const sample = { mirror: this.definition.name, lagRecords: 0, lagMs: 0, failedPartitions: 0, copiedBytes: 0 };
    let isUnknown = false;
    for (const copy of this.#copies.values()) {
      const isSilent = copy.isSilent(nowMs);
      isUnknown ||= isSilent;
      sample.lagRecords += Math.max(0, copy.sourceEndOffset - copy.partition.logEndOffset);
      sample.lagMs = Math.max(sample.lagMs, copy.lagMs(nowMs));
      if (copy.problem !== '' || (isSilent && copy.isInterrupted)) sample.failedPartitions++;
      sample.copiedBytes += copy.copiedBytes;
    }
    return isUnknown && sample.lagRecords === 0 ? { ...sample, lagRecords: undefined } : sample;
  }

  /**
   * Copies the partitions of these topics that this broker leads, and no others.
   *
   * @param state - the mirror's state; a mirror that is being stopped gets no more topics
   * @returns whether a partition is not ready yet
   */
  update(topics: Iterable<Topic>, state: MirrorState): boolean {
    this.#state = state;
    const { nodeId, leading } = this.#dependencies;
    const wanted = new Set<Partition>();
    let isMissing = false;
    for (const topic of topics) {
      const isStopping = phaseOf(topic.configs) !== 'following';
      for (const [index, { leader }] of topic.partitions.entries()) {
        if (leader !== nodeId) continue;
        const partition = leading(topic.name, index);
        isMissing ||= partition === undefined;
        if (partition?.settings.mirroredBy === undefined) isMissing = true;
        else if (this.#add(partition, topic, isStopping)) wanted.add(partition);
      }
    }
    for (const [partition, copy] of this.#copies) {
      if (wanted.has(partition)) continue;
      this.#copies.delete(partition);
      this.#copier.delete(copy);
    }
    return isMissing;
  }

  /**
   * While a topic is being stopped, only a leader that was already copying it continues: another may have ended the
   * copy.
   */
  #add(partition: Partition, topic: Topic, isStopping: boolean): boolean {
    const known = this.#copies.get(partition);
    if (known?.leaderEpoch === partition.leaderEpoch) {
      // The stop was undone, because it found something missing.
      if (!isStopping && !this.#copier.has(known)) this.#copier.add(known);
      return true;
    }
    if (known !== undefined) this.#copier.delete(known);
    if (isStopping) return false;
    const copy = new PartitionCopy(partition, topic.configs.get(topicMarks.topicId) ?? '', this.#dependencies);
    this.#copies.set(partition, copy);
    this.#copier.add(copy);
    return true;
  }

  describe(topic: Topic, partition: Partition): DescribedPartition {
    const copy = this.#copies.get(partition);
    if (copy === undefined) return describeUncopied(topic, partition);
    const { problem, completeMs } = copy;
    const { clock } = this.#dependencies;
    const nowMs = clock.monotonicMs();
    const lagMs = copy.lagMs(nowMs);
    const completeUntilMs = completeMs === undefined ? -1 : Math.floor(clock.wallTimeMs() - (nowMs - completeMs));
    const state = problem !== '' ? 'failed' : copy.isComplete ? 'complete' : 'copying';
    // After an outage, only a copy that is behind keeps that offset, by which a failover names the missing records.
    const sourceEndOffset = copy.isInterrupted && copy.isComplete ? -1 : copy.sourceEndOffset;
    const where = { topic: topic.name, partition: partition.partition, endOffset: partition.highWatermark };
    return { ...where, state, sourceEndOffset, lagMs: Math.round(lagMs), completeUntilMs, problem };
  }

  async isCompared(partition: Partition): Promise<boolean> {
    return (await this.#copies.get(partition)?.isCompared()) ?? false;
  }

  /** Copies no more records to a partition whose topic is being stopped. */
  halt(partition: Partition): void {
    const copy = this.#copies.get(partition);
    if (copy !== undefined) this.#copier.delete(copy);
  }

  /** Copies topics, settings and ACLs now, if this broker is responsible for that. */
  async refresh(): Promise<void> {
    if (this.#state === 'active') await this.#attempt(() => this.#clusterWork.run(true));
  }

  /** Copies the schedules and delayed records of some topics now. @returns what is not copied */
  async copyState(names: readonly string[]): Promise<readonly Difference[]> {
    const wanted = new Set(names);
    try {
      await this.#source.refresh();
      const topics = this.#dependencies.topics().filter(({ name }) => wanted.has(name));
      return await copyTopicState(this.#dependencies, this.definition, this.#source, topics);
    } catch (thrown) {
      if (thrown instanceof ClientError || thrown instanceof MetadataError) return [notCompared(thrown.message)];
      throw thrown;
    }
  }

  /**
   * Copies the positions of groups now. @param topics - empty for all @returns a description of what was not copied, or
   * an empty string
   */
  async commit(topics: readonly string[]): Promise<string> {
    try {
      return nameSome(await this.#groups.run(topics));
    } catch (thrown) {
      if (thrown instanceof ClientError || thrown instanceof MetadataError) return thrown.message;
      throw thrown;
    }
  }

  close(): void {
    this.#closed.abort();
    this.keys.close();
    this.#copier.close();
    this.#copies.clear();
    this.#source.close();
  }

  /** Whether a partition has completed the current step of its failback. */
  async hasReturned({ name, configs, partitions }: Topic, index: number): Promise<boolean> {
    const { leading, requeueDelivered, effectiveSetting } = this.#dependencies;
    const partition = leading(name, index);
    if (isBeforeTruncation(configs)) {
      if (partition?.settings.mirroredBy === undefined) return false;
      // Such a topic loses no records: the controller refuses it if its high watermark shows any to remove.
      if (truncationObstacleOf(configs, effectiveSetting) !== undefined)
        return partition.highWatermark >= partition.logEndOffset;
      return requeueDelivered(partition, copiedOffsetsOf(configs)?.ends[index] ?? partition.logEndOffset);
    }
    // A partition that was added after the return began has no such epoch, and nothing to remove.
    const uncleanEpoch = partitions[index]?.uncleanEpoch ?? -1;
    if (partition === undefined || partition.leaderEpoch < uncleanEpoch) return false;
    // A log that has failed still leads, but was not truncated.
    if (partition.failure !== undefined) return false;
    // A follower's end offset is known once its log agrees with this leader's.
    return partition.followers.every(({ brokerId, endOffset }) => endOffset >= 0 || !partition.isInSync(brokerId));
  }

  /** Aborts transactions before a truncation, and rewinds groups after it. @returns why that is not possible */
  async setBack(topics: readonly Topic[]): Promise<string> {
    const { groups, abortTransactions } = this.#dependencies;
    const untruncated = topics.filter(({ configs }) => isBeforeTruncation(configs));
    if (untruncated.length > 0 && !(await abortTransactions(new Set(untruncated.map(({ name }) => name)))))
      return 'open transactions cannot be aborted: a transaction coordinator of this cluster is not available';
    await groups.ready();
    const problem = untruncated.length === 0 ? '' : await readersProblem(this.#dependencies, untruncated);
    if (problem !== '') return problem;
    const ends = endsOf(topics);
    if (ends.size === 0) return '';
    this.#groups.noteReturning(ends.keys());
    if (!groups.areAllCoordinated()) return uncoordinatedProblem;
    // This comes before the move, so that no commit between both is missed.
    const unstable = await groups.unstable(topics.filter(({ name }) => ends.has(name)));
    if (unstable.length > 0)
      return `groups cannot be rewound: an open transaction may still commit offsets of ${nameSome(unstable)}`;
    const busy = await groups.move(
      new Set(ends.keys()),
      (topic, partition, offset) => Math.min(offset, ends.get(topic)?.[partition] ?? offset),
      // New records get the offsets of the truncated ones, and would count as finished.
      { forgetFinished: true },
    );
    if (busy.length === 0) return '';
    return `stop the consumers of ${busy.slice(0, 5).join(', ')} in this cluster: the groups have read records that are removed. If none is running, start the brokers that are down`;
  }

  async #repeat(work: () => Promise<void>): Promise<void> {
    const { signal } = this.#closed;
    while (!signal.aborted) {
      await this.#attempt(work);
      await delay(this.#dependencies.clock, comparisonMs, signal).catch(() => {});
    }
  }

  async #attempt(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (thrown) {
      if (reportIfProgrammingError(thrown) || this.#closed.signal.aborted) return;
      const { logger } = this.#dependencies;
      const message = 'topics or groups of the source cluster cannot be compared; retrying';
      if (thrown instanceof ClientError || isStale(thrown)) logger.debug({ err: thrown }, message);
      else logger.error({ err: thrown, mirror: this.definition.name }, message);
    }
  }
}
