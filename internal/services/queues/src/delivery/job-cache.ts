import type { Clock } from '@streambus/runtime';
import type { JobBatch } from '../log/job-batch.ts';
import { toJobBatch } from '../log/log-reader.ts';
import type { QueueLog } from '../log/queue-log.ts';
import { rowStates } from '../table/job-rows.ts';

const maxCachedBytes: number = 8 * 1024 * 1024;
/** The number of jobs whose batches are read ahead. */
const loadedJobs = 1000;
/** With a longer backlog, new batches would be evicted before their turn. */
const maxBacklogToCache = 5000;
/** The cache is dropped when no worker has taken a job for this long. */
const idleMs = 10_000;

/** The data of the jobs that the workers of a partition get next. */
export class JobCache {
  readonly #log: QueueLog;
  readonly #partition: number;
  readonly #clock: Clock;
  /** By base offset. The batch that was added first is evicted first. */
  readonly #batches = new Map<number, JobBatch>();
  #bytes = 0;
  #usedAtMs = Number.NEGATIVE_INFINITY;

  constructor(log: QueueLog, partition: number, clock: Clock) {
    this.#log = log;
    this.#partition = partition;
    this.#clock = clock;
  }

  has(row: number): boolean {
    return this.#batches.has(this.#log.state.table.batchOffsetOf(row));
  }

  /** Reads the next waiting job, and others that follow it. @throws PartitionError, KafkaError */
  async load(): Promise<void> {
    const { table } = this.#log.state;
    // Forgets the jobs that DeleteRecords has removed.
    await this.#log.whenApplied(0);
    const wanted = new Set(table.waiting.peek(loadedJobs).map((row) => table.batchOffsetOf(row)));
    const missing = [...wanted].filter((baseOffset) => !this.#batches.has(baseOffset));
    const batches = await this.#log.reader.load(missing, maxCachedBytes / 4);
    this.#usedAtMs = this.#clock.monotonicMs();
    // The batch of the next job is added last, so that large ones after it do not evict it.
    for (const batch of [...batches.values()].reverse()) this.#add(batch);
  }

  /** Returns record batches for a worker. @param rows - cached ones, in ascending order */
  take(rows: readonly number[]): Uint8Array[] {
    const { table } = this.#log.state;
    if (rows.length > 0) this.#usedAtMs = this.#clock.monotonicMs();
    return [...Map.groupBy(rows, (row) => table.batchOffsetOf(row))].flatMap(([baseOffset, some]) => {
      const offsets = some.map((row) => table.offsetOf(row));
      return this.#batches.get(baseOffset)?.toSend(offsets, this.#partition) ?? [];
    });
  }

  /** Offers a batch that has just been committed, which saves a read. */
  offer(batch: Uint8Array, section: Uint8Array): void {
    if (!this.#isIdle && this.#log.state.table.count(rowStates.waiting) < maxBacklogToCache)
      this.#add(toJobBatch(batch, section));
  }

  tick(): void {
    if (!this.#isIdle) return;
    this.#batches.clear();
    this.#bytes = 0;
  }

  get #isIdle(): boolean {
    return this.#clock.monotonicMs() - this.#usedAtMs > idleMs;
  }

  #add(batch: JobBatch): void {
    this.#delete(batch.baseOffset);
    if (this.#bytes + batch.sizeBytes > maxCachedBytes) {
      for (const baseOffset of this.#batches.keys()) {
        this.#delete(baseOffset);
        if (this.#bytes + batch.sizeBytes <= 0.75 * maxCachedBytes) break;
      }
    }
    this.#batches.set(batch.baseOffset, batch);
    this.#bytes += batch.sizeBytes;
  }

  #delete(baseOffset: number): void {
    this.#bytes -= this.#batches.get(baseOffset)?.sizeBytes ?? 0;
    this.#batches.delete(baseOffset);
  }
}
