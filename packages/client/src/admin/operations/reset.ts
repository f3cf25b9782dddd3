import { errorCodes } from '@streambus/kafka';
import { hasFinishedRanges } from '../../records/finished-ranges.ts';
import type { TopicPartition } from '../../records/topic-partition.ts';
import { ClientError, invalid } from '../../support/errors/client-error.ts';
import { protocolError } from '../../support/errors/protocol-error.ts';
import { type CountRecords, findOffsetAfter, RecordCounter } from './count-records.ts';
import { type FinishedPlan, finishedRangesOf, planFinished, type ResetEffect } from './finished-records.ts';
import { type CommittedOffset, fetchGroupOffsets, fetchOffsets, type OffsetToCommit } from './group-offsets.ts';
import type { GroupRef } from './groups.ts';
import { findLastOffset, timestampAt } from './last-records.ts';
import { readMetadata } from './metadata.ts';
import { listOffsets, logEnd, logStart } from './offsets.ts';
import { type LedPartition, partitionName } from './partitions.ts';
import type { PartitionProgress } from './progress.ts';
import { inBatches, indexBy, kafkaErrorOf, type Results } from './results.ts';
import type { AdminTransport } from './transport.ts';

/** A position in each of several partitions. */
export type OffsetTarget =
  | { readonly kind: 'beginning' | 'end' }
  | { readonly kind: 'offset'; readonly offset: number | bigint }
  | { readonly kind: 'time'; readonly timestamp: number | bigint }
  /** Before the last committed records. */
  | { readonly kind: 'last'; readonly records: number | bigint }
  /** Relative to the current position, in offsets. Negative numbers go back. */
  | { readonly kind: 'byRecords'; readonly records: number }
  /** Relative to the timestamp of the record at the current position, or to now if there is none. */
  | { readonly kind: 'byTime'; readonly ms: number; readonly nowMs: number }
  /** Offsets by partition name. `source` names their origin in error messages. */
  | { readonly kind: 'listed'; readonly offsets: ReadonlyMap<string, number>; readonly source?: string };

/** A partition with its log start and end offsets. */
export interface PartitionRange extends LedPartition {
  readonly start: number;
  readonly end: number;
  /** The current position, for relative targets. */
  readonly from?: number | null;
}

export interface PlannedOffset extends TopicPartition {
  /** The current position; null if none is committed. */
  readonly from: number | null;
  readonly to: number;
  /** Set if the group is already at `to`, but an open transaction may commit another offset, which the reset overrides. */
  readonly isPending?: true;
  /** Present if the two offsets do not tell the effect: records after `from` are finished, or a preview found gaps. */
  readonly effect?: ResetEffect;
  /** Set if the records were too many to count, or unreadable. The effect then counts offsets, which can have gaps. */
  readonly isUpperBound?: true;
  /** Set if an unknown number of finished records after `from` may be processed again, as in a share group. */
  readonly mayRepeat?: true;
}

export interface ResetPlan {
  readonly partitions: readonly PlannedOffset[];
  /** The offsets to commit. */
  readonly changes: readonly OffsetToCommit[];
  /**
   * The names of the partitions in which the group keeps its position, and may have finished later records. They are
   * among the changes, because those records are only delivered again if the offset is set.
   */
  readonly restarted: ReadonlySet<string>;
}

/**
 * Finds the new offsets of a group. Changes nothing.
 *
 * @param progress - the current progress of the group
 * @param keepFinished - whether the finished records after the new offsets stay finished
 * @param isPreview - whether records are counted also in partitions without finished ones
 * @throws ClientError as {@link planFinished}, {@link findRanges} and {@link resolveTarget}
 */
