import { randomFillSync } from 'node:crypto';
import * as fs from 'node:fs/promises';
import type { DatabaseSync } from 'node:sqlite';
import { DiskError } from '../ports/disk.ts';
import { diskErrorCode } from './node-errors.ts';

/** SQLite's primary result codes (sqlite.org/rescode.html). */
const sqliteBusy = 5;
const sqliteFull = 13;
const sqliteCannotOpen = 14;

/** An exclusive operating-system lock on a file. It is released when the process ends, for any reason. */
export interface OperatingSystemLock {
  release(): void;
}

/**
 * Locks a file, which is created if missing and is never removed. Returns undefined while another process holds the
 * lock.
 *
 * Node has no API for file locks, but its SQLite does: an exclusive transaction holds a write lock of fcntl(2), or of
 * LockFileEx on Windows, without writing to the file. The lock belongs to the file and not to a process id, so it
 * also works between containers and, if the file system supports it, between machines. A process id in a file
 * fails where each container has a process 1, and a native add-on would need a build for each platform.
 *
 * Nothing else in this process may open the file: closing any descriptor of it would release an fcntl(2) lock.
 *
 * @throws DiskError when the file cannot be opened, or its file system does not support locks
 */
export async function lockFile(path: string): Promise<OperatingSystemLock | undefined> {
  const lock = await tryLock(path);
  if (lock !== undefined) return lock;
  // SQLite also reports "busy" if the file system refuses all locks (ENOLCK). No other process can hold this probe
  // file.
  const probe = probeBeside(path);
  try {
    const free = await tryLock(probe);
    if (free === undefined) throw withoutLocks(path);
    free.release();
  } finally {
    await fs.rm(probe, { force: true });
  }
  return undefined;
}

function probeBeside(path: string): string {
  return `${path}.${Buffer.from(randomFillSync(new Uint8Array(8))).toString('hex')}`;
}

/** SQLite does not say why it cannot create a file. @throws the system's error if there is no space or inode for one */
async function requireSpaceBeside(path: string): Promise<void> {
  const probe = probeBeside(path);
  try {
    await fs.writeFile(probe, '');
    await fs.rm(probe);
  } catch (thrown) {
    if (diskErrorCode(thrown) === 'DISK_FULL') throw thrown;
  }
}

async function tryLock(path: string): Promise<OperatingSystemLock | undefined> {
  const { DatabaseSync } = loadSqlite();
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path);
    // A full disk may refuse a journal file. Node's defensive mode of SQLite ignores `journal_mode = OFF`.
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE');
  } catch (thrown) {
    database?.close();
    const code = resultCodeOf(thrown as Error);
    if (code === undefined) throw thrown;
    if (code === sqliteBusy) return undefined;
    if (code === sqliteCannotOpen) await requireSpaceBeside(path);
    const reason = code === sqliteCannotOpen ? 'the file cannot be opened for writing' : (thrown as Error).message;
    const diskCode = code === sqliteFull ? 'DISK_FULL' : code === sqliteCannotOpen ? 'DISK_DENIED' : 'DISK_IO';
    throw new DiskError(diskCode, `lock ${path}: ${reason}`, { cause: thrown });
  }
  const held = database;
  return { release: () => held.close() };
}

function resultCodeOf({ errcode, message }: Error & { readonly errcode?: unknown }): number | undefined {
  // The upper bits contain SQLite's extended code.
  if (typeof errcode === 'number') return errcode & 0xff;
  // Deno has only SQLite's message.
  if (message === 'database is locked') return sqliteBusy;
  return message.startsWith('unable to open database file') ? sqliteCannotOpen : undefined;
}

function withoutLocks(path: string): DiskError {
  return new DiskError(
    'DISK_IO',
    `lock ${path}: its file system does not support file locks, so a second process could write the same files; use a local disk, or mount the network file system with locks (for NFS, see "nolock" and rpc.statd)`,
  );
}

/** Node 22 warns that its SQLite is experimental. The three calls used here have not changed since. */
function loadSqlite(): typeof import('node:sqlite') {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    const sqlite = process.getBuiltinModule?.('node:sqlite');
    if (sqlite !== undefined) return sqlite;
  } finally {
    process.emitWarning = emitWarning;
  }
  throw new DiskError(
    'DISK_IO',
    `StreamBus needs Node 22.22, 24.6, 26 or later, with node:sqlite for file locks; this is Node ${process.versions.node}, which has no node:sqlite. Install one from nodejs.org, or put "npx -p node@26" before your command`,
  );
}
