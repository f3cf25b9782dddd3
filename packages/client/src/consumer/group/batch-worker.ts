import type { Timer } from '@streambus/runtime';
import { type Attempt, abandonedError, CurrentAttempt } from '../../handlers/attempt.ts';
import { countFailure, type FailureCounts, isFinalFailure, retryBackoffMs } from '../../handlers/retry-policy.ts';
import type { Runner } from '../../handlers/runner.ts';
import type { AnyCodec } from '../../records/topics/codec.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import { RetryAfter } from '../../support/errors/handler-errors.ts';
import type { DecodedRecord, RecordOf } from '../read/received-record.ts';
import type { PartitionFilter } from '../read/record-reader.ts';
import { alternate } from './core/alternate.ts';
import type { GroupConsumer, TakenRun } from './group-consumer.ts';
import type { GroupWork } from './group-work.ts';
import type { HeldPartition } from './held-partition.ts';
import type { BatchOptions } from './run-options.ts';

/** Processes records of one or more partitions, each in offset order. If it throws, they are retried. */
export type BatchHandler = (records: RecordOf<AnyCodec, AnyCodec>[], attempt: Attempt) => unknown;

/** What the loops of a worker share. */
interface Shared {
  readonly runner: Runner<BatchOptions>;
  readonly consumer: GroupConsumer;
  readonly handler: BatchHandler;
  /** The loop that collects or processes records of each partition. */
  readonly owners: Map<HeldPartition, BatchLoop>;
  /** Parts that wait for a retry, or for their partition to be resumed. */
  readonly waiting: Set<Part>;
}

/** The records of one partition in a batch. */
interface Part extends FailureCounts {
  readonly held: HeldPartition;
  readonly works: GroupWork[];
  /** The records that are not processed yet. */
  records: DecodedRecord[];
  attempts: number;
  /** Set while the part waits for its retry. */
  retry: Timer | undefined;
}

type Outcome = { readonly thrown: unknown } | undefined;

/** The outcome of a batch that was paused or became obsolete during decoding. It uses no attempt. */
const notStarted: Outcome = { thrown: new RetryAfter(0) };

/** A batch takes no more records once it has about this size. */
const maxBatchBytes = 16 * 1024 * 1024;

/** Calls a handler for batches of records. Each of `concurrency` loops takes partitions that no other one has. */
export class BatchWorker {
  readonly #consumer: GroupConsumer;
  readonly #loops: readonly BatchLoop[];

