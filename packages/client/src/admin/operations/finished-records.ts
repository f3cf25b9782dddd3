import {
  decodeFinishedRanges,
  encodeFinishedRanges,
  epochsFrom,
  type FinishedRanges,
  hasFinishedRanges,
  maxMetadataBytes,
  mergeRanges,
  type OffsetRange,
} from '../../records/finished-ranges.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { invalid } from '../../support/errors/client-error.ts';
import { type CountRecords, countOffsets } from './count-records.ts';
import type { CommittedOffset } from './group-offsets.ts';
import type { ClusterMetadata } from './metadata.ts';
import { partitionName } from './partitions.ts';

/** What a reset does to the committed records of a partition. */
export interface ResetEffect {
  /** The unfinished records before the new offset. */
  readonly skipped: number;
  /** The finished records that will be processed again. */
  readonly repeated: number;
  /** The records from the new offset on that stay finished. */
  readonly kept: number;
}

/** @returns undefined unless the commit has ranges that are valid for its topic as it is now */
export function finishedRangesOf(
  group: string,
  committed: CommittedOffset,
  cluster: ClusterMetadata | undefined,
): FinishedRanges | undefined {
  const { topic, partition, offset, leaderEpoch, metadata } = committed;
  const finished = decodeFinishedRanges(metadata, { group, partition, offset, leaderEpoch });
  return finished?.topicId === cluster?.topics.get(topic)?.id ? finished : undefined;
}

interface Move extends TopicPartition {
  readonly to: number;
  readonly end: number;
}

/** What becomes of the records that a group has finished after its offset. Empty if there are none. */
export interface FinishedPlan {
  readonly effect?: ResetEffect;
  readonly mayRepeat?: true;
  /** The ranges to commit with the new offset, and without a leader epoch. */
  readonly metadata?: string | null;
}

/**
 * Plans the finished ranges of a consumer group in one partition. The offset never advances over a range, because only a
 * consumer can check that the log still has the same records there.
 *
 * @throws ClientError `CLIENT_INVALID` if `keepFinished` is not possible
 */
export function planFinished(
  group: string,
  committed: CommittedOffset,
  cluster: ClusterMetadata | undefined,
  move: Move,
  keepFinished: boolean,
  count: CountRecords = countOffsets,
): FinishedPlan {
  const { partition, to, end } = move;
  const from = committed.offset;
  const what = `cannot keep the finished records of ${partitionName(move)}`;
  if (keepFinished && to < from) throw invalid(`${what}: the group would go back from offset ${from} to ${to}`);
  if (!hasFinishedRanges(committed.metadata)) return {};
  const finished = finishedRangesOf(group, committed, cluster);
  if (finished === undefined) {
    if (to === end) return {};
    if (keepFinished)
      throw invalid(`${what}: their list was copied from another topic or commit, or has an unknown format`);
    return { mayRepeat: true };
  }
  const commit = { group, partition, offset: to, leaderEpoch: -1 };
  const rest = { ...finished, ranges: mergeRanges(finished.ranges, to), epochs: epochsFrom(finished.epochs, to) };
  const metadata = keepFinished ? encodeFinishedRanges(rest, commit, maxMetadataBytes) : null;
  const countWithin = (ranges: readonly OffsetRange[], first: number, limit: number): number =>
    ranges.reduce((sum, range) => sum + count(Math.max(range.from, first), Math.min(range.to, limit)), 0);
  // The encoding leaves out ranges that do not fit.
  const kept = countWithin(decodeFinishedRanges(metadata, commit)?.ranges ?? [], to, end);
  const skipped = count(from, to) - countWithin(finished.ranges, from, to);
  const repeated = count(to, Math.min(from, end)) + countWithin(finished.ranges, to, end) - kept;
  return { effect: { skipped, repeated, kept }, metadata };
}
