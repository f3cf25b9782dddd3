import type { Compression, RecordInput } from '@streambus/kafka';
import { createLogResources } from '@streambus/log';
import type { ObjectStore } from '@streambus/object-store';
import { type Clock, createLimiter, type Disk, type Logger } from '@streambus/runtime';
import { BackupError } from '../format/backup-error.ts';
import type { StoredSegment } from '../format/needed-segments.ts';
import type { RecentPart } from '../format/recent-object.ts';
import type { BackupContents, RecentObject } from './backup-contents.ts';
import type { IntactRun } from './check-batches.ts';
import type { MissingRecords } from './describe-losses.ts';
import { ObjectReader, type OpenedRecent } from './object-reader.ts';
import { RestoredLog, type SavedRecords } from './restored-log.ts';
import { neededRecent, type SavedPartition, savedPartitions } from './saved-partitions.ts';
import { mayBeCompacted } from './saved-settings.ts';

export interface RestoreDependencies {
  readonly store: ObjectStore;
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly compression: Compression;
  readonly onProgress?: (progress: RestoreProgress) => void;
  /** Aborts the restore once the current reads have finished. */
  readonly signal?: AbortSignal | undefined;
}

/** The delays service provides these functions, because it owns the format of delayed records. */
export interface DelayedRecordsFormat {
  readonly findLostDeliveries: FindLostDeliveries;
  /** Whether a batch of a partition has delayed records of a producer's transaction. */
  readonly holdsRecordsOf: (batch: Uint8Array, producerId: number) => boolean;
  /** Reads a queue. @returns records to append to it, which remove what it has stored for aborted batches */
  readonly findAbortedRecords: (
    records: ReturnType<Parameters<FindLostDeliveries>[0]>,
    isAborted: (
      source: Pick<DeliveredBatch, 'partition' | 'topicId'>,
      offset: number,
      /** The producer id of the record's transaction, if it has one. */
      origin: number | 'plain' | 'unknown',
    ) => boolean,
  ) => Promise<readonly RecordInput[]>;
  /** Reads a partition. @returns the offsets at which it has received the delayed records of aborted batches */
  readonly findDeliveredRecords: (
    batches: AsyncIterable<Uint8Array>,
    aborted: ReadonlySet<number>,
    dependencies: Pick<RestoreDependencies, 'clock' | 'compression'>,
  ) => Promise<readonly number[]>;
}

/** A batch that the queue of delayed records has sent to a partition. */
export interface DeliveredBatch {
  readonly topicId: string;
  readonly partition: number;
  readonly producerId: number;
  readonly firstSequence: number;
}

/**
 * Reads a queue of delayed records.
 * @returns records to append to it, which make it redeliver the records that partitions lack
 */
export type FindLostDeliveries = (
  read: () => AsyncIterable<{
    readonly key: Uint8Array | null;
    readonly value: Uint8Array | null;
    readonly offset: number;
    readonly timestampMs: number;
  }>,
  /** `isOld` is set if the delivery began before `sinceMs`. */
  isThere: (batch: DeliveredBatch, isOld: boolean) => Promise<boolean>,
  /** Deliveries that had ended before this time are in their partitions. */
  sinceMs: number,
  /** Compaction may have removed a delivery, or its records. It had ended by `endedMs`, at or below `offset`. */
  onCompacted: (target: Pick<DeliveredBatch, 'partition' | 'topicId'>, endedMs: number, offset: number) => void,
) => Promise<readonly RecordInput[]>;

export interface RestoreProgress {
  readonly readBytes: number;
  /** The size of all objects that the restore reads. */
  readonly totalBytes: number;
}

export interface RestoredPartition extends SavedPartition {
  readonly log: RestoredLog;
}

/** The limit on concurrent object reads. */
const maxReads = 8;
const maxOpenFiles = 512;
const defaultSegmentBytes = 2 ** 30;

/**
 * Reads the intact records of a state into logs, each in `DIRECTORY/TOPIC/TOPIC ID/PARTITION`.
 *
 * @param transactionsSinceMs - see `RestoredLogOptions`
 * @param reader - collects the damaged objects
 */
