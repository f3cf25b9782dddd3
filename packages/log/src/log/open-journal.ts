import {
  type Clock,
  checkArgument,
  checkFields,
  checkResult,
  type Disk,
  type DiskLock,
  defineOptions,
  directoryOf,
  is,
  type Logger,
  makeDurableDirectory,
  type OptionsReader,
  parentDirectory,
  type Random,
  silentLogger,
  type WithDefaults,
} from '@streambus/runtime';
import { nodeClock, nodeRandom } from '@streambus/runtime/node';
import * as z from 'zod/mini';
import { defaultDisk } from '../context/default-disk.ts';
import { toLogError } from '../context/errors.ts';
import { invalidOption, optionalPath, path } from '../context/option-schemas.ts';
import type { Journal } from '../journal/journal.ts';
import { LogJournal } from '../journal/log-journal.ts';
import { MissingLogs } from '../recovery/missing-logs.ts';
import { type JournalRecovery, restoreJournal } from '../recovery/restore-journal.ts';

export interface JournalOptions {
  /** The directory of the journal. It exists only while the journal has entries. */
  readonly directory?: string;
  /** @deprecated Use {@link directory}. */
  readonly folder?: string;
  /** The directory that contains the directories of all logs, at any depth. */
  readonly root: string;
  /** Maximum size of each of the two files in bytes, at least 64 KiB. Default 32 MiB. */
  readonly fileBytes?: number;
  /**
   * The largest write that goes through the journal. Larger ones are synced in their own log, because writing them
   * twice costs more than a sync. Default 96 KiB. At most a quarter of `fileBytes` and 1 MiB are used.
   */
  readonly maxWriteBytes?: number;
  /**
   * How long a journaled write that needs no free space, or only that of `reservedBytes`, may be missing in its segment
   * file, so that several take one system call. Only the log that made it can read it meanwhile, not a read-only log on the same directory. It needs
   * `Disk.blockBytes` (ext4, XFS or tmpfs), and has no effect elsewhere. Default 0: segments are written first.
   */
  readonly segmentWriteDelayMs?: number;
  /**
   * Whether opening fails if the last journal cannot be written back to a log, so that the next attempt finds it.
   * With false its files are set aside, and `recovery.failedLogs` counts the logs that lack their latest frames.
   * Default: it fails.
   */
  readonly strict?: boolean;
  /**
   * Locks the file `DIRECTORY.lock` beside the journal, so that a second call gets `LOG_LOCKED` instead of replaying and
   * removing a journal that is in use. Default true; pass false only if you hold a lock above the journal and its logs.
   */
  readonly lock?: boolean;
  /**
   * Whether a log should exist, given the path of its directory below `root`. If its files are missing after a crash, its
   * entries are kept until they are back, or the log changes; and a log that failed is not opened again without its files.
   * Default: missing logs count as deleted.
   */
  readonly expectsLog?: (name: string) => boolean;
}

/** The defaults are Node's; a simulation passes its own. */
export interface JournalDependencies {
  readonly disk?: Disk;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Default: no log output. */
  readonly logger?: Logger;
}

/** The result of {@link openJournal}. */
export interface OpenedJournal {
  readonly journal: Journal;
  /** The result of replaying the journal into the logs; undefined if the last journal was closed cleanly. */
  readonly recovery: JournalRecovery | undefined;
}

const kibibyte = 1024;

const readOptions: OptionsReader<
  JournalOptions,
  WithDefaults<JournalOptions, 'directory' | 'folder' | 'strict' | 'expectsLog'>
> = defineOptions(
  'openJournal',
  () =>
    z.object({
      directory: optionalPath(),
      folder: optionalPath(),
      root: path(),
      fileBytes: z._default(z.custom<number>(...is.integer(64 * kibibyte, 2 ** 31 - 1)), 32 * 1024 * kibibyte),
      maxWriteBytes: z._default(z.custom<number>(...is.number()), 96 * kibibyte),
      segmentWriteDelayMs: z._default(z.custom<number>(...is.integer(0)), 0),
      strict: z.optional(z.boolean()),
      lock: z._default(z.boolean(), true),
      expectsLog: z.optional(z.custom<JournalOptions['expectsLog']>(...is.function)),
    }),
  invalidOption,
);

/**
 * Opens the journal that many logs share. After a crash, it first replays the previous journal into the logs. Call it
 * before anything else reads or writes the logs.
 *
 * @throws LogError `LOG_INVALID_OPTION`, `LOG_LOCKED`, `LOG_DISK` with `strict`; DiskError if the disk is full
 */
export async function openJournal(
  options: JournalOptions,
  dependencies: JournalDependencies = {},
): Promise<OpenedJournal> {
  checkArgument('dependencies', dependencies, is.object);
  checkFields('openJournal', dependencies, {
    disk: is.optional(is.disk),
    clock: is.optional(is.clock),
    random: is.optional(is.random),
    logger: is.optional(is.logger),
  });
  const settings = readOptions(options, dependencies.logger);
  const { fileBytes, maxWriteBytes, segmentWriteDelayMs, strict } = settings;
  const directory = withoutTrailingSlash(directoryOf('openJournal', settings, invalidOption));
  const root = withoutTrailingSlash(settings.root);
  const { disk = defaultDisk(), clock = nodeClock, random = nodeRandom, logger = silentLogger } = dependencies;
  const ports = { disk, clock, random, logger };
  // False discards the log's entries, so a missing result must not count as that.
  const expectsLog = (name: string): boolean =>
    settings.expectsLog !== undefined && checkResult('expectsLog', settings.expectsLog(name), is.boolean);
  const missing = new MissingLogs({ directory, root, expectsLog }, ports);
  const lock = settings.lock ? await lockJournal(disk, directory) : undefined;
  try {
    const recovery = await restoreJournal({ directory, root, strict }, { ...ports, missing });
    const journal = new LogJournal(
      { directory, root, fileBytes, maxWriteBytes, segmentWriteDelayMs },
      { ...ports, missing, lock },
    );
    return { journal, recovery };
  } catch (thrown) {
    await lock?.release();
    throw thrown;
  }
}

/** The lock is beside the directory, because that comes and goes with the entries. */
async function lockJournal(disk: Disk, directory: string): Promise<DiskLock> {
  try {
    await makeDurableDirectory(disk, parentDirectory(directory));
    return await disk.lock(`${directory}.lock`);
  } catch (thrown) {
    throw toLogError(thrown, `the journal in ${directory} cannot be locked`);
  }
}

function withoutTrailingSlash(path: string): string {
  return path.replace(/(?<=[^/])\/+$/, '');
}
