import { extname } from 'node:path';
import { getSystemErrorName } from 'node:util';
import { Worker } from 'node:worker_threads';
import { realTimers } from './real-timers.ts';
import type { WriteMemory } from './write-worker.ts';

/** Copying a larger write costs more than a call to the thread pool. */
export const maxBatchedWriteBytes: number = 16 * 1024;

/** Limits of one request, and so of one call of {@link WriteThread.write}. */
export const maxBatchBytes: number = 2 * 1024 * 1024;
export const maxBatchWrites: number = 4096;

/** Below this rate of ordered writes, the thread is not worth its memory. */
const busyWritesPerSecond = 100;

/** An idle thread is stopped after this time, because it takes several megabytes. */
const endAfterIdleMs = 10_000;

export interface SmallWrite {
  readonly descriptor: number;
  readonly chunks: readonly Uint8Array[];
  /** The size of all chunks. */
  readonly sizeBytes: number;
  readonly position: number;
}

export interface SequenceResult {
  /** How many writes are complete. */
  readonly completed: number;
  /** The system's error for the next one. Without it, the caller has to make that write. */
  readonly error?: Error;
}

interface Sequence {
  readonly writes: readonly SmallWrite[];
  readonly sizeBytes: number;
  readonly resolve: (result: SequenceResult) => void;
  readonly beforeLast: (() => void) | undefined;
  /** How many writes the caller knows to be complete. */
  announced: number;
}

/**
 * Batches many small writes into one request to a worker thread. A write to the page cache takes a few microseconds,
 * and a call through libuv's pool several times as long. The event loop cannot do the write, because a hung disk would
 * block it.
 */
export class WriteThread {
  #thread: { readonly worker: Worker; readonly memory: WriteMemory; readonly idle: NodeJS.Timeout } | undefined;
  #isReady = false;
  #hasFailed = false;
  #recent = { sinceMs: 0, writes: 0 };
  #waiting: Sequence[] = [];
  /** The writes that the thread is making. */
  #running: Sequence[] = [];

  /** Whether {@link write} can be called. */
  get isReady(): boolean {
    return this.#isReady;
  }

  /** Counts writes that the thread could have made, and starts it once they are frequent. */
  startIfBusy(writes: number, nowMs: number): void {
    if (nowMs - this.#recent.sinceMs > 1000) this.#recent = { sinceMs: nowMs, writes: 0 };
    this.#recent.writes += writes;
    if (this.#recent.writes >= busyWritesPerSecond) this.start();
  }

  /** Starts the thread unless it is running. It ends when it has nothing to do. */
  start(): void {
    if (this.#thread !== undefined || this.#hasFailed) return;
    const memory = createMemory();
    // The worker is next to this file in the sources, in the compiled package and in a bundle, with the same extension.
    const url = new URL(`./write-worker${extname(import.meta.url)}`, import.meta.url);
    let worker: Worker;
    try {
      worker = new Worker(url, { name: 'writes', workerData: memory, execArgv: [] });
    } catch {
      // The process may have no permission to start threads. The pool makes all writes then.
      this.#hasFailed = true;
      return;
    }
    worker.on('message', (index: number | null) => (index === null ? this.#onReply(memory) : this.#onAnnounced(index)));
    worker.once('error', () => this.#onFailed());
    worker.unref();
    this.#thread = { worker, memory, idle: setTimeout(() => this.#endIfIdle(), endAfterIdleMs).unref() };
  }

  /**
   * Makes writes in order, until one fails. A single write waits for the others of this turn.
   *
   * @param sizeBytes - the size of all writes
   * @param beforeLast - see `Disk.writeInOrder`
   */
  write(writes: readonly SmallWrite[], sizeBytes: number, beforeLast?: () => void): Promise<SequenceResult> {
    return new Promise((resolve) => {
      this.#waiting.push({ writes, sizeBytes, resolve, beforeLast, announced: 0 });
      if (writes.length > 1) this.#send();
      else if (this.#waiting.length === 1 && this.#running.length === 0) realTimers().setImmediate(() => this.#send());
    });
  }

  #send(): void {
    if (this.#thread === undefined || this.#running.length > 0 || this.#waiting.length === 0) return;
    const { worker, memory } = this.#thread;
    const bytes = Buffer.from(memory.bytes.buffer);
    let count = 0;
    let at = 0;
    let taken = 0;
    for (const { writes, sizeBytes, beforeLast } of this.#waiting) {
      if (count + writes.length > maxBatchWrites || at + sizeBytes > maxBatchBytes) break;
      taken++;
      const first = count;
      for (const write of writes) {
        memory.descriptors[count] = write.descriptor;
        memory.positions[count] = write.position;
        memory.dependent[count] = count > first ? 1 : 0;
        memory.announced[count] = beforeLast !== undefined && count === first + writes.length - 1 ? 1 : 0;
        memory.sizes[count++] = write.sizeBytes;
        for (const chunk of write.chunks) {
          // `set` copies unaligned data into shared memory byte by byte, which takes up to twelve times as long.
          bytes.fill(chunk, at, at + chunk.length);
          at += chunk.length;
        }
      }
    }
    this.#running = this.#waiting.splice(0, taken);
    worker.ref();
    request(memory, count);
  }

  #onAnnounced(index: number): void {
    let end = 0;
    for (const sequence of this.#running) {
      end += sequence.writes.length;
      if (end <= index) continue;
      sequence.announced = sequence.writes.length - 1;
      sequence.beforeLast?.();
      return;
    }
  }

  #onReply({ results }: WriteMemory): void {
    this.#isReady = true;
    let first = 0;
    for (const { writes, resolve } of this.#running) {
      let completed = 0;
      while (completed < writes.length && results[first + completed] === 1) completed++;
      const errno = completed < writes.length ? (results[first + completed] as number) : 0;
      resolve(errno < 0 ? { completed, error: systemError(errno) } : { completed });
      first += writes.length;
    }
    this.#running = [];
    this.#thread?.worker.unref();
    this.#thread?.idle.refresh();
    this.#send();
  }

  #onFailed(): void {
    clearTimeout(this.#thread?.idle);
    this.#thread = undefined;
    this.#isReady = false;
    this.#hasFailed = true;
    for (const { resolve, announced } of [...this.#running.splice(0), ...this.#waiting.splice(0)])
      resolve({ completed: announced });
  }

  /** A busy or starting thread stays; its next reply restarts the timer. */
  #endIfIdle(): void {
    if (!this.#isReady || this.#running.length > 0 || this.#waiting.length > 0) return;
    if (this.#thread !== undefined) request(this.#thread.memory, -1);
    this.#thread = undefined;
    this.#isReady = false;
  }
}

function request({ requested }: WriteMemory, count: number): void {
  Atomics.store(requested, 0, count);
  Atomics.notify(requested, 0);
}

function systemError(errno: number): Error {
  const code = getSystemErrorName(errno);
  return Object.assign(new Error(`${code}, write`), { code, errno });
}

function createMemory(): WriteMemory {
  const perWrite = (sizeBytes: number): SharedArrayBuffer => new SharedArrayBuffer(maxBatchWrites * sizeBytes);
  return {
    requested: new Int32Array(new SharedArrayBuffer(4)),
    bytes: new Uint8Array(new SharedArrayBuffer(maxBatchBytes)),
    descriptors: new Int32Array(perWrite(4)),
    positions: new Float64Array(perWrite(8)),
    sizes: new Int32Array(perWrite(4)),
    dependent: new Uint8Array(perWrite(1)),
    announced: new Uint8Array(perWrite(1)),
    results: new Int32Array(perWrite(4)),
  };
}
