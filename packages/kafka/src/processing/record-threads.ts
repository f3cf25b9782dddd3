import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import { type Clock, type Deferred, nextTurn, toError } from '@streambus/runtime';
import { makeRoomForBuffer } from '@streambus/runtime/node';
import { KafkaError } from '../errors/kafka-error.ts';
import type { TaskReply, TaskRequest } from './record-worker.ts';
import type { Task, TaskResults } from './tasks.ts';

/** Tasks with more decompressed bytes count as large. */
const smallTaskBytes = 16 * 1024 * 1024;

/** Number of tasks that are sent to one thread in advance, so that it never waits for the next one. */
const maxTasksPerThread = 16;
/** Size of the tasks that are sent to one thread in advance. They are copied in one turn of the event loop. */
const enoughBytesPerThread = 256 * 1024;

/** Bytes copied per turn of the event loop. */
const copiedPerTurn = 4 * 1024 * 1024;

export interface RecordThreadsOptions {
  readonly threads: number;
  /** Maximum size of the waiting tasks in bytes. */
  readonly maxQueuedBytes: number;
}

interface Job {
  readonly task: Task;
  /** Maximum size of the decompressed records in bytes. */
  readonly maxBytes: number;
  readonly done: Deferred<TaskResults[Task['kind']]>;
  /**
   * Whether the task is large. Large tasks run one at a time, because of their memory and so that small ones do not
   * wait behind them.
   */
  isLarge: boolean;
  /** Resolves when the caller no longer uses the result. */
  readonly released: Promise<void> | undefined;
}

interface Thread {
  readonly worker: Worker;
  readonly jobs: Map<number, Job>;
  /** Size of its tasks in bytes. */
  jobBytes: number;
  /** Whether the thread has ever responded. If not, threads do not work on this machine. */
  hasResponded: boolean;
}

/**
 * Worker threads for records. Each one is started when it is first needed, and all end with the process.
 *
 * Every task first runs with a low memory limit. A task that needs more waits until no other large task is running,
 * while small ones pass it on the other threads. It also waits while the records of the last one are in use, so that
 * they can be collected first.
 */
export class RecordThreads {
  readonly #options: RecordThreadsOptions;
  readonly #clock: Clock;
  readonly #threads: Thread[] = [];
  readonly #small: Job[] = [];
  readonly #large: Job[] = [];
  #queuedBytes = 0;
  #isLargeResultUsed = false;
  #lastId = 0;
  #failure: Error | undefined;

