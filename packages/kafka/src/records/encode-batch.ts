import { is, type Rule } from '@streambus/runtime';
import { Buffer } from '../bytes/buffer.ts';
import { writeInt16, writeInt32, writeInt64 } from '../bytes/integers.ts';
import { varintBytes, varlongBytes, writeVarint, writeVarlong } from '../bytes/varints.ts';
import { writeShortAscii } from '../codec/chunk-writer.ts';
import { checkOptions, checkValue, invalidValue } from '../codec/failures.ts';
import type { CompressionCodec } from '../compression/compression.ts';
import { type CompressionType, compressionTypes } from '../compression/compression-type.ts';
import {
  batchAttributes,
  batchHeaderBytes,
  batchLengthPrefixBytes,
  batchPlaces,
  computeBatchCrc,
  type TimestampType,
} from './batch-header.ts';

/** A header of a record to encode. */
export interface RecordHeaderInput {
  readonly key: string;
  readonly value: Uint8Array | string | null;
}

/** A record to encode. Strings are encoded as UTF-8. */
export interface RecordInput {
  /** Default null. */
  readonly key?: Uint8Array | string | null;
  /** Default null, which deletes the key on a compacted topic. */
  readonly value?: Uint8Array | string | null;
  /** Default none. */
  readonly headers?: readonly RecordHeaderInput[];
  /** Unix time in milliseconds. Default: the timestamp of the batch. */
  readonly timestamp?: number;
}

/** Header fields of a record batch to encode. */
export interface RecordBatchOptions {
  /** The offset of the first record, which the leader replaces. Default 0. */
  readonly baseOffset?: number;
  /** Default -1, for a batch that was not appended yet. */
  readonly partitionLeaderEpoch?: number;
  /** Timestamp of records without one, as Unix time in milliseconds. Default -1, for none. */
  readonly timestamp?: number;
  /** Default `create`. */
  readonly timestampType?: TimestampType;
  /** Compresses the records. Default: no compression. */
  readonly codec?: CompressionCodec;
  /** Default -1, for a producer that is not idempotent. */
  readonly producerId?: number;
  /** Default -1. */
  readonly producerEpoch?: number;
  /** Default -1. */
  readonly baseSequence?: number;
  /** Default false. */
  readonly isTransactional?: boolean;
  /** Default false. */
  readonly isControl?: boolean;
}

type Content = Uint8Array | string | null | undefined;

/**
 * Encodes a record batch of format v2.
 *
 * @param records - at least one
 * @throws KafkaError `KAFKA_INVALID_VALUE` or `KAFKA_COMPRESSION_FAILED`
 */
export function encodeRecordBatch(records: readonly RecordInput[], options: RecordBatchOptions = {}): Uint8Array {
  if (!Array.isArray(records)) return invalidValue('records', records, 'an array');
  checkBatchOptions(options);
  const [first] = records;
  if (records.length > 0) checkValue('record', first, is.object);
  if (first === undefined) return invalidValue('number of records', 0, 'at least 1');
  const fallback = options.timestamp ?? -1;
  const baseTimestamp = checkedTimestamp(first.timestamp ?? fallback);
  let maxTimestamp = baseTimestamp;
  let sectionBytes = 0;
  const bodies: number[] = new Array(records.length);
  for (let index = 0; index < records.length; index++) {
    const record = records[index] as RecordInput;
    checkValue('record', record, is.object);
    const timestamp = checkedTimestamp(record.timestamp ?? fallback);
    if (timestamp > maxTimestamp) maxTimestamp = timestamp;
    const body = bodyBytes(record, timestamp - baseTimestamp, index);
    bodies[index] = body;
    sectionBytes += varintBytes(body) + body;
  }
  // Uncompressed records are written to their final place.
  const prefix = options.codec === undefined ? batchHeaderBytes : 0;
  const written = Buffer.allocUnsafe(prefix + sectionBytes);
  let at = prefix;
  for (let index = 0; index < records.length; index++) {
    const record = records[index] ?? first;
    const timestampDelta = (record.timestamp ?? fallback) - baseTimestamp;
    at = writeRecord(written, at, record, bodies[index] ?? 0, timestampDelta, index);
  }
  const batch = options.codec === undefined ? written : withHeaderRoom(options.codec.compress(written));
  writeHeader(batch, records.length, baseTimestamp, maxTimestamp, options);
  return batch;
}

export function withHeaderRoom(section: Uint8Array): Buffer {
  const batch = Buffer.allocUnsafe(batchHeaderBytes + section.length);
  batch.set(section, batchHeaderBytes);
  return batch;
}

export function writeHeader(
  batch: Buffer,
  count: number,
  baseTimestamp: number,
  maxTimestamp: number,
  options: RecordBatchOptions,
): void {
  writeInt64(batch, batchPlaces.baseOffset, options.baseOffset ?? 0);
  writeInt32(batch, batchPlaces.length, batch.length - batchLengthPrefixBytes);
  writeInt32(batch, batchPlaces.partitionLeaderEpoch, options.partitionLeaderEpoch ?? -1);
  batch[batchPlaces.magic] = 2;
  writeInt16(batch, batchPlaces.attributes, attributesFor(options));
  writeInt32(batch, batchPlaces.lastOffsetDelta, count - 1);
  writeInt64(batch, batchPlaces.baseTimestamp, baseTimestamp);
  writeInt64(batch, batchPlaces.maxTimestamp, maxTimestamp);
  writeInt64(batch, batchPlaces.producerId, options.producerId ?? -1);
  writeInt16(batch, batchPlaces.producerEpoch, options.producerEpoch ?? -1);
  writeInt32(batch, batchPlaces.baseSequence, options.baseSequence ?? -1);
  writeInt32(batch, batchPlaces.recordCount, count);
  writeInt32(batch, batchPlaces.crc, computeBatchCrc(batch) | 0);
}