export async function planReset(
  transport: AdminTransport,
  group: GroupRef,
  progress: readonly PartitionProgress[],
  selected: readonly LedPartition[],
  target: OffsetTarget,
  keepFinished = false,
  isPreview = true,
): Promise<ResetPlan> {
  await refuseQueue(transport, group, selected);
  const isShare = group.type === 'share';
  if (isShare && keepFinished)
    throw invalid(
      `${group.group} is a share group, whose reset cannot keep finished records; let a worker reject the record instead`,
    );
  const current = indexBy(progress, partitionName);
  const commits = progress.length === 0 ? [] : await fetchGroupOffsets(transport, group);
  const latest = indexBy(commits, partitionName);
  const withRanges = new Set(commits.filter(({ metadata }) => hasFinishedRanges(metadata)).map(({ topic }) => topic));
  const cluster = withRanges.size === 0 ? undefined : await readMetadata(transport, [...withRanges]);
  const ranges = (await findRanges(transport, selected)).map((range) => {
    const name = partitionName(range);
    return { ...range, name, from: positionOf(latest.get(name), current.get(name)) };
  });
  const resolved = await resolveTarget(
    transport,
    ranges,
    keepFinished ? await skipGaps(transport, ranges, target) : target,
  );
  const unmoved = resolved.filter(({ from, to }) => from === to);
  const stable = await fetchStable(transport, group, unmoved);
  const counter = new RecordCounter(transport);
  const planned = await mapFetching(resolved, async (move) => {
    const { name, topic, partition, from, to, end } = move;
    const committed = latest.get(name);
    const finishedEnd = committed && finishedRangesOf(group.group, committed, cluster)?.ranges.at(-1)?.to;
    const isCounted = from !== null && (isPreview || finishedEnd !== undefined);
    const count = isCounted
      ? await counter.read(move, {
          from: Math.max(move.start, Math.min(from, to)),
          to: Math.min(end, Math.max(from, to, finishedEnd ?? 0)),
        })
      : undefined;
    const { metadata, ...finished }: FinishedPlan =
      committed === undefined
        ? {}
        : isShare
          ? planShare(committed, move)
          : planFinished(group.group, committed, cluster, move, keepFinished, count);
    const isPending = !isShare && from === to && stable.get(name)?.offset !== to;
    const isAhead = isShare ? to < end : hasFinishedRanges(committed?.metadata ?? null);
    const isRestarted = from === to && isAhead && !keepFinished;
    const isChanged = from !== to || committed?.offset !== to || isRestarted || isPending;
    const shown: PlannedOffset = {
      topic,
      partition,
      from,
      to,
      ...(isPending && { isPending }),
      ...(isCounted && describeMove(from, to, count)),
      ...finished,
    };
    return { name, shown, isRestarted, changes: isChanged ? [{ topic, partition, offset: to, metadata }] : [] };
  });
  return {
    partitions: planned.map(({ shown }) => shown),
    changes: planned.flatMap(({ changes }) => changes),
    restarted: new Set(planned.filter(({ isRestarted }) => isRestarted).map(({ name }) => name)),
  };
}

/** The position before a stuck record may be a transaction marker, so a move by one offset would not skip the record. */
async function skipGaps(
  transport: AdminTransport,
  ranges: readonly PartitionRange[],
  target: OffsetTarget,
): Promise<OffsetTarget> {
  if (target.kind !== 'byRecords' || target.records <= 0) return target;
  const offsets = await mapFetching(ranges, async (range) => {
    const from = requirePosition(range);
    // A stuck record that has expired must not be replaced by the next one.
    const to =
      from < range.start
        ? from + target.records
        : await findOffsetAfter(transport, range, { from, to: range.end }, target.records);
    return [partitionName(range), Math.min(to, range.end)] as const;
  });
  return { kind: 'listed', offsets: new Map(offsets) };
}

function describeMove(
  from: number,
  to: number,
  count: CountRecords | undefined,
): Pick<PlannedOffset, 'effect' | 'isUpperBound'> {
  if (count === undefined) return { isUpperBound: true };
  const effect = { skipped: count(from, to), repeated: count(to, from), kept: 0 };
  return effect.skipped - effect.repeated === to - from ? {} : { effect };
}

