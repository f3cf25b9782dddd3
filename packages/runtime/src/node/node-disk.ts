import * as fs from 'node:fs';
import { dirname } from 'node:path';
import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { toError } from '../base/errors.ts';
import type { Disk, DiskEntry, DiskOpenMode } from '../ports/disk.ts';
import { CallTracker } from '../ports/disk-calls.ts';
import { isWindows } from '../ports/paths.ts';
import { DirectWrites } from './direct-writes.ts';
import { call, type Done, tracked } from './file-calls.ts';
import { nodeClock } from './node-clock.ts';
import { NodeDiskFile } from './node-disk-file.ts';
import { lockNodeFile } from './node-disk-lock.ts';
import { diskErrorCode, systemCode } from './node-errors.ts';
import { preallocation } from './preallocation.ts';
import { realTimers } from './real-timers.ts';
import { SmallFiles } from './small-files.ts';
import { openUncachedFile } from './uncached-file.ts';
import { adaptToWindows } from './windows-disk.ts';

/**
 * On Linux, a write to a file opened with this flag is a write and an fdatasync in one call (open(2)). Elsewhere the
 * flag guarantees less than a sync: macOS does not flush the device's cache, Windows leaves that to the driver.
 */
const syncingWrite = process.platform === 'linux' ? fs.constants.O_DSYNC : undefined;

const durableWriting = syncingWrite === undefined ? { syncsWrites: true } : { includesSync: true };

const writing = fs.constants.O_RDWR | fs.constants.O_CREAT;

const openFlags: Readonly<Record<DiskOpenMode, number>> = {
  read: fs.constants.O_RDONLY,
  write: writing,
  create: writing | fs.constants.O_EXCL,
  secret: writing | fs.constants.O_EXCL,
  durable: writing | (syncingWrite ?? 0),
};

const isOpenMode = is.oneOf(...Object.keys(openFlags));

/** The types of file systems in statfs(2). */
const [ext4, xfs, tmpfs] = [0xef53, 0x58465342, 0x01021994];
const writesInPlace = [ext4, xfs, tmpfs];

const smallFiles = new SmallFiles();

const bootIdFile = '/proc/sys/kernel/random/boot_id';

const nowMs = (): number => performance.now();

