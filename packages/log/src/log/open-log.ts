import { assert, type Disk, DiskError, type DiskFile, type DiskLock, silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { defaultDisk } from '../context/default-disk.ts';
import { LogError, toLogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { createCounters } from '../context/log-counters.ts';
import { LogDirectory } from '../context/log-directory.ts';
import { type LogOptions, type ResolvedOptions, resolveOptions } from '../context/log-options.ts';
import { recoverLog } from '../recovery/recover-log.ts';
import { restoreClosedLog } from '../recovery/restore-journal.ts';
import { createLogResources, type LogResources, SharedResources } from '../resources/log-resources.ts';
import type { LogRewrite } from '../rewrite/log-rewrite.ts';
import type { LogDependencies, OpenedLog } from './log.ts';
import { SegmentedLog } from './segmented-log.ts';

/** Limits of a log that does not share resources. */
const ownResources = { maxOpenFiles: 8, maxIndexCacheBytes: 1024 * 1024, maxTailCacheBytes: Number.MAX_SAFE_INTEGER };

/** A writer can remove or replace files while a reader opens the log. A failure that persists is damage. */
const maxReadOnlyAttempts = 5;

/**
 * Opens the log in a directory, or creates a new one. After a crash it reads the frames after the recovery point and
 * truncates a torn tail.
 *
 * @throws LogError `LOG_DAMAGED` with the file and the byte, and no segment changed; `LOG_LOCKED`;
 * `LOG_INVALID_OPTION`; `LOG_FULL`, `LOG_TOO_MANY_FILES`, `LOG_DISK`
 */
export async function openLog(options: LogOptions, dependencies: LogDependencies = {}): Promise<OpenedLog> {
  const { resources } = dependencies;
  const resolved = resolveOptions(options, resources !== undefined);
  const disk = dependencies.disk ?? (resources instanceof SharedResources ? resources.disk : defaultDisk());
  try {
    return await (resolved.readOnly ? openToRead : openToWrite)(resolved, dependencies, disk);
  } catch (error) {
    throw toLogError(error, `the log in ${resolved.directory} cannot be opened`);
  }
}

async function openToWrite(options: ResolvedOptions, dependencies: LogDependencies, disk: Disk): Promise<OpenedLog> {
  const directoryState = new LogDirectory(disk, options.directory);
  const lock = options.lock ? await lockDirectory(directoryState, disk, options.directory) : undefined;
  try {
    const context = createContext(options, dependencies, { disk, directoryState, lock });
    const { journal } = context.resources;
    await journal?.kept.restore(options.directory, disk);
    // After a failed sync the system may have dropped the pages.
    if (journal?.findEarlier(options.directory)?.needsReplay()) await restoreClosedLog(journal, disk, options.directory);
    const recovered = await recoverLog(context, options);
    const log = new SegmentedLog(context, dependencies.observer ?? {}, recovered);
    await log.settleRecovery(recovered);
    return { log, recovery: recovered.report };
  } catch (thrown) {
    await lock?.release();
    throw thrown;
  }
}

async function lockDirectory(directoryState: LogDirectory, disk: Disk, path: string): Promise<DiskLock> {
  if (!(await directoryState.find())) await directoryState.make();
  return disk.lock(`${path}/lock`);
}

async function openToRead(options: ResolvedOptions, dependencies: LogDependencies, writable: Disk): Promise<OpenedLog> {
  const disk = readOnlyDisk(writable);
  for (let attempt = 1; ; attempt++) {
    const directoryState = new LogDirectory(disk, options.directory);
    // Recovery logs what it truncates, but here nothing is truncated on disk.
    const silent = { ...dependencies, logger: silentLogger };
    const context = createContext(options, silent, { disk, directoryState, lock: undefined });
    try {
      const recovered = await recoverLog(context, options);
      return { log: new ReadOnlyLog(context, dependencies.observer ?? {}, recovered), recovery: recovered.report };
    } catch (thrown) {
      if (attempt === maxReadOnlyAttempts || !mayBeMoving(thrown)) throw thrown;
    }
  }
}

/** Whether the error can be caused by a writer that changes the files at the same time. */
function mayBeMoving(thrown: unknown): boolean {
  if (thrown instanceof DiskError) return thrown.code === 'DISK_NOT_FOUND';
  return thrown instanceof LogError && thrown.code === 'LOG_DAMAGED';
}

function createContext(
  options: ResolvedOptions,
  dependencies: LogDependencies,
  own: Pick<LogContext, 'disk' | 'directoryState' | 'lock'>,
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

/**
 * A log opened with `readOnly`: it contains the frames that were there when it was opened, and rejects every change.
 */
class ReadOnlyLog extends SegmentedLog {
  override append(): never {
    throw this.#refusal();
  }

  override async retain(): Promise<number> {
    throw this.#refusal();
  }

  override async truncatePrefix(): Promise<void> {
    throw this.#refusal();
  }

  override async truncateSuffix(): Promise<number> {
    throw this.#refusal();
  }

  override async reset(): Promise<void> {
    throw this.#refusal();
  }

  override async rewrite(): Promise<LogRewrite | undefined> {
    throw this.#refusal();
  }

  override async checkpoint(): Promise<void> {
    throw this.#refusal();
  }

  override async destroy(): Promise<void> {
    throw this.#refusal();
  }

  #refusal(): LogError {
    return new LogError('LOG_READ_ONLY', `the log in ${this.directory} was opened with readOnly; it cannot be changed`);
  }
}

const nothing = async (): Promise<void> => {};

/**
 * A disk that ignores all writes. A read-only log uses it to recover in memory while another process may be writing
 * the same files.
 */
export function readOnlyDisk(disk: Disk): Disk {
  return {
    async open(path, mode) {
      try {
        return unchangeable(await disk.open(path, 'read'));
      } catch (thrown) {
        const isMissing = thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND';
        if (isMissing && mode !== 'read') return emptyFile(path);
        throw thrown;
      }
    },
    list: (path) => disk.list(path),
    stat: (path) => disk.stat(path),
    makeDirectory: nothing,
    rename: nothing,
    remove: nothing,
    syncDirectory: nothing,
    lock: async () => ({ release: nothing }),
    freeBytes: (path) => disk.freeBytes(path),
    bootId: () => disk.bootId(),
  };
}

function unchangeable(file: DiskFile): DiskFile {
  return {
    path: file.path,
    read: (target, position) => file.read(target, position),
    size: () => file.size(),
    close: () => file.close(),
    write: nothing,
    sync: nothing,
    truncate: nothing,
  };
}

function emptyFile(path: string): DiskFile {
  const zero = async (): Promise<number> => 0;
  return { path, read: zero, size: zero, write: nothing, sync: nothing, truncate: nothing, close: nothing };
}
