import type { ClusterLink } from '@streambus/client/tools';
import { CliError } from '../base/errors.ts';
import type { OnWarning } from '../output/warning.ts';
import type { EndPosition, StartPosition } from './start-position.ts';

/** The offsets that a partition has. */
export interface Range {
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

/** A partition to read. */
export interface StartOffset extends Range {
  /** The first offset to read. */
  readonly from: number;
  /** The offset after the last one of a finite read. */
  readonly to: number;
}

export interface StartDependencies {
  readonly cluster: ClusterLink;
  /** A single partition, or undefined for all. */
  readonly partition: number | undefined;
  /** Default: the end of the log. */
  readonly until?: EndPosition | undefined;
  /** 1 to read committed records only. */
  readonly isolationLevel: number;
  /** Receives a message about requested records that no longer exist. */
  readonly notice: OnWarning;
  /** Called if a leader may have been replaced, so that the topic may have further records. */
  readonly onUnconfirmed?: (topic: string) => void;
  /** Finds where the last records of each partition begin. */
  readonly findLast: (topic: string, ranges: readonly Range[], records: number) => Promise<ReadonlyMap<number, number>>;
}

/**
 * Returns where to begin in each partition.
 *
 * @throws CliError for an offset above the end of every partition; ClientError
 */
export async function findStarts(
  parts: StartDependencies,
  topic: string,
  from: StartPosition,
): Promise<readonly StartOffset[]> {
  const { cluster, partition: only, isolationLevel, notice, findLast, until } = parts;
  const { edges, findPlaces } = await import('@streambus/client/tools');
  const partitions =
    only === undefined ? (cluster.view.topic(topic)?.partitions ?? []).map(({ index }) => index) : [only];
  const find = (timestamp: number): Promise<ReadonlyMap<number, number>> =>
    findPlaces(cluster, topic, partitions, {
      timestamp,
      isolationLevel,
      onUnconfirmed: () => parts.onUnconfirmed?.(topic),
    });
  const [starts, ends] = await Promise.all([find(edges.beginning), find(edges.end)]);
  const ranges = partitions.map((partition) => ({
    partition,
    start: starts.get(partition) ?? 0,
    end: ends.get(partition) ?? 0,
  }));
  if (from.kind === 'offset') checkOffset(topic, ranges, from.offset, notice);
  const later = from.kind === 'time' ? await find(Number(from.timestamp)) : undefined;
  const last = from.kind === 'last' ? await findLast(topic, ranges, Number(from.records)) : undefined;
  if (until?.kind === 'offset') requireReached('--until-offset', topic, ranges, until.offset);
  const stops = await findStops(parts, topic, partitions);
  return ranges.map((range) => ({
    ...range,
    to: Math.min(range.end, stops.get(range.partition) ?? range.end),
    from: within(range, wantedOffset(from, range, (later ?? last)?.get(range.partition))),
  }));
}

/** Finds the offsets of `until`, by partition. A partition that is read to its end has none. */
export async function findStops(
  { cluster, until }: Pick<StartDependencies, 'cluster' | 'until'>,
  topic: string,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, number>> {
  if (until === undefined) return new Map();
  if (until.kind === 'offset') return new Map(partitions.map((partition) => [partition, Number(until.offset)]));
  const { findPlaces } = await import('@streambus/client/tools');
  const found = await findPlaces(cluster, topic, partitions, { timestamp: Number(until.timestamp), isolationLevel: 0 });
  return new Map([...found].filter(([, offset]) => offset >= 0));
}

/** @param found - offset of the first record at or after the requested time, or of the last records; -1: none */
function wantedOffset(from: StartPosition, { start, end }: Range, found = -1): number {
  if (from.kind === 'beginning') return start;
  if (from.kind === 'end') return end;
  if (from.kind === 'offset') return Number(from.offset);
  return found < 0 ? end : found;
}

function within({ start, end }: Range, offset: number): number {
  return Math.max(start, Math.min(offset, end));
}

function requireReached(flag: string, topic: string, ranges: readonly Range[], offset: bigint): void {
  const furthest = Math.max(0, ...ranges.map(({ end }) => end));
  if (offset <= furthest) return;
  const where = ranges.length === 1 ? `${topic}-${ranges[0]?.partition}` : topic;
  const message = `${flag} is ${offset}, and the next record of ${where} gets offset ${furthest}; allowed: 0 to ${furthest}`;
  throw new CliError('CLI_FAILED', message);
}

function checkOffset(topic: string, ranges: readonly Range[], offset: bigint, notice: OnWarning): void {
  requireReached('--offset', topic, ranges, offset);
  for (const { partition, start } of ranges) {
    if (offset < start)
      notice(`${topic}-${partition} begins at offset ${start}: earlier records were deleted`, 'SB_RECORDS_GONE');
  }
}
