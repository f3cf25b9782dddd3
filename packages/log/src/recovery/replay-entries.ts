import { type Disk, type DiskFile, readWholeFile } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import { deletedSuffix, segmentFileName } from '../context/segment-name.ts';
import { parseJournalFileName } from '../journal/journal-files.ts';
import type { JournalEntry } from '../journal/journal-format.ts';
import { neededGroups } from '../journal/needed-groups.ts';
import { type Checkpoint, checkpointFileName, loadCheckpoint } from './checkpoint.ts';

/** An entry with its place in the journal. */
export interface FoundEntry extends JournalEntry {
  readonly id: string;
  readonly sequence: number;
}

/** The result of {@link restoreLog}. */
export interface RestoredLog {
  /** The number of bytes written. */
  readonly bytes: number;
  /** The entries that may be needed, and whose segment is not there. */
  readonly unfound: readonly FoundEntry[];
}

/** `suffix` follows each name on disk. For `onDamage`, see {@link neededGroups}. */
export async function readEntries(
  disk: Disk,
  directory: string,
  names: readonly string[],
  { suffix = '', onDamage }: { readonly suffix?: string; readonly onDamage?: () => void } = {},
): Promise<FoundEntry[]> {
  const journals: FoundEntry[][] = [];
  for (const [id, ofJournal] of Map.groupBy(names, (name) => parseJournalFileName(name)?.id)) {
    if (id === undefined) continue;
    const files = await Promise.all(ofJournal.map((name) => readWholeFile(disk, `${directory}/${name}${suffix}`)));
    const groups = neededGroups(id, files, onDamage);
    journals.push(groups.flatMap(({ sequence, entries }) => entries.map((entry) => ({ ...entry, id, sequence }))));
  }
  return journals.flat();
}

export function byLog(entries: readonly FoundEntry[]): Map<string, FoundEntry[]> {
  const decoder = new TextDecoder();
  return Map.groupBy(entries, ({ name }) => decoder.decode(name));
}

/**
 * Writes the needed entries of one log to its segments, and syncs these.
 *
 * @param doubt - what may have happened to a segment's file since its entries were written: it was truncated, or
 * replaced by a copy from another time or replica
 */
export async function restoreLog(
  disk: Disk,
  directory: string,
  entries: readonly FoundEntry[],
  doubt?: 'truncated' | 'replaced',
): Promise<RestoredLog> {
  const mayBeOtherCopy = doubt === 'replaced';
  const checkpoint = await readCheckpoint(disk, directory);
  if (checkpoint?.resetting === true) {
    // A killed process may not have synced this checkpoint. The previous one needs the entries that are dropped now.
    await disk.syncDirectory(directory);
    return { bytes: 0, unfound: [] };
  }
  const live = withoutObsolete(entries).filter((entry) => !isMarked(checkpoint, entry));
  // The checkpoint of another copy, or one that a repair has shortened, does not prove that a segment was removed.
  const needed = mayBeOtherCopy ? live : live.filter((entry) => isListed(checkpoint, entry));
  let bytes = 0;
  let unfound: FoundEntry[] = [];
  for (const baseOffset of new Set(needed.map((entry) => entry.baseOffset))) {
    const path = `${directory}/${segmentFileName(baseOffset)}`;
    const ofSegment = needed.filter((entry) => entry.baseOffset === baseOffset);
    const sizeBytes = (await disk.stat(path))?.sizeBytes;
    const isUsable = sizeBytes !== undefined && (doubt === undefined || !leavesHole(sizeBytes, ofSegment));
    if (!isUsable || (mayBeOtherCopy && !(await changesOnlyZeros(disk, path, ofSegment)))) {
      if (checkpoint === undefined || !(await wasRetired(disk, directory, baseOffset)))
        unfound = unfound.concat(ofSegment);
      continue;
    }
    bytes += await restoreSegment(disk, path, ofSegment);
  }
  // A file that was copied back may not have a durable name yet.
  if (mayBeOtherCopy && bytes > 0) await disk.syncDirectory(directory);
  return { bytes, unfound };
}

/** Removes the entries of one log that a later one declares obsolete. */
export function withoutObsolete(entries: readonly FoundEntry[]): FoundEntry[] {
  const obsoleteUpTo = entries.reduce((latest, entry) => Math.max(latest, entry.obsoleteUpTo), 0);
  return entries.filter(({ sequence }) => sequence > obsoleteUpTo);
}

async function readCheckpoint(disk: Disk, directory: string): Promise<Checkpoint | undefined> {
  try {
    return (await loadCheckpoint(disk, `${directory}/${checkpointFileName}`))?.checkpoint;
  } catch (thrown) {
    // Opening the log reports it.
    if (thrown instanceof LogError) return undefined;
    throw thrown;
  }
}

/** Entries up to the checkpoint's mark are in the segments, or their frames were removed. */
function isMarked(checkpoint: Checkpoint | undefined, { id, sequence }: FoundEntry): boolean {
  return checkpoint?.journal?.id === id && sequence <= checkpoint.journal.upTo;
}

function isListed(checkpoint: Checkpoint | undefined, { baseOffset }: FoundEntry): boolean {
  if (checkpoint === undefined) return true;
  return checkpoint.segments.some((segment) => segment.baseOffset === baseOffset && (segment.revision ?? 0) === 0);
}

/** On a full disk, retention records a removal in the file name of the last removed segment. */
async function wasRetired(disk: Disk, directory: string, baseOffset: number): Promise<boolean> {
  const files = await disk.list(directory);
  return files.some(({ name }) => name.endsWith(deletedSuffix) && Number.parseInt(name, 10) >= baseOffset);
}

function leavesHole(fileBytes: number, entries: readonly FoundEntry[]): boolean {
  let endBytes = fileBytes;
  for (const { position, sizeBytes } of entries) {
    if (position > endBytes) return true;
    endBytes = Math.max(endBytes, position + sizeBytes);
  }
  return false;
}

/** A power loss leaves zeros in place of unsynced bytes. */
async function changesOnlyZeros(disk: Disk, path: string, entries: readonly FoundEntry[]): Promise<boolean> {
  const file = await disk.open(path, 'read');
  try {
    for (let at = 0; at < entries.length;) {
      const { position } = entries[at] as FoundEntry;
      const count = adjacentEntries(entries, at);
      const wanted = Buffer.concat(entries.slice(at, at + count).flatMap(({ chunks }) => chunks));
      const found = new Uint8Array(wanted.length);
      await file.read(found, position);
      if (found.some((byte, index) => byte !== 0 && byte !== wanted[index])) return false;
      at += count;
    }
    return true;
  } finally {
    await file.close();
  }
}

/** Writes the bytes even if the file seems to have them: after a failed sync they may be in memory only. */
async function restoreSegment(disk: Disk, path: string, entries: readonly FoundEntry[]): Promise<number> {
  const file = await disk.open(path, 'write');
  try {
    let bytes = 0;
    for (let at = 0; at < entries.length;) {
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
