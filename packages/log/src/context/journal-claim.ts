import { join, relative, sep } from 'node:path';
import { type Disk, DiskError, readFileIfPresent } from '@streambus/runtime';
import { LogError } from './errors.ts';
import { lockFileName } from './log-files.ts';

const claimFileName = `${lockFileName}.journal`;

/**
 * Extends the lock of a journal to one of its logs. A lock for each log would cost a file descriptor, so the log's
 * directory only gets a file with the path of the journal's lock. The path is relative, so that a copy of the directory
 * is not locked, and the file means nothing once that lock is free.
 *
 * Each kind of writer announces itself before it looks for the other, so two that start together are never both admitted.
 */
export class JournalClaim {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #lockPath: string;
  #taken: Promise<void> | undefined;

  constructor(disk: Disk, directory: string, journalLock: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.#lockPath = claimOf(directory, journalLock);
  }

  /** Call this once the directory exists. @throws LogError `LOG_LOCKED`; DiskError */
  take(): Promise<void> {
    this.#taken ??= this.#take().catch((thrown: unknown) => {
      this.#taken = undefined;
      throw thrown;
    });
    return this.#taken;
  }

  async release(): Promise<void> {
    if (this.#taken === undefined) return;
    this.#taken = undefined;
    await this.#remove();
  }

  /** Keeps the file for a successor in this process, which {@link release} would otherwise leave unprotected. */
  leave(): void {
    this.#taken = undefined;
  }

  async #take(): Promise<void> {
    const [disk, directory] = [this.#disk, this.#directory];
    await refuseClaimed(disk, directory, this.#lockPath);
    try {
      await this.#write();
    } catch (thrown) {
      // A log on a full disk must open, so that it can be read and trimmed.
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_FULL')) throw thrown;
    }
    const holder = await holderOf(disk, `${directory}/${lockFileName}`);
    if (holder === undefined) return;
    await this.#remove();
    throw new LogError('LOG_LOCKED', `the log in ${directory} is open: ${holder.message}`, { cause: holder });
  }

  async #write(): Promise<void> {
    const content = Buffer.from(this.#lockPath);
    const file = await this.#disk.open(`${this.#directory}/${claimFileName}`, 'write');
    try {
      await file.write([content], 0);
      await file.truncate(content.length);
    } finally {
      await file.close();
    }
  }

  async #remove(): Promise<void> {
    try {
      await this.#disk.remove(`${this.#directory}/${claimFileName}`);
    } catch (thrown) {
      // The file expires with the journal's lock.
      if (!(thrown instanceof DiskError)) throw thrown;
    }
  }
}

/** The content of the file. */
export function claimOf(directory: string, journalLock: string): string {
  return relative(directory, journalLock).replaceAll(sep, '/');
}

/**
 * Removes an expired claim.
 *
 * @param own - the claim of the caller's journal, which an earlier process may have left
 * @throws LogError `LOG_LOCKED` if the log is open with another journal; DiskError
 */
export async function refuseClaimed(disk: Disk, directory: string, own?: string): Promise<void> {
  const path = `${directory}/${claimFileName}`;
  const content = await readFileIfPresent(disk, path);
  if (content === undefined) return;
  const lockPath = Buffer.from(content).toString();
  // The file is not synced, so a power failure may have left anything in it.
  const isValid = lockPath.endsWith('.lock') && !lockPath.includes('\0');
  const holder =
    isValid && lockPath !== own ? await holderOf(disk, join(directory, lockPath).replaceAll(sep, '/')) : undefined;
  if (holder === undefined) return await disk.remove(path);
  throw new LogError('LOG_LOCKED', `the log in ${directory} is open with a journal: ${holder.message}`, {
    cause: holder,
  });
}

/** @returns the error that names the holder of a lock; undefined if it is free */
async function holderOf(disk: Disk, path: string): Promise<DiskError | undefined> {
  if ((await disk.stat(path)) === undefined) return undefined;
  try {
    await (await disk.lock(path)).release();
    return undefined;
  } catch (thrown) {
    if (thrown instanceof DiskError && thrown.code === 'DISK_LOCKED') return thrown;
    throw thrown;
  }
}
