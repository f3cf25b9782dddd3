import * as fs from 'node:fs';
import { fallbackTo } from '../base/programming-errors.ts';
import { call } from './file-calls.ts';

/** XFS preallocates in proportion to a file's size from this size on. */
const minFileBytes = 64 * 1024;
/** The blocks of a file include its extent tree, which takes at most this share if every block is an extent. */
const maxTreeShare = 1 / 128;
/** The unit of `st_blocks` in stat(2). */
const sectorBytes = 512;
/** The preallocation of further files counts as used. */
const maxFiles = 16_384;
/** Each batch takes a turn of the event loop, and writes wait behind it in the thread pool. */
const statsPerBatch = 128;
/** A measurement is repeated if the free space has changed by more than this share of the result meanwhile. */
const maxDriftShare = 1 / 16;
const maxAttempts = 3;

/**
 * Counts XFS's speculative preallocation as free space. XFS allocates blocks behind the end of a growing file, up to the
 * file's own size, and takes them back before it lets a write fail. statfs(2) reports them as used.
 *
 * The files are only read: a truncation would free the blocks too, but could cut off a concurrent append. No result is
 * cached, because appends use up these blocks without any change in statfs(2).
 */
class Preallocation {
  /** The files that may have such blocks, and whether each was written since its last measurement. */
  readonly #files = new Map<string, boolean>();
  readonly #measuring = new Map<string, Promise<number>>();
  #hasMeasured = false;

  noteWrite(path: string, endBytes: number): void {
    if (endBytes >= minFileBytes) this.#watch(path);
  }

  /** A closed file can keep its blocks. But without measurements, as on other file systems, it would never be forgotten. */
  noteClosed(path: string): void {
    if (!this.#hasMeasured) this.#files.delete(path);
  }

  /** Finds the files of other processes in a directory tree. It follows no links, and skips what it cannot read. */
  async search(directory: string): Promise<void> {
    const entries = await call<fs.Dirent[]>('list', directory, (done) =>
      fs.readdir(directory, { withFileTypes: true }, done),
    ).catch(fallbackTo([]));
    for (const entry of entries) {
      const path = `${directory}/${entry.name}`;
      if (entry.isDirectory()) await this.search(path);
      else if (entry.isFile() && preallocatedBytes(await statIfReadable(path)) > 0) this.#watch(path);
    }
  }

  /** @param readUnallocated - reads the free bytes that statfs(2) reports for `path` */
  freeBytes(path: string, readUnallocated: () => Promise<number>): Promise<number> {
    this.#hasMeasured = true;
    const measuring =
      this.#measuring.get(path) ?? this.#measure(path, readUnallocated).finally(() => this.#measuring.delete(path));
    this.#measuring.set(path, measuring);
    return measuring;
  }

  #watch(path: string): void {
    if (this.#files.size < maxFiles) this.#files.set(path, true);
  }

  async #measure(path: string, readUnallocated: () => Promise<number>): Promise<number> {
    const device = (await statIfReadable(path))?.dev;
    for (let attempt = 1; ; attempt++) {
      const before = await readUnallocated();
      const preallocated = await this.#sum(device);
      const after = await readUnallocated();
      // Blocks that XFS has allocated or taken back in between must not count twice.
      const freeBytes = Math.min(before, after) + preallocated;
      if (Math.abs(after - before) <= maxDriftShare * freeBytes || attempt === maxAttempts) return freeBytes;
    }
  }

  async #sum(device: number | undefined): Promise<number> {
    // A file may be known under several paths.
    const byInode = new Map<number, number>();
    const measure = async (path: string): Promise<void> => {
      const stats = await statIfReadable(path);
      const bytes = preallocatedBytes(stats);
      if (stats !== undefined && stats.dev === device) byInode.set(stats.ino, bytes);
      // A write that was noted may still be running.
      if (bytes > 0 || this.#files.get(path) === true) this.#files.set(path, false);
      else this.#files.delete(path);
    };
    const paths = [...this.#files.keys()];
    while (paths.length > 0) await Promise.all(paths.splice(-statsPerBatch).map(measure));
    return [...byInode.values()].reduce((sum, bytes) => sum + bytes, 0);
  }
}

/** All disks of a process share it, as they share the file systems. */
export const preallocation: Preallocation = new Preallocation();

function preallocatedBytes(stats: fs.Stats | undefined): number {
  if (stats === undefined) return 0;
  const bytes = stats.blocks * sectorBytes - stats.size;
  return bytes >= Math.max(minFileBytes, maxTreeShare * stats.size) ? bytes : 0;
}

function statIfReadable(path: string): Promise<fs.Stats | undefined> {
  return call<fs.Stats>('stat', path, (done) => fs.stat(path, done)).catch(fallbackTo(undefined));
}