/** Creates a {@link Disk} on the file system of the machine. */
export function createNodeDisk(): Disk {
  const [reads, writes] = [new CallTracker(nowMs), new CallTracker(nowMs)];
  const syncs = new CallTracker(nowMs, writes);
  const activity = { reads, writes, syncs };
  const directWrites = new DirectWrites({
    nowMs,
    nextTurn: (callback) => realTimers().setImmediate(callback),
    pendingMs: () => writes.pendingMs,
  });
  const disk: Disk = {
    activity,
    async open(path, mode) {
      checkArgument('mode', mode, isOpenMode);
      const calls = mode === 'read' ? reads : writes;
      const descriptor = await tracked<number>(calls, 'open', path, (done) => openFile(path, mode, done));
      // A new file may be on another file system, such as the backup's, and must not block the thread of the journal.
      if (mode === 'create' || mode === 'secret') return new NodeDiskFile(path, descriptor, activity, {});
      const writing = mode === 'durable' ? durableWriting : { directWrites };
      return new NodeDiskFile(path, descriptor, activity, writing);
    },
    openUncached: async (path) => (await openUncachedFile(path)) ?? disk.open(path, 'read'),
    async list(path) {
      const entries = await tracked<fs.Dirent[]>(reads, 'list', path, (done) =>
        fs.readdir(path, { withFileTypes: true }, done),
      );
      return entries
        .map((entry) => ({ name: entry.name, kind: kindOf(entry) }))
        .sort((a, b) => (a.name < b.name ? -1 : 1));
    },
    async readFolders(paths, names) {
      const end = reads.begin('read directories from', paths[0] ?? '');
      try {
        return await smallFiles.readDirectories(paths, names);
      } finally {
        end();
      }
    },
    async writeFile(path, content) {
      checkArgument('path', path, is.string);
      checkArgument('content', content, is.bytes);
      if (!(await writeWithOthers(writes, path, content))) await writeAlone(disk, path, content);
    },
    writeInOrder: (sequence, beforeLast) => NodeDiskFile.writeInOrder(sequence, beforeLast),
    async stat(path) {
      const stats = await tracked<fs.Stats | undefined>(reads, 'stat', path, (done) =>
        fs.stat(path, (error, found) => (diskErrorCode(error) === 'DISK_NOT_FOUND' ? done(null) : done(error, found))),
      );
      return stats && { kind: kindOf(stats), sizeBytes: stats.size };
    },
    async isReadableByAll(path) {
      const stats = await tracked<fs.Stats>(reads, 'stat', path, (done) => fs.stat(path, done));
      return (stats.mode & fs.constants.S_IROTH) !== 0;
    },
    async makeDirectory(path, mode) {
      checkArgument('mode', mode, is.optional(is.oneOf('secret')));
      const permissions = mode === 'secret' ? 0o700 : 0o777;
      await tracked(writes, 'create the directory', path, (done) => makeDirectories(path, permissions, done));
    },
    async rename(from, to) {
      checkArgument('from', from, is.string);
      checkArgument('to', to, is.string);
      await tracked(writes, `rename to ${to}`, from, (done) => fs.rename(from, to, done));
    },
    async renameNew(from, to) {
      return await tracked<boolean>(writes, `rename to the new name ${to}`, from, (done) => renameNew(from, to, done));
    },
    async remove(path) {
      await call('remove', path, (done) => removeAny(path, done));
    },
    async removeEmptyDirectory(path) {
      await call('remove the directory', path, (done) => fs.rmdir(path, done));
    },
    syncDirectory: (path) =>
      isWindows ? syncWindowsDirectory(syncs, path) : syncDirectory(syncs, path, fs.constants.O_RDONLY),
    lock: lockNodeFile,
    async freeBytes(path) {
      const stats = await readSpace(path);
      if (stats.type !== xfs) return unallocatedBytes(stats);
      return preallocation.freeBytes(path, () => readSpace(path).then(unallocatedBytes));
    },
    async trackPreallocation(directory) {
      if ((await readSpace(directory)).type === xfs) await preallocation.search(directory);
    },
    async totalBytes(path) {
      const stats = await readSpace(path);
      return stats.blocks * blockBytes(stats);
    },
    async deviceId(path) {
      const stats = await tracked<fs.BigIntStats>(reads, 'stat', path, (done) => fs.stat(path, { bigint: true }, done));
      return String(stats.dev);
    },
    async inodes(path) {
      const { ffree: free, files: total } = await readSpace(path);
      return total > 0 ? { free, total } : undefined;
    },
    async blockBytes(path) {
      const stats = process.platform === 'linux' ? await readSpace(path).catch(() => undefined) : undefined;
      return stats !== undefined && writesInPlace.includes(stats.type) ? blockBytes(stats) : undefined;
    },
    bootId: readBootId,
  };
  return isWindows ? adaptToWindows(disk, nodeClock) : disk;
}

/**
 * The event loop sends and reads cached parts of files. Without O_NOATIME that can update the access time, which waits
 * for the file system's journal. Only the owner of a file may use the flag.
 */
function openFile(path: string, mode: DiskOpenMode, done: Done<number>): void {
  const permissions = mode === 'secret' ? 0o600 : 0o644;
  fs.open(path, openFlags[mode] | (fs.constants.O_NOATIME ?? 0), permissions, (error, descriptor) => {
    if (error?.code === 'EPERM') fs.open(path, openFlags[mode], permissions, done);
    else done(error, descriptor);
  });
}

async function readBootId(): Promise<string | undefined> {
  if (process.platform !== 'linux') return undefined;
  // The kernel generates it at each boot (random(4)); a container sees its host's boot id. Some containers hide
  // /proc/sys.
  const text = await fs.promises.readFile(bootIdFile, 'utf8').catch(() => undefined);
  return text?.trim();
}

async function writeWithOthers(writes: CallTracker, path: string, content: Uint8Array): Promise<boolean> {
  const end = writes.begin('write', path);
  try {
    return await smallFiles.write(path, content);
  } finally {
    end();
  }
}