function attributesFor(options: RecordBatchOptions): number {
  const type: CompressionType = options.codec?.type ?? 'none';
  return (
    compressionTypes.indexOf(type) |
    (options.timestampType === 'append' ? batchAttributes.appendTime : 0) |
    (options.isTransactional === true ? batchAttributes.transactional : 0) |
    (options.isControl === true ? batchAttributes.control : 0)
  );
}

/** Size of a record without its length: attributes, two deltas, key, value and headers. */
export function bodyBytes(record: RecordInput, timestampDelta: number, offsetDelta: number): number {
  let bytes = 1 + varlongBytes(timestampDelta) + varintBytes(offsetDelta);
  bytes += sizedBytes(record.key, 'key') + sizedBytes(record.value, 'value');
  const { headers } = record;
  if (headers === undefined) return bytes + 1;
  if (!Array.isArray(headers)) return invalidValue('headers', headers, 'an array of { key, value }');
  bytes += varintBytes(headers.length);
  for (const header of headers) {
    // Consumers in Java fail on a header without a key.
    if (header?.key === undefined || header.key === null)
      return invalidValue('header', header, '{ key, value } with a key');
    bytes += sizedBytes(header.key, 'header key') + sizedBytes(header.value, 'header value');
  }
  return bytes;
}

/** Unlike `instanceof`, this accepts arrays of another realm, as under Jest. Wider elements would be truncated. */
export function isBytes(value: unknown): boolean {
  return ArrayBuffer.isView(value) && (value as Uint8Array).BYTES_PER_ELEMENT === 1;
}

function sizedBytes(content: Content, what: string): number {
  if (content === null || content === undefined) return 1;
  if (typeof content !== 'string' && !isBytes(content)) {
    // A typed array would be shown with all of its elements.
    const shown = ArrayBuffer.isView(content) ? Object.prototype.toString.call(content) : content;
    return invalidValue(what, shown, 'a string, a Uint8Array or null');
  }
  const length = typeof content === 'string' ? Buffer.byteLength(content) : content.length;
  return varintBytes(length) + length;
}

export function writeRecord(
  bytes: Buffer,
  start: number,
  record: RecordInput,
  body: number,
  timestampDelta: number,
  offsetDelta: number,
): number {
  let at = writeVarint(bytes, start, body);
  bytes[at++] = 0;
  at = writeVarlong(bytes, at, timestampDelta);
  at = writeVarint(bytes, at, offsetDelta);
  at = writeSized(bytes, at, record.key);
  at = writeSized(bytes, at, record.value);
  const { headers } = record;
  if (headers === undefined) {
    bytes[at++] = 0;
    return at;
  }
  at = writeVarint(bytes, at, headers.length);
  for (const { key, value } of headers) {
    at = writeSized(bytes, at, key);
    at = writeSized(bytes, at, value);
  }
  return at;
}

function writeSized(bytes: Buffer, start: number, content: Content): number {
  if (content === null || content === undefined) {
    bytes[start] = 1; // -1 as a zigzag varint: null.
    return start + 1;
  }
  if (typeof content === 'string') {
    const at = writeVarint(bytes, start, Buffer.byteLength(content));
    return at + (writeShortAscii(bytes, at, content) ? content.length : bytes.write(content, at, 'utf8'));
  }
  const at = writeVarint(bytes, start, content.length);
  bytes.set(content, at);
  return at + content.length;
}

/** Timestamps are limited to half the safe range, so that the difference of two always fits a varint. */
export function checkedTimestamp(timestamp: number, name = 'timestamp'): number {
  if (Number.isInteger(timestamp) && timestamp >= -1 && timestamp < 2 ** 51) return timestamp;
  return invalidValue(name, timestamp, 'an integer from -1 to 2^51-1');
}

const flag = is.optional(is.boolean);
/** The largest int64 is beyond the safe integers. */
const from = (min: number, max = 2 ** 63): Rule =>
  is.optional([
    (value) => Number.isInteger(value) && (value as number) >= min && (value as number) <= max,
    `an integer from ${min} to ${max}`,
  ]);

const batchRules = {
  baseOffset: from(0),
  partitionLeaderEpoch: from(-1, 2 ** 31 - 1),
  timestamp: from(-1, 2 ** 51 - 1),
  timestampType: is.optional(is.oneOf('create', 'append')),
  codec: is.optional(is.withMethods('a codec', 'compress')),
  producerId: from(-1),
  producerEpoch: from(-1, 2 ** 15 - 1),
  baseSequence: from(-1, 2 ** 31 - 1),
  isTransactional: flag,
  isControl: flag,
};

export function checkBatchOptions(options: RecordBatchOptions): void {
  checkOptions('a record batch', options, batchRules);
}
