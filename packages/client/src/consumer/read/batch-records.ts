import {
  batchBaseOffset,
  batchBaseTimestamp,
  batchMaxTimestamp,
  batchRecordCount,
  batchTimestampType,
  type CompressionCodec,
  createRecordCursor,
  headersOf,
  KafkaError,
  type RecordCursor,
  type RecordHeader,
  recordSection,
} from '@streambus/kafka';
import type { AnyCodec } from '../../records/topics/codec.ts';
import type { Topic } from '../../records/topics/topic.ts';
import type { FetchedBatch } from '../fetch/core/partition-fetch.ts';
import { DecodedRecord } from './received-record.ts';

const noHeaders: readonly RecordHeader[] = [];

/**
 * Node's constructor for views of a buffer. Unlike `subarray`, it need not look up the underlying memory for each
 * record. Other runtimes may have none.
 */
const species: unknown = Reflect.get(Buffer, Symbol.species);
const BufferView =
  typeof species === 'function' && species !== Buffer && species.prototype === Buffer.prototype
    ? (species as new (
        memory: ArrayBufferLike,
        start: number,
        length: number,
      ) => Buffer)
    : undefined;

export class BatchRecords {
  readonly batch: FetchedBatch;
  readonly #topic: Topic<AnyCodec, AnyCodec>;
  readonly #isStrict: boolean;
  readonly #section: Buffer;
  readonly #memory: ArrayBufferLike;
  readonly #sectionStart: number;
  readonly #cursor: RecordCursor;
  readonly #baseOffset: number;
  readonly #baseTimestamp: number;
  /** The timestamp of all records, if the broker has set a log append time. */
  readonly #appendTime: number | undefined;
  #left: number;

  /** @throws KafkaError if the records cannot be decompressed */
  constructor(
    batch: FetchedBatch,
    bytes: Uint8Array,
    codec: CompressionCodec | undefined,
    topic: Topic<AnyCodec, AnyCodec>,
    isStrict = false,
  ) {
    this.batch = batch;
    this.#topic = topic;
    this.#isStrict = isStrict;
    const section = recordSection(bytes, 0, codec && { codec });
    this.#section = Buffer.from(section.buffer, section.byteOffset, section.byteLength);
    this.#memory = section.buffer;
    this.#sectionStart = section.byteOffset;
    this.#cursor = createRecordCursor(this.#section);
    this.#baseOffset = batchBaseOffset(bytes);
    this.#baseTimestamp = batchBaseTimestamp(bytes);
    this.#appendTime = batchTimestampType(bytes) === 'append' ? batchMaxTimestamp(bytes) : undefined;
    this.#left = batchRecordCount(bytes);
  }

  get byteLength(): number {
    return this.#section.length;
  }

  /** @returns undefined after the last one @throws KafkaError for damaged records */
  next(): DecodedRecord | undefined {
    const cursor = this.#cursor;
    while (cursor.next()) {
      this.#left--;
      const offset = this.#baseOffset + cursor.offsetDelta;
      // A batch is fetched as a whole.
      if (offset < this.batch.fromOffset) continue;
      const timestamp = this.#appendTime ?? this.#baseTimestamp + cursor.timestampDelta;
      const key = this.#slice(cursor.keyStart, cursor.keyBytes);
      const value = this.#slice(cursor.valueStart, cursor.valueBytes);
      const headers = cursor.headerCount === 0 ? noHeaders : headersOf(this.#section, cursor);
      return new DecodedRecord(
        this.#topic,
        this.batch.source.partition,
        offset,
        timestamp,
        key,
        value,
        headers,
        this.#isStrict,
      );
    }
    if (this.#left === 0) return undefined;
    throw new KafkaError('KAFKA_CORRUPT_BATCH', `a record batch has ${-this.#left} records more than its header says`);
  }

  #slice(start: number, length: number): Buffer | null {
    if (length < 0) return null;
    // The cursor has checked that the range lies within the section.
    if (BufferView !== undefined) return new BufferView(this.#memory, this.#sectionStart + start, length);
    return this.#section.subarray(start, start + length);
  }
}
