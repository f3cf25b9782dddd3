import { commitOffsets, fetchGroupOffsets, throwIfAny, withRetries } from '@streambus/client/admin';
import type { ClusterLink } from '@streambus/client/parts';
import type { TopicOffsets } from '../types/topics.ts';
import { type AssignedPartition, partitionName } from './assigned-partition.ts';
import { findEdge } from './find-edge.ts';
import type { GroupMembership } from './group-membership.ts';

export interface OffsetToCommit {
  readonly partition: number;
  readonly offset: string | number;
  readonly metadata?: string | null;
}

/** Fetches and commits the group's offsets on behalf of one member. */
export class GroupOffsets {
  readonly #link: ClusterLink;
  readonly #membership: GroupMembership;
  /** The start offsets that this consumer chose for partitions without a committed offset. */
  readonly #startOffsets = new Map<string, number>();

  constructor(link: ClusterLink, membership: GroupMembership) {
    this.#link = link;
    this.#membership = membership;
  }

  /** Fetches the group's committed offsets into the partitions. @throws ClientError */
  async load(partitions: readonly AssignedPartition[]): Promise<void> {
    if (partitions.length === 0) return;
    const query = { group: this.#membership.identity.groupId, partitions };
    // Wait for open transactions that may still commit an offset (KIP-447).
    const committed = await withRetries(this.#link, `read the offsets of the group ${query.group}`, (transport) =>
      fetchGroupOffsets(transport, query, { requireStable: true }),
    );
    const found = new Map(committed.map(({ topic, partition, offset }) => [partitionName(topic, partition), offset]));
    for (const partition of partitions) partition.committed = found.get(partition.name);
  }

  /**
   * The start offset for a partition without a committed offset. The first result is cached, so that messages that
   * arrive in the meantime are not skipped after a rebalance.
   */
  async startOf(partition: AssignedPartition, isCommittedOnly: boolean): Promise<number> {
    const offset =
      this.#startOffsets.get(partition.name) ??
      (await findEdge(this.#link, partition, partition.fromBeginning ? 'earliest' : 'latest', isCommittedOnly));
    this.#startOffsets.set(partition.name, offset);
    return offset;
  }

  /** @throws ClientError if an offset was rejected; the others may still be committed */
  async commit(
    topics: readonly { readonly topic: string; readonly partitions: readonly OffsetToCommit[] }[],
  ): Promise<void> {
    const { groupId: group, ...member } = this.#membership.identity;
    const offsets = topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, offset, metadata }) => ({
        topic,
        partition: Number(partition),
        offset: Number(offset),
        metadata,
      })),
    );
    await withRetries(this.#link, `commit offsets of the group ${group}`, async (transport) =>
      throwIfAny(await commitOffsets(transport, { group, member }, offsets)),
    );
  }
}

/** The offsets that are processed but not committed yet. As in kafkajs, `partition` is a string, despite its type. */
export function uncommittedOffsets(partitions: Iterable<AssignedPartition>): TopicOffsets[] {
  const uncommitted = [...partitions].filter(({ isUncommitted }) => isUncommitted);
  return Array.from(
    Map.groupBy(uncommitted, ({ topic }) => topic),
    ([topic, own]) => ({
      topic,
      partitions: own.map(({ partition, position }) => ({
        partition: String(partition) as unknown as number,
        offset: String(position),
      })),
    }),
  );
}