  constructor(options: RecordThreadsOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  /** The reason why no thread can be started, once it is known. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** @throws KafkaError; or the reason why no thread can be started, see {@link failure} */
  run(task: Task, maxBytes: number, released?: Promise<void>): Promise<TaskResults[Task['kind']]> {
    const { maxQueuedBytes } = this.#options;
    const { length } = task.bytes;
    if (this.#queuedBytes > 0 && this.#queuedBytes + length > maxQueuedBytes) {
      const message = `${this.#queuedBytes} bytes of record batches are queued for decompression; the limit is ${maxQueuedBytes}`;
      return Promise.reject(new KafkaError('KAFKA_OVERLOADED', message));
    }
    this.#queuedBytes += length;
    const isCompressed = task.kind === 'compress' || task.kind === 'recompress';
    const isLarge = isCompressed && length > smallTaskBytes;
    const job: Job = { task, maxBytes, done: Promise.withResolvers(), isLarge, released };
    (isLarge ? this.#large : this.#small).push(job);
    this.#dispatch();
    return job.done.promise;
  }

  /** Ends all threads. Running tasks get no result. */
  async close(): Promise<void> {
    await Promise.all(this.#threads.splice(0).map(({ worker }) => worker.terminate()));
  }

  #dispatch(): void {
    const isBusy = this.#threads.some((thread) => hasLarge(thread));
    // The user of a result may be waiting to compress a part of it.
    const large = this.#large.find(({ task }) => !this.#isLargeResultUsed || task.kind === 'compress');
    if (large !== undefined && !isBusy) {
      const thread = this.#pick();
      if (thread !== undefined) {
        this.#large.splice(this.#large.indexOf(large), 1);
        this.#hand(thread, large);
      }
    }
    while (this.#small.length > 0) {
      const thread = this.#pick();
      const job = thread && this.#small.shift();
      if (thread === undefined || job === undefined) return;
      this.#hand(thread, job);
    }
  }

  /** The thread with the least work; undefined if all have enough. */
  #pick(): Thread | undefined {
    const { threads: most } = this.#options;
    const open = this.#threads.filter((thread) => most === 1 || !hasLarge(thread));
    const [least] = open.toSorted((a, b) => a.jobs.size - b.jobs.size);
    if (least?.jobs.size !== 0 && this.#threads.length < most) return this.#start();
    const isFree = least !== undefined && least.jobs.size < maxTasksPerThread && least.jobBytes < enoughBytesPerThread;
    return isFree ? least : undefined;
  }

  #start(): Thread {
    // The worker is next to this file in the sources, in the compiled package and in a bundle, with the same extension.
    const extension = extname(import.meta.url);
    const worker = new Worker(new URL(`./record-worker${extension}`, import.meta.url), {
      name: 'records',
      ...(extension === '.ts' && { execArgv: ['--conditions=@streambus/source'] }),
    });
    const thread: Thread = { worker, jobs: new Map(), jobBytes: 0, hasResponded: false };
    worker.on('message', (reply: TaskReply) => this.#onReply(thread, reply));
    worker.on('error', (thrown: unknown) => this.#onError(thread, toError(thrown)));
    // Idle threads do not keep the process alive.
    worker.unref();
    this.#threads.push(thread);
    return thread;
  }

  #hand(thread: Thread, job: Job): void {
    const id = ++this.#lastId;
    if (thread.jobs.size === 0) thread.worker.ref();
    thread.jobs.set(id, job);
    thread.jobBytes += job.task.bytes.length;
    const { task, isLarge } = job;
    const maxBytes = isLarge ? job.maxBytes : Math.min(job.maxBytes, smallTaskBytes);
    if (isLarge) makeRoomForBuffer(maxBytes);
    const send = (bytes: Uint8Array<ArrayBuffer>): void => {
      const request: TaskRequest = { id, task: { ...task, bytes }, maxBytes };
      thread.worker.postMessage(request, [bytes.buffer]);
    };
    if (task.bytes.length <= copiedPerTurn) send(new Uint8Array(task.bytes));
    else this.#copy(task.bytes).then(send);
  }

  async #copy(bytes: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
    const copy = new Uint8Array(bytes.length);
    for (let at = 0; at < bytes.length; at += copiedPerTurn) {
      copy.set(bytes.subarray(at, at + copiedPerTurn), at);
      await nextTurn(this.#clock);
    }
    return copy;
  }

  #onReply(thread: Thread, { id, result, error }: TaskReply): void {
    thread.hasResponded = true;
    const job = thread.jobs.get(id);
    thread.jobs.delete(id);
    if (thread.jobs.size === 0) thread.worker.unref();
    if (job === undefined) return;
    thread.jobBytes -= job.task.bytes.length;
    const needsMore = error?.code === 'KAFKA_BATCH_TOO_LARGE' && !job.isLarge && job.maxBytes > smallTaskBytes;
    if (needsMore) {
      job.isLarge = true;
      this.#large.push(job);
    } else {
      this.#queuedBytes -= job.task.bytes.length;
      if (error === undefined) job.done.resolve(result);
      else job.done.reject(new KafkaError(error.code, error.message));
      if (job.isLarge && job.task.kind === 'decompress') void this.#waitForRelease(job.released);
    }
    this.#dispatch();
  }

  async #waitForRelease(released: Promise<void> | undefined): Promise<void> {
    this.#isLargeResultUsed = true;
    await released;
    await nextTurn(this.#clock);
    this.#isLargeResultUsed = false;
    this.#dispatch();
  }

  /** Handles the exit of a thread. Its running task fails, because it may have been the cause. */
  #onError(thread: Thread, error: Error): void {
    this.#threads.splice(this.#threads.indexOf(thread), 1);
    if (!thread.hasResponded) this.#failure = error;
    const [current, ...others] = thread.jobs.values();
    const lost =
      this.#failure === undefined
        ? [current]
        : [current, ...others, ...this.#small.splice(0), ...this.#large.splice(0)];
    if (this.#failure === undefined) this.#small.unshift(...others);
    for (const job of lost) {
      if (job === undefined) continue;
      this.#queuedBytes -= job.task.bytes.length;
      const message = `the worker thread that processed a record batch has ended: ${error.message}`;
      job.done.reject(new KafkaError('KAFKA_COMPRESSION_FAILED', message, error));
    }
    this.#dispatch();
  }
}

function hasLarge({ jobs }: Thread): boolean {
  for (const { isLarge } of jobs.values()) if (isLarge) return true;
  return false;
}
