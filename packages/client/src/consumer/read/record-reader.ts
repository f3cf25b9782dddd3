import { batchCompression, createCompression, KafkaError } from '@streambus/kafka';
import { type Clock, toError } from '@streambus/runtime';
import type { AnyCodec } from '../../records/topics/codec.ts';
import type { Topic } from '../../records/topics/topic.ts';
import { ClientError } from '../../support/errors/client-error.ts';
import type { FetchedBatch, PartitionFetch } from '../fetch/core/partition-fetch.ts';
import type { Fetcher } from '../fetch/fetcher.ts';
import { BatchRecords } from './batch-records.ts';
import type { DecodedRecord } from './received-record.ts';

export interface RecordReaderDependencies {
  readonly fetcher: Fetcher;
  readonly clock: Clock;
  topicOf(name: string): Topic<AnyCodec, AnyCodec>;
  /** Called after the last record of each batch was taken, even if the batch was empty. @throws to end the reading */
  onEnd(batch: FetchedBatch): void;
  /** Whether reading has ended. */
  isOver(): boolean;
}

export interface TakenRecord {
  readonly record: DecodedRecord;
  readonly batch: FetchedBatch;
}

/** Selects the partitions to take records from. */
export type PartitionFilter = (source: PartitionFetch) => boolean;

/** The longest time to deliver records without yielding to other work, such as fetching more. */
const maxTurnMs = 5;
/** Each of the first steps of a turn reads the clock, so that a handler that blocks is noticed after one call. */
const timedSteps = 64;
/** After that many fast steps, reading the clock for each would cost throughput. */
const stepsPerClockRead = 16;

/** Splits fetched batches into records. Taking a record never costs a promise. */
export class RecordReader {
  readonly #dependencies: RecordReaderDependencies;
  readonly #compression = createCompression();
  #records: BatchRecords | undefined;
  /** Partly read batches whose partition was paused or filtered out. */
  readonly #suspended = new Set<BatchRecords>();
  /** Set while the reader waits for the next turn of the event loop, or for a decompressor. */
  #interruption: Promise<void> | undefined;
  #failure: unknown;
  #untilClockRead = 1;
  /** How often the clock was read in this turn. */
  #clockReads = 0;
  #turnBeganMs = 0;

  constructor(dependencies: RecordReaderDependencies) {
    this.#dependencies = dependencies;
  }

  /** Whether {@link take} stopped early although records may be buffered. If so, {@link wait} returns quickly. */
  get isInterrupted(): boolean {
    return this.#interruption !== undefined;
  }

  /**
   * Interrupts reading if this turn of the event loop has lasted too long, because heartbeats and commits need I/O.
   *
   * @returns {@link isInterrupted}
   */
  yieldIfDue(): boolean {
    if (this.#interruption === undefined && --this.#untilClockRead <= 0 && this.#isTurnOver())
      this.#interrupt(this.#nextTurn());
    return this.#interruption !== undefined;
  }

  /** Returns the next record, if there is one now. @throws ClientError when reading cannot continue */
  take(filter?: PartitionFilter): TakenRecord | undefined {
    const { onEnd, isOver } = this.#dependencies;
    while (!isOver() && !this.yieldIfDue()) {
      if (this.#failure !== undefined) throw this.#failure;
      const records = this.#select(filter);
      if (records === undefined) {
        if (this.#openNext(filter)) continue;
        return undefined;
      }
      const record = this.#read(records);
      if (record !== undefined) return { record, batch: records.batch };
      this.#records = undefined;
      onEnd(records.batch);
    }
    return undefined;
  }

  /** Adds further records from the batch of the record that was just taken, until the array has `maxLength`. */
  takeRest(taken: DecodedRecord[], maxLength: number): void {
    const records = this.#records;
    while (records !== undefined && taken.length < maxLength) {
      const record = this.#read(records);
      if (record === undefined) return;
      taken.push(record);
      this.#untilClockRead--;
    }
  }

  /** Resolves when {@link take} may have a record again. Call it in the same turn in which `take` returned nothing. */
  wait(): Promise<void> {
    return this.#interruption ?? this.#dependencies.fetcher.arrival();
  }

  /** The open batch to continue with. */
  #select(filter: PartitionFilter | undefined): BatchRecords | undefined {
    const current = this.#records;
    if (current !== undefined) {
      if (isReadable(current, filter)) return current;
      this.#suspended.add(current);
      this.#records = undefined;
    }
    for (const records of this.#suspended) {
      if (records.batch.source.isOver) this.#suspended.delete(records);
      if (!isReadable(records, filter)) continue;
      this.#suspended.delete(records);
      this.#records = records;
      return records;
    }
    return undefined;
  }

  /** @returns false if no batch was fetched */
  #openNext(filter: PartitionFilter | undefined): boolean {
    const batch = this.#dependencies.fetcher.take(filter);
    if (batch === undefined) return false;
    if (batch.bytes === undefined) this.#dependencies.onEnd(batch);
    else if (!this.#open(batch, batch.bytes)) this.#interrupt(this.#load(batch, batch.bytes));
    return true;
  }

  #interrupt(until: Promise<void>): void {
    this.#interruption = until
      .catch((thrown: unknown) => {
        this.#failure = thrown;
      })
      .then(() => {
        this.#interruption = undefined;
      });
  }

  #isTurnOver(): boolean {
    const nowMs = this.#dependencies.clock.monotonicMs();
    // A turn begins with its first step, so a caller that returns late after an interruption still makes progress.
    if (this.#clockReads++ === 0) this.#turnBeganMs = nowMs;
    this.#untilClockRead = this.#clockReads < timedSteps ? 1 : stepsPerClockRead;
    return nowMs - this.#turnBeganMs > maxTurnMs;
  }

  async #nextTurn(): Promise<void> {
    const { clock } = this.#dependencies;
    await new Promise<void>((resolve) => clock.nextTurn(resolve));
    this.#clockReads = 0;
    this.#untilClockRead = 1;
  }

  #read(records: BatchRecords): DecodedRecord | undefined {
    try {
      return records.next();
    } catch (thrown) {
      throw damaged(records.batch, thrown);
    }
  }

  /** @returns false if the codec of the batch has to be loaded */
  #open(batch: FetchedBatch, bytes: Uint8Array): boolean {
    const type = batchCompression(bytes) ?? 'none';
    const codec = this.#compression.loaded(type);
    if (type !== 'none' && codec === undefined) return false;
    try {
      this.#records = new BatchRecords(batch, bytes, codec, this.#dependencies.topicOf(batch.source.topic));
      return true;
    } catch (thrown) {
      throw damaged(batch, thrown);
    }
  }

  async #load(batch: FetchedBatch, bytes: Uint8Array): Promise<void> {
    const type = batchCompression(bytes) ?? 'none';
    try {
      await this.#compression.load(type);
    } catch (thrown) {
      const message = `records are compressed with ${type}; install the optional package of this name: ${toError(thrown).message}`;
      throw new ClientError('CLIENT_UNSUPPORTED', message, { cause: thrown });
    }
    this.#open(batch, bytes);
  }
}

function isReadable({ batch: { source } }: BatchRecords, filter: PartitionFilter | undefined): boolean {
  return !source.isOver && !source.isPaused && (filter === undefined || filter(source));
}

function damaged({ source: { topic, partition }, nextOffset }: FetchedBatch, thrown: unknown): unknown {
  if (!(thrown instanceof KafkaError)) return thrown;
  const message = `cannot read partition ${partition} of ${topic} before offset ${nextOffset}: ${thrown.message}`;
  return new ClientError('CLIENT_REFUSED', message, { cause: thrown });
}
