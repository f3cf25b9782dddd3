import { type Disk, type DiskLock, isWindows, parentDirectory, upgradeNotice } from '@streambus/runtime';
import { isLogFileName, lockFileName } from '../context/log-files.ts';

const lockFileNames = [lockFileName, `${lockFileName}.db`];

/** Durably removes the files of a closed log, and its directory if nothing else is in it. Releases the lock. */
export async function removeLog(
  disk: Disk,
  directory: string,
  { lock, recursive }: { readonly lock: DiskLock | undefined; readonly recursive: boolean | undefined },
): Promise<void> {
  if (recursive && lock === undefined) {
    await disk.remove(directory);
  } else if ((await disk.stat(directory)) !== undefined) {
    // The checkpoint first, then the segments from the last one on, so that a killed process leaves a valid log.
    for (const { name, kind } of (await disk.list(directory)).reverse()) {
      const isOwn = recursive ? !lockFileNames.includes(name) : kind === 'file' && isLogFileName(name);
      if (isOwn) await disk.remove(`${directory}/${name}`);
    }
    if (lock !== undefined) await removeLock(disk, directory, lock);
    if ((await disk.list(directory)).length > 0) {
      if (recursive === undefined) {
        upgradeNotice(
          `destroy has left other files in a log's directory below ${parentDirectory(directory)}; set recursive to true to remove them, or to false to keep them`,
          'SB_LOG_FILES_LEFT',
        );
      }
      return disk.syncDirectory(directory);
    }
    await (disk.removeEmptyDirectory?.(directory) ?? disk.remove(directory));
  }
  await disk.syncDirectory(parentDirectory(directory));
}

/** Removes the files while they are locked, so that they are not those of the next owner. Windows refuses that. */
async function removeLock(disk: Disk, directory: string, lock: DiskLock): Promise<void> {
  if (isWindows) await lock.release();
  for (const name of lockFileNames) await disk.remove(`${directory}/${name}`);
  await lock.release();
}
