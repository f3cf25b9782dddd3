import type { Timer } from '@streambus/runtime';
import type { PartitionFetch } from '../../consumer/fetch/core/partition-fetch.ts';
import type { GroupConsumer } from '../../consumer/group/group-consumer.ts';
import type { HeldPartition } from '../../consumer/group/held-partition.ts';
import type { DecodedRecord } from '../../consumer/read/received-record.ts';
import { isCorruption } from '../../support/errors/corrupt-batch.ts';
import type { Runner } from '../runner.ts';
import { type GroupHandler, GroupWorker, type Tasks } from './group-worker.ts';
import type { BatchOptions } from './run-options.ts';
import { Task } from './task.ts';

/** A batch takes no more records once it has about this size. */
const maxBatchBytes = 16 * 1024 * 1024;

/** A batch that is being collected. */
class Batch {
  readonly tasks = new Map<HeldPartition, Task>();
  count = 0;
  bytes = 0;
  /** Set while it waits for more records. */
  linger: Timer | undefined;
  isDue = false;
}

/** The worker of `runBatches`. The records of one partition in a batch are a task, and a partition has one at a time. */
export class BatchWorker extends GroupWorker<BatchOptions> {
  protected readonly maxRetrying = 1;
  /** One for each slot, the oldest first. */
  readonly #batches: Batch[];
  /** The partitions that have a task. */
  readonly #busy = new Set<HeldPartition>();
  /** Ends the worker, after the records that it has collected. */
  #readFailure: { readonly thrown: unknown } | undefined;

  constructor(runner: Runner<BatchOptions>, consumer: GroupConsumer, handler: GroupHandler) {
    super(runner, consumer, handler);
    this.#batches = Array.from({ length: runner.options.concurrency ?? 1 }, () => new Batch());
    consumer.signal.addEventListener('abort', () => {
      for (const { linger } of this.#batches) linger?.cancel();
    });
  }

  protected take(): Tasks | undefined {
    // The fetcher repeats this error, and other partitions may have earlier records.
    if (isCorruption(this.#readFailure?.thrown)) this.#readFailure = undefined;
    const batches = this.#batches;
    const complete = batches.find((each) => this.#collect(each) && each.count > 0);
    const batch = complete ?? (this.#readFailure && batches.find(({ count }) => count > 0));
    if (batch === undefined && this.#readFailure !== undefined) throw this.#readFailure.thrown;
    if (batch === undefined) return undefined;
    batch.linger?.cancel();
    batches.splice(batches.indexOf(batch), 1);
    batches.push(new Batch());
    return [...batch.tasks.values()] as [Task];
  }

  protected release({ work }: Task): void {
    this.#busy.delete(work.held);
  }

  protected subjectOf(records: DecodedRecord[]): DecodedRecord[] {
    return records;
  }

  /** @returns whether the batch is full, or has waited long enough */
  #collect(batch: Batch): boolean {
    const { consumer, runner } = this;
    const { maxRecords = 500, maxWaitMs = 0 } = runner.options;
    for (const [held, task] of batch.tasks) {
      if (task.mayStart) continue;
      batch.tasks.delete(held);
      batch.count -= task.records.length;
      this.enqueue(task);
    }
    // A batch takes only its share of the partitions, so that the other slots have work.
    const share = consumer.partitions.size / this.#batches.length;
    const filter = (source: PartitionFetch): boolean => {
      const held = consumer.partitions.of(source);
      return held !== undefined && this.#busy.has(held) ? batch.tasks.has(held) : batch.tasks.size < share;
    };
    try {
      while (this.#readFailure === undefined && batch.count < maxRecords && batch.bytes < maxBatchBytes) {
        const run = consumer.takeRun(maxRecords - batch.count, filter);
        if (run === undefined) break;
        this.#add(batch, new Task(run.work, run.records));
      }
    } catch (thrown) {
      this.#readFailure = { thrown };
    }
    if (batch.count >= maxRecords || batch.bytes >= maxBatchBytes) return true;
    if (batch.isDue || maxWaitMs === 0) return !consumer.isInterrupted;
    if (batch.count > 0 && !consumer.isOver)
      batch.linger ??= runner.link.ports.clock.setTimer(maxWaitMs, () => {
        batch.isDue = true;
        consumer.wake();
      });
    return false;
  }

  #add(batch: Batch, task: Task): void {
    const { work, records } = task;
    batch.count += records.length;
    for (const record of records) batch.bytes += record.bytes;
    const earlier = batch.tasks.get(work.held);
    if (earlier === undefined) {
      batch.tasks.set(work.held, task);
      this.#busy.add(work.held);
      this.hold(task);
      return;
    }
    earlier.append(task);
  }
}