/** The lag of a share group shows whether records after its start offset are finished, but not which ones. */
function planShare(
  { lag, offset }: CommittedOffset,
  { to, end }: { readonly to: number; readonly end: number },
): FinishedPlan {
  const hasFinished = lag === undefined || (lag > 0 && lag < end - offset);
  return hasFinished && to < end ? { mayRepeat: true } : {};
}

/** The offsets that the coordinator confirms as stable (KIP-447), by the names of their partitions. */
async function fetchStable(
  transport: AdminTransport,
  group: GroupRef,
  partitions: readonly TopicPartition[],
): Promise<ReadonlyMap<string, CommittedOffset>> {
  if (group.type === 'share' || partitions.length === 0) return new Map();
  const { values, errors } = await fetchOffsets(transport, [{ ...group, partitions }], { requireStable: true });
  const error = errors.get(group.group);
  if (error !== undefined && kafkaErrorOf(error) !== 'UNSTABLE_OFFSET_COMMIT') throw error;
  return indexBy(values.get(group.group) ?? [], partitionName);
}

/**
 * The position of a group in a partition.
 *
 * The start offset of a share group only moves with its next change, so it stays behind after the last records. The
 * lag does not say which records are unfinished, so only a lag of 0 proves a later position. It is taken from `latest`,
 * because `progress` has read it before the end offsets, and records may have arrived in between.
 */
function positionOf(latest: CommittedOffset | undefined, progress: PartitionProgress | undefined): number | null {
  if (latest === undefined) return null;
  return latest.lag === 0 ? (progress?.endOffset ?? latest.offset) : latest.offset;
}

/** @throws ClientError `LEADER_NOT_AVAILABLE` if a leader does not respond, or the broker's final error */
export async function findRanges(
  transport: AdminTransport,
  partitions: readonly LedPartition[],
): Promise<readonly PartitionRange[]> {
  const [starts, ends] = await Promise.all([
    listOffsets(transport, partitions, logStart),
    listOffsets(transport, partitions, logEnd),
  ]);
  return partitions.map((each) => {
    const range = { ...each, start: offsetOf(starts, each), end: offsetOf(ends, each) };
    if (range.start >= 0 && range.end >= 0) return range;
    // As a target, -1 would delete all records, or remove the committed offset.
    throw protocolError(`cannot list offsets: ${partitionName(each)}`, errorCodes.OFFSET_NOT_AVAILABLE);
  });
}

/**
 * Finds the offset of a target in each partition, between its two ends. An absolute offset beyond the end is refused,
 * because moving to the end instead would skip or delete records that the user has not named.
 *
 * @throws ClientError `OFFSET_OUT_OF_RANGE`; `CLIENT_INVALID` for a relative target without a position; or as
 * {@link findRanges}
 */
export async function resolveTarget<Range extends PartitionRange>(
  transport: AdminTransport,
  ranges: readonly Range[],
  target: OffsetTarget,
): Promise<readonly (Range & { readonly to: number })[]> {
  const wantedOf = await lookUp(transport, ranges, target);
  return ranges.map((range) => {
    const { start, end } = range;
    const wanted = wantedOf(range);
    if (wanted > end && (target.kind === 'offset' || target.kind === 'listed')) {
      const where = target.kind === 'listed' && target.source !== undefined ? ` in ${target.source}` : '';
      const message = `offset ${wanted}${where} is beyond the end of ${partitionName(range)}; allowed: ${start} to ${end}`;
      throw new ClientError('CLIENT_INVALID', message, { kafkaCode: errorCodes.OFFSET_OUT_OF_RANGE });
    }
    return { ...range, to: Math.min(Math.max(wanted, start), end) };
  });
}

