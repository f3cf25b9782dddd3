import * as fs from 'node:fs/promises';
import { basename } from 'node:path';
import { toError } from '../base/errors.ts';
import { rethrowProgrammingError } from '../base/programming-errors.ts';
import { DiskError, type DiskLock } from '../ports/disk.ts';
import { parentDirectory } from '../ports/paths.ts';
import { writeHolder } from './legacy-pid-lock.ts';
import { describeHolder, lockedBy } from './lock-holder.ts';
import { diskErrorCode, diskReasonOf } from './node-errors.ts';
import { lockFile, type OperatingSystemLock } from './operating-system-lock.ts';

/** Suffix of the file that is locked. The lock file itself only identifies the holder. */
const lockedSuffix = '.db';

/**
 * Locks held by this process, by path. A lock is released when its object is garbage-collected, so this map also
 * keeps them alive.
 */
const held = new Map<string, OperatingSystemLock | undefined>();

/**
 * Locks `path` for this process in two steps:
 *
 * 1. An operating-system lock on `PATH.db` excludes other processes.
 * 2. The text in `path` identifies the holder by process id, start time and host name. Earlier versions use only this
 *    file: they refuse a directory whose file names a running process, and this version detects them by it.
 */
export async function lockNodeFile(path: string): Promise<DiskLock> {
  const canonical = await canonicalPath(path);
  if (held.has(canonical)) throw lockedBy(path, `this process (${process.pid})`);
  held.set(canonical, undefined);
  let lock: OperatingSystemLock | undefined;
  try {
    lock = await lockFile(`${canonical}${lockedSuffix}`);
    if (lock === undefined) throw lockedBy(path, await describeHolder(path));
    await writeHolder(path);
    held.set(canonical, lock);
  } catch (thrown) {
    lock?.release();
    held.delete(canonical);
    if (thrown instanceof DiskError) throw thrown;
    rethrowProgrammingError(thrown);
    const cause = toError(thrown);
    throw new DiskError(diskErrorCode(cause), `lock ${path}: ${diskReasonOf(cause)}`, { cause });
  }
  let released: Promise<void> | undefined;
  return {
    release() {
      // The text is removed before the lock is released, because the next holder writes its own immediately.
      released ??= fs.rm(path, { force: true }).finally(() => {
        held.get(canonical)?.release();
        held.delete(canonical);
      });
      return released;
    },
  };
}

async function canonicalPath(path: string): Promise<string> {
  try {
    return `${await fs.realpath(parentDirectory(path))}/${basename(path)}`;
  } catch (thrown) {
    rethrowProgrammingError(thrown);
    const cause = toError(thrown);
    throw new DiskError(diskErrorCode(cause), `lock ${path}: ${diskReasonOf(cause)}`, { cause });
  }
}
