import {
  type AdminTransport,
  commitOffsets,
  fetchGroupOffsets,
  throwIfAny,
  withRetries,
} from '@streambus/client/admin';
import {
  ClientError,
  type ClusterLink,
  isOutdated,
  Outage,
  partitionName,
  protocolError,
} from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import { convertError } from '../errors/convert-error.ts';
import type { ConsumerRunConfig } from '../types/consumer.ts';
import { consumerEvents } from '../types/event-names.ts';
import type { TopicOffsets } from '../types/topics.ts';
import type { AssignedPartition } from './assigned-partition.ts';
import type { GroupMembership, MembershipDependencies } from './group-membership.ts';
import type { StartOffsets } from './start-offsets.ts';

export interface OffsetToCommit {
  readonly partition: number;
  readonly offset: string | number;
  readonly metadata?: string | null;
}

export type TopicCommits = readonly { readonly topic: string; readonly partitions: readonly OffsetToCommit[] }[];

type OffsetsDependencies = MembershipDependencies & {
  readonly config: ConsumerRunConfig;
  readonly starts: StartOffsets;
};

/** How long commits may keep failing before a stopping consumer gives up. It covers a coordinator failover. */
const stopGraceMs = 5000;

/** Fetches and commits the group's offsets on behalf of one member. */
export class GroupOffsets {
  readonly #parts: OffsetsDependencies;
  readonly #link: ClusterLink;
  readonly #membership: GroupMembership;
  readonly #stopping: AbortSignal;
  /** Heartbeats that succeed would hide commits that keep failing. */
  readonly #outage: Outage;
  /** On the monotonic clock; undefined while commits reach the coordinator. */
  #failingSinceMs: number | undefined;
  #committedMs: number;

  constructor(parts: OffsetsDependencies, membership: GroupMembership, stopping: AbortSignal) {
    this.#parts = parts;
    this.#link = parts.link;
    this.#outage = new Outage(parts.link.ports, 'commit offsets');
    this.#committedMs = parts.link.ports.clock.monotonicMs();
    this.#membership = membership;
    this.#stopping = stopping;
  }

  /** Fetches the group's committed offsets into the partitions. @throws ClientError */
  async load(partitions: readonly AssignedPartition[]): Promise<void> {
    if (partitions.length === 0) return;
    // Wait for open transactions that may still commit an offset (KIP-447).
    const found = await this.#fetch(partitions, true);
    for (const partition of partitions) partition.committed = found.get(partition.name);
    const unknown = partitions.filter(({ committed, fromBeginning }) => committed === undefined && !fromBeginning);
    const siblings = [...new Set(unknown.map(({ topic }) => topic))].flatMap((topic) =>
      this.#link.view.partitionsOf(topic),
    );
    // Their metadata tells whether the partitions without an offset were added after the group's start.
    if (siblings.length > 0) await this.#fetch(siblings, false);
  }

