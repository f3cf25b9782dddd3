import { isUint8Array } from '@streambus/runtime';
import { readInt16, writeInt16, writeInt32, writeInt64 } from '../bytes/integers.ts';
import { varlongBytes, writeVarint, writeVarlong } from '../bytes/varints.ts';
import type { CompressionCodec } from '../compression/compression.ts';
import {
  batchAttributes,
  batchBaseTimestamp,
  batchDeleteHorizon,
  batchHeaderBytes,
  batchIsControl,
  batchLengthPrefixBytes,
  batchPlaces,
  batchProducerId,
  batchRecordCount,
  batchTimestampType,
  computeBatchCrc,
} from './batch-header.ts';
import { createRecordCursor, type RecordCursor } from './record-cursor.ts';

/**
 * Maximum growth of a record when its timestamp becomes relative to another base: the varints of the timestamp and of
 * the length.
 */
const maxGrowthBytes = 10;

export interface RetainRecordsOptions {
  /** The codec of the batch. Default: no compression. */
  readonly codec?: CompressionCodec;
  /**
   * When the tombstones or the transaction marker of the batch may be removed, as Unix time in milliseconds. It is
   * stored in the batch if some remain and no time is stored yet (KIP-534). Default: not stored.
   */
  readonly deleteHorizonMs?: number;
  /** Whether {@link deleteHorizonMs} also replaces an earlier time that is stored. Default false. */
  readonly postpones?: boolean;
}

/** The remaining records of a batch. */
interface Retained {
  /** Alternating start and end positions of the remaining records. */
  readonly runs: readonly number[];
  readonly count: number;
  readonly tombstones: number;
  readonly maxTimestamp: number;
}

/**
 * Removes records from a batch, as compaction does. The remaining ones keep their offsets, timestamps and order, and
 * the batch keeps its offset range and the sequence numbers of its producer.
 *
 * @param batch - the whole batch
 * @param section - the decompressed records: {@link recordSection}
 * @param keeps - whether the current record of the cursor is kept
 * @returns `batch` itself if nothing changes; undefined if no record is kept
 * @throws KafkaError as {@link RecordCursor.next}, `KAFKA_COMPRESSION_FAILED`
 */
export function retainRecords(
  batch: Uint8Array,
  section: Uint8Array,
  keeps: (record: RecordCursor) => boolean,
  { codec, ...options }: RetainRecordsOptions = {},
): Uint8Array | undefined {
  const steps = retainRecordsInSteps(batch, section, keeps, options);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  const { value } = step;
  if (value === undefined || isUint8Array(value)) return value;
  return value.intoBatch(codec === undefined ? value.records : codec.compress(value.records));
}

/** The remaining records of a batch before compression. */
export interface ThinnedRecords {
  readonly records: Uint8Array;
  /** Creates the batch. @param records - compressed as the header of the batch says */
  intoBatch(records: Uint8Array): Uint8Array;
}

/**
 * Works like {@link retainRecords}, but yields after every few thousand records and leaves the compression to the
 * caller.
 */
export function* retainRecordsInSteps(
  batch: Uint8Array,
  section: Uint8Array,
  keeps: (record: RecordCursor) => boolean,
  { deleteHorizonMs, postpones = false }: Omit<RetainRecordsOptions, 'codec'> = {},
): Generator<void, Uint8Array | ThinnedRecords | undefined> {
  const retained = yield* select(batch, section, keeps);
  const expires = retained.tombstones > 0 || (batchIsControl(batch) && retained.count > 0);
  const storedMs = batchDeleteHorizon(batch);
  const isNew = storedMs === undefined || (postpones && storedMs < (deleteHorizonMs ?? storedMs));
  const horizonMs = expires && isNew ? deleteHorizonMs : undefined;
  if (retained.count === batchRecordCount(batch) && horizonMs === undefined) return batch;
  if (retained.count === 0) return undefined;
  const shift = horizonMs === undefined ? 0 : batchBaseTimestamp(batch) - horizonMs;
  const records = shift === 0 ? copyRuns(section, retained.runs) : yield* copyShifted(section, retained, shift);
  return { records, intoBatch: (compressed) => thinnedBatch(batch, compressed, retained, horizonMs) };
}

function thinnedBatch(
  batch: Uint8Array,
  records: Uint8Array,
  { count, maxTimestamp }: Retained,
  horizonMs: number | undefined,
): Uint8Array {
  const thinned = new Uint8Array(batchHeaderBytes + records.length);
  thinned.set(batch.subarray(0, batchHeaderBytes));
  thinned.set(records, batchHeaderBytes);
  if (horizonMs !== undefined) {
    const attributes = readInt16(batch, batchPlaces.attributes) | batchAttributes.deleteHorizon;
    writeInt16(thinned, batchPlaces.attributes, attributes);
    writeInt64(thinned, batchPlaces.baseTimestamp, horizonMs);
  }
  // With append time, this is the timestamp of every record.
  if (batchTimestampType(batch) === 'create') writeInt64(thinned, batchPlaces.maxTimestamp, maxTimestamp);
  return sealed(thinned, count);
}

/** The offsets that an empty batch covers. */
export interface EmptyBatchSpan {
  readonly firstOffset: number;
  /** At most 2^31-1 above the first offset. */
  readonly lastOffset: number;
  readonly partitionLeaderEpoch: number;
}