async function writeAlone(disk: Disk, path: string, content: Uint8Array): Promise<void> {
  const file = await disk.open(path, 'write');
  try {
    await file.truncate(0);
    await file.write([content], 0);
  } finally {
    await file.close();
  }
}

/** Node's recursive mkdir does not terminate on file systems that refuse new names, such as /proc or an automounter. */
function makeDirectories(path: string, permissions: number, done: (error: NodeJS.ErrnoException | null) => void): void {
  const parent = dirname(path);
  makeDirectory(path, permissions, (error) => {
    if (error?.code !== 'ENOENT' || parent === path) {
      done(error);
      return;
    }
    makeDirectories(parent, 0o777, (parentError) =>
      parentError ? done(parentError) : makeDirectory(path, permissions, done),
    );
  });
}

function makeDirectory(path: string, permissions: number, done: (error: NodeJS.ErrnoException | null) => void): void {
  fs.mkdir(path, permissions, (error) => {
    // Windows reports EPERM for the root of a drive.
    if (error?.code === 'EEXIST' || error?.code === 'EPERM')
      fs.stat(path, (_, stats) => done(stats?.isDirectory() === true ? null : error));
    else done(error);
  });
}

/** Errors of link(2), of FUSE and of Windows for a file system without hard links. */
const withoutLinks = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', ...(isWindows ? ['EISDIR'] : [])];

/** Unlike rename(2), link(2) never replaces a file. */
function renameNew(from: string, to: string, done: Done<boolean>): void {
  const unlink = (): void => fs.unlink(from, (error) => done(error, true));
  fs.link(from, to, (error) => {
    if (!error) unlink();
    else if (withoutLinks.includes(error.code ?? '')) done(null, false);
    else if (error.code !== 'EEXIST') done(error);
    else {
      // A network file system may retry a request whose response was lost. File ids have 64 bits, and 0 is unknown.
      fs.stat(from, { bigint: true }, (_, own) =>
        fs.stat(to, { bigint: true }, (__, found) => {
          if (own !== undefined && own.ino !== 0n && own.ino === found?.ino && own.dev === found.dev) unlink();
          else done(error);
        }),
      );
    }
  });
}

/** Most removed paths are files, often missing ones, for which `rm` takes several calls. */
function removeAny(path: string, done: (error: NodeJS.ErrnoException | null) => void): void {
  fs.unlink(path, (error) => {
    if (!error || error.code === 'ENOENT') done(null);
    else fs.rm(path, { recursive: true, force: true }, done);
  });
}

/** Blocks are counted in `frsize`, which older Node versions lack. On virtiofs, `bsize` is 256 times as large. */
function blockBytes({ frsize, bsize }: fs.StatsFs): number {
  return frsize || bsize;
}

function unallocatedBytes(stats: fs.StatsFs): number {
  return stats.bavail * blockBytes(stats);
}

function readSpace(path: string): Promise<fs.StatsFs> {
  return call<fs.StatsFs>('read the free space of', path, (done) => fs.statfs(path, done));
}

/** How Windows refuses to open a directory for writing, or to flush it. */
const withoutDirectorySync = ['EPERM', 'EACCES', 'EISDIR', 'EINVAL', 'ENOTSUP'];

/** Windows flushes only handles with write access, and not every file system gives one for a directory. */
async function syncWindowsDirectory(syncs: CallTracker, path: string): Promise<void> {
  try {
    await syncDirectory(syncs, path, fs.constants.O_RDWR);
  } catch (thrown) {
    if (!withoutDirectorySync.includes(systemCode(toError(thrown).cause))) throw thrown;
  }
}

async function syncDirectory(syncs: CallTracker, path: string, flags: number): Promise<void> {
  const descriptor = await call<number>('open the directory', path, (done) => fs.open(path, flags, done));
  try {
    await tracked(syncs, 'sync the directory', path, (done) => fs.fsync(descriptor, done));
  } finally {
    await call('close the directory', path, (done) => fs.close(descriptor, done));
  }
}

function kindOf(entry: { isFile(): boolean; isDirectory(): boolean }): DiskEntry['kind'] {
  if (entry.isFile()) return 'file';
  return entry.isDirectory() ? 'directory' : 'other';
}