  /** @returns the committed offsets by partition name */
  async #fetch(
    partitions: readonly { readonly topic: string; readonly partition: number }[],
    requireStable: boolean,
  ): Promise<Map<string, number>> {
    const query = { group: this.#membership.identity.groupId, partitions };
    const committed = await withRetries(this.#link, `read the offsets of the group ${query.group}`, (transport) =>
      fetchGroupOffsets(transport, query, { requireStable }),
    );
    for (const { topic, metadata } of committed) this.#parts.starts.noteCommitted(topic, metadata);
    return new Map(committed.map((one) => [partitionName(one), one.offset]));
  }

  /** Commits start offsets. Nothing was processed, so there is no `COMMIT_OFFSETS` event. @throws ClientError */
  async commitStarts(partitions: readonly AssignedPartition[]): Promise<void> {
    const topics = uncommittedOffsets(partitions);
    if (topics.length === 0) return;
    await this.#send(partitions, topics, true);
    this.note(partitions, topics);
  }

  /** Whether `autoCommitInterval` or `autoCommitThreshold` calls for a commit in the middle of a batch. */
  isDue(partitions: Iterable<AssignedPartition>): boolean {
    const { autoCommitInterval, autoCommitThreshold } = this.#parts.config;
    if (
      typeof autoCommitInterval === 'number' &&
      this.#link.ports.clock.monotonicMs() - this.#committedMs >= autoCommitInterval
    )
      return true;
    if (typeof autoCommitThreshold !== 'number') return false;
    const processed = [...partitions].reduce(
      (sum, { position, committed = 0 }) => sum + Math.max(0, (position ?? 0) - committed),
      0,
    );
    return processed >= autoCommitThreshold;
  }

  /** @param requested - default: the offsets that are processed but not committed @throws ClientError */
  async commit(partitions: readonly AssignedPartition[], requested?: TopicCommits): Promise<void> {
    const topics = requested ?? uncommittedOffsets(partitions);
    if (topics.length > 0) {
      const positions = new Map(partitions.map((one) => [one, one.position]));
      const deleted = await this.#send(partitions, topics, requested === undefined);
      if (requested !== undefined && deleted.size > 0) {
        const what = `cannot commit offsets of ${[...deleted].join(', ')}, which was deleted after it was read`;
        throw protocolError(what, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
      }
      // Offsets of a deleted topic are noted too, so that they are not tried again.
      for (const own of this.note(partitions, topics))
        own.manuallyCommittedAt = requested === undefined ? undefined : positions.get(own);
      const committed = topics.filter(({ topic }) => !deleted.has(topic));
      const { groupId, memberId, generation: groupGenerationId } = this.#membership.identity;
      const payload = { groupId, memberId, groupGenerationId, topics: committed };
      if (committed.length > 0) this.#parts.emitter.emit(consumerEvents.COMMIT_OFFSETS, payload);
    }
    this.#committedMs = this.#link.ports.clock.monotonicMs();
  }

  /** @returns the assigned partitions among the committed ones */
  note(partitions: readonly AssignedPartition[], topics: TopicCommits): readonly AssignedPartition[] {
    const noted: AssignedPartition[] = [];
    for (const { topic, partitions: commits } of topics) {
      for (const { partition, offset } of commits) {
        const own = partitions.find((one) => one.topic === topic && one.partition === Number(partition));
        if (own === undefined) continue;
        own.committed = Number(offset);
        noted.push(own);
      }
    }
    return noted;
  }

  /**
   * @returns the topics whose offsets were not committed, because they were deleted after they were read
   * @throws ClientError if an offset was rejected; the others may still be committed
   */
  async #send(
    assigned: readonly AssignedPartition[],
    topics: TopicCommits,
    isAutomatic: boolean,
  ): Promise<ReadonlySet<string>> {
    const { groupId: group, ...member } = this.#membership.identity;
    const byName = new Map(assigned.map((one) => [one.name, one]));
    const offsets = topics.flatMap(({ topic, partitions }) =>
      partitions.map(({ partition, offset, metadata }) => {
        const place = { topic, partition: Number(partition) };
        const own = byName.get(partitionName(place));
        const stored = isAutomatic && own !== undefined ? this.#parts.starts.markerOf(own) : metadata;
        return { ...place, offset: Number(offset), metadata: stored, topicId: own?.topicId };
      }),
    );
    return this.#retryCommit(`commit offsets of the group ${group}`, async (transport) => {
      const deleted = new Set(offsets.filter(({ topic, topicId }) => isOutdated(this.#link.view, topic, topicId)));
      const current = offsets.filter((offset) => !deleted.has(offset));
      const refused = new Map(current.length > 0 ? await commitOffsets(transport, { group, member }, current) : []);
      for (const [offset, { kafkaError }] of refused) {
        if (kafkaError === undefined || errorCodes[kafkaError] !== errorCodes.UNKNOWN_TOPIC_ID) continue;
        // A coordinator that has not learned of a new topic yet responds in the same way.
        await this.#link.refresh();
        const { topic, topicId } = offset;
        const isGone = this.#link.view.errorOf(topic) === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
        if (!isGone && !isOutdated(this.#link.view, topic, topicId)) break;
        deleted.add(offset);
        refused.delete(offset);
      }
      throwIfAny(refused);
      return new Set(Array.from(deleted, ({ topic }) => topic));
    });
  }

  /** `stop` waits for commits, so it must not depend on the deadline of requests, which `retry` can make endless. */
  #retryCommit<T>(what: string, attempt: (transport: AdminTransport) => Promise<T>): Promise<T> {
    const { ports, settings } = this.#link;
    return withRetries(this.#link, what, async (transport) => {
      try {
        const result = await attempt(transport);
        this.#failingSinceMs = undefined;
        this.#membership.onContact();
        this.#outage.note(undefined);
        return result;
      } catch (thrown) {
        const nowMs = ports.clock.monotonicMs();
        const isRetriable = thrown instanceof ClientError && thrown.retriable;
        // A member that has lost its partitions sends no heartbeats while it waits for its last commit.
        if (isRetriable) this.#membership.onContact(thrown);
        if (isRetriable) this.#outage.note(thrown);
        else this.#outage.end();
        this.#failingSinceMs = isRetriable ? (this.#failingSinceMs ?? nowMs) : undefined;
        const failingMs = nowMs - (this.#failingSinceMs ?? nowMs);
        const isOver = this.#stopping.aborted && failingMs >= Math.min(stopGraceMs, settings.requestTimeoutMs);
        // Only a ClientError is retried.
        throw isOver ? convertError(thrown) : thrown;
      }
    });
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