export async function restoreRecords(
  contents: BackupContents,
  { directory, transactionsSinceMs }: { readonly directory: string; readonly transactionsSinceMs: number },
  dependencies: RestoreDependencies,
  reader: ObjectReader = new ObjectReader(dependencies.store, dependencies.clock, contents),
): Promise<ReadonlyMap<string, RestoredPartition>> {
  const { disk, clock, logger, compression, signal } = dependencies;
  const resources = createLogResources({ disk }, { maxOpenFiles });
  const partitions = savedPartitions(contents).map((saved): RestoredPartition => {
    const { topic, topicId, partition, configs, startOffset, position } = saved;
    const segmentBytes = Number(configs.get('segment.bytes') ?? defaultSegmentBytes);
    const options = {
      directory: `${directory}/${topic}/${topicId}/${partition}`,
      segmentBytes,
      startOffset,
      position,
      transactionsSinceMs,
      isCompacted: mayBeCompacted(contents, configs),
    };
    return { ...saved, log: new RestoredLog(options, { disk, clock, logger, resources, compression }) };
  });
  const segmentsBytes = partitions.reduce((sum, { segments }) => sum + sizeOf(segments), 0);
  const freeBytes = await disk.freeBytes(directory);
  if (segmentsBytes > freeBytes) {
    const message = `${directory} has ${toGiB(freeBytes)} GiB of free space, and the records need at least ${toGiB(segmentsBytes)}`;
    throw new BackupError('BACKUP_TARGET_FULL', message);
  }
  const recent = neededRecent(contents, partitions);
  let [readBytes, totalBytes] = [0, segmentsBytes + sizeOf(recent)];
  const onRead = (sizeBytes: number): void => {
    signal?.throwIfAborted();
    readBytes += sizeBytes;
    dependencies.onProgress?.({ readBytes, totalBytes });
  };
  await restoreSegments(contents, partitions, { reader, onRead });
  // Older recent objects may still have what a damaged segment lost. In a compacted topic they would bring deleted keys
  // back.
  const repairable = partitions.filter(
    ({ log, configs, position }) =>
      (log.hasGap || log.endOffset < (position?.segmentsEndOffset ?? 0)) && !mayBeCompacted(contents, configs),
  );
  const older = repairable.length === 0 ? [] : contents.recent.slice(0, contents.recent.length - recent.length);
  totalBytes += sizeOf(older);
  await restoreRecent(older, repairable, { reader, onRead });
  await restoreRecent(recent, partitions, { reader, onRead });
  for (const partition of partitions) await restoreCutSegments(partition, { reader, onRead });
  return new Map(partitions.map((partition) => [partition.key, partition]));
}

const sizeOf = (objects: readonly { readonly sizeBytes: number }[]): number =>
  objects.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);

const toGiB = (bytes: number): string => (bytes / 2 ** 30).toFixed(1);

interface Reading {
  readonly reader: ObjectReader;
  readonly onRead: (sizeBytes: number) => void;
}

async function restoreSegments(
  contents: BackupContents,
  partitions: readonly RestoredPartition[],
  { reader, onRead }: Reading,
): Promise<void> {
  const limited = createLimiter(maxReads);
  const failures: unknown[] = [];
  const restore = async ({ log, segments, position, configs }: RestoredPartition): Promise<void> => {
    for (const segment of segments) {
      if (failures.length > 0) return;
      const { epoch, fromOffset } = segment.name;
      const isCut = epoch < log.savedEpoch && fromOffset < log.endOffset && log.savedEpoch <= (position?.epoch ?? -1);
      // `restoreCutSegments` decides on the rest. In a compacted topic it may have the only values of some keys.
      if (!isCut || mayBeCompacted(contents, configs)) await addSegment(log, segment, reader);
      onRead(segment.sizeBytes);
    }
  };
  // After a failure the caller removes the files, so all writing has to end first.
  await Promise.all(partitions.map((one) => limited(() => restore(one)).catch((thrown) => failures.push(thrown))));
  if (failures.length > 0) throw failures[0];
}

async function addSegment(log: RestoredLog, segment: StoredSegment, reader: ObjectReader): Promise<void> {
  const origin = { epoch: segment.name.epoch, startOffset: 0, isSegment: true, objectMs: 0 };
  await addRuns(log, await reader.segment(segment), origin, segment.key, () => reader.segment(segment));
}

/**
 * Records of a later leader cut off the segment in which they end, because an unclean election may have discarded the
 * rest of it. That rest is still valid if the later leader has saved a position or a segment beyond the cut.
 */
async function restoreCutSegments(
  { log, segments, position }: RestoredPartition,
  { reader, onRead }: Reading,
): Promise<void> {
  const { savedEpoch } = log;
  let validOffset = position !== undefined && position.epoch >= savedEpoch ? position.endOffset : 0;
  for (const { name } of segments) if (name.epoch >= savedEpoch) validOffset = Math.max(validOffset, name.fromOffset);
  for (const segment of segments) {
    const { epoch, fromOffset, toOffset } = segment.name;
    const { endOffset } = log;
    if (endOffset >= validOffset) return;
    if (epoch >= savedEpoch || fromOffset > endOffset || toOffset <= endOffset) continue;
    // Records that a later leader has written itself prove that the rest was discarded.
    if (log.lastBatchEpoch > epoch) continue;
    // A later leader that has passed the cut has saved these offsets itself, so its object is lost.
    if (log.firstPositionAfter(epoch) <= endOffset && endOffset < (position?.endOffset ?? 0)) continue;
    await addSegment(log, segment, reader);
    onRead(0);
  }
}

