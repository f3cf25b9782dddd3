import { logEnd, logStart, partitionName } from '@streambus/client/admin';
import { adviseOnFilter, compileFilter } from '@streambus/filter';
import { type Clock, mapLimited } from '@streambus/runtime';
import type { z } from 'zod';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError } from '../http/console-error.ts';
import { findOffsets, findTopic } from '../operations/partitions.ts';
import { maxPartitionsRead, type RecordCursor, type RecordPage, type recordSearch } from '../schemas/records.ts';
import type { DecodeDependencies } from './decode-batches.ts';
import { maxFoundBytes, PartitionScan, type ScanOptions } from './partition-scan.ts';
import { type ReadPartition, waitForRecords } from './read-batches.ts';

type Search = z.infer<typeof recordSearch>;

/** After this time a search returns what it has, and the client continues it. */
const maxSearchMs = 100;
const readsAtOnce = 16;

/** Reads records of a topic as {@link Search} says. @throws ConsoleError */
export async function searchRecords(
  cluster: ClusterClient,
  decode: DecodeDependencies,
  topic: string,
  search: Search,
  onDeleted?: ScanOptions['onDeleted'],
): Promise<RecordPage> {
  const filter = compileFilter(search.filter, search);
  const partitions = await choosePartitions(cluster, topic, search);
  const direction = directionOf(search.from);
  const options: ScanOptions = { ...search, cluster, decode, direction, filter, onDeleted };
  const [starts, ends, positions] = await findRanges(cluster, partitions, search.from);
  const scans = partitions.flatMap((partition) => {
    const [start, end] = [starts.get(partitionName(partition)), ends.get(partitionName(partition))];
    if (start === undefined || end === undefined) return [];
    const position = Math.min(Math.max(positions(partition, start, end), start), end);
    return [new PartitionScan(partition, { start, end, position }, options)];
  });
  const page = await merge(scans, direction, search.limit, decode.clock);
  const positionsAfter = (of: (scan: PartitionScan) => number): RecordCursor['positions'] =>
    Object.fromEntries(scans.map((scan) => [scan.partition.partition, of(scan)]));
  const next = { direction, positions: positionsAfter(({ position }) => position) };
  const filterAdvice = adviseOnFilter(search.filter);
  return {
    ...page,
    ...(filterAdvice !== undefined && { filterAdvice }),
    topicId: partitions[0]?.topicId ?? '',
    next,
    newer: direction === 'newer' ? next : { direction: 'newer', positions: positionsAfter(({ range }) => range.end) },
    scanned: scans.reduce((sum, { scanned }) => sum + scanned, 0),
    partitions: partitions.map((partition) => ({
      partition: partition.partition,
      startOffset: starts.get(partitionName(partition)) ?? null,
      endOffset: ends.get(partitionName(partition)) ?? null,
    })),
  };
}

/** Like {@link searchRecords}; at the end of the log it waits for a record as long as the search allows. */
export async function awaitRecords(
  cluster: ClusterClient,
  decode: DecodeDependencies,
  topic: string,
  search: Search,
): Promise<RecordPage> {
  const page = await searchRecords(cluster, decode, topic, search);
  const isOver = page.records.length > 0 || !page.isAtEnd || page.next.direction === 'older';
  if (isOver || search.waitMs === 0) return page;
  const partitions = await choosePartitions(cluster, topic, { ...search, from: page.next });
  const awaited = partitions.flatMap((partition) => {
    const fetchOffset = page.next.positions[partition.partition];
    return fetchOffset === undefined || partition.leader < 0 ? [] : [{ partition, fetchOffset }];
  });
  await waitForRecords(cluster, awaited, search.waitMs);
  return searchRecords(cluster, decode, topic, { ...search, from: page.next });
}

