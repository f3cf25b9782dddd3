import { asBuffer } from '../bytes/buffer.ts';
import { isSameText } from '../codec/fast-read.ts';
import type { CompressionCodec } from '../compression/compression.ts';
import { KafkaError } from '../errors/kafka-error.ts';
import {
  batchBaseOffset,
  batchBaseTimestamp,
  batchCompression,
  batchHeaderBytes,
  batchMaxTimestamp,
  batchRecordCount,
  batchTimestampType,
  nextBatch,
} from './batch-header.ts';
import { createRecordCursor, type RecordCursor } from './record-cursor.ts';
import { maxUnpackedBytes } from './size-limit.ts';

export interface RecordHeader {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** A decoded record. Its bytes are views of the batch, or of the decompressed records. */
export interface KafkaRecord {
  readonly offset: number;
  /** Unix time in milliseconds; -1 for none. */
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

export interface DecodeRecordsOptions {
  /** The codec for the batch, from {@link Compression}. Required unless {@link batchCompression} is `none`. */
  readonly codec?: CompressionCodec;
  /** Maximum size of the decompressed records in bytes. Default: {@link maxUnpackedBytes}, as for a broker. */
  readonly maxDecompressedBytes?: number;
  /** Whether consecutive records with equal headers get the same array, which must not be changed. Default false. */
  readonly sharesHeaders?: boolean;
}

const noHeaders: readonly RecordHeader[] = [];

/**
 * Returns the records of a batch as uncompressed bytes, for {@link createRecordCursor}.
 *
 * @throws KafkaError `KAFKA_COMPRESSION_FAILED`, `KAFKA_UNKNOWN_COMPRESSION`, `KAFKA_BATCH_TOO_LARGE`, and those of
 * {@link nextBatch}
 */
export function recordSection(bytes: Uint8Array, at = 0, options: DecodeRecordsOptions = {}): Uint8Array {
  const section = bytes.subarray(at + batchHeaderBytes, nextBatch(bytes, at));
  const type = batchCompression(bytes, at);
  if (type === 'none') return section;
  if (type === undefined)
    throw new KafkaError(
      'KAFKA_UNKNOWN_COMPRESSION',
      'a record batch has an unknown compression type; it must be 0 to 4',
    );
  const { codec, maxDecompressedBytes = maxUnpackedBytes(batchHeaderBytes + section.length) } = options;
  if (codec?.type !== type) {
    const message = `the records are compressed with ${type}; the given codec is ${codec?.type ?? 'none'}`;
    throw new KafkaError('KAFKA_COMPRESSION_FAILED', message);
  }
  return codec.decompress(section, maxDecompressedBytes);
}

/**
 * Iterates over the records of the batch at `at`.
 *
 * @throws KafkaError as {@link recordSection} and {@link RecordCursor.next}, and `KAFKA_CORRUPT_BATCH` if their
 * number does not match the header
 */
export function* decodeRecords(
  bytes: Uint8Array,
  at = 0,
  options: DecodeRecordsOptions = {},
): Generator<KafkaRecord, void> {
  const section = asBuffer(recordSection(bytes, at, options));
  const baseOffset = batchBaseOffset(bytes, at);
  const baseTimestamp = batchBaseTimestamp(bytes, at);
  const appendTime = batchTimestampType(bytes, at) === 'append' ? batchMaxTimestamp(bytes, at) : undefined;
  const cursor = createRecordCursor(section);
  const shared = options.sharesHeaders ? new HeaderReader(section) : undefined;
  let count = 0;
  for (; cursor.next(); count++) {
    yield {
      offset: baseOffset + cursor.offsetDelta,
      timestamp: appendTime ?? baseTimestamp + cursor.timestampDelta,
      key: slice(section, cursor.keyStart, cursor.keyBytes),
      value: slice(section, cursor.valueStart, cursor.valueBytes),
      headers: cursor.headerCount === 0 ? noHeaders : (shared?.read(cursor) ?? headersOf(section, cursor)),
    };
  }
  checkCount(count, batchRecordCount(bytes, at));
}

/** A record found by its timestamp. */
export interface TimestampedOffset {
  readonly offset: number;
  readonly timestamp: number;
}

export interface FindTimestampOptions extends Omit<DecodeRecordsOptions, 'sharesHeaders'> {
  /** Ignores records below this offset. Default: none. */
  readonly fromOffset?: number;
}

/**
 * Returns the first record of a batch with a timestamp of at least `timestamp`, as ListOffsets requires, or
 * undefined.
 *
 * @throws KafkaError as {@link recordSection} and {@link RecordCursor.next}
 */
export function findTimestamp(
  bytes: Uint8Array,
  at: number,
  timestamp: number,
  options: FindTimestampOptions = {},
): TimestampedOffset | undefined {
  const { fromOffset = 0 } = options;
  const baseOffset = batchBaseOffset(bytes, at);
  const appended = batchTimestampType(bytes, at) === 'append' ? batchMaxTimestamp(bytes, at) : undefined;
  if (appended !== undefined && appended < timestamp) return undefined;
  if (appended !== undefined && fromOffset <= baseOffset) return { offset: baseOffset, timestamp: appended };
  const baseTimestamp = batchBaseTimestamp(bytes, at);
  const cursor = createRecordCursor(recordSection(bytes, at, options));
  while (cursor.next()) {
    const offset = baseOffset + cursor.offsetDelta;
    const found = appended ?? baseTimestamp + cursor.timestampDelta;
    if (found >= timestamp && offset >= fromOffset) return { offset, timestamp: found };
  }
  return undefined;
}

function checkCount(found: number, said: number): void {
  if (found === said) return;
  throw new KafkaError('KAFKA_CORRUPT_BATCH', `a record batch contains ${found} records; its header says ${said}`);
}

/** Returns the headers of the current record of a cursor. */
export function headersOf(section: Uint8Array, cursor: RecordCursor): RecordHeader[] {
  cursor.checkHeaders();
  const bytes = asBuffer(section);
  const headers: RecordHeader[] = [];
  let at = cursor.headersStart;
  for (let index = 0; index < cursor.headerCount; index++) {
    const [keyBytes, keyStart] = checkedVarint(bytes, at);
    const [valueBytes, valueStart] = checkedVarint(bytes, keyStart + keyBytes);
    headers.push({ key: readKey(bytes, keyStart, keyBytes, index), value: slice(bytes, valueStart, valueBytes) });
    at = valueStart + Math.max(valueBytes, 0);
  }
  return headers;
}

/** Like {@link headersOf}, but returns the previous array for equal headers, so callers can reuse what they derived from it. */
export class HeaderReader {
  readonly #section: Buffer;
  #headers = noHeaders;
  #start = 0;
  #end = 0;

