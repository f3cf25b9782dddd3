import type { ClusterLink } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { findEdge } from '../topics/topic-offsets.ts';
import type { AssignedPartition } from './assigned-partition.ts';

interface FirstTopic {
  readonly id: string | undefined;
  partitionCount: number;
}

/** @returns the partition count that {@link StartOffsets.markerOf} has stored in the metadata of an offset, if any */
export function readStartMarker(metadata: string | null): number | undefined {
  const [, count] = /^partitions at the group's start: (\d+)$/.exec(metadata ?? '') ?? [];
  return count === undefined ? undefined : Number(count);
}

/**
 * Where a consumer starts in partitions without a committed offset. Without `fromBeginning`, that is the end of those
 * that existed when the group started, and the beginning of all others. It outlives rebalances and restarts after a
 * crash, so that they skip nothing.
 *
 * Other processes learn the first partition count from the metadata of automatic commits. A missing offset alone does
 * not show that a partition is new, because kafkajs commits none for an idle partition.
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

  /** Adopts the partition count of a member that started earlier. */
  noteCommitted(topic: string, metadata: string | null): void {
    const first = this.#topics.get(topic);
    if (first !== undefined)
      first.partitionCount = Math.min(first.partitionCount, readStartMarker(metadata) ?? first.partitionCount);
  }

  /** The metadata for an automatic commit. */
  markerOf(assigned: AssignedPartition): string | null {
    const count = assigned.fromBeginning ? undefined : this.#firstCountOf(assigned);
    return count === undefined ? null : `partitions at the group's start: ${count}`;
  }

  /** @param isCommittedOnly - whether a partition ends at its first open transaction @throws ClientError */
  async find(link: ClusterLink, assigned: AssignedPartition, isCommittedOnly: boolean): Promise<number> {
    const { name, topicId, partition, fromBeginning } = assigned;
    const key = `${topicId} ${name}`;
    const isNew = partition >= (this.#firstCountOf(assigned) ?? Number.POSITIVE_INFINITY);
    const edge = fromBeginning || isNew ? 'earliest' : 'latest';
    const found = this.#offsets.get(key) ?? (await findEdge(link, assigned, edge, isCommittedOnly));
    // The lookup of an earlier generation may have ended in the meantime.
    const offset = this.#offsets.get(key) ?? found;
    this.#offsets.set(key, offset);
    return offset;
  }

  /** All partitions of a recreated topic are new. */
  #firstCountOf({ topic, topicId }: AssignedPartition): number | undefined {
    const first = this.#topics.get(topic);
    return first && (first.id === topicId ? first.partitionCount : 0);
  }
}
