import { copyDelays } from '@streambus/broker-api';
import { errorCodes } from '@streambus/kafka';
import { type Clock, SerialQueue } from '@streambus/runtime';
import type { FollowedTopic, TopicStateSource, UncopiedState } from '@streambus/service';
import { compareLists, FullComparison } from './compare-items.ts';
import { failed } from './copy-requests.ts';
import { ItemWriter } from './item-writer.ts';
import { type Item, isPosition, isRemoval, isSchedule, keyOf, type Mark, scheduleName } from './items.ts';
import { CopyRefused, QueueClient } from './queue-client.ts';

export interface FollowDependencies {
  readonly clock: Pick<Clock, 'wallTimeMs' | 'monotonicMs'>;
  /** The memory for a full comparison. With more items than fit, it lists both clusters several times. */
  readonly maxBytes: number;
  /** Opens the queues of this cluster. @param pass - default: a new one */
  open(topicIds: readonly string[], pass?: string): QueueClient;
  /** Creates the internal topic unless it exists. */
  createQueues(): Promise<void>;
}

/** How far a pass has followed the logs of the source. */
interface Progress {
  readonly pass: string;
  /** The ends of the queues of both clusters when the pass began. */
  readonly marks: readonly Mark[];
  readonly ownMarks: readonly Mark[];
  /** When the source last had these marks, on the monotonic clock. */
  markedMs: number;
  /** Whether nothing was left to write. */
  readonly isSettled: boolean;
  readonly deferred: readonly Item[];
}

/**
 * Gives the read-only topics of one mirror the schedules, delayed records and deduplication ids that they have in the
 * source cluster, one pass at a time.
 *
 * A pass reads what the source has logged since the previous one. It compares a topic in full if that is unknown: at
 * first, after a queue of either cluster has changed its leader, after another pass has written to the topic, and with
 * brokers of earlier versions.
 */
export class SourceFollower {
  readonly #dependencies: FollowDependencies;
  readonly #passes = new SerialQueue();
  /** By the ids of a topic in both clusters. */
  readonly #progress = new Map<string, Progress>();

  constructor(dependencies: FollowDependencies) {
    this.#dependencies = dependencies;
  }

  /** @throws the errors of `source` */
  async follow(source: TopicStateSource, topics: readonly FollowedTopic[]): Promise<readonly UncopiedState[]> {
    try {
      return await this.#passes.run(() => this.#pass(source, topics));
    } catch (thrown) {
      if (!(thrown instanceof CopyRefused)) throw thrown;
      const isDenied = thrown.response.errorCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED;
      const reason = isDenied ? "the mirror's user has no Describe permission on the source cluster" : thrown.message;
      const text = `schedules and delayed records are not compared: ${reason}`;
      return [{ kind: 'delayed', topic: '', text, isTemporary: !isDenied }];
    }
  }

