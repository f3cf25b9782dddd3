import { batchCompression, createCompression, KafkaError } from '@streambus/kafka';
import { type Clock, toError } from '@streambus/runtime';
import { ClientError } from '../errors/client-error.ts';
import type { FetchedBatch } from '../fetching/core/partition-fetch.ts';
import type { Fetcher } from '../fetching/fetcher.ts';
import type { AnyCodec } from '../topics/codec.ts';
import type { Topic } from '../topics/topic.ts';
import { BatchRecords } from './batch-records.ts';
import type { DecodedRecord } from './received-record.ts';

/** A record, and where it came from. */
export interface TakenRecord {
  readonly record: DecodedRecord;
  readonly batch: FetchedBatch;
}

export interface RecordReaderParts {
  readonly fetcher: Fetcher;
  readonly clock: Clock;
  readonly topic: Topic<AnyCodec, AnyCodec>;
  /** Called after the last record of each batch was taken, also if it had none. @throws to end the reading */
  onEnd(batch: FetchedBatch): void;
  /** Called when no record is available. Unless it ends the reading, the reader then waits for the next record. */
  onIdle?(): void;
  /** Whether to return no further record. */
  isOver(): boolean;
}

/** The longest time to deliver records without yielding to other work, such as fetching more. */
const maxTurnMs = 5;
/** The clock is read once per this many records. */
const recordsPerClockRead = 64;

/** Splits fetched batches into records. */
export class RecordReader {
  readonly #parts: RecordReaderParts;
  readonly #compression = createCompression();
  #records: BatchRecords | undefined;
  #untilLook = recordsPerClockRead;
  #turnBeganMs = 0;

  constructor(parts: RecordReaderParts) {
    this.#parts = parts;
  }

  /**
   * Returns the next record, without a promise if it is there.
   *
   * @param mayWait - false to return undefined when nothing was prefetched
   * @returns undefined when `isOver` says so
   * @throws ClientError when reading cannot continue
   */
  next(mayWait = true): TakenRecord | undefined | Promise<TakenRecord | undefined> {
    const { fetcher, onEnd, isOver } = this.#parts;
    while (!isOver()) {
      if (--this.#untilLook <= 0 && this.#isTurnOver()) return this.#nextTurn().then(() => this.next(mayWait));
      const taken = this.#nextInBatch();
      if (taken !== undefined) {
        const decoding = taken.record.decode();
        if (decoding === undefined) return taken;
        return decoding.then(() => (taken.batch.source.isOver ? this.next(mayWait) : taken));
      }
      // Many producers write one record per batch, and that must not cost a promise per record.
      const batch = isOver() ? undefined : fetcher.take();
      if (batch === undefined) return mayWait ? this.#wait() : undefined;
      if (batch.bytes === undefined) onEnd(batch);
      else if (!this.#open(batch, batch.bytes)) return this.#load(batch, batch.bytes).then(() => this.next(mayWait));
    }
    return undefined;
  }

  async #wait(): Promise<TakenRecord | undefined> {
    const { fetcher, onIdle, isOver } = this.#parts;
    if (!isOver()) onIdle?.();
    if (!isOver()) await fetcher.arrival();
    return this.next();
  }

  #isTurnOver(): boolean {
    this.#untilLook = recordsPerClockRead;
    return this.#parts.clock.monotonicMs() - this.#turnBeganMs > maxTurnMs;
  }

  async #nextTurn(): Promise<void> {
    const { clock } = this.#parts;
    await new Promise<void>((resolve) => clock.nextTurn(resolve));
    this.#turnBeganMs = clock.monotonicMs();
  }

  /** The next record of the current batch. */
  #nextInBatch(): TakenRecord | undefined {
    const records = this.#records;
    if (records === undefined) return undefined;
    const { batch } = records;
    const record = batch.source.isOver ? undefined : this.#read(records);
    if (record !== undefined) return { record, batch };
    this.#records = undefined;
    if (!batch.source.isOver) this.#parts.onEnd(batch);
    return undefined;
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
      this.#records = new BatchRecords(batch, bytes, codec, this.#parts.topic);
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

function damaged({ source: { topic, partition }, nextOffset }: FetchedBatch, thrown: unknown): unknown {
  if (!(thrown instanceof KafkaError)) return thrown;
  const message = `cannot read partition ${partition} of ${topic} before offset ${nextOffset}: ${thrown.message}`;
  return new ClientError('CLIENT_REFUSED', message, { cause: thrown });
}
