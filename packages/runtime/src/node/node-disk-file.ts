import * as fs from 'node:fs';
import { checkArgument } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import { DiskError, type DiskFile, type FileWrite, type OrderedWrites } from '../ports/disk.ts';
import type { CallTracker } from '../ports/disk-calls.ts';
import type { DirectWrites } from './direct-writes.ts';
import { call, type Done, toDiskError, tracked } from './file-calls.ts';
import { preallocation } from './preallocation.ts';
import { loadedSystemCalls } from './system-calls.ts';
import { maxBatchBytes, maxBatchedWriteBytes, maxBatchWrites, type SmallWrite, WriteThread } from './write-thread.ts';
import { noteBuffer } from './young-buffers.ts';

/** The limit of the system for one vectored write (IOV_MAX). */
const maxChunksPerWrite = 1024;

/** After this many postponed turns a write goes to another thread, which happens with thousands of busy files. */
const maxPostponedTurns = 20;

const writeThread = new WriteThread();

/** Beyond this many pending small writes, further ones go to {@link writeThread}. Below it, libuv's pool is cheaper. */
const maxUnbatchedWrites = 2;
let pendingSmallWrites = 0;

/** How long a range found in the page cache is assumed to stay there. The kernel evicts colder pages first. */
const staysCachedMs = 100;

/** Node takes a negative position or NaN for the current one, and truncates to 0. */
const isPosition = is.integer();
const areChunks = is.arrayOf(is.bytes);

interface NodeDiskActivity {
  readonly reads: CallTracker;
  readonly writes: CallTracker;
  readonly syncs: CallTracker;
}

interface WritingOptions {
  /** Set if a write need not wait for the disk. */
  readonly directWrites?: DirectWrites;
  /** Every write has to be followed by a sync. */
  readonly syncsWrites?: boolean;
  /** Every write includes a sync (O_DSYNC). */
  readonly includesSync?: boolean;
}

/** An open file of the machine's file system. */
export class NodeDiskFile implements DiskFile {
  readonly path: string;
  readonly #activity: NodeDiskActivity;
  readonly #writing: WritingOptions;
  #descriptor: number | undefined;
  /** The latest write that went to {@link writeThread}, which completes them in order. */
  #batchedWrite: Promise<unknown> | undefined;
  /** File ranges that were found in the page cache and are being sent, one per reader. */
  #cached: { readonly from: number; readonly to: number; readonly untilMs: number }[] = [];

  constructor(path: string, descriptor: number, activity: NodeDiskActivity, writing: WritingOptions) {
    this.path = path;
    this.#activity = activity;
    this.#descriptor = descriptor;
    this.#writing = writing;
  }

