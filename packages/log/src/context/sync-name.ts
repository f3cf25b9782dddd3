import { type Disk, DiskError, isError, parentDirectory } from '@streambus/runtime';

/** How fsync(2) refuses a directory on a file system such as squashfs or autofs. */
const withoutDirectorySync: readonly unknown[] = ['EINVAL', 'ENOTSUP'];

/**
 * Makes the creation or removal of `path` durable, which a killed process may have left unsynced.
 *
 * The parent may belong to the operator. If it is missing, denied or cannot be synced, no log has changed it.
 */
export async function syncName(disk: Disk, path: string): Promise<void> {
  try {
    await disk.syncDirectory(parentDirectory(path));
  } catch (thrown) {
    if (!(thrown instanceof DiskError)) throw thrown;
    const { code, cause } = thrown;
    const isUnsupported = isError(cause) && 'code' in cause && withoutDirectorySync.includes(cause.code);
    if (code !== 'DISK_DENIED' && code !== 'DISK_NOT_FOUND' && !isUnsupported) throw thrown;
  }
}
