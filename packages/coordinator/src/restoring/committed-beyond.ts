import type { OffsetsLogBatch, OffsetsRecord, StoredOffsetsRecord } from '../api/offsets-log.ts';
import { type OffsetEntry, type OffsetKey, offsetRecord } from '../records/offset-records.ts';
import { decodeRecord } from '../records/stored-record.ts';
import type { Correction } from './correction.ts';

/**
 * Finds committed offsets beyond the end of their partition, which happens when it is restored with fewer records.
 * Their groups would skip the next records.
 *
 * @param batches - the whole log
 * @param endOf - the end of a partition; undefined if there is none
 * @returns records to append to the log, which commit the ends instead
 * @throws CoordinatorError `COORDINATOR_RECORD_INVALID`
 */
export async function committedBeyond(
  batches: AsyncIterable<OffsetsLogBatch>,
  endOf: (topic: string, partition: number) => number | undefined,
): Promise<readonly OffsetsRecord[]> {
  const corrections = await correctOffsets(batches, endOf, Number.POSITIVE_INFINITY);
  return corrections.filter(({ producerId }) => producerId === undefined).map(({ record }) => record);
}

interface Commit {
  readonly key: OffsetKey;
  /** Null deletes the offset. */
  readonly entry: OffsetEntry | null;
  readonly position: number;
  /** Set while its transaction is open. */
  readonly producerId?: number | undefined;
}

/**
 * Like {@link committedBeyond}, and also for open transactions. Their offsets are corrected within the transaction,
 * because it may still commit or abort.
 *
 * @param untilPosition - records from this offset of the log on are newer than the ends, and keep their values
 * @returns the corrections in the order in which they must be appended
 */
export async function correctOffsets(
  batches: AsyncIterable<OffsetsLogBatch>,
  endOf: (topic: string, partition: number) => number | undefined,
  untilPosition: number,
): Promise<readonly Correction[]> {
  const corrections: Correction[] = [];
  const rewritten = new Set<string>();
  for (const [name, { key, entry, position, producerId }] of await readCommits(batches)) {
    if (entry === null) continue;
    const { groupId: group, topic, partitionIndex: partition } = key;
    const end = position < untilPosition ? endOf(topic, partition) : undefined;
    const offset = Math.min(entry.offset, end ?? entry.offset);
    // A correction would override the later commits of open transactions, so they are written again after it.
    if (offset === entry.offset && !rewritten.has(name)) continue;
    rewritten.add(name);
    const record = offsetRecord(key, { ...entry, offset });
    corrections.push({ group, topic, partition, from: entry.offset, to: offset, record, producerId });
  }
  return corrections;
}

/** Returns the commits in force, and then those that open transactions may put in force, oldest first. */
async function readCommits(batches: AsyncIterable<OffsetsLogBatch>): Promise<readonly (readonly [string, Commit])[]> {
  const committed = new Map<string, Commit>();
  const open = new Map<number, Map<string, Commit>>();
  // As in the coordinator, the record that was written last counts, no matter when its transaction ends.
  const isLatest = ([name, { position }]: readonly [string, Commit]) =>
    position >= (committed.get(name)?.position ?? -1);
  for await (const { records, transaction, marker } of batches) {
    if (marker !== undefined) {
      const decided = marker.committed ? [...(open.get(marker.producerId) ?? [])] : [];
      for (const [name, commit] of decided.filter(isLatest)) committed.set(name, { ...commit, producerId: undefined });
      open.delete(marker.producerId);
      continue;
    }
    const producerId = transaction?.producerId;
    const commits = producerId === undefined ? committed : (open.get(producerId) ?? new Map<string, Commit>());
    if (producerId !== undefined) open.set(producerId, commits);
    for (const record of records) addCommit(commits, record, producerId);
  }
  const pending = [...open.values()].flatMap((commits) => [...commits]).filter(isLatest);
  return [...committed, ...pending.sort(([, one], [, other]) => one.position - other.position)];
}

function addCommit(commits: Map<string, Commit>, record: StoredOffsetsRecord, producerId: number | undefined): void {
  const decoded = decodeRecord(record);
  if (decoded.kind !== 'offset') return;
  const { key, entry } = decoded;
  const name = JSON.stringify([key.groupId, key.topic, key.partitionIndex]);
  commits.set(name, { key, entry, position: record.offset, producerId });
}