  /** See `Disk.writeInOrder`. */
  static async writeInOrder(sequence: readonly FileWrite[], beforeLast?: () => void): Promise<OrderedWrites> {
    if (!writeThread.isReady) {
      writeThread.startIfBusy(sequence.length, performance.now());
      return { completed: 0 };
    }
    const files: NodeDiskFile[] = [];
    const writes: SmallWrite[] = [];
    let totalBytes = 0;
    for (const { file, chunks, position } of sequence) {
      if (!(#descriptor in file) || file.#descriptor === undefined || file.#writing.syncsWrites === true) break;
      const sizeBytes = sizeOf(chunks);
      if (totalBytes + sizeBytes > maxBatchBytes || writes.length === maxBatchWrites) break;
      totalBytes += sizeBytes;
      files.push(file);
      preallocation.noteWrite(file.path, position + sizeBytes);
      writes.push({ descriptor: file.#descriptor, chunks, sizeBytes, position });
    }
    const last = files.at(-1);
    if (last === undefined) return { completed: 0 };
    const end = last.#activity[last.#writeKind].begin('write', last.path);
    const writing = writeThread.write(writes, totalBytes, writes.length === sequence.length ? beforeLast : undefined);
    for (const file of files) file.#batchedWrite = writing;
    const { completed, error } = await writing;
    end();
    if (error === undefined) return { completed };
    return { completed, failure: toDiskError('write', (files[completed] ?? last).path, error) };
  }

  get descriptor(): number | undefined {
    return this.#descriptor;
  }

  isSendable(position: number, sizeBytes: number): boolean | undefined {
    const descriptor = this.#descriptor;
    const calls = loadedSystemCalls();
    if (descriptor === undefined || calls === undefined) return undefined;
    const end = position + sizeBytes;
    const now = performance.now();
    this.#cached = this.#cached.filter(({ untilMs }) => now < untilMs);
    if (this.#cached.some(({ from, to }) => position >= from && end <= to)) return true;
    if (!calls.isCached(descriptor, position, sizeBytes)) return false;
    this.#cached.push({ from: position, to: end, untilMs: now + staysCachedMs });
    return true;
  }

  readNow(target: Uint8Array, position: number): number {
    if (this.#descriptor === undefined) return 0;
    try {
      return fs.readSync(this.#descriptor, target, 0, target.length, position);
    } catch {
      // The caller falls back to an asynchronous read, which reports the error.
      return 0;
    }
  }

  async read(target: Uint8Array, position: number): Promise<number> {
    checkArgument('target', target, is.bytes);
    checkArgument('position', position, isPosition);
    noteBuffer(target);
    let filled = 0;
    while (filled < target.length) {
      const length = await this.#call<number>('reads', 'read', (descriptor, done) =>
        fs.read(descriptor, target, filled, target.length - filled, position + filled, done),
      );
      if (length === 0) break;
      filled += length;
    }
    return filled;
  }

  async write(chunks: readonly Uint8Array[], position: number, mayBlock = false): Promise<void> {
    checkArgument('chunks', chunks, areChunks);
    checkArgument('mayBlock', mayBlock, is.boolean);
    checkArgument('position', position, isPosition);
    const sizeBytes = sizeOf(chunks);
    preallocation.noteWrite(this.path, position + sizeBytes);
    if (mayBlock && (await this.#writeDirectly(chunks, sizeBytes, position))) return;
    if (this.#writing.directWrites === undefined || sizeBytes > maxBatchedWriteBytes) {
      await this.#writeInPool(chunks, position);
      return;
    }
    const isOneOfMany = ++pendingSmallWrites > maxUnbatchedWrites;
    try {
      if (!isOneOfMany || !(await this.#writeInBatch(chunks, sizeBytes, position)))
        await this.#writeInPool(chunks, position);
    } finally {
      pendingSmallWrites--;
    }
  }

  async #writeInBatch(chunks: readonly Uint8Array[], sizeBytes: number, position: number): Promise<boolean> {
    const descriptor = this.#descriptor;
    writeThread.start();
    if (descriptor === undefined || !writeThread.isReady) return false;
    const end = this.#activity.writes.begin('write', this.path);
    const writing = writeThread.write([{ descriptor, chunks, sizeBytes, position }], sizeBytes);
    this.#batchedWrite = writing;
    const { completed, error } = await writing;
    end();
    if (error !== undefined) throw toDiskError('write', this.path, error);
    return completed === 1;
  }

  async #writeInPool(chunks: readonly Uint8Array[], position: number): Promise<void> {
    let next = 0;
    let offset = position;
    let rest: Uint8Array[] = [];
    while (next < chunks.length || rest.length > 0) {
      if (rest.length === 0) {
        rest = chunks.slice(next, next + maxChunksPerWrite);
        next += rest.length;
      }
      const batch = rest;
      const at = offset;
      const written = await this.#call<number>(this.#writeKind, 'write', (descriptor, done) =>
        writeChunks(descriptor, batch, at, done),
      );
      offset += written;
      rest = unwritten(batch, written);
    }
    if (this.#writing.syncsWrites === true) await this.sync();
  }

  async #writeDirectly(chunks: readonly Uint8Array[], sizeBytes: number, position: number): Promise<boolean> {
    const { directWrites } = this.#writing;
    if (directWrites === undefined || chunks.length > maxChunksPerWrite) return false;
    for (let turns = 0; turns < maxPostponedTurns; turns++) {
      const descriptor = this.#descriptor;
      if (descriptor === undefined) return false;
      if (directWrites.tryWrite(sizeBytes, () => fs.writevSync(descriptor, chunks, position))) return true;
      if (!directWrites.isPostponed(sizeBytes)) return false;
      await directWrites.nextTurn();
    }
    return false;
  }

  async sync(): Promise<void> {
    await this.#call('syncs', 'sync', (descriptor, done) => fs.fdatasync(descriptor, done));
  }

  async truncate(sizeBytes: number): Promise<void> {
    checkArgument('sizeBytes', sizeBytes, isPosition);
    await this.#call('writes', 'truncate', (descriptor, done) => fs.ftruncate(descriptor, sizeBytes, done));
  }

  async size(): Promise<number> {
    const stats = await this.#call<fs.Stats>('reads', 'stat', (descriptor, done) => fs.fstat(descriptor, done));
    return stats.size;
  }

  async close(): Promise<void> {
    const descriptor = this.#descriptor;
    if (descriptor === undefined) return;
    this.#descriptor = undefined;
    preallocation.noteClosed(this.path);
    // Wait for the write, or it could go to the next file that gets the same descriptor.
    await this.#batchedWrite;
    await call('close', this.path, (done) => fs.close(descriptor, done));
  }

  get #writeKind(): keyof NodeDiskActivity {
    return this.#writing.includesSync === true ? 'syncs' : 'writes';
  }

  #call<T>(
    kind: keyof NodeDiskActivity,
    operation: string,
    run: (descriptor: number, done: Done<T>) => void,
  ): Promise<T> {
    const descriptor = this.#descriptor;
    if (descriptor === undefined) {
      return Promise.reject(new DiskError('DISK_CLOSED', `${operation} ${this.path}: the file is closed`));
    }
    return tracked<T>(this.#activity[kind], operation, this.path, (done) => run(descriptor, done));
  }
}

/** Node's `writev` takes more CPU time per call than `write`. */
function writeChunks(descriptor: number, chunks: readonly Uint8Array[], position: number, done: Done<number>): void {
  const [only] = chunks;
  if (only !== undefined && chunks.length === 1) fs.write(descriptor, only, 0, only.length, position, done);
  else fs.writev(descriptor, chunks, position, done);
}

function sizeOf(chunks: readonly Uint8Array[]): number {
  let sizeBytes = 0;
  for (const chunk of chunks) sizeBytes += chunk.length;
  return sizeBytes;
}

/** The part that a short write did not write. */
function unwritten(chunks: readonly Uint8Array[], written: number): Uint8Array[] {
  let skipped = 0;
  for (let index = 0; index < chunks.length; index++) {
    const chunk = chunks[index] as Uint8Array;
    if (skipped + chunk.length > written) {
      return [chunk.subarray(written - skipped), ...chunks.slice(index + 1)];
    }
    skipped += chunk.length;
  }
  return [];
}
