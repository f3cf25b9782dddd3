import { type Disk, DiskError, type Logger, parentDirectory } from '@streambus/runtime';

/**
 * Makes the path of a new node's directory durable. An operator's `mkdir`, or a process that was killed during its first
 * start, may have left any part of it unsynced, and a power failure would then remove the directory with all its files.
 *
 * Failures are tolerated, because an ancestor may be unreadable, or on a file system that cannot sync directories.
 */
export async function syncAncestors(disk: Disk, path: string, logger: Logger): Promise<void> {
  const directory = parentDirectory(path);
  if (directory === path) return;
  try {
    await disk.syncDirectory(directory);
  } catch (err) {
    if (!(err instanceof DiskError)) throw err;
    if (err.code !== 'DISK_DENIED') logger.warn({ directory, err }, 'cannot sync a directory above the Raft storage');
  }
  await syncAncestors(disk, directory, logger);
}