  constructor(section: Uint8Array) {
    this.#section = asBuffer(section);
  }

  read(cursor: RecordCursor): readonly RecordHeader[] {
    const { headerCount, headersStart, end } = cursor;
    if (headerCount === 0) return noHeaders;
    if (!this.#isRepeated(cursor)) this.#headers = headersOf(this.#section, cursor);
    this.#start = headersStart;
    this.#end = end;
    return this.#headers;
  }

  #isRepeated({ headerCount, headersStart, end }: RecordCursor): boolean {
    if (headerCount !== this.#headers.length || end - headersStart !== this.#end - this.#start) return false;
    const section = this.#section;
    const distance = headersStart - this.#start;
    for (let at = headersStart; at < end; at++) if (section[at] !== section[at - distance]) return false;
    return true;
  }
}

/** Consecutive records mostly have the same header keys. These are the last ones, by position. */
const lastKeys: string[] = new Array(8).fill('');
const maxKeptKeyBytes = 64;

function readKey(bytes: Buffer, start: number, length: number, index: number): string {
  const last = lastKeys[index];
  if (last !== undefined && isSameText(last, bytes, start, length)) return last;
  const key = bytes.toString('utf8', start, start + length);
  if (last !== undefined && length <= maxKeptKeyBytes) lastKeys[index] = key;
  return key;
}

/** Reads a zigzag varint that was checked before. @returns the value and the position after it */
function checkedVarint(bytes: Uint8Array, at: number): [value: number, end: number] {
  let value = 0;
  let place = at;
  for (let shift = 0; ; shift += 7) {
    const byte = bytes[place++] ?? 0;
    value |= (byte & 127) << shift;
    if (byte < 128) return [(value >>> 1) ^ -(value & 1), place];
  }
}

function slice(section: Uint8Array, start: number, length: number): Uint8Array | null {
  return length < 0 ? null : section.subarray(start, start + length);
}
