import { is, returnMemory, takeMemory } from '@streambus/runtime';
import { Buffer } from '../bytes/buffer.ts';
import { writeInt16, writeInt32, writeInt64 } from '../bytes/integers.ts';
import { varintBytes } from '../bytes/varints.ts';
import { checkValue, invalidValue } from '../codec/failures.ts';
import { batchHeaderBytes, batchPlaces, computeBatchCrc } from './batch-header.ts';
import {
  bodyBytes,
  checkBatchOptions,
  checkedTimestamp,
  type RecordBatchOptions,
  type RecordInput,
  withHeaderRoom,
  writeHeader,
  writeRecord,
} from './encode-batch.ts';

const isSize = is.number();
/** The room that is left may be negative. */
const isLimit = is.number(Number.NEGATIVE_INFINITY);
const firstCapacity = 1024;
/** Buffers from this size on are pooled for reuse. */
const reusedFromBytes = 16 * 1024;

/** Encodes records as they are added, so that the batch retains none of the caller's objects. */
export interface RecordBatchBuilder {
  /** The number of records. */
  readonly count: number;
  /** The size of the batch without compression. */
  readonly byteLength: number;
  /**
   * Adds a record.
   *
   * @param maxBytes - for the batch without compression. An empty batch takes a record of any size
   * @returns false if the batch would become larger; the record was not added then
   * @throws KafkaError `KAFKA_INVALID_VALUE`
   */
  add(record: RecordInput, maxBytes?: number): boolean;
  /** The records as they are before compression. They share their memory with the builder. */
  readonly records: Uint8Array;
  /** Returns the batch, which shares its memory with the builder. No record can be added afterwards. */
  finish(options?: RecordBatchOptions): Uint8Array;
  /** Frees the memory for other batches. Call it only when this batch is no longer used. */
  release(): void;
}

/**
 * Creates an empty {@link RecordBatchBuilder}.
 *
 * @param defaultTimestamp - for records without one, as Unix time in milliseconds
 * @param expectedBytes - memory to begin with; a batch that outgrows it is copied
 */
export function createRecordBatchBuilder(defaultTimestamp = -1, expectedBytes = 0): RecordBatchBuilder {
  checkValue('expectedBytes', expectedBytes, isSize);
  return new Builder(checkedTimestamp(defaultTimestamp, 'defaultTimestamp'), Math.max(firstCapacity, expectedBytes));
}

/** Sets the producer's fields of a batch in place, and its CRC. */
export function stampProducer(
  batch: Uint8Array,
  {
    producerId,
    producerEpoch,
    baseSequence,
  }: Required<Pick<RecordBatchOptions, 'producerId' | 'producerEpoch' | 'baseSequence'>>,
): void {
  writeInt64(batch, batchPlaces.producerId, producerId);
  writeInt16(batch, batchPlaces.producerEpoch, producerEpoch);
  writeInt32(batch, batchPlaces.baseSequence, baseSequence);
  writeInt32(batch, batchPlaces.crc, computeBatchCrc(batch) | 0);
}

class Builder implements RecordBatchBuilder {
  count = 0;
  byteLength: number = batchHeaderBytes;
  readonly #defaultTimestamp: number;
  #bytes: Buffer;
  #baseTimestamp = 0;
  #maxTimestamp = 0;

  constructor(defaultTimestamp: number, capacity: number) {
    this.#defaultTimestamp = defaultTimestamp;
    this.#bytes = allocate(capacity);
  }

  get records(): Uint8Array {
    return this.#bytes.subarray(batchHeaderBytes, this.byteLength);
  }

  add(record: RecordInput, maxBytes: number = Number.POSITIVE_INFINITY): boolean {
    checkValue('record', record, is.object);
    checkValue('maxBytes', maxBytes, isLimit);
    const timestamp = checkedTimestamp(record.timestamp ?? this.#defaultTimestamp);
    const delta = this.count === 0 ? 0 : timestamp - this.#baseTimestamp;
    const body = bodyBytes(record, delta, this.count);
    const end = this.byteLength + varintBytes(body) + body;
    if (end > maxBytes && this.count > 0) return false;
    if (end > this.#bytes.length) this.#grow(end);
    writeRecord(this.#bytes, this.byteLength, record, body, delta, this.count);
    if (this.count === 0) this.#baseTimestamp = timestamp;
    this.#maxTimestamp = this.count === 0 ? timestamp : Math.max(this.#maxTimestamp, timestamp);
    this.byteLength = end;
    this.count++;
    return true;
  }

  finish(options: RecordBatchOptions = {}): Uint8Array {
    checkBatchOptions(options);
    if (this.count === 0) return invalidValue('number of records', 0, 'at least 1');
    const { codec } = options;
    const written = this.#bytes.subarray(0, this.byteLength);
    const batch = codec === undefined ? written : withHeaderRoom(codec.compress(this.records));
    writeHeader(batch, this.count, this.#baseTimestamp, this.#maxTimestamp, options);
    return batch;
  }

  release(): void {
    returnMemory([this.#bytes]);
  }

  #grow(needed: number): void {
    const grown = allocate(Math.max(needed, 2 * this.#bytes.length));
    this.#bytes.copy(grown, 0, 0, this.byteLength);
    this.release();
    this.#bytes = grown;
  }
}

function allocate(sizeBytes: number): Buffer {
  if (sizeBytes < reusedFromBytes) return Buffer.allocUnsafe(sizeBytes);
  // The pool rounds sizes up. Using all of it saves a copy when a batch is slightly larger than expected.
  return Buffer.from(takeMemory(sizeBytes).buffer as ArrayBuffer);
}