  constructor(runner: Runner<BatchOptions>, consumer: GroupConsumer, handler: BatchHandler) {
    const shared: Shared = { runner, consumer, handler, owners: new Map(), waiting: new Set() };
    this.#consumer = consumer;
    this.#loops = Array.from({ length: runner.options.concurrency ?? 1 }, () => new BatchLoop(shared));
    consumer.onChange = () => {
      for (const loop of this.#loops) loop.review();
    };
  }

  /** Resolves when the consumer takes no more records. @throws ClientError when reading cannot continue */
  async run(): Promise<void> {
    await this.#consumer.start();
    let corruption: unknown;
    const onFailure = (thrown: unknown): void => {
      if (!isCorruption(thrown)) throw thrown;
      // Fetching has stopped, so each loop gets this error once the earlier records of the free partitions are delivered.
      corruption = thrown;
    };
    await Promise.all(this.#loops.map((loop) => loop.run().catch(onFailure)));
    if (corruption !== undefined) throw corruption;
  }
}

/**
 * Processes one batch at a time. The partitions of a failed batch are retried separately, and get no new records
 * meanwhile, so that a bad record blocks only its own partition.
 */
class BatchLoop {
  readonly #shared: Shared;
  /** The next batch. */
  #collected = new Map<HeldPartition, Part>();
  readonly #next = alternate(
    () => this.#takeWaiting(),
    () => this.#collect(),
  );
  #running: { readonly parts: readonly Part[]; readonly attempt: CurrentAttempt } | undefined;
  #collectedCount = 0;
  #collectedBytes = 0;
  /** Set while the next batch waits for more records. */
  #linger: Timer | undefined;
  #isDue = false;
  /** Ends the loop, after the records that it has collected. */
  #readFailure: { readonly thrown: unknown } | undefined;

  constructor(shared: Shared) {
    this.#shared = shared;
  }

  async run(): Promise<void> {
    const { consumer } = this.#shared;
    while (!consumer.isOver) {
      const parts = consumer.yieldIfDue() ? undefined : this.#next();
      if (parts === undefined) await consumer.wait();
      else {
        await this.#process(parts);
        for (const { held } of parts) this.#disown(held);
      }
      if (this.#readFailure !== undefined) throw this.#readFailure.thrown;
    }
  }

  /** Returns obsolete records that have not started, parks paused ones, and aborts an abandoned handler. */
  review(): void {
    for (const part of this.#collected.values()) {
      if (mayStart(part)) continue;
      this.#collected.delete(part.held);
      this.#disown(part.held);
      this.#collectedCount -= part.records.length;
      this.#hold(part);
    }
    if (this.#collected.size === 0) this.#resetBatch();
    for (const part of this.#shared.waiting) if (isObsolete(part)) this.#end(part, false);
    const abandoned = this.#running?.parts.find(({ held }) => held.isAbandoned);
    if (abandoned !== undefined) this.#running?.attempt.abort(abandonedError(abandoned.held));
  }

  #takeWaiting(): readonly Part[] | undefined {
    const { waiting, owners } = this.#shared;
    for (const part of waiting) {
      if (part.retry !== undefined || part.held.isPaused || owners.has(part.held)) continue;
      waiting.delete(part);
      owners.set(part.held, this);
      return [part];
    }
    return undefined;
  }

  /** @returns the next batch, once it is full or has waited long enough */
  #collect(): readonly Part[] | undefined {
    const { runner, consumer } = this.#shared;
    const { maxRecords = 500, maxWaitMs = 0 } = runner.options;
    const filter = this.#filter();
    const isFull = (): boolean => this.#collectedCount >= maxRecords || this.#collectedBytes >= maxBatchBytes;
    let hasFailed = false;
    try {
      while (!isFull()) {
        const run = consumer.takeRun(maxRecords - this.#collectedCount, filter);
        if (run === undefined) break;
        this.#add(run);
      }
    } catch (thrown) {
      if (this.#collected.size === 0) throw thrown;
      hasFailed = true;
      // The fetcher repeats this error, and the partitions beyond the share of this batch may have earlier records.
      if (!isCorruption(thrown)) this.#readFailure = { thrown };
    }
    if (this.#collected.size === 0) return undefined;
    if (isFull() || hasFailed || ((this.#isDue || maxWaitMs === 0) && !consumer.isInterrupted)) {
      const parts = [...this.#collected.values()];
      this.#resetBatch();
      return parts;
    }
    this.#linger ??= runner.link.ports.clock.setTimer(maxWaitMs, () => {
      this.#isDue = true;
      consumer.wake();
    });
    return undefined;
  }

  /** A batch takes only its share of the partitions, so that the other loops have work. */
  #filter(): PartitionFilter | undefined {
    const { runner, consumer, owners } = this.#shared;
    const { concurrency = 1 } = runner.options;
    if (concurrency === 1) return undefined;
    const share = consumer.partitions.size / concurrency;
    return (source) => {
      const held = consumer.partitions.of(source);
      const owner = held && owners.get(held);
      return owner === undefined ? this.#collected.size < share : owner === this;
    };
  }

  #disown(held: HeldPartition): void {
    this.#shared.owners.delete(held);
    this.#shared.consumer.wake();
  }

  #add({ records, work, bytes }: TakenRun): void {
    const { held } = work;
    this.#collectedCount += records.length;
    this.#collectedBytes += bytes;
    const part = this.#collected.get(held);
    if (part === undefined) {
      this.#shared.owners.set(held, this);
      this.#collected.set(held, {
        held,
        works: [work],
        records,
        attempts: 0,
        failures: 0,
        outages: 0,
        retry: undefined,
      });
      return;
    }
    part.works.push(work);
    for (const record of records) part.records.push(record);
  }

  #resetBatch(): void {
    // `clear` would link the old hash table to the new one, and the chain would keep all batches until a full collection.
    this.#collected = new Map();
    this.#collectedCount = 0;
    this.#collectedBytes = 0;
    this.#linger?.cancel();
    this.#linger = undefined;
    this.#isDue = false;
  }

