import { readInt16, readInt32, readInt64, writeInt16, writeInt32, writeInt64 } from '../bytes/integers.ts';
import { type CompressionType, compressionTypes } from '../compression/compression-type.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import { crc32c } from './crc32c.ts';

/**
 * The positions of the fields in a record batch of format v2 (https://kafka.apache.org/documentation/#recordbatch).
 * The CRC covers everything from the attributes on. The base offset and the leader epoch are before it and are set in
 * place.
 */
export const batchPlaces = {
  baseOffset: 0,
  length: 8,
  partitionLeaderEpoch: 12,
  magic: 16,
  crc: 17,
  attributes: 21,
  lastOffsetDelta: 23,
  baseTimestamp: 27,
  maxTimestamp: 35,
  producerId: 43,
  producerEpoch: 51,
  baseSequence: 53,
  recordCount: 57,
  records: 61,
} as const;

/** Size of the header of a batch. */
export const batchHeaderBytes: number = batchPlaces.records;

/** Size of the part that the length field does not count. */
export const batchLengthPrefixBytes: number = batchPlaces.partitionLeaderEpoch;

/** Bits of a batch's attributes. The lowest three are the compression type. */
export const batchAttributes = {
  compression: 0x07,
  appendTime: 0x08,
  transactional: 0x10,
  control: 0x20,
  deleteHorizon: 0x40,
} as const;

/** The source of record timestamps: the producer (`create`), or the broker when it appends the batch (`append`). */
export type TimestampType = 'create' | 'append';

// The following functions read one field of the batch at `at` without creating an object. They require a complete
// header, which `validateBatch` and `nextBatch` check.

/** The offset of the first record. */
export function batchBaseOffset(bytes: Uint8Array, at = 0): number {
  return readInt64(bytes, at);
}

/** Size of the whole batch, including the length field and the base offset. */
export function batchBytes(bytes: Uint8Array, at = 0): number {
  return batchLengthPrefixBytes + readInt32(bytes, at + batchPlaces.length);
}

/** The leader epoch in which the batch was appended, -1 before that. */
export function batchPartitionLeaderEpoch(bytes: Uint8Array, at = 0): number {
  return readInt32(bytes, at + batchPlaces.partitionLeaderEpoch);
}

/** The record format. This package supports 2. */
export function batchMagic(bytes: Uint8Array, at = 0): number {
  return (readInt16(bytes, at + batchPlaces.magic - 1) << 24) >> 24;
}

/** The CRC-32C in the header. */
export function batchCrc(bytes: Uint8Array, at = 0): number {
  return readInt32(bytes, at + batchPlaces.crc) >>> 0;
}

/** The offset of the last record, relative to the base offset. */
export function batchLastOffsetDelta(bytes: Uint8Array, at = 0): number {
  return readInt32(bytes, at + batchPlaces.lastOffsetDelta);
}

/** The offset of the last record. */
export function batchLastOffset(bytes: Uint8Array, at = 0): number {
  return batchBaseOffset(bytes, at) + batchLastOffsetDelta(bytes, at);
}

/** The base for the records' timestamp deltas, as Unix time in milliseconds; -1 for none. */
export function batchBaseTimestamp(bytes: Uint8Array, at = 0): number {
  return readInt64(bytes, at + batchPlaces.baseTimestamp);
}

/**
 * The latest timestamp of the records, as Unix time in milliseconds; -1 for none. With append time, the timestamp
 * of every record.
 */
export function batchMaxTimestamp(bytes: Uint8Array, at = 0): number {
  return readInt64(bytes, at + batchPlaces.maxTimestamp);
}

/** The id of the idempotent or transactional producer, -1 for none. */
export function batchProducerId(bytes: Uint8Array, at = 0): number {
  return readInt64(bytes, at + batchPlaces.producerId);
}

/** The epoch of the producer, -1 for none. */
export function batchProducerEpoch(bytes: Uint8Array, at = 0): number {
  return readInt16(bytes, at + batchPlaces.producerEpoch);
}

/** The producer's sequence number of the first record, -1 for none. */
export function batchBaseSequence(bytes: Uint8Array, at = 0): number {
  return readInt32(bytes, at + batchPlaces.baseSequence);
}

/** The number of records. After compaction it may be lower than the number of offsets. */
export function batchRecordCount(bytes: Uint8Array, at = 0): number {
  return readInt32(bytes, at + batchPlaces.recordCount);
}

/** The compression type; undefined for an unknown number. */
export function batchCompression(bytes: Uint8Array, at = 0): CompressionType | undefined {
  return compressionTypes[attributesOf(bytes, at) & batchAttributes.compression];
}

export function batchTimestampType(bytes: Uint8Array, at = 0): TimestampType {
  return attributesOf(bytes, at) & batchAttributes.appendTime ? 'append' : 'create';
}

/** Whether the batch belongs to a transaction. */
export function batchIsTransactional(bytes: Uint8Array, at = 0): boolean {
  return (attributesOf(bytes, at) & batchAttributes.transactional) !== 0;
}

