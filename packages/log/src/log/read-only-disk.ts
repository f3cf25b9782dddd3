import { type Disk, DiskError, type DiskFile } from '@streambus/runtime';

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
