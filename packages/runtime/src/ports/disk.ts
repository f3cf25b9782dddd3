import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { StreamBusError, type StreamBusErrorOptions } from '../base/errors.ts';
import type { DiskActivity } from './disk-calls.ts';
import { parentDirectory } from './paths.ts';

/**
 * Error codes of a {@link Disk}.
 *
 * - `DISK_NOT_FOUND`: the file or directory does not exist.
 * - `DISK_EXISTS`: the file to create already exists.
 * - `DISK_FULL`: no space left, or quota exceeded (ENOSPC, EDQUOT). Retriable.
 * - `DISK_LOCKED`: another running process holds the lock.
 * - `DISK_TOO_MANY_FILES`: the process or the machine has no free file descriptor (EMFILE, ENFILE). Retriable.
 * - `DISK_DENIED`: permission denied, or a read-only file system (EACCES, EPERM, EROFS).
 * - `DISK_CLOSED`: the file is already closed.
 * - `DISK_IO`: any other error of the device or the system.
 */
export const diskErrorCodes = [
  'DISK_NOT_FOUND',
  'DISK_EXISTS',
  'DISK_FULL',
  'DISK_LOCKED',
  'DISK_TOO_MANY_FILES',
  'DISK_DENIED',
  'DISK_CLOSED',
  'DISK_IO',
] as const;

/** One of {@link diskErrorCodes}. */
export type DiskErrorCode = (typeof diskErrorCodes)[number];

/** An error of a {@link Disk}. The message names the operation and the path. */
export class DiskError extends StreamBusError<DiskErrorCode> {
  static override readonly classId: string = '@streambus/runtime/DiskError';
  override readonly name = 'DiskError';

  constructor(code: DiskErrorCode, message: string, options: StreamBusErrorOptions = {}) {
    super(code, message, options);
  }
}

/** An entry of a directory. */
export interface DiskEntry {
  /** File name without the path. */
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'other';
}

