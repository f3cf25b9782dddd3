import { countWithin } from '../../records/finished-ranges.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import type { GroupMember } from './describe-groups.ts';
import { finishedRangesOf } from './finished-records.ts';
import { type CommittedOffset, fetchOffsets } from './group-offsets.ts';
import type { GroupRef } from './groups.ts';
import { type ClusterMetadata, readMetadata } from './metadata.ts';
import { listOffsets, logEnd, logStart } from './offsets.ts';
import { comparePartitions, type LedPartition, partitionName } from './partitions.ts';
import type { Errors, Results } from './results.ts';
import type { AdminTransport } from './transport.ts';

/** How far a group has read a partition. */
export interface PartitionProgress extends TopicPartition {
  /** The next record to read; for a share group, the first unfinished record. Null if none is committed. */
  readonly committedOffset: number | null;
  /** Null if the partition does not exist or its leader did not respond. */
  readonly endOffset: number | null;
  /**
   * The distance between the two offsets; for a share group, the number of unfinished records. Without a committed
   * offset, all records of the partition count. Null if unknown.
   */
  readonly lag: number | null;
  /** Present if a consumer group has finished records after its committed offset: how much of `lag` they are. */
  readonly finished?: number;
  /** Present if the committed offset is beyond the end, so that the group would skip the next records. Reset it. */
  readonly isBeyondEnd?: true;
  /** The ids of the members that it is assigned to: at most one, except in a share group. */
  readonly members: readonly string[];
}

/** Progress by group, in partition order. A group whose offsets could not all be read has only an error. */
export interface GroupProgress extends Results<string, readonly PartitionProgress[]> {
  /** The reason why a partition's lag is unknown, by partition name. */
  readonly leaderErrors: Errors<string>;
}

type Group = GroupRef & { readonly members?: readonly GroupMember[] };

/**
 * Reads the progress of groups in the topics for which they have committed offsets, or that their `members` read. An
 * empty partition is left out unless it has a committed offset or a member. The group of a job queue has no progress in it.
 */
export async function readProgress(transport: AdminTransport, groups: readonly Group[]): Promise<GroupProgress> {
  const { values: committed, errors } = await fetchOffsets(transport, groups);
  const readable = groups.filter(({ group }) => !errors.has(group));
  const read = new Map(readable.map(({ group, members }) => [group, partitionsOf(committed.get(group), members)]));
  const topics = new Set([...read.values()].flatMap((partitions) => [...topicsOf(partitions)]));
  const metadata = topics.size === 0 ? undefined : await readMetadata(transport, [...topics]);
  for (const { group, type } of readable) {
    const queue = type === 'share' ? metadata?.topics.get(group) : undefined;
    if (queue?.isQueue) for (const partition of queue.partitions) read.get(group)?.delete(partitionName(partition));
  }
  const uncommitted = new Set<LedPartition>();
  for (const partitions of read.values()) {
    for (const each of [...topicsOf(partitions)].flatMap((topic) => metadata?.topics.get(topic)?.partitions ?? [])) {
      const name = partitionName(each);
      if (!partitions.has(name)) partitions.set(name, { topic: each.topic, partition: each.partition, members: [] });
      if (partitions.get(name)?.offset === undefined) uncommitted.add(each);
    }
  }
  // An end that was read before the commits could be below them in a healthy group.
  const ends = await listOffsets(transport, metadata?.partitions ?? [], logEnd);
  const written = [...uncommitted].filter((each) => (ends.values.get(partitionName(each)) ?? 0) > 0);
  const starts = await listOffsets(transport, written, logStart);
  const values = new Map<string, readonly PartitionProgress[]>();
  for (const [group, partitions] of read) {
    const finished = countFinished(group, committed.get(group) ?? [], metadata, ends.values);
    const progress = Array.from(partitions, ([name, partition]) =>
      toProgress(partition, starts.values.get(name), ends.values.get(name), finished.get(name)),
    ).filter(({ committedOffset, members, lag }) => committedOffset !== null || members.length > 0 || lag !== 0);
    values.set(group, progress.sort(comparePartitions));
  }
  return { values, errors, leaderErrors: new Map([...ends.errors, ...starts.errors]) };
}

/** The sum over the partitions. Null if none has a committed offset, or if any part is unknown. */
export function totalLag(partitions: readonly Pick<PartitionProgress, 'committedOffset' | 'lag'>[]): number | null {
  if (partitions.every(({ committedOffset }) => committedOffset === null)) return null;
  const lags = partitions.map(({ lag }) => lag);
  return lags.reduce((sum, lag) => (sum === null || lag === null ? null : sum + lag), 0);
}

/** The flag of a sum of lags: present if any part has it. */
export function anyBeyondEnd(
  parts: readonly { readonly isBeyondEnd?: boolean }[],
): Pick<PartitionProgress, 'isBeyondEnd'> {
  return parts.some(({ isBeyondEnd }) => isBeyondEnd) ? { isBeyondEnd: true } : {};
}

type ReadPartition = TopicPartition & Partial<CommittedOffset> & { readonly members: string[] };

function topicsOf(partitions: ReadonlyMap<string, ReadPartition>): ReadonlySet<string> {
  return new Set(Array.from(partitions.values(), ({ topic }) => topic));
}

function partitionsOf(
  committed: readonly CommittedOffset[] = [],
  members: readonly GroupMember[] = [],
): Map<string, ReadPartition> {
  const read = new Map<string, ReadPartition>(committed.map((one) => [partitionName(one), { ...one, members: [] }]));
  for (const { memberId, partitions } of members) {
    for (const partition of partitions) {
      const known = read.get(partitionName(partition));
      if (known === undefined) read.set(partitionName(partition), { ...partition, members: [memberId] });
      else known.members.push(memberId);
    }
  }
  return read;
}

function countFinished(
  group: string,
  committed: readonly CommittedOffset[],
  cluster: ClusterMetadata | undefined,
  ends: ReadonlyMap<string, number>,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const each of committed) {
    const ranges = finishedRangesOf(group, each, cluster)?.ranges;
    if (ranges === undefined) continue;
    const name = partitionName(each);
    counts.set(name, countWithin(ranges, each.offset, ends.get(name) ?? Infinity));
  }
  return counts;
}

function toProgress(
  { topic, partition, offset, lag, members }: ReadPartition,
  start?: number,
  end?: number,
  finished = 0,
): PartitionProgress {
  const from = offset ?? (end === 0 ? 0 : start);
  // A topic that was created again may end before the committed offset.
  const behind = end === undefined || from === undefined ? null : Math.max(0, end - from);
  const progress = {
    topic,
    partition,
    committedOffset: offset ?? null,
    endOffset: end ?? null,
    lag: lag ?? behind,
    ...(finished > 0 && { finished }),
    members,
  };
  return offset !== undefined && end !== undefined && offset > end ? { ...progress, isBeyondEnd: true } : progress;
}
