import { logEnd, logStart, partitionName } from '@streambus/client/admin';
import type { z } from 'zod';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { ConsoleError } from '../http/console-error.ts';
import { findOffsets, findTopic } from '../operations/partitions.ts';
import { type RecordPage, recordSearch, type savedRecords } from '../schemas/records.ts';
import type { DecodeDependencies } from './decode-batches.ts';
import type { RecordFormat } from './record-files.ts';
import { searchRecords } from './search-records.ts';

type Saved = z.infer<typeof savedRecords>;

const recordsAtOnce = 5000;

/**
 * Says why a file may lack matching records. That must be known before its first byte, so offsets stand for records.
 *
 * @throws ConsoleError for an open transaction, if the export is strict
 */
export async function findOmissions(cluster: ClusterClient, topic: string, saved: Saved): Promise<readonly string[]> {
  const { partitions: all } = await findTopic(cluster, topic, 'Read');
  const partitions = all.filter(({ partition }) => partition === (saved.partition ?? partition));
  // In this order, records that arrive in between do not look like those of a transaction.
  const written = await findOffsets(cluster, partitions, logEnd);
  const stable = await findOffsets(cluster, partitions, logEnd, { committed: true });
  const starts = await findOffsets(cluster, partitions, logStart);
  const names = partitions.map(partitionName);
  const held = names.find((name) => (stable.get(name) ?? Number.POSITIVE_INFINITY) < (written.get(name) ?? 0));
  const ofTransaction = held && `an open transaction hides the records of ${held} from offset ${stable.get(held)} on`;
  if (saved.strict === 'true') {
    if (ofTransaction) throw new ConsoleError(409, 'INCOMPLETE_EXPORT', ofTransaction);
    return [];
  }
  const countOf = (name: string): number =>
    (stable.get(name) ?? 0) - Math.max(starts.get(name) ?? 0, saved.offset ?? 0);
  const offsets = names.reduce((sum, name) => sum + Math.max(0, countOf(name)), 0);
  const ofLimit = offsets > saved.limit && `the file ends after ${saved.limit} records, and up to ${offsets} match`;
  return [ofTransaction, ofLimit].filter((text) => typeof text === 'string');
}

/**
 * Yields the content of a file with all matching records, up to the end offsets at the start of the export. Each part
 * takes 0.1 s to find, and may be empty.
 *
 * @throws ConsoleError also when a partition has no leader any more, the topic was created again, or deleted records
 *   leave a gap: the file would look complete. In a strict export, also when more records match than the limit allows,
 *   or the oldest ones are deleted before they are read.
 */
export async function* saveRecords(
  cluster: ClusterClient,
  decode: DecodeDependencies,
  topic: string,
  { partition, from, offset, timeMs, filter, timeZone, limit, strict }: Saved,
  format: RecordFormat,
): AsyncGenerator<string, void> {
  const start = offset !== undefined ? { offset } : timeMs !== undefined ? { timeMs } : from;
  const partitions = partition === undefined ? undefined : [partition];
  let search = {
    ...recordSearch.parse({ partitions, from: start, filter, timeZone }),
    previewBytes: Number.POSITIVE_INFINITY,
  };
  let ends: ReadonlyMap<number, number> | undefined;
  let first: RecordPage | undefined;
  const begun = new Set<number>();
  // One more record proves that the limit cuts the file short.
  for (let missing = strict === 'true' ? limit + 1 : limit; missing > 0;) {
    const deleted = new Map<number, number>();
    const part = { ...search, limit: Math.min(missing, recordsAtOnce) };
    const page = await searchRecords(cluster, decode, topic, part, (id, at) => deleted.set(id, at));
    requireAll(topic, page);
    first ??= page;
    if (page.topicId !== first.topicId) throw new ConsoleError(404, 'UNKNOWN_TOPIC_ID', `topic ${topic} was deleted`);
    const text = ends === undefined ? [format.head] : [];
    ends ??= new Map(page.partitions.map((each) => [each.partition, each.endOffset ?? 0]));
    const isLast = isOver(page, search.from, ends);
    // A file that lacks only the oldest records of a partition is like one that was begun later.
    const isGap = (id: number): boolean => page.next.direction === 'newer' && begun.has(id);
    const matters = (id: number): boolean => strict === 'true' || isGap(id);
    requireUndeleted(topic, findPassed(first, search.from, page), ends, matters);
    for (const record of page.records) {
      if (record.offset >= (ends.get(record.partition) ?? 0)) continue;
      text.push(format.format(record));
      begun.add(record.partition);
      missing--;
    }
    const isCutShort = isLast && page.next.direction === 'newer';
    requireUndeleted(topic, [...deleted], ends, (id) => isCutShort || matters(id));
    if (strict === 'true' && missing === 0)
      throw new ConsoleError(409, 'INCOMPLETE_EXPORT', `more than ${limit} records match; raise limit`);
    yield text.join('');
    if (isLast) return;
    search = { ...search, from: page.next };
  }
}

/** Finds the partitions whose log start has passed unread records since the previous page, with the first such offset. */
function findPassed(
  first: RecordPage,
  from: z.infer<typeof recordSearch>['from'],
  page: RecordPage,
): readonly (readonly [partition: number, offset: number])[] {
  if (typeof from !== 'object' || !('positions' in from)) return [];
  const firstStarts = new Map(first.partitions.map(({ partition, startOffset }) => [partition, startOffset ?? 0]));
  return page.partitions.flatMap(({ partition, startOffset }) => {
    const position = from.positions[partition] ?? 0;
    const [unreadFrom, unreadTo] =
      from.direction === 'newer' ? [position, Number.POSITIVE_INFINITY] : [firstStarts.get(partition) ?? 0, position];
    return unreadFrom < Math.min(unreadTo, startOffset ?? 0) ? [[partition, unreadFrom] as const] : [];
  });
}

function requireUndeleted(
  topic: string,
  deleted: readonly (readonly [partition: number, offset: number])[],
  ends: ReadonlyMap<number, number>,
  matters: (partition: number) => boolean,
): void {
  const found = deleted.find(([partition, offset]) => offset < (ends.get(partition) ?? 0) && matters(partition));
  if (found === undefined) return;
  const message = `the records of ${topic}-${found[0]} at offset ${found[1]} were deleted before they were read`;
  throw new ConsoleError(409, 'INCOMPLETE_EXPORT', message);
}

function requireAll(topic: string, { partitions }: RecordPage): void {
  const lost = partitions.find(({ endOffset }) => endOffset === null);
  if (lost === undefined) return;
  throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `partition ${lost.partition} of ${topic} has no leader`);
}

/** The last offsets may have no records, so a page can end before the planned end offsets. */
function isOver({ next, isAtEnd }: RecordPage, from: unknown, ends: ReadonlyMap<number, number>): boolean {
  if (next.direction === 'older') return isAtEnd;
  const hasAll = Object.entries(next.positions).every(([id, position]) => position >= (ends.get(Number(id)) ?? 0));
  return hasAll || (isAtEnd && JSON.stringify(next) === JSON.stringify(from));
}