/** A directory and its small files; see {@link Disk.readFolders}. */
export interface FolderContents {
  readonly entries: readonly (DiskEntry & { readonly sizeBytes: number })[];
  /** The contents of the requested files by name. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * How a file is opened.
 *
 * - `read`: read-only; the file must exist.
 * - `write`: for reading and writing; created if missing.
 * - `create`: like `write`, but the file must not exist.
 * - `secret`: like `create`, and only the owner of the new file can read and write it. For private keys.
 * - `durable`: like `write`, and each {@link DiskFile.write} resolves when its data is durable, as if followed by a
 *   sync. Where the system supports both in one call, that is faster than two.
 */
export type DiskOpenMode = 'read' | 'write' | 'create' | 'secret' | 'durable';

/** An open file. Positions and lengths are in bytes. */
export interface DiskFile {
  /** The path that was passed to {@link Disk.open}. */
  readonly path: string;
  /**
   * Reads into `target` from `position`. Returns the number of bytes read, which is smaller than the buffer only at
   * the end of the file.
   */
  read(target: Uint8Array, position: number): Promise<number>;
  /**
   * Writes all chunks in sequence from `position`. If it rejects, any part may have been written, durably or not. In
   * a file opened as `durable` it resolves when all of the data is durable; a failed write does not affect data that
   * was durable before.
   *
   * @param mayBlock - whether the caller may be blocked until the system accepts the data. That is faster for small
   * writes to a page cache, but a disk that hangs then stops the event loop: only where the user has chosen that risk.
   * Default false
   */
  write(chunks: readonly Uint8Array[], position: number, mayBlock?: boolean): Promise<void>;
  /** Resolves when all data written so far is durable (fdatasync). If it rejects, the state of that data is unknown. */
  sync(): Promise<void>;
  /** Truncates the file, or extends it with zeros. */
  truncate(sizeBytes: number): Promise<void>;
  /** Current size in bytes. */
  size(): Promise<number>;
  /**
   * Whether a connection could send this part of the file now without waiting for the disk, because the system has it
   * in memory; see {@link FileRange}. Undefined if the system cannot send files, or is not ready to. Optional.
   */
  isSendable?(position: number, sizeBytes: number): boolean | undefined;
  /**
   * A synchronous {@link read}, for a few bytes of a range that {@link isSendable} has just found in the page cache.
   * Returns 0 on failure.
   */
  readNow?(target: Uint8Array, position: number): number;
  /** The file descriptor; undefined once the file is closed. Optional. */
  readonly descriptor?: number | undefined;
  /** Closes the file; may be called twice. */
  close(): Promise<void>;
}

/** The arguments of a call of {@link DiskFile.write}. */
export interface FileWrite {
  readonly file: DiskFile;
  readonly chunks: readonly Uint8Array[];
  readonly position: number;
}

/** The result of {@link Disk.writeInOrder}. */
export interface OrderedWrites {
  /** How many writes are complete. */
  readonly completed: number;
  /** The error of the next write, if it failed. */
  readonly failure?: DiskError;
}

/** A lock that is held. */
export interface DiskLock {
  /** Releases the lock; may be called twice. */
  release(): Promise<void>;
}

/**
 * File system access. Paths are absolute or relative to the working directory, and use `/` as separator; on
 * Windows they may also have `\` and a drive letter.
 *
 * Every method rejects with a {@link DiskError}.
 */
export interface Disk {
  /** Opens a file. The name of a new file becomes durable with {@link syncDirectory}, whatever the mode. */
  open(path: string, mode: DiskOpenMode): Promise<DiskFile>;
  /**
   * Opens a file for reading from the device instead of the page cache. Undefined for a disk that has no such cache
   * or cannot bypass it; see {@link openToVerify}.
   */
  openUncached?(path: string): Promise<DiskFile>;
  /** The entries of a directory, sorted by code unit. */
  list(path: string): Promise<DiskEntry[]>;
  /**
   * Reads many directories at once, each with the contents of the files whose names match. For thousands of
   * directories this takes a tenth of the CPU time of single calls. Undefined stands for a directory that cannot be
   * read. Optional.
   */
  readFolders?(paths: readonly string[], names: RegExp): Promise<readonly (FolderContents | undefined)[]>;
  /**
   * Writes a small file without syncing it. Thousands of such calls in one turn take a tenth of the CPU time of
   * single ones. Optional.
   */
  writeFile?(path: string, content: Uint8Array): Promise<void>;
  /**
   * Makes small writes one after the other, for the cost of one asynchronous call. It may stop before or during any
   * write, and never rejects: the caller makes the remaining ones with {@link DiskFile.write}. Optional.
   *
   * @param beforeLast - may be called once all writes but the last are complete; the result then counts them
   */
  writeInOrder?(writes: readonly FileWrite[], beforeLast?: () => void): Promise<OrderedWrites>;
  /** Size and kind, or undefined if the path does not exist. */
  stat(path: string): Promise<{ readonly kind: DiskEntry['kind']; readonly sizeBytes: number } | undefined>;
  /** Whether the file is world-readable. Optional, because a disk may have no notion of users. */
  isReadableByAll?(path: string): Promise<boolean>;
  /** Creates a directory and its parents if they do not exist. With `secret`, only the owner can use the new directory. */
  makeDirectory(path: string, mode?: 'secret'): Promise<void>;
  /**
   * Moves a file or directory atomically, replacing any file with the new name. Windows refuses with `DISK_DENIED`
   * to replace a file that is open, and to move a directory that contains one.
   */
  rename(from: string, to: string): Promise<void>;
  /**
   * Like {@link rename} for a file, but refuses with `DISK_EXISTS` if the new name is taken. If the process ends
   * meanwhile, the file may keep both names. Optional.
   *
   * @returns false, without an effect, on a file system that cannot do this: it has no hard links
   */
  renameNew?(from: string, to: string): Promise<boolean>;
  /** Removes a file, or a directory with its contents; has no effect if the path does not exist. */
  remove(path: string): Promise<void>;
  /** Removes a directory, or rejects if it has entries, atomically (rmdir). Optional. */
  removeEmptyDirectory?(path: string): Promise<void>;
  /** Resolves when the entries of this directory are durable (fsync of the directory). */
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the directory of `path` for this process. The lock is released when the process ends, for any reason, and
   * also
   * excludes processes in other containers.
   *
   * @throws DiskError `DISK_LOCKED`, which names the directory and, if known, the holder
   */
  lock(path: string): Promise<DiskLock>;
  /**
   * Free space on the file system of `path` that an unprivileged process may use. It includes what XFS has preallocated
   * for the files that this process writes, because XFS takes that back when it runs out of space.
   */
  freeBytes(path: string): Promise<number>;
  /**
   * Makes {@link freeBytes} also include what is now preallocated for the files of other processes in a directory tree.
   * On XFS this reads the size of every file in it. Optional.
   */
  trackPreallocation?(directory: string): Promise<void>;
  /** Total size of the file system of `path`. Optional. */
  totalBytes?(path: string): Promise<number>;
  /** Identifies the file system of `path` while it is mounted, following symbolic links. Optional. */
  deviceId?(path: string): Promise<string>;
  /** The inodes of the file system of `path`; each file takes one. Undefined if it has no such limit. Optional. */
  inodes?(path: string): Promise<{ readonly free: number; readonly total: number } | undefined>;
  /**
   * The unit in which the file system of `path` allocates space, if a file can grow to the end of its last block on a
   * full disk. Undefined if that is not known, or writes are copied to new blocks. Never rejects. Optional.
   */
  blockBytes?(path: string): Promise<number | undefined>;
  /**
   * Identifies the current boot of the machine. While it is unchanged, all written data is still there, synced or
   * not; a new one means that a power failure may have happened in between. Undefined if the system does not provide
   * it.
   */
  bootId(): Promise<string | undefined>;
  /** Outstanding calls. If it is absent, a disk that does not respond is not detected. */
  readonly activity?: DiskActivity;
}

/** Opens a file to check what is on the device, bypassing the page cache if possible. */
export function openToVerify(disk: Disk, path: string): Promise<DiskFile> {
  return disk.openUncached?.(path) ?? disk.open(path, 'read');
}

/** Reads a whole file. */
export async function readWholeFile(disk: Disk, path: string): Promise<Uint8Array> {
  checkArgument('disk', disk, is.disk);
  checkArgument('path', path, is.string);
  const file = await disk.open(path, 'read');
  try {
    const content = new Uint8Array(await file.size());
    const length = await file.read(content, 0);
    return content.subarray(0, length);
  } finally {
    await file.close();
  }
}

/**
 * Replaces the content of a file atomically: after a crash at any moment it has either the old or the new content.
 * The new content is written to a temporary file and synced, the file is renamed, and the directory is synced.
 */
export async function replaceFile(disk: Disk, path: string, content: Uint8Array): Promise<void> {
  checkArgument('disk', disk, is.disk);
  checkArgument('path', path, is.string);
  checkArgument('content', content, is.bytes);
  const temporary = `${path}.tmp`;
  await disk.remove(temporary);
  const file = await disk.open(temporary, 'create');
  try {
    await file.write([content], 0);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(temporary, path);
  await disk.syncDirectory(parentDirectory(path));
}

/** Directories that may exist without a durable name, because their sync is running or has failed. */
const unsyncedDirectories = new WeakMap<Disk, Set<string>>();

/**
 * Creates a directory and its parents and makes their names durable: if the name of a directory is lost in a power
 * failure, so are the synced files in it. Costs one `stat` if the directory exists.
 *
 * @param mode - see {@link Disk.makeDirectory}
 * @returns false if the directory existed. Its name is not synced then: it may not be durable if another process was
 * killed while creating it.
 */
export async function makeDurableDirectory(disk: Disk, path: string, mode?: 'secret'): Promise<boolean> {
  checkArgument('disk', disk, is.disk);
  checkArgument('path', path, is.string);
  checkArgument('mode', mode, is.optional(is.oneOf('secret')));
  const unsynced = unsyncedDirectories.get(disk) ?? new Set();
  unsyncedDirectories.set(disk, unsynced);
  if ((await disk.stat(path)) !== undefined && !unsynced.has(path)) return false;
  const parent = parentDirectory(path);
  if (parent !== path && parent !== '.') await makeDurableDirectory(disk, parent);
  unsynced.add(path);
  await disk.makeDirectory(path, mode);
  await disk.syncDirectory(parent);
  unsynced.delete(path);
  return true;
}

/** Like {@link readWholeFile}, but returns undefined if the file does not exist. @throws DiskError */
export async function readFileIfPresent(disk: Disk, path: string): Promise<Uint8Array | undefined> {
  try {
    return await readWholeFile(disk, path);
  } catch (thrown) {
    if (thrown instanceof DiskError && thrown.code === 'DISK_NOT_FOUND') return undefined;
    throw thrown;
  }
}
