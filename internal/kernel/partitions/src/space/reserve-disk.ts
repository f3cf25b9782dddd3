import { type Disk, DiskError, type DiskFile } from '@streambus/runtime';
import type { ReserveUser, SpaceReserve } from './space-reserve.ts';

type Attempt = <T>(operation: () => Promise<T>) => Promise<T>;

/** Files at the top of the data directory that a start or a deletion writes, and the metadata's directory. */
const metadataPaths = /^(raft|lock|broker\.json|high-watermarks|unsynced)\b/;

/**
 * Returns a disk that takes space from the reserve when it is full, for the metadata and for the small files of
 * partitions. Segments and the journal get the plain files, so that writing records costs nothing extra; a log asks for
 * space only after a write has failed.
 */
export function withReserve(disk: Disk, dataDir: string, reserve: Pick<SpaceReserve, 'release'>): Disk {
  const userOf = (path: string): ReserveUser | undefined => {
    if (!path.startsWith(`${dataDir}/`)) return undefined;
    const inside = path.slice(dataDir.length + 1);
    if (inside.startsWith('topics/')) return 'partitions';
    return metadataPaths.test(inside) ? 'metadata' : undefined;
  };
  const attempt = <T>(path: string, operation: () => Promise<T>): Promise<T> => {
    const user = userOf(path);
    return user === undefined ? operation() : usingReserve(reserve, user, operation);
  };
  const writeFile = disk.writeFile?.bind(disk);
  const changed: Partial<Disk> = {
    async open(path, mode) {
      const file = await attempt(path, () => disk.open(path, mode));
      const user = mode === 'read' ? undefined : userOf(path);
      if (user === undefined || (user === 'partitions' && path.endsWith('.log'))) return file;
      return repeatingWrites(file, (operation) => attempt(path, operation));
    },
    makeDirectory: (path, mode) => attempt(path, () => disk.makeDirectory(path, mode)),
    rename: (from, to) => attempt(to, () => disk.rename(from, to)),
    lock: (path) => attempt(path, () => disk.lock(path)),
    ...(writeFile && { writeFile: (path, content) => attempt(path, () => writeFile(path, content)) }),
  };
  return override(disk, changed);
}

/** Runs an operation, and repeats it while the disk is full and the reserve frees space. */
export async function usingReserve<T>(
  reserve: Pick<SpaceReserve, 'release'> | undefined,
  user: ReserveUser,
  operation: () => Promise<T>,
): Promise<T> {
  for (;;) {
    try {
      return await operation();
    } catch (thrown) {
      const isFull = thrown instanceof DiskError && thrown.code === 'DISK_FULL';
      if (!isFull || (await reserve?.release(user)) !== true) throw thrown;
    }
  }
}

/** A write names its position, so it can be repeated. A failed sync cannot. */
function repeatingWrites(file: DiskFile, attempt: Attempt): DiskFile {
  return override(file, { write: (...parameters) => attempt(() => file.write(...parameters)) });
}

/** Forwards all other members, so that the optional ones exist exactly where the original has them. */
function override<T extends object>(original: T, changed: Partial<T>): T {
  return new Proxy(original, {
    get(_, name) {
      const member: unknown = Reflect.get(Object.hasOwn(changed, name) ? changed : original, name);
      return typeof member === 'function' ? member.bind(original) : member;
    },
  });
}
