import {
  type Clock,
  type Disk,
  DiskError,
  type DiskFile,
  type Logger,
  mapLimited,
  readWholeFile,
  toError,
} from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import { syncName } from '../context/sync-name.ts';
import { isLogName, parseJournalFileName, removeJournalFiles } from '../journal/journal-files.ts';
import type { JournalEntry } from '../journal/journal-format.ts';
import { neededGroups } from '../journal/needed-groups.ts';
import { segmentFileName } from '../segment/segment.ts';
import { type Checkpoint, checkpointFileName, loadCheckpoint } from './checkpoint.ts';

export interface RestoreJournalDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The result of {@link restoreJournal}. */
export interface JournalRecovery {
  /** Logs that received bytes of the journal. */
  readonly logs: number;
  readonly bytes: number;
  /** Logs whose files could not be written. They may lack their latest frames. */
  readonly failedLogs: number;
}

/** Logs whose segments are written and synced at the same time. */
const maxConcurrentLogs = 16;

/** Suffix of a journal that could not be written back completely. */
const keptSuffix = '.kept';

/** An entry with its place in the journal. */
interface FoundEntry extends JournalEntry {
  readonly id: string;
  readonly sequence: number;
}

/**
 * Replays a journal into the segments that may lack its entries, and removes the journal. Nothing else may read or
 * write the logs before.
 *
 * @param root - the directory that contains the directories of all logs
 * @param strict - see `JournalOptions.strict`
 * @returns undefined if there is no journal
 * @throws DiskError if the disk is full or no file can be opened. Nothing is lost: call it again.
 */
export async function restoreJournal(
  { folder, root, strict }: { readonly folder: string; readonly root: string; readonly strict: boolean },
  dependencies: RestoreJournalDependencies,
): Promise<JournalRecovery | undefined> {
  const { disk, clock, logger } = dependencies;
  if ((await disk.stat(folder)) === undefined) {
    // If a killed process removed the journal without a sync, it could come back and overwrite newer frames.
    await syncName(disk, folder);
    return undefined;
  }
  const names = await listFiles(disk, folder);
  const entries = await readEntries(disk, folder, names);
  const failed: string[] = [];
  const restored = await mapLimited(clock, [...byLog(entries)], maxConcurrentLogs, async ([name, ofLog]) => {
    if (!isLogName(name)) {
      logger.warn({ folder, name }, 'ignoring journal entries whose log is outside the directory of the logs');
      return 0;
    }
    try {
      const restore = (): Promise<number> => restoreLog(disk, `${root}/${name}`, ofLog);
      // Giving up loses acknowledged records, and an I/O error may be transient. All bytes are written again.
      return await restore().catch((thrown: unknown) => {
        if (thrown instanceof DiskError && thrown.code === 'DISK_IO') return restore();
        throw thrown;
      });
    } catch (thrown) {
      const error = toError(thrown);
      if (!(error instanceof DiskError) || error.retriable) throw error;
      logger.error({ err: error, log: `${root}/${name}` }, 'cannot write the latest records of a log from the journal');
      failed.push(`${root}/${name} (${error.message})`);
      return 0;
    }
  });
  const failedLogs = failed.length;
  if (strict && failedLogs > 0) {
    const others = failedLogs > 1 ? ` and ${failedLogs - 1} more logs` : '';
    const message = `cannot write the latest records from the journal to ${failed[0]}${others}. Repair that and start again, or move ${folder} away to continue without those records`;
    throw new LogError('LOG_DISK', message);
  }
  await (failedLogs === 0 ? removeJournalFiles(disk, folder) : keepJournal(disk, folder, names));
  const written = restored.filter((bytes) => bytes > 0);
  return { logs: written.length, bytes: written.reduce((total, bytes) => total + bytes, 0), failedLogs };
}

/** Replays the entries of one closed log while the journal is in use. They stay in it until the log is opened. */
export async function restoreClosedLog(
  { folder, root }: { readonly folder: string; readonly root: string },
  disk: Disk,
  logFolder: string,
): Promise<void> {
  const entries = await readEntries(disk, folder, await listFiles(disk, folder));
  await restoreLog(disk, logFolder, byLog(entries).get(logFolder.slice(root.length + 1)) ?? []);
}

async function listFiles(disk: Disk, folder: string): Promise<string[]> {
  return (await disk.list(folder)).map(({ name }) => name).filter((name) => parseJournalFileName(name));
}

