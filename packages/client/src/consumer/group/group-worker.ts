import type { Timer } from '@streambus/runtime';
import { abandonedError, CurrentAttempt } from '../../handlers/attempt.ts';
import { countFailure, retryBackoffMs } from '../../handlers/retry-policy.ts';
import type { Handler, Runner } from '../../handlers/runner.ts';
import { RetryAfter } from '../../support/errors/handler-errors.ts';
import type { DecodedRecord } from '../read/received-record.ts';
import { alternate } from './core/alternate.ts';
import { KeyedQueue } from './core/keyed-queue.ts';
import type { GroupConsumer } from './group-consumer.ts';
import type { GroupWork } from './group-work.ts';
import type { HeldPartition } from './held-partition.ts';
import type { RunOptions } from './run-options.ts';

/** The unfinished records of one partition. */
interface Backlog {
  bytes: number;
  /** How many of them have failed, and wait for a retry or are being retried. */
  retrying: number;
}

/** The memory overhead of a record's objects, excluding its key and value. */
const recordOverheadBytes = 256;
const maxPartitionBytes = 16 * 1024 * 1024;
/** Above this total, each partition waits for its unfinished records before it gets another one. */
const maxTotalBytes = 64 * 1024 * 1024;
/** If this many records of a partition fail, more would probably fail too. */
const maxRetrying = 1000;

/** A record that was taken. One instance exists per record, so it avoids per-instance closures. */
class Task {
  readonly work: GroupWork;
  readonly backlog: Backlog;
  /** Records with the same key keep their order. Undefined for a record without a key. */
  readonly key: string | undefined;
  readonly bytes: number;
  /** The record of the latest attempt. */
  record: DecodedRecord;
  attempts = 0;
  failures = 0;
  outages = 0;
  isRetrying = false;
  /** Set while the task waits for a retry. */
  retry: Timer | undefined;
  /** Set while it runs. */
  current: CurrentAttempt | undefined;

  constructor(work: GroupWork, backlog: Backlog) {
    const { topic, partition, encoded, bytes } = work.record;
    const { key } = encoded;
    this.work = work;
    this.record = work.record;
    this.backlog = backlog;
    this.key = key === null ? undefined : `${topic} ${partition} ${key.toString('latin1')}`;
    this.bytes = recordOverheadBytes + bytes;
  }
}

/**
 * Calls a handler for the records of a group, several at a time. It takes a record whenever a handler could start, so a
 * failing record blocks only its key. When too much waits behind it, it blocks its partition, but never another
 * partition.
 */
