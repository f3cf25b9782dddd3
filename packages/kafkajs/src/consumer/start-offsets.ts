import type { ClusterLink } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { findEdge } from '../topics/topic-offsets.ts';
import type { AssignedPartition } from './assigned-partition.ts';

interface FirstTopic {
  readonly id: string | undefined;
  readonly partitionCount: number;
}

/**
 * Where a consumer starts in partitions without a committed offset. Without `fromBeginning`, that is the end of those
 * that existed at its first join, and the beginning of all others. It outlives rebalances and restarts after a crash,
 * so that they skip nothing.
 *
 * The group's other offsets do not show that a partition is new, because kafkajs commits none for an idle partition.
 */
export class StartOffsets {
  readonly #topics = new Map<string, FirstTopic>();
  /** By topic id and partition name. */
  readonly #offsets = new Map<string, number>();

  /** Notes the partitions of the topics that it sees for the first time. @throws ClientError */
  async noteTopics(link: ClusterLink, topics: readonly string[]): Promise<void> {
    const { view } = link;
    const uncached = topics.filter((topic) => !this.#topics.has(topic) && view.topic(topic) === undefined);
    if (uncached.length > 0) await link.retry('find the subscribed topics', () => link.follow(uncached, false));
    for (const topic of topics) {
      const found = view.topic(topic);
      const isKnown = found !== undefined || view.errorOf(topic) === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      if (isKnown && !this.#topics.has(topic))
        this.#topics.set(topic, { id: found?.id, partitionCount: found?.partitions.length ?? 0 });
    }
  }

  /** @param isCommittedOnly - whether a partition ends at its first open transaction @throws ClientError */
  async find(link: ClusterLink, assigned: AssignedPartition, isCommittedOnly: boolean): Promise<number> {
    const { name, topic, topicId, partition, fromBeginning } = assigned;
    const key = `${topicId} ${name}`;
    const first = this.#topics.get(topic);
    const isNew = first !== undefined && (first.id !== topicId || partition >= first.partitionCount);
    const edge = fromBeginning || isNew ? 'earliest' : 'latest';
    const found = this.#offsets.get(key) ?? (await findEdge(link, assigned, edge, isCommittedOnly));
    // The lookup of an earlier generation may have ended in the meantime.
    const offset = this.#offsets.get(key) ?? found;
    this.#offsets.set(key, offset);
    return offset;
  }
}