async function lookUp(
  transport: AdminTransport,
  ranges: readonly PartitionRange[],
  target: OffsetTarget,
): Promise<(range: PartitionRange) => number> {
  const atTime = async (timeOf: (range: PartitionRange) => number) => {
    const found = await listOffsets(transport, ranges, (range) => Math.max(0, timeOf(range)));
    return (range: PartitionRange) => (offsetOf(found, range) < 0 ? range.end : offsetOf(found, range));
  };
  switch (target.kind) {
    case 'beginning':
      return ({ start }) => start;
    case 'end':
      return ({ end }) => end;
    case 'offset':
      return () => Number(target.offset);
    case 'listed':
      return (range) => valueFor(target.offsets, range);
    case 'byRecords':
      return (range) => requirePosition(range) + target.records;
    case 'time':
      return atTime(() => Number(target.timestamp));
    case 'last':
      return fetchEach(ranges, (range) => findLastOffset(transport, range, Number(target.records)));
    case 'byTime': {
      if (target.ms === 0) return requirePosition;
      const timeOf = await fetchEach(ranges, async (range) => {
        const offset = Math.max(requirePosition(range), range.start);
        const timestamp = offset < range.end ? await timestampAt(transport, range, offset) : undefined;
        return Math.min(timestamp ?? target.nowMs, target.nowMs);
      });
      const foundIn = await atTime((range) => timeOf(range) + target.ms);
      // Timestamps need not be in offset order, so the lookup alone could move a group in the opposite direction.
      return (range) => (target.ms > 0 ? Math.max : Math.min)(foundIn(range), requirePosition(range));
    }
  }
}

const fetchesInFlight = 16;

async function mapFetching<Item, Result>(
  items: readonly Item[],
  fetch: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const some of inBatches(items, fetchesInFlight)) results.push(...(await Promise.all(some.map(fetch))));
  return results;
}

async function fetchEach(ranges: readonly PartitionRange[], fetch: (range: PartitionRange) => Promise<number>) {
  const values = new Map(
    await mapFetching(ranges, async (range) => [partitionName(range), await fetch(range)] as const),
  );
  return (range: PartitionRange) => valueFor(values, range);
}

function valueFor(values: ReadonlyMap<string, number>, partition: TopicPartition): number {
  const value = values.get(partitionName(partition));
  if (value === undefined) throw new RangeError(`there is no value for ${partitionName(partition)}`);
  return value;
}

function offsetOf({ values, errors }: Results<string, number>, partition: TopicPartition): number {
  const name = partitionName(partition);
  const cause = errors.get(name);
  if (cause === undefined) return valueFor(values, partition);
  if (cause instanceof ClientError && cause.kafkaError === 'KAFKA_STORAGE_ERROR')
    throw protocolError(
      name,
      errorCodes.KAFKA_STORAGE_ERROR,
      'the leader cannot read its disk or the remote storage; see its log',
    );
  // A broker that responds with an error is not unreachable.
  if (cause instanceof ClientError && (!cause.retriable || cause.kafkaError !== undefined)) throw cause;
  const options = { cause, kafkaCode: errorCodes.LEADER_NOT_AVAILABLE, retriable: true };
  throw new ClientError('CLIENT_UNREACHABLE', `the leader of ${name} does not respond`, options);
}

function requirePosition(range: PartitionRange): number {
  if (typeof range.from === 'number') return range.from;
  const message = `the group has no committed offset in ${partitionName(range)}, so a relative reset has no starting point`;
  throw new ClientError('CLIENT_INVALID', message);
}

/** The broker refuses such a reset too, but only after a preview has shown offsets. */
async function refuseQueue(
  transport: AdminTransport,
  { group, type }: GroupRef,
  selected: readonly LedPartition[],
): Promise<void> {
  if (type !== 'share' || (selected.length > 0 && !selected.some(({ topic }) => topic === group))) return;
  if ((await readMetadata(transport, [group])).topics.get(group)?.isQueue)
    throw invalid(`${group} is a job queue, whose group has no offsets; retry or remove its jobs instead`);
}
