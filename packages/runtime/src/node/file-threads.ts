import { Semaphore } from '../tools/semaphore.ts';

/** Node's default for UV_THREADPOOL_SIZE. */
const usualThreads = 4;

/** Threads that disk calls leave free if the pool is larger than the default. */
const sparedThreads = 2;

/**
 * Node runs file operations, name lookups, compression and log output on one thread pool. Calls to a disk that does
 * not respond would occupy all of its threads, and the process could neither log the problem nor resolve the address
 * of another broker. If the pool is larger than the default, disk calls therefore leave some threads free and queue
 * here.
 */
export class FileThreads {
  readonly #threads: Semaphore;

  /** @param poolSize - UV_THREADPOOL_SIZE; undefined if it is not set */
  constructor(poolSize: string | undefined) {
    const threads = Number(poolSize ?? usualThreads);
    this.#threads = new Semaphore(threads > usualThreads ? threads - sparedThreads : Number.POSITIVE_INFINITY);
  }

  /** Starts a call as soon as a thread is available; each needs one {@link end}. */
  begin(call: () => void): void {
    if (this.#threads.tryAcquire()) call();
    else this.#threads.enqueue(call);
  }

  end(): void {
    this.#threads.release();
  }
}