  /** Forgets the topics that are no longer mirrored. */
  retain(isMirrored: (topicId: string) => boolean): void {
    for (const key of this.#progress.keys())
      if (!isMirrored(key.slice(0, key.indexOf(' ')))) this.#progress.delete(key);
  }

  async #pass(source: TopicStateSource, all: readonly FollowedTopic[]): Promise<readonly UncopiedState[]> {
    const { clock, open } = this.#dependencies;
    const sourceIds = all.map(({ sourceId }) => sourceId);
    const there = new QueueClient((request) => source.call(copyDelays, request), sourceIds);
    const markedMs = clock.monotonicMs();
    const marks = await there.marks();
    const topics = all.filter(({ sourceId }) => there.known.has(sourceId));
    const { resumed, ownMarks } = await this.#findResumable(topics, marks);
    const isIdle = (progress: Progress | undefined): boolean =>
      progress?.isSettled === true && areEqual(progress.marks, marks) && areEqual(progress.ownMarks, ownMarks);
    if (topics.every((topic) => isIdle(resumed.get(topic)))) {
      for (const progress of resumed.values()) progress.markedMs = markedMs;
      return describeUnreadable(all, there);
    }

    // After a failure it is unknown what was written.
    for (const topic of topics) this.#progress.delete(idsOf(topic));
    const here = open(topics.map(({ topicId }) => topicId));
    const writer = new ItemWriter(topics, { ...this.#dependencies, here, there, source });
    const sourceIdsByOwn = new Map(topics.map(({ topicId, sourceId }) => [topicId, sourceId]));
    const own = (await here.schedules()).map((item) => ({ ...item, topicId: sourceIdsByOwn.get(item.topicId) ?? '' }));
    // Schedules come first: a run that they have left behind is then among the records, or in the topic.
    compareLists(own, await there.schedules(), writer);
    for (const [progress, some] of Map.groupBy(topics, (topic) => resumed.get(topic))) {
      if (progress === undefined) await new FullComparison(some, { ...this.#dependencies, here, there, writer }).run();
      else await this.#readChanges(some, progress, marks, there, writer);
    }
    await writer.finish();

    const deferred = [...writer.deferred.values()].filter((item) => !isSchedule(item));
    const isSettled = writer.behind.size === 0 && writer.refused.length === 0;
    const progress = marks && ownMarks && { pass: here.pass, marks, ownMarks, markedMs, isSettled, deferred };
    for (const topic of topics) {
      const isComplete = there.known.has(topic.sourceId) && !writer.incomplete.has(topic.sourceId);
      if (progress !== undefined && isComplete) this.#progress.set(idsOf(topic), progress);
    }
    return [...describeUnreadable(all, there), ...describeUnwritten(topics, writer)];
  }

  /** Finds the topics that only this follower has written to, and for which the source still has every change. */
  async #findResumable(topics: readonly FollowedTopic[], marks: readonly Mark[] | undefined) {
    const { open } = this.#dependencies;
    const resumed = new Map<FollowedTopic, Progress>();
    let ownMarks: readonly Mark[] | undefined;
    if (marks === undefined) return { resumed, ownMarks };
    for (const [progress, some] of Map.groupBy(topics, (topic) => this.#progress.get(idsOf(topic)))) {
      const topicIds = some.map(({ topicId }) => topicId);
      const here = open(topicIds, progress?.pass);
      ownMarks = await here.marks();
      if (progress === undefined || ownMarks === undefined || !this.#hasChangesSince(progress, marks)) continue;
      for (const topic of some) if (here.known.has(topic.topicId)) resumed.set(topic, progress);
    }
    return { resumed, ownMarks };
  }

  /** Compaction removes tombstones after a while, and another leader may have another log. */
  #hasChangesSince({ marks: before, markedMs }: Progress, marks: readonly Mark[]): boolean {
    const ageMs = this.#dependencies.clock.monotonicMs() - markedMs;
    const continues = ({ instance, endOffset, tombstoneRetentionMs }: Mark, queue: number): boolean =>
      instance === before[queue]?.instance && (endOffset === before[queue].endOffset || ageMs < tombstoneRetentionMs);
    return marks.length === before.length && marks.every(continues);
  }

  async #readChanges(
    topics: readonly FollowedTopic[],
    progress: Progress,
    marks: readonly Mark[] | undefined,
    there: QueueClient,
    writer: ItemWriter,
  ): Promise<void> {
    const topicIds = new Set(topics.map(({ sourceId }) => sourceId));
    for (const item of progress.deferred) if (topicIds.has(item.topicId)) writer.deferred.set(keyOf(item), item);
    for await (const page of there.pages('changes', { topicIds, since: progress.marks })) {
      for (const item of page) {
        if (isRemoval(item) || isPosition(item)) writer.defer(item);
        else writer.add(item);
      }
      await writer.writePage();
    }
    if (!this.#hasChangesSince(progress, marks ?? []))
      throw new CopyRefused(
        failed('OFFSET_OUT_OF_RANGE', 'the source may have compacted changes before they were read'),
      );
  }
}

const idsOf = ({ topicId, sourceId }: FollowedTopic): string => `${topicId} ${sourceId}`;

function areEqual(before: readonly Mark[], now: readonly Mark[] | undefined): boolean {
  const isEqual = ({ instance, endOffset }: Mark, queue: number): boolean =>
    instance === now?.[queue]?.instance && endOffset === now[queue].endOffset;
  return before.length === now?.length && before.every(isEqual);
}

function describeUnreadable(topics: readonly FollowedTopic[], { known }: QueueClient): readonly UncopiedState[] {
  const text = "its schedules and delayed records cannot be listed: the mirror's user has no Read permission on it";
  return topics
    .filter(({ sourceId }) => !known.has(sourceId))
    .map(({ name }) => ({ kind: 'delayed', topic: name, text }));
}

function describeUnwritten(
  topics: readonly FollowedTopic[],
  { behind, refused }: ItemWriter,
): readonly UncopiedState[] {
  const names = new Map(topics.map(({ topicId, name }) => [topicId, name]));
  return [
    ...Array.from(behind, (topic) => ({
      kind: 'delayed' as const,
      topic,
      text: 'changes of its schedules and delayed records wait for its records to be copied',
      isTemporary: true,
    })),
    ...refused.filter(isSchedule).map((item) => ({
      kind: 'schedule' as const,
      topic: names.get(item.topicId) ?? '',
      item: scheduleName(item),
      text: `schedule ${scheduleName(item)} is not copied: another one has its name here, or this cluster has too many`,
      remedy: 'delete schedules of this cluster with "streambus schedules delete"',
    })),
  ];
}