export class GroupWorker {
  readonly #runner: Runner<RunOptions>;
  readonly #consumer: GroupConsumer;
  readonly #handler: Handler;
  readonly #concurrency: number;
  readonly #queue = new KeyedQueue<Task>();
  readonly #tasks = new Set<Task>();
  /** Tasks that are next for their key, but whose partition is paused. */
  readonly #parked = new Set<Task>();
  /** If handlers fail slowly or a key has a backlog, the queue is never empty, and would starve other partitions. */
  readonly #next = alternate(
    () => this.#queue.take(),
    () => this.#take(),
  );
  readonly #backlogs = new WeakMap<HeldPartition, Backlog>();
  #totalBytes = 0;
  #running = 0;
  /** Set while `run` waits because every slot is used. Meanwhile, each handler that ends starts the next one. */
  #onFreeSlot: (() => void) | undefined;
  #failure: { readonly thrown: unknown } | undefined;

  constructor(runner: Runner<RunOptions>, consumer: GroupConsumer, handler: Handler) {
    this.#runner = runner;
    this.#consumer = consumer;
    this.#handler = handler;
    this.#concurrency = runner.options.concurrency ?? 1;
    consumer.onChange = () => this.#review();
  }

  /** Resolves when the consumer takes no more records. @throws ClientError when reading cannot continue */
  async run(): Promise<void> {
    const consumer = this.#consumer;
    await consumer.start();
    for (this.#fill(); this.#failure === undefined && !consumer.isOver; this.#fill()) {
      if (this.#running < this.#concurrency) await consumer.wait();
      else await new Promise<void>((resolve) => (this.#onFreeSlot = resolve));
    }
    if (this.#failure !== undefined) throw this.#failure.thrown;
  }

  /** Starts handlers until all slots are used, or no record can start. */
  #fill(): void {
    const consumer = this.#consumer;
    try {
      while (this.#running < this.#concurrency && this.#failure === undefined && !consumer.yieldIfDue()) {
        const task = this.#next();
        if (task === undefined) break;
        this.#start(task);
      }
    } catch (thrown) {
      this.#failure = { thrown };
    }
  }

  /** Takes records until one is next for its key. */
  #take(): Task | undefined {
    for (let work = this.#consumer.take(); work !== undefined; work = this.#consumer.take()) {
      const backlog = this.#backlogs.get(work.held) ?? { bytes: 0, retrying: 0 };
      if (backlog.bytes === 0) this.#backlogs.set(work.held, backlog);
      const task = new Task(work, backlog);
      this.#tasks.add(task);
      this.#account(task, task.bytes);
      if (this.#queue.add(task.key, task)) return task;
    }
    return undefined;
  }

  #account({ work, backlog }: Task, bytes: number): void {
    backlog.bytes += bytes;
    this.#totalBytes += bytes;
    const maxBytes = this.#totalBytes < maxTotalBytes ? maxPartitionBytes : 1;
    this.#consumer.partitions.throttle(work.held, backlog.bytes >= maxBytes || backlog.retrying >= maxRetrying);
  }

  #start(task: Task): void {
    if (!this.#tasks.has(task)) this.#queue.finish(task.key);
    else if (task.work.held.isPaused) this.#parked.add(task);
    else void this.#try(task);
  }

  async #try(task: Task): Promise<void> {
    const consumer = this.#consumer;
    const handler = this.#handler;
    if (task.attempts > 0) task.record = task.record.copy();
    const { record } = task;
    const current = new CurrentAttempt(++task.attempts);
    this.#running++;
    task.current = current;
    try {
      const decoding = record.decode(consumer.limitCodec);
      if (decoding !== undefined) await decoding;
      if (task.work.isObsolete) this.#end(task, false);
      else if (task.work.held.isPaused) {
        task.attempts--;
        this.#parked.add(task);
      } else {
        await this.#runner.call(record, current, () => handler(record, current));
        this.#end(task, true);
      }
    } catch (thrown) {
      await this.#handleFailure(task, thrown);
    }
    task.current = undefined;
    this.#running--;
    this.#fill();
    if (this.#running >= this.#concurrency) return;
    this.#onFreeSlot?.();
    this.#onFreeSlot = undefined;
    // The loop in `run` must wait for the reader instead of the fetcher, or end.
    if (consumer.isInterrupted || this.#failure !== undefined) consumer.wake();
  }

  async #handleFailure(task: Task, thrown: unknown): Promise<void> {
    const runner = this.#runner;
    const { work, record, attempts } = task;
    if (work.held.isAbandoned) return this.#end(task, false);
    if (thrown instanceof RetryAfter) return this.#postpone(task, thrown.delayMs);
    if (!work.isObsolete) work.held.noteFailure(record.offset, thrown, runner.link.ports.clock.monotonicMs());
    runner.report(thrown, record);
    if (countFailure(runner.options, thrown, task) && (await runner.deadLetter(record, attempts, thrown)))
      this.#end(task, true);
    else this.#postpone(task, retryBackoffMs(runner.options, task.failures + task.outages));
  }

  /** Schedules a retry. Other records may start meanwhile, except those with the same key. */
  #postpone(task: Task, delayMs: number): void {
    if (task.work.isObsolete) {
      this.#end(task, false);
      return;
    }
    if (!task.isRetrying) task.backlog.retrying++;
    task.isRetrying = true;
    this.#account(task, 0);
    task.retry = this.#runner.link.ports.clock.setTimer(delayMs, () => {
      task.retry = undefined;
      this.#queue.again(task);
      this.#consumer.wake();
    });
  }

  #end(task: Task, isProcessed: boolean): void {
    this.#remove(task, isProcessed);
    this.#queue.finish(task.key);
  }

  #remove(task: Task, isProcessed: boolean): void {
    this.#tasks.delete(task);
    if (task.isRetrying) task.backlog.retrying--;
    this.#account(task, -task.bytes);
    if (isProcessed) task.work.finish();
    else task.work.abandon();
  }

  /** Gives back obsolete records that have not started, aborts abandoned handlers, and requeues resumed records. */
  #review(): void {
    for (const task of this.#tasks) {
      const { work, current, retry } = task;
      if (current !== undefined && retry === undefined) {
        if (work.held.isAbandoned) current.abort(abandonedError(work.held));
      } else if (work.isObsolete) {
        retry?.cancel();
        // A task that waits in the queue is skipped there, which lets the next one with its key start.
        if (retry !== undefined || this.#parked.delete(task)) this.#end(task, false);
        else this.#remove(task, false);
      } else if (!work.held.isPaused && this.#parked.delete(task)) this.#queue.again(task);
    }
  }
}