/** Whether the batch contains transaction markers instead of records. */
export function batchIsControl(bytes: Uint8Array, at = 0): boolean {
  return (attributesOf(bytes, at) & batchAttributes.control) !== 0;
}

/**
 * When compaction may remove the tombstones of the batch, as Unix time in milliseconds; undefined if not set yet.
 * It replaces the base timestamp, and the timestamps of the records are relative to it (KIP-534).
 */
export function batchDeleteHorizon(bytes: Uint8Array, at = 0): number | undefined {
  return attributesOf(bytes, at) & batchAttributes.deleteHorizon ? batchBaseTimestamp(bytes, at) : undefined;
}

/** The offset after the last of these complete batches; 0 if there is none. */
export function endOffsetOfBatches(records: Uint8Array): number {
  let endOffset = 0;
  for (let at = 0; at < records.length; at = nextBatch(records, at)) endOffset = batchLastOffset(records, at) + 1;
  return endOffset;
}

/**
 * The position after the batch at `at`, which is complete.
 *
 * @throws KafkaError `KAFKA_UNSUPPORTED_RECORD_FORMAT` or `KAFKA_CORRUPT_BATCH`
 */
export function nextBatch(records: Uint8Array, at: number): number {
  const left = records.length - at;
  // The magic byte has the same position in all formats, so an old format can be distinguished from a damaged batch.
  if (left > batchPlaces.magic && batchMagic(records, at) !== 2) {
    const message = `record format (magic) is ${batchMagic(records, at)}; it must be 2`;
    throw new KafkaError('KAFKA_UNSUPPORTED_RECORD_FORMAT', message);
  }
  if (left < batchHeaderBytes) {
    throw new KafkaError(
      'KAFKA_CORRUPT_BATCH',
      `a record batch has ${left} bytes; its header alone has ${batchHeaderBytes}`,
    );
  }
  const length = batchBytes(records, at);
  if (length < batchHeaderBytes || length > left) {
    const allowed = `it must be from ${batchHeaderBytes} to ${left}, the number of bytes left`;
    throw new KafkaError('KAFKA_CORRUPT_BATCH', `the length of a record batch is ${length}; ${allowed}`);
  }
  return at + length;
}

/** Computes the CRC-32C of a batch. */
export function computeBatchCrc(bytes: Uint8Array, at = 0): number {
  return crc32c(bytes, at + batchPlaces.attributes, at + batchBytes(bytes, at));
}

/**
 * Sets the fields of the leader in place. The CRC does not cover them, and is not computed again, because that would
 * hide damage.
 */
export function stampBatch(bytes: Uint8Array, at: number, baseOffset: number, partitionLeaderEpoch: number): void {
  writeInt64(bytes, at + batchPlaces.baseOffset, baseOffset);
  writeInt32(bytes, at + batchPlaces.partitionLeaderEpoch, partitionLeaderEpoch);
}

/**
 * Sets the timestamp of all records to the time of the append (`message.timestamp.type=LogAppendTime`), in place.
 *
 * The CRC covers this field and is computed again, so call it only for a batch that was just validated.
 */
export function stampAppendTime(bytes: Uint8Array, at: number, timestamp: number): void {
  const attributes = (attributesOf(bytes, at) & ~batchAttributes.deleteHorizon) | batchAttributes.appendTime;
  writeInt16(bytes, at + batchPlaces.attributes, attributes);
  // The base timestamp is not used any more, but followers reject one that a number cannot represent, for example in
  // nanoseconds.
  const base = batchBaseTimestamp(bytes, at);
  if (base < -1 || base > Number.MAX_SAFE_INTEGER) writeInt64(bytes, at + batchPlaces.baseTimestamp, timestamp);
  writeInt64(bytes, at + batchPlaces.maxTimestamp, timestamp);
  writeInt32(bytes, at + batchPlaces.crc, computeBatchCrc(bytes, at) | 0);
}

/**
 * Corrects the latest timestamp of a batch whose records have the producer's timestamps, in place. Some clients send a
 * wrong value, and retention and searches depend on it. Fields that only brokers may set are reset. Like {@link
 * stampAppendTime}, call it only for a batch that was just validated.
 */
export function stampMaxTimestamp(bytes: Uint8Array, at: number, timestamp: number): void {
  const attributes = attributesOf(bytes, at) & ~(batchAttributes.appendTime | batchAttributes.deleteHorizon);
  writeInt16(bytes, at + batchPlaces.attributes, attributes);
  writeInt64(bytes, at + batchPlaces.maxTimestamp, timestamp);
  writeInt32(bytes, at + batchPlaces.crc, computeBatchCrc(bytes, at) | 0);
}

function attributesOf(bytes: Uint8Array, at: number): number {
  return readInt16(bytes, at + batchPlaces.attributes);
}

/** Views of the batches in chunks that each hold whole batches. */
export function* batchesIn(chunks: readonly Uint8Array[]): Generator<Uint8Array> {
  for (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      const end = nextBatch(chunk, at);
      yield chunk.subarray(at, end);
      at = end;
    }
  }
}
