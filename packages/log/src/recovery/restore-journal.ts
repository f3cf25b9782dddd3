import { type Clock, type Disk, DiskError, type Logger, mapLimited, toError, upgradeNotice } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import { syncName } from '../context/sync-name.ts';
import { isLogName, parseJournalFileName, removeJournalFiles } from '../journal/journal-files.ts';
import type { LogJournal } from '../journal/log-journal.ts';
import type { MissingLogs } from './missing-logs.ts';
import { byLog, type FoundEntry, type RestoredLog, readEntries, restoreLog } from './replay-entries.ts';

interface RestoreJournalOptions {
  readonly directory: string;
  readonly root: string;
  readonly strict: boolean | undefined;
}

export interface RestoreJournalDependencies {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly missing: MissingLogs;
}

/** The result of {@link restoreJournal}. */
export interface JournalRecovery {
  /** Logs that received bytes of the journal. */
  readonly logs: number;
  readonly bytes: number;
  /** Logs whose files could not be written. They may lack their latest frames. */
  readonly failedLogs: number;
  /** Whether a part of the journal was damaged. Any log may then lack its latest frames, and the files are kept. */
  readonly isDamaged: boolean;
}

/** Logs whose segments are written and synced at the same time. */
const maxConcurrentLogs = 16;

/** Suffix of a journal that could not be written back completely. */
const keptSuffix = '.kept';

/**
 * Replays a journal into the segments that may lack its entries, and removes the journal. Nothing else may read or
 * write the logs before.
 *
 * A small write is acknowledged when the journal has it; its segment is synced later. Each entry names a segment, a
 * position and the bytes, so replaying it twice does no harm. The danger is an entry that is too old, and would
 * overwrite newer bytes.
 *
 * Example with the logs `a` and `b`. Group 5 began to reuse the first file, and has overwritten group 1. Between groups
 * 4 and 5, `a` was truncated to byte 100:
 *
 * ```text
 * first file    [5: released up to 2] [2]
 * second file   [3] [4]
 *
 * group   entry                                 replayed
 * 2       a, bytes 0-49                         no: released, so its segment was synced
 * 3       a, bytes 50-99                        no: obsolete, and synced by the truncation
 * 3       b, bytes 0-79                         yes
 * 4       a, bytes 100-199                      no: obsolete; it would bring back truncated records
 * 5       a, bytes 100-139, obsolete up to 4    yes
 * ```
 *
 * 1. `neededGroups` finds the groups with a valid checksum and the journal's secret, drops the released ones, and sorts
 *    the rest by sequence number: 3, 4, 5. A torn last group was never acknowledged, and is skipped.
 * 2. `restoreLog` drops each log's obsolete entries. The log's checkpoint has the same mark, for a crash before group 5.
 * 3. It writes the others, and syncs the segments.
 * 4. Only then is the journal removed, so a crash during recovery repeats these steps.
 *
 * @param root - the directory that contains the directories of all logs
 * @param strict - see `JournalOptions.strict`
 * @returns undefined if there is no journal
 * @throws DiskError if the disk is full or no file can be opened. Nothing is lost: call it again.
 */
export async function restoreJournal(
  { directory, root, strict }: RestoreJournalOptions,
  dependencies: RestoreJournalDependencies,
): Promise<JournalRecovery | undefined> {
  const { disk, clock, logger, missing } = dependencies;
  if ((await disk.stat(directory)) === undefined) {
    // If a killed process removed the journal without a sync, it could come back and overwrite newer frames.
    await syncName(disk, directory);
    return undefined;
  }
  await missing.load();
  const names = await listFiles(disk, directory);
  let isDamaged = false;
  const onDamage = (): void => {
    isDamaged = true;
    logger.error({ folder: directory }, 'a part of the journal is damaged: logs may lack their latest records');
  };
  const entries = await readEntries(disk, directory, names, { onDamage });
  const failed: string[] = [];
  const incomplete = new Map<string, readonly FoundEntry[]>();
  const restored = await mapLimited(clock, [...byLog(entries)], maxConcurrentLogs, async ([name, ofLog]) => {
    if (!isLogName(name)) {
      logger.warn(
        { folder: directory, name },
        'ignoring journal entries whose log is outside the directory of the logs',
      );
      return 0;
    }
    try {
      const restore = (): Promise<RestoredLog> => restoreLog(disk, `${root}/${name}`, ofLog);
      // Giving up loses acknowledged records, and an I/O error may be transient. All bytes are written again.
      const { bytes, unfound } = await restore().catch((thrown: unknown) => {
        if (thrown instanceof DiskError && thrown.code === 'DISK_IO') return restore();
        throw thrown;
      });
      if (unfound.length > 0) incomplete.set(name, unfound);
      return bytes;
    } catch (thrown) {
      const error = toError(thrown);
      if (!(error instanceof DiskError) || error.retriable) throw error;
      logger.error({ err: error, log: `${root}/${name}` }, 'cannot write the latest records of a log from the journal');
      failed.push(`${root}/${name} (${error.message})`);
      return 0;
    }
  });
  const failedLogs = failed.length;
  if (strict !== false && failedLogs > 0) {
    if (strict === undefined)
      upgradeNotice(
        `openJournal fails because a log cannot be written; set strict to false to set the journal in ${directory} aside and continue without its records, or to true`,
        'SB_JOURNAL_STRICT',
      );
    const others = failedLogs > 1 ? ` and ${failedLogs - 1} more logs` : '';
    const message = `cannot write the latest records from the journal to ${failed[0]}${others}. Repair that and start again, or move ${directory} away to continue without those records`;
    throw new LogError('LOG_DISK', message);
  }
  if (failedLogs > 0) await keepJournal(disk, directory, names);
  else if (!(await missing.keep(incomplete, names)))
    await (isDamaged ? keepJournal(disk, directory, names) : removeJournalFiles(disk, directory));
  const written = restored.filter((bytes) => bytes > 0);
  return { logs: written.length, bytes: written.reduce((total, bytes) => total + bytes, 0), failedLogs, isDamaged };
}

/**
 * Replays the entries of one closed log while the journal is in use. They stay in it until the log is opened.
 *
 * @throws LogError `LOG_DISK` if segments of an expected log are missing or too short
 */
export async function restoreClosedLog(
  { paths: { directory, root }, kept }: Pick<LogJournal, 'paths' | 'kept'>,
  disk: Disk,
  logDirectory: string,
): Promise<void> {
  const entries = await readEntries(disk, directory, await listFiles(disk, directory));
  const ofLog = byLog(entries).get(logDirectory.slice(root.length + 1)) ?? [];
  const isExpected = kept.expects(logDirectory);
  const { unfound } = await restoreLog(disk, logDirectory, ofLog, isExpected ? 'truncated' : undefined);
  if (unfound.length === 0 || !isExpected) return;
  const message = `files in ${logDirectory} are missing or too short, and only the journal has its latest frames. Restore them, or restart`;
  throw new LogError('LOG_DISK', message);
}

async function listFiles(disk: Disk, directory: string): Promise<string[]> {
  return (await disk.list(directory)).map(({ name }) => name).filter((name) => parseJournalFileName(name));
}

/** Keeps the files for an operator, under names that the next journal does not use. */
async function keepJournal(disk: Disk, directory: string, names: readonly string[]): Promise<void> {
  for (const name of names) await disk.rename(`${directory}/${name}`, `${directory}/${name}${keptSuffix}`);
  await disk.syncDirectory(directory);
}
