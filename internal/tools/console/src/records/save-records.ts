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
 * @throws ConsoleError also when a partition has no leader any more, or the topic was created again: the file would
 *   look complete. In a strict export, also when more records match than the limit allows.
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
  let topicId: string | undefined;
  // One more record proves that the limit cuts the file short.
  for (let missing = strict === 'true' ? limit + 1 : limit; missing > 0; ) {
    const page = await searchRecords(cluster, decode, topic, { ...search, limit: Math.min(missing, recordsAtOnce) });
    requireAll(topic, page);
    topicId ??= page.topicId;
    if (page.topicId !== topicId) throw new ConsoleError(404, 'UNKNOWN_TOPIC_ID', `topic ${topic} was deleted`);
    const text = ends === undefined ? [format.head] : [];
    ends ??= new Map(page.partitions.map((each) => [each.partition, each.endOffset ?? 0]));
    for (const record of page.records) {
      if (record.offset >= (ends.get(record.partition) ?? 0)) continue;
      text.push(format.format(record));
      missing--;
    }
    if (strict === 'true' && missing === 0)
      throw new ConsoleError(409, 'INCOMPLETE_EXPORT', `more than ${limit} records match; raise limit`);
    yield text.join('');
    if (isOver(page, search.from, ends)) return;
    search = { ...search, from: page.next };
  }
}

function requireAll(topic: string, { partitions }: RecordPage): void {
  const lost = partitions.find(({ endOffset }) => endOffset === null);
  if (lost === undefined) return;
  throw new ConsoleError(503, 'LEADER_NOT_AVAILABLE', `partition ${lost.partition} of ${topic} has no leader`);
}

/** Records may be deleted during the export, so a page can end before the planned end offsets. */
function isOver({ next, isAtEnd }: RecordPage, from: unknown, ends: ReadonlyMap<number, number>): boolean {
  if (next.direction === 'older') return isAtEnd;
  const hasAll = Object.entries(next.positions).every(([id, position]) => position >= (ends.get(Number(id)) ?? 0));
  return hasAll || (isAtEnd && JSON.stringify(next) === JSON.stringify(from));
}