  async #process(parts: readonly Part[]): Promise<void> {
    const { options } = this.#shared.runner;
    for (const part of parts) if (++part.attempts > 1) part.records = copyAll(part.records);
    const outcome = await this.#call(parts, concatenate(parts));
    for (const part of parts) {
      if (outcome === notStarted) part.attempts--;
      if (outcome === undefined) this.#end(part, true);
      else if (outcome.thrown instanceof RetryAfter) this.#postpone(part, outcome.thrown.delayMs);
      else if (!countFailure(options, outcome.thrown, part)) this.#postpone(part);
      else await this.#isolate(part, parts.length === 1 ? outcome : undefined);
    }
  }

  /** @returns what the handler threw, if anything */
  async #call(parts: readonly Part[], records: DecodedRecord[]): Promise<Outcome> {
    const { runner, consumer, handler } = this.#shared;
    const attempt = new CurrentAttempt(parts[0]?.attempts ?? 1);
    this.#running = { parts, attempt };
    try {
      const decoding = decodeAll(records, consumer);
      if (decoding.length > 0) await Promise.all(decoding);
      if (attempt.isLost || !parts.every(mayStart)) return notStarted;
      // The handler gets its own array, which it may change.
      await runner.call(records, attempt, () => handler(records.slice(), attempt));
      // An aborted handler may return early, also for the partitions that this member keeps.
      return attempt.isLost ? { thrown: new RetryAfter(0) } : undefined;
    } catch (thrown) {
      // The failure of an aborted handler says nothing about its records.
      if (attempt.isLost) return { thrown: new RetryAfter(0) };
      if (thrown instanceof RetryAfter) return { thrown };
      for (const { held, records: own } of parts.filter(mayStart))
        held.noteFailure(own[0]?.offset ?? 0, thrown, runner.link.ports.clock.monotonicMs());
      runner.report(thrown, records);
      return { thrown };
    } finally {
      this.#running = undefined;
    }
  }

  /**
   * Bisects records that get no further retry, so that only records that fail on their own become dead letters.
   *
   * @param known - the failure of exactly these records, if they were tried without others
   */
  async #isolate(part: Part, known: Outcome): Promise<void> {
    const { consumer } = this.#shared;
    const lengths = [part.records.length];
    for (
      let length = lengths.pop(), failure = known;
      length !== undefined;
      length = lengths.pop(), failure = undefined
    ) {
      while (!consumer.isOver && consumer.yieldIfDue()) await consumer.wait();
      if (!mayStart(part)) return this.#postpone(part, 0);
      const records = part.records.slice(0, length);
      failure ??= await this.#call([part], copyAll(records));
      if (failure !== undefined && length > 1 && !(failure.thrown instanceof RetryAfter)) {
        lengths.push(Math.floor(length / 2), Math.ceil(length / 2));
        continue;
      }
      if (failure !== undefined && !(await this.#deadLetter(part, records, failure.thrown)))
        return this.#postpone(part, failure.thrown instanceof RetryAfter ? failure.thrown.delayMs : undefined);
      part.records = part.records.slice(length);
    }
    this.#end(part, true);
  }

  /** @returns false if the record must be retried */
  async #deadLetter(part: Part, [record]: readonly DecodedRecord[], cause: unknown): Promise<boolean> {
    const { runner } = this.#shared;
    const isFinal = !(cause instanceof RetryAfter) && isFinalFailure(runner.options, cause, part.failures);
    return record !== undefined && isFinal && (await runner.deadLetter(record, part.attempts, cause));
  }

  #postpone(
    part: Part,
    delayMs: number = retryBackoffMs(this.#shared.runner.options, part.failures + part.outages),
  ): void {
    const { runner, consumer } = this.#shared;
    if (isObsolete(part)) {
      this.#end(part, false);
      return;
    }
    this.#hold(part);
    part.retry = runner.link.ports.clock.setTimer(delayMs, () => {
      part.retry = undefined;
      consumer.wake();
    });
  }

  #hold(part: Part): void {
    this.#shared.waiting.add(part);
    this.#shared.consumer.partitions.throttle(part.held, true);
  }

  #end(part: Part, isProcessed: boolean): void {
    part.retry?.cancel();
    this.#shared.waiting.delete(part);
    for (const work of part.works) {
      if (isProcessed) work.finish();
      else work.abandon();
    }
    this.#shared.consumer.partitions.throttle(part.held, false);
  }
}

function isCorruption(thrown: unknown): boolean {
  return thrown instanceof ClientError && thrown.code === 'CLIENT_CORRUPT';
}

function isObsolete({ works }: Part): boolean {
  return works[0]?.isObsolete === true;
}

function mayStart(part: Part): boolean {
  return !isObsolete(part) && !part.held.isPaused;
}

function copyAll(records: readonly DecodedRecord[]): DecodedRecord[] {
  return records.map((record) => record.copy());
}

function concatenate(parts: readonly Part[]): DecodedRecord[] {
  const [first] = parts;
  if (first !== undefined && parts.length === 1) return first.records;
  const all: DecodedRecord[] = [];
  for (const { records } of parts) for (const record of records) all.push(record);
  return all;
}

/** @returns the promises of asynchronous codecs */
function decodeAll(records: readonly DecodedRecord[], { limitCodec }: GroupConsumer): Promise<unknown>[] {
  const pending: Promise<unknown>[] = [];
  for (const record of records) {
    const decoding = record.decode(limitCodec);
    if (decoding !== undefined) pending.push(decoding);
  }
  return pending;
}
