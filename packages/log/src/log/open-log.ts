import {
  assert,
  checkArgument,
  checkFields,
  type Disk,
  type DiskLock,
  is,
  omitNulls,
  silentLogger,
} from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { defaultDisk } from '../context/default-disk.ts';
import { toLogError } from '../context/errors.ts';
import { claimOf, JournalClaim, refuseClaimed } from '../context/journal-claim.ts';
import type { LogContext } from '../context/log-context.ts';
import { createCounters } from '../context/log-counters.ts';
import { LogDirectory } from '../context/log-directory.ts';
import { lockFileName } from '../context/log-files.ts';
import { type LogOptions, type ResolvedOptions, resolveOptions } from '../context/log-options.ts';
import { pathBelowRoot } from '../journal/journal-files.ts';
import { recoverLog } from '../recovery/recover-log.ts';
import { restoreClosedLog } from '../recovery/restore-journal.ts';
import { type LogResources, SharedResources } from '../resources/log-resources.ts';
import { createLogResources, isLogResources } from './create-resources.ts';
import type { DiskLog, LogDependencies, OpenedLog } from './log.ts';
import { useDirectory } from './open-directories.ts';
import { readOnlyDisk } from './read-only-disk.ts';
import { openReadOnly } from './read-only-log.ts';
import { SegmentedLog } from './segmented-log.ts';

/** Limits of a log that does not share resources. */
const ownResources = { maxOpenFiles: 8, maxIndexCacheBytes: 1024 * 1024, maxTailCacheBytes: Number.MAX_SAFE_INTEGER };

const dependencyRules = {
  disk: is.optional(is.disk),
  clock: is.optional(is.clock),
  logger: is.optional(is.logger),
  resources: is.optional(isLogResources),
  observer: is.optional(is.object),
};

const callback = is.optional(is.function);
const observerRules = { onAdvanced: callback, wantsUnsyncedFrames: callback, onRejected: callback, onSync: callback };

/**
 * Opens the log in a directory, or creates a new one. After a crash it reads the frames after the recovery point and
 * truncates a torn tail.
 *
 * @throws LogError `LOG_DAMAGED` with the file and the byte, and no segment changed; `LOG_LOCKED`;
 * with `readOnly`, `LOG_NOT_FOUND` and `LOG_BUSY`;
 * `LOG_INVALID_OPTION`; `LOG_FULL`, `LOG_TOO_MANY_FILES`, `LOG_DISK`
 */
export async function openLog(options: LogOptions, dependencies: LogDependencies = {}): Promise<OpenedLog<DiskLog>> {
  const strict = options?.strict;
  return await open(omitNulls('openLog', options, strict), omitNulls('openLog', dependencies, strict));
}

async function open(options: LogOptions, dependencies: LogDependencies): Promise<OpenedLog<DiskLog>> {
  checkArgument('dependencies', dependencies, is.object);
  checkFields('openLog', dependencies, dependencyRules);
  const { resources, logger, observer } = dependencies;
  if (observer !== undefined) checkFields('the observer', observer, observerRules);
  const resolved = withJournalPath(resolveOptions(options, resources !== undefined, logger), dependencies);
  const disk = dependencies.disk ?? (resources instanceof SharedResources ? resources.disk : defaultDisk());
  try {
    return await (resolved.readOnly ? openToRead : openToWrite)(resolved, dependencies, disk);
  } catch (error) {
    throw toLogError(error, `the log in ${resolved.directory} cannot be opened`);
  }
}

function withJournalPath(options: ResolvedOptions, { resources, logger }: LogDependencies): ResolvedOptions {
  const root = resources instanceof SharedResources && !options.readOnly ? resources.journal?.paths.root : undefined;
  if (root === undefined) return options;
  const directory = pathBelowRoot(root, options.directory);
  if (directory !== undefined) return directory === options.directory ? options : { ...options, directory };
  const message = `the log in ${options.directory} does not use the journal, because it is not below its root ${root}`;
  const code = 'SB_LOG_OUTSIDE_JOURNAL';
  if (logger === undefined) process.emitWarning(message, 'StreamBusWarning', code);
  else logger.warn({ folder: options.directory, root, code }, message);
  return options;
}

async function openToWrite(
  options: ResolvedOptions,
  dependencies: LogDependencies,
  disk: Disk,
): Promise<OpenedLog<DiskLog>> {
  const { directory } = options;
  const shared = dependencies.resources instanceof SharedResources ? dependencies.resources : undefined;
  const journalLock = shared?.journal?.lockPath;
  const claim = journalLock === undefined || options.lock ? undefined : new JournalClaim(disk, directory, journalLock);
  const directoryState = new LogDirectory(disk, directory, claim);
  const use = shared && (await useDirectory(shared, directory));
  let lock: DiskLock | undefined;
  try {
    if (options.lock) {
      lock = await lockDirectory(directoryState, disk, directory);
      await refuseClaimed(disk, directory, journalLock && claimOf(directory, journalLock));
    }
    // A missing directory is claimed when it is created.
    if (claim !== undefined && !options.isNew && (await directoryState.find())) await claim.take();
    const context = createContext(options, dependencies, { disk, directoryState, lock, claim, use });
    const { journal } = context.resources;
    await journal?.kept.restore(options.directory, disk);
    // After a failed sync the system may have dropped the pages.
    if (journal?.findEarlier(options.directory)?.needsReplay())
      await restoreClosedLog(journal, disk, options.directory);
    const recovered = await recoverLog(context, options);
    const log = new SegmentedLog(context, dependencies.observer ?? {}, recovered);
    try {
      await log.settleRecovery(recovered);
    } catch (thrown) {
      for (const { path } of recovered.segments) void context.resources.files.forget(path);
      throw thrown;
    }
    return { log, recovery: recovered.report };
  } catch (thrown) {
    await claim?.release();
    use?.end();
    await lock?.release();
    throw thrown;
  }
}

async function lockDirectory(directoryState: LogDirectory, disk: Disk, path: string): Promise<DiskLock> {
  if (!(await directoryState.find())) await directoryState.make();
  return disk.lock(`${path}/${lockFileName}`);
}

function openToRead(options: ResolvedOptions, { clock }: LogDependencies, writable: Disk): Promise<OpenedLog<DiskLog>> {
  const disk = readOnlyDisk(writable);
  // No logger: recovery logs what it truncates, but here nothing is truncated on disk. No shared resources: their open
  // files and their journal are the writer's.
  return openReadOnly(options, () =>
    createContext(options, clock ? { clock } : {}, {
      disk,
      directoryState: new LogDirectory(disk, options.directory),
      lock: undefined,
    }),
  );
}

function createContext(
  options: ResolvedOptions,
  dependencies: LogDependencies,
  own: Pick<LogContext, 'disk' | 'directoryState' | 'lock' | 'claim' | 'use'>,
): LogContext {
  const { directory, format, offsets, settings } = options;
  const { clock = nodeClock, logger = silentLogger } = dependencies;
  const resources: LogResources = dependencies.resources ?? createLogResources({ disk: own.disk }, ownResources);
  assert(resources instanceof SharedResources, 'resources must come from createLogResources');
  const isOneOfMany = dependencies.resources !== undefined;
  return {
    ...own,
    isOneOfMany,
    isReadOnly: options.readOnly,
    directory,
    format,
    offsets,
    clock,
    logger,
    resources,
    counters: createCounters(),
    settings,
  };
}