/** Adds the objects with records of many partitions, in the order of time. */
async function restoreRecent(
  objects: readonly RecentObject[],
  partitions: readonly RestoredPartition[],
  { reader, onRead }: Reading,
): Promise<void> {
  const logs = new Map(partitions.map(({ key, log }) => [key, log]));
  const readAhead = ({ key }: RecentObject): Promise<OpenedRecent | undefined> => {
    const read = reader.recent(key);
    // The promise is awaited later, in order, and must not count as an unhandled rejection until then.
    read.catch(() => {});
    return read;
  };
  let last: OpenedRecent | undefined;
  const rereader = (key: string, part: RecentPart) => async (): Promise<readonly IntactRun[]> => {
    if (last?.key !== key) last = await reader.recent(key);
    return last === undefined ? [] : reader.part(last, part);
  };
  const reads = objects.slice(0, maxReads).map(readAhead);
  for (const [at, { key, sizeBytes, timeMs }] of objects.entries()) {
    const next = objects[at + maxReads];
    if (next !== undefined) reads.push(readAhead(next));
    const opened = await reads.shift();
    onRead(sizeBytes);
    if (opened === undefined) continue;
    for (const [partition, position] of opened.index.positions)
      logs.get(partition)?.notePosition(position, opened.index.savedMs);
    for (const part of opened.index.parts) {
      const log = logs.get(part.partition);
      if (log === undefined) continue;
      const { startOffset = 0 } = opened.index.positions.get(part.partition) ?? {};
      const origin = { epoch: part.epoch, startOffset, isSegment: false, objectMs: timeMs };
      await addRuns(log, await reader.part(opened, part), origin, key, rereader(key, part));
    }
  }
}

async function addRuns(
  log: RestoredLog,
  runs: readonly IntactRun[],
  origin: Pick<SavedRecords, 'epoch' | 'isSegment' | 'objectMs' | 'startOffset'>,
  key: string,
  reread: () => Promise<readonly IntactRun[]>,
): Promise<void> {
  for (const run of runs) await log.add({ ...run, ...origin, reload: reloader(key, run, reread) });
}

/** A separate function, so that the closure does not retain the bytes of the run. */
function reloader(
  key: string,
  { fromOffset, toOffset }: IntactRun,
  reread: () => Promise<readonly IntactRun[]>,
): SavedRecords['reload'] {
  return async () => {
    if (fromOffset === toOffset) return new Uint8Array(0);
    const run = (await reread()).find((one) => one.fromOffset === fromOffset && one.toOffset === toOffset);
    if (run !== undefined) return run.bytes;
    throw new BackupError('BACKUP_DAMAGED', `the object ${key} changed during the restore; run it again`);
  };
}

/** Finishes the logs. @returns the records that the backup should have but lacks */
export async function finishRecords(
  { positions }: BackupContents,
  restored: ReadonlyMap<string, RestoredPartition>,
): Promise<readonly MissingRecords[]> {
  // One lost object leaves a gap in many partitions. They continue together, so that each later object is read only
  // once more.
  const waiting = [...restored.values()].map(({ log }) => log).filter(({ hasGap }) => hasGap);
  const times = new Set(waiting.flatMap(({ waitingTimes }) => waitingTimes));
  for (const timeMs of [...times].sort((one, other) => one - other)) {
    for (const log of waiting) await log.skipGaps(timeMs);
  }
  const missing: MissingRecords[] = [];
  for (const [key, { topic, partition, log }] of restored) {
    const { endOffset = 0, epoch = 0 } = positions.get(key) ?? {};
    const ranges = [...(await log.finish())];
    // After an unclean election, a later leader may have fewer records.
    if (log.endOffset < endOffset && log.savedEpoch <= epoch) {
      ranges.push([log.endOffset, endOffset]);
      // Fill the gap, so that new records do not reuse its offsets.
      await log.fillTo(endOffset);
    }
    const own: MissingRecords[] = [];
    for (const [from, toOffset] of ranges) {
      const fromOffset = own.at(-1)?.toOffset === from ? (own.pop()?.fromOffset ?? from) : from;
      own.push({ topic, partition, fromOffset, toOffset });
    }
    missing.push(...own);
  }
  return missing;
}