/** Encodes a batch without records, which covers the offsets of records that compaction removed. */
export function encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch }: EmptyBatchSpan): Uint8Array {
  const batch = new Uint8Array(batchHeaderBytes);
  writeInt64(batch, batchPlaces.baseOffset, firstOffset);
  writeInt32(batch, batchPlaces.partitionLeaderEpoch, partitionLeaderEpoch);
  batch[batchPlaces.magic] = 2;
  writeInt32(batch, batchPlaces.lastOffsetDelta, lastOffset - firstOffset);
  writeInt64(batch, batchPlaces.producerId, -1);
  writeInt16(batch, batchPlaces.producerEpoch, -1);
  writeInt32(batch, batchPlaces.baseSequence, -1);
  return withoutTimestamps(batch);
}

/**
 * Removes all records from a batch and keeps the fields of its producer, so that the sequence number of the
 * producer's next batch can be checked.
 */
export function emptyBatchOf(batch: Uint8Array): Uint8Array {
  const emptied = batch.slice(0, batchHeaderBytes);
  writeInt16(emptied, batchPlaces.attributes, 0);
  return withoutTimestamps(emptied);
}

/**
 * Turns a batch of a committed transaction into one outside of any transaction. Readers and replicas of such a batch
 * need no transaction marker.
 */
export function committedBatchOf(batch: Uint8Array): Uint8Array {
  const committed = new Uint8Array(batch);
  const attributes = readInt16(batch, batchPlaces.attributes) & ~batchAttributes.transactional;
  writeInt16(committed, batchPlaces.attributes, attributes);
  return sealed(committed, batchRecordCount(batch));
}

/** Whether a batch was created by {@link encodeEmptyBatch}, and only covers offsets. */
export function batchIsGap(bytes: Uint8Array, at = 0): boolean {
  return batchRecordCount(bytes, at) === 0 && batchProducerId(bytes, at) < 0;
}

function withoutTimestamps(batch: Uint8Array): Uint8Array {
  writeInt64(batch, batchPlaces.baseTimestamp, -1);
  writeInt64(batch, batchPlaces.maxTimestamp, -1);
  return sealed(batch, 0);
}

function sealed(batch: Uint8Array, recordCount: number): Uint8Array {
  writeInt32(batch, batchPlaces.length, batch.length - batchLengthPrefixBytes);
  writeInt32(batch, batchPlaces.recordCount, recordCount);
  writeInt32(batch, batchPlaces.crc, computeBatchCrc(batch) | 0);
  return batch;
}

/** Records processed per step. */
const recordsPerStep = 4096;

function* select(
  batch: Uint8Array,
  section: Uint8Array,
  keeps: (record: RecordCursor) => boolean,
): Generator<void, Retained> {
  const baseTimestamp = batchBaseTimestamp(batch);
  const cursor = createRecordCursor(section);
  const runs: number[] = [];
  let count = 0;
  let tombstones = 0;
  let maxTimestamp = -1;
  let runEnd = -1;
  for (let looked = 1; cursor.next(); looked++) {
    if (looked % recordsPerStep === 0) yield;
    if (!keeps(cursor)) continue;
    count++;
    if (cursor.valueBytes < 0) tombstones++;
    maxTimestamp = Math.max(maxTimestamp, baseTimestamp + cursor.timestampDelta);
    if (cursor.start === runEnd) runs[runs.length - 1] = cursor.end;
    else runs.push(cursor.start, cursor.end);
    runEnd = cursor.end;
  }
  return { runs, count, tombstones, maxTimestamp };
}

function copyRuns(section: Uint8Array, runs: readonly number[]): Uint8Array {
  let bytes = 0;
  for (let run = 0; run < runs.length; run += 2) bytes += (runs[run + 1] ?? 0) - (runs[run] ?? 0);
  const copied = new Uint8Array(bytes);
  let at = 0;
  for (let run = 0; run < runs.length; run += 2) {
    const part = section.subarray(runs[run], runs[run + 1]);
    copied.set(part, at);
    at += part.length;
  }
  return copied;
}

/** Copies records with timestamps relative to another base. */
function* copyShifted(section: Uint8Array, { runs, count }: Retained, shift: number): Generator<void, Uint8Array> {
  const unshiftedBytes = runs.reduce((total, place, index) => total + (index % 2 === 0 ? -place : place), 0);
  const copied = new Uint8Array(unshiftedBytes + count * maxGrowthBytes);
  let at = 0;
  let written = 0;
  for (let run = 0; run < runs.length; run += 2) {
    const cursor = createRecordCursor(section, runs[run], runs[run + 1]);
    while (cursor.next()) {
      at = writeShifted(copied, at, section, cursor, shift);
      if (++written % recordsPerStep === 0) yield;
    }
  }
  return copied.subarray(0, at);
}

/** @returns the position after it */
function writeShifted(
  into: Uint8Array,
  start: number,
  section: Uint8Array,
  record: RecordCursor,
  shift: number,
): number {
  const attributesAt = varintEnd(section, record.start);
  const rest = section.subarray(varintEnd(section, attributesAt + 1), record.end);
  const timestampDelta = record.timestampDelta + shift;
  let at = writeVarint(into, start, 1 + varlongBytes(timestampDelta) + rest.length);
  into[at++] = section[attributesAt] ?? 0;
  at = writeVarlong(into, at, timestampDelta);
  into.set(rest, at);
  return at + rest.length;
}

/** The position after a varint of any length, which must be complete. */
function varintEnd(bytes: Uint8Array, start: number): number {
  let at = start;
  while ((bytes[at] ?? 0) > 127) at++;
  return at + 1;
}