/** Returns the records of all partitions in the order of their times, as far as time and memory allow. */
async function merge(
  scans: readonly PartitionScan[],
  direction: ScanOptions['direction'],
  limit: number,
  clock: Clock,
): Promise<Pick<RecordPage, 'records' | 'isAtEnd'>> {
  const startedMs = clock.monotonicMs();
  const records: RecordPage['records'] = [];
  const isBefore = (one: PartitionScan, other: PartitionScan): boolean =>
    direction === 'older' ? one.nextTimeMs > other.nextTimeMs : one.nextTimeMs < other.nextTimeMs;
  let bytes = 0;
  await mapLimited(clock, scans, readsAtOnce, (scan) => scan.advance());
  while (records.length < limit && bytes < maxFoundBytes) {
    let first: PartitionScan | undefined;
    for (const scan of scans) {
      if ((scan.hasFound || !scan.isDone) && (first === undefined || isBefore(scan, first))) first = scan;
    }
    if (first === undefined) return { records, isAtEnd: true };
    const record = first.take();
    if (record !== undefined) {
      records.push(record);
      bytes += record.size;
    } else if (clock.monotonicMs() - startedMs > maxSearchMs) break;
    else await first.advance();
  }
  return { records, isAtEnd: scans.every(({ hasFound, isDone }) => isDone && !hasFound) };
}

async function choosePartitions(
  cluster: ClusterClient,
  topic: string,
  { partitions: wanted, from }: Pick<Search, 'partitions' | 'from'>,
): Promise<readonly ReadPartition[]> {
  const { partitions, id: topicId = '' } = await findTopic(cluster, topic, 'Read');
  const ids = typeof from === 'object' && 'positions' in from ? Object.keys(from.positions).map(Number) : wanted;
  const unknown = ids?.find((id) => !partitions.some(({ partition }) => partition === id));
  if (unknown !== undefined) {
    const message = `topic ${topic} has no partition ${unknown}; allowed: 0 to ${partitions.length - 1}`;
    throw new ConsoleError(404, 'UNKNOWN_TOPIC_OR_PARTITION', message);
  }
  const chosen = ids === undefined ? partitions : partitions.filter(({ partition }) => ids.includes(partition));
  if (chosen.length > maxPartitionsRead) {
    const message = `topic ${topic} has ${chosen.length} partitions; choose at most ${maxPartitionsRead} of them`;
    throw new ConsoleError(400, 'TOO_MANY_PARTITIONS', message);
  }
  return chosen.map((partition) => ({ ...partition, topicId: topicId }));
}

function directionOf(from: Search['from']): ScanOptions['direction'] {
  if (typeof from === 'object' && 'positions' in from) return from.direction;
  return from === 'newest' ? 'older' : 'newer';
}

type Offsets = ReadonlyMap<string, number>;
type PositionOf = (partition: ReadPartition, start: number, end: number) => number;

/** Finds the ends of the logs, and where to begin. */
async function findRanges(
  cluster: ClusterClient,
  partitions: readonly ReadPartition[],
  from: Search['from'],
): Promise<readonly [starts: Offsets, ends: Offsets, positions: PositionOf]> {
  const times = typeof from === 'object' && 'timeMs' in from ? from.timeMs : undefined;
  const [starts, ends] = await Promise.all([
    findOffsets(cluster, partitions, logStart),
    findOffsets(cluster, partitions, logEnd, { committed: true }),
  ]);
  // The ends are read first, so that no record that arrives after this lookup lies before them.
  const byTime: Offsets =
    times === undefined ? new Map() : await findOffsets(cluster, partitions, times, { committed: true });
  // A partition whose lookup by time failed is shown as unavailable, not as one without newer records.
  const readable = new Map([...ends].filter(([name]) => times === undefined || byTime.has(name)));
  return [
    starts,
    readable,
    (partition, start, end) => {
      if (from === 'oldest') return start;
      if (typeof from === 'string') return end;
      if ('offset' in from) return from.offset;
      if ('positions' in from) return from.positions[partition.partition] ?? end;
      const found = byTime.get(partitionName(partition)) ?? -1;
      return found < 0 ? end : found;
    },
  ];
}