async function readEntries(disk: Disk, folder: string, names: readonly string[]): Promise<FoundEntry[]> {
  const journals: FoundEntry[][] = [];
  for (const [id, ofJournal] of Map.groupBy(names, (name) => parseJournalFileName(name)?.id)) {
    if (id === undefined) continue;
    const files = await Promise.all(ofJournal.map((name) => readWholeFile(disk, `${folder}/${name}`)));
    const groups = neededGroups(id, files);
    journals.push(groups.flatMap(({ sequence, entries }) => entries.map((entry) => ({ ...entry, id, sequence }))));
  }
  return journals.flat();
}

function byLog(entries: readonly FoundEntry[]): Map<string, FoundEntry[]> {
  const decoder = new TextDecoder();
  const logs = new Map<string, FoundEntry[]>();
  for (const entry of entries) {
    const name = decoder.decode(entry.name);
    const ofLog = logs.get(name);
    if (ofLog === undefined) logs.set(name, [entry]);
    else ofLog.push(entry);
  }
  return logs;
}

/** @returns the number of bytes written */
async function restoreLog(disk: Disk, folder: string, entries: readonly FoundEntry[]): Promise<number> {
  const checkpoint = await readCheckpoint(disk, folder);
  if (checkpoint?.resetting === true) return 0;
  const obsoleteUpTo = entries.reduce((latest, entry) => Math.max(latest, entry.obsoleteUpTo), 0);
  const needed = entries.filter((entry) => entry.sequence > obsoleteUpTo && isNeeded(checkpoint, entry));
  let bytes = 0;
  for (const baseOffset of new Set(needed.map((entry) => entry.baseOffset))) {
    const path = `${folder}/${segmentFileName(baseOffset)}`;
    // The log was removed, or recovery reports a missing segment.
    if ((await disk.stat(path)) === undefined) continue;
    const ofSegment = needed.filter((entry) => entry.baseOffset === baseOffset);
    bytes += await restoreSegment(disk, path, ofSegment);
  }
  return bytes;
}

async function readCheckpoint(disk: Disk, folder: string): Promise<Checkpoint | undefined> {
  try {
    return (await loadCheckpoint(disk, `${folder}/${checkpointFileName}`))?.checkpoint;
  } catch (thrown) {
    // Opening the log reports it.
    if (thrown instanceof LogError) return undefined;
    throw thrown;
  }
}

/** Entries up to the checkpoint's mark are in the segments, or their frames were removed. */
function isNeeded(checkpoint: Checkpoint | undefined, { id, sequence, baseOffset }: FoundEntry): boolean {
  if (checkpoint === undefined) return true;
  const { journal, segments } = checkpoint;
  if (journal?.id === id && sequence <= journal.upTo) return false;
  return segments.some((segment) => segment.baseOffset === baseOffset && (segment.revision ?? 0) === 0);
}

/** Writes the bytes even if the file seems to have them: after a failed sync they may be in memory only. */
async function restoreSegment(disk: Disk, path: string, entries: readonly FoundEntry[]): Promise<number> {
  const file = await disk.open(path, 'write');
  try {
    let bytes = 0;
    for (let at = 0; at < entries.length; ) {
      const count = adjacentEntries(entries, at);
      bytes += await writeEntries(file, entries.slice(at, at + count));
      at += count;
    }
    await file.sync();
    return bytes;
  } finally {
    await file.close();
  }
}

/** The number of entries, starting at `first`, that are contiguous in the segment. */
function adjacentEntries(entries: readonly FoundEntry[], first: number): number {
  let next = first + 1;
  for (; next < entries.length; next++) {
    const before = entries[next - 1] as FoundEntry;
    if (entries[next]?.position !== before.position + before.sizeBytes) break;
  }
  return next - first;
}

async function writeEntries(file: DiskFile, entries: readonly FoundEntry[]): Promise<number> {
  await file.write(
    entries.flatMap(({ chunks }) => chunks),
    entries[0]?.position ?? 0,
  );
  return entries.reduce((total, { sizeBytes }) => total + sizeBytes, 0);
}

/** Keeps the files for an operator, under names that the next journal does not use. */
async function keepJournal(disk: Disk, folder: string, names: readonly string[]): Promise<void> {
  for (const name of names) await disk.rename(`${folder}/${name}`, `${folder}/${name}${keptSuffix}`);
  await disk.syncDirectory(folder);
}
