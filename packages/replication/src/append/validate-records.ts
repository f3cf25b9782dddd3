import {
  batchBaseOffset,
  batchBaseSequence,
  batchBaseTimestamp,
  batchBytes,
  batchCompression,
  batchDeleteHorizon,
  batchHeaderBytes,
  batchIsTransactional,
  batchMagic,
  batchMaxTimestamp,
  batchPlaces,
  batchProducerEpoch,
  batchProducerId,
  batchRecordCount,
  batchTimestampType,
  KafkaError,
  nextBatch,
  type RecompressedBatch,
  type RecordLimits,
  type RecordProcessor,
  type RecordSummary,
  recordSection,
  stampAppendTime,
  stampBatch as stampBatchHeader,
  stampMaxTimestamp,
  validateBatch,
} from '@streambus/kafka';
import { inspectRecords } from '@streambus/kafka/broker';
import { isUint8Array } from '@streambus/runtime';
import { lastSequenceOf } from '../records/sequences.ts';
import type { PartitionSettings } from '../settings/partition-settings.ts';
import type { SequencedBatch } from '../state/producer-state.ts';
import type { AppendRefusalCode, RecordError } from './append-result.ts';

/** A batch that passed validation. */
export interface CheckedBatch extends SequencedBatch {
  readonly kind: 'checked';
  readonly bytes: Uint8Array;
  readonly recordCount: number;
  /** The latest timestamp of the records, which the header of the batch may state wrongly. */
  readonly maxTimestampMs: number;
  /** Whether a record has a delay or deduplication header. */
  readonly hasDelayHeaders?: boolean;
}

/** A batch that failed validation. */
export interface RefusedBatch {
  readonly kind: 'refused';
  readonly code: AppendRefusalCode;
  readonly message: string;
  /** The invalid records, if the error is caused by single records. */
  readonly recordErrors?: readonly RecordError[];
  /** Whether the bytes are not exactly one whole batch, so that its fields were not read. */
  readonly isMalformed?: boolean;
}

/** The result of validating a batch; see {@link Partition.inspect}. */
export type InspectedBatch = CheckedBatch | RefusedBatch;

/** The settings against which a batch is validated. */
export interface InspectionSettings extends PartitionSettings {
  /** See {@link InspectOptions.isUnsequenced}. */
  readonly allowUnsequenced?: boolean;
}

/**
 * Validates the batch that a producer sent for one partition: its format, its records and the topic's settings. Returns
 * a promise if the record processor works asynchronously.
 */
export function checkBatch(
  records: Uint8Array,
  settings: InspectionSettings,
  processor: RecordProcessor,
  nowMs: number,
): InspectedBatch | Promise<InspectedBatch> {
  const batch = checkHeader(records, settings);
  return isUint8Array(batch) ? checkRecords(batch, settings, processor, nowMs) : batch;
}

function checkRecords(
  batch: Uint8Array,
  settings: InspectionSettings,
  processor: RecordProcessor,
  nowMs: number,
): InspectedBatch | Promise<InspectedBatch> {
  try {
    const limits = recordLimits(settings, nowMs);
    const { compression } = settings;
    if (compression !== undefined && compression.type !== batchCompression(batch)) {
      const result = processor.recompress(batch, compression, limits);
      return result instanceof Promise
        ? result.then((later) => concludeRecompressed(later, settings), refuseRecords)
        : concludeRecompressed(result, settings);
    }
    const summary = processor.inspect(batch, limits);
    return summary instanceof Promise
      ? summary.then((later) => conclude(batch, later), refuseRecords)
      : conclude(batch, summary);
  } catch (thrown) {
    return refuseRecords(thrown);
  }
}

/** The recompressed batch may be larger than the one that was sent. */
function concludeRecompressed(result: RecompressedBatch, { maxMessageBytes }: PartitionSettings): InspectedBatch {
  const { batch = none } = result;
  if (batch.length <= maxMessageBytes) return conclude(batch, result);
  const message = `the record batch has ${batch.length} bytes after recompression; max.message.bytes allows ${maxMessageBytes}`;
  return refuse('MESSAGE_TOO_LARGE', message);
}

const none = new Uint8Array();

/**
 * Validates a batch without waiting for a thread. Uncompressed records are read now, however large they are:
 * coordinators write such batches.
 */
export function checkAtOnce(
  records: Uint8Array,
  settings: InspectionSettings,
  processor: RecordProcessor,
  nowMs: number,
): InspectedBatch {
  const batch = checkHeader(records, settings);
  if (!isUint8Array(batch)) return batch;
  const isPlain = batchCompression(batch) === 'none';
  if (isPlain && settings.compression === undefined) return checkUncompressed(batch, settings, nowMs);
  const inspected = checkRecords(batch, settings, processor, nowMs);
  if (!(inspected instanceof Promise)) return inspected;
  // Nothing waits for the result. The call has loaded the codec for the next batch.
  inspected.catch(() => {});
  return isPlain ? checkUncompressed(batch, settings, nowMs) : checkUnopened(batch, settings);
}

/** Trusts the header of a compressed batch, except for compacted topics, where every record needs a key. */
function checkUnopened(batch: Uint8Array, settings: InspectionSettings): InspectedBatch {
  if (settings.compacted)
    return refuse('KAFKA_STORAGE_ERROR', 'the batch cannot be decompressed at once; call inspect first');
  const maxTimestamp = Math.max(batchMaxTimestamp(batch), batchBaseTimestamp(batch));
  const isReplaced = settings.timestampType === 'LogAppendTime';
  if (isReplaced || Number.isSafeInteger(maxTimestamp)) return conclude(batch, { maxTimestamp, rejected: [] });
  return refuse('INVALID_RECORD', `the latest timestamp is ${maxTimestamp}; it must be below 2^53`);
}

function checkUncompressed(batch: Uint8Array, settings: InspectionSettings, nowMs: number): InspectedBatch {
  try {
    return conclude(batch, inspectRecords(batch, recordSection(batch), recordLimits(settings, nowMs)));
  } catch (thrown) {
    return refuseRecords(thrown);
  }
}

/** @returns the batch without trailing bytes, which Kafka ignores as well */
function checkHeader(records: Uint8Array, settings: InspectionSettings): Uint8Array | RefusedBatch {
  const found = checkForm(records);
  if (found !== undefined) return found;
  try {
    const { maxMessageBytes: maxBatchBytes, allowUnsequenced = false } = settings;
    const end = validateBatch(records, 0, { maxBatchBytes, allowUnsequenced, ignoreTimestamps: true });
    const baseTimestamp = batchBaseTimestamp(records);
    if (baseTimestamp < -1 && settings.timestampType === 'CreateTime')
      return refuse('INVALID_RECORD', `the record batch has base timestamp ${baseTimestamp}; it must be -1 or more`);
    if (batchIsTransactional(records) && batchProducerId(records) < 0) {
      return refuse('INVALID_RECORD', 'the record batch is part of a transaction, but has no producer id');
    }
    const baseOffset = batchBaseOffset(records);
    if (baseOffset !== 0)
      return refuse('INVALID_RECORD', `the record batch has base offset ${baseOffset}; it must be 0`);
    return end === records.length ? records : records.subarray(0, end);
  } catch (thrown) {
    if (thrown instanceof KafkaError) return refuse(refusalCode(thrown), thrown.message);
    throw thrown;
  }
}

/** The length and the magic of a batch can be read only from this many bytes. Kafka ignores shorter trailing bytes. */
const lengthFieldEnd = batchPlaces.partitionLeaderEpoch;
const magicEnd = batchPlaces.magic + 1;

/**
 * Checks that the bytes are exactly one complete batch. Returns undefined if so, and otherwise the same error as Kafka.
 */
function checkForm(records: Uint8Array): RefusedBatch | undefined {
  let end: number;
  try {
    end = nextBatch(records, 0);
  } catch (thrown) {
    if (!(thrown instanceof KafkaError)) throw thrown;
    // Old formats and incomplete batches are client errors. Bytes that no client would write count as corruption.
    return refuseForm(isDamaged(records, batchHeaderBytes) ? 'CORRUPT_MESSAGE' : 'INVALID_RECORD', thrown.message);
  }
  if (records.length - end < lengthFieldEnd) return undefined;
  const rest = records.subarray(end);
  if (isDamaged(rest, leastBatchBytes))
    return refuseForm('CORRUPT_MESSAGE', 'the bytes after the record batch are not a record batch');
  if (batchBytes(rest) > rest.length) return undefined;
  return refuseForm('INVALID_RECORD', 'the request has several record batches for the partition; only one is allowed');
}

/** The minimum size of a batch in any format. */
const leastBatchBytes = 26;

function isDamaged(records: Uint8Array, leastBytes: number): boolean {
  if (records.length < lengthFieldEnd) return false;
  const hasMagic = records.length >= magicEnd;
  if (hasMagic && (batchMagic(records) > 2 || batchMagic(records) < 0)) return true;
  return batchBytes(records) < (hasMagic && batchMagic(records) === 2 ? leastBytes : leastBatchBytes);
}

function conclude(bytes: Uint8Array, { maxTimestamp, rejected, hasDelayHeaders }: RecordSummary): InspectedBatch {
  const [first] = rejected;
  if (first !== undefined) {
    const code = rejected.some(({ reason }) => reason === 'timestamp') ? 'INVALID_TIMESTAMP' : 'INVALID_RECORD';
    return { ...refuse(code, first.message), recordErrors: rejected };
  }
  const recordCount = batchRecordCount(bytes);
  const firstSequence = batchBaseSequence(bytes);
  return {
    kind: 'checked',
    bytes,
    recordCount,
    maxTimestampMs: maxTimestamp,
    hasDelayHeaders: hasDelayHeaders === true,
    producerId: batchProducerId(bytes),
    producerEpoch: batchProducerEpoch(bytes),
    firstSequence,
    lastSequence: lastSequenceOf(firstSequence, recordCount),
    isTransactional: batchIsTransactional(bytes),
  };
}

/** The checksum is right, so a retry would fail again: the error must not be retriable for clients. */
function refuseRecords(thrown: unknown): RefusedBatch {
  if (!(thrown instanceof KafkaError)) throw thrown;
  switch (thrown.code) {
    case 'KAFKA_BATCH_TOO_LARGE':
      return refuse('MESSAGE_TOO_LARGE', thrown.message);
    case 'KAFKA_OVERLOADED':
      return refuse('KAFKA_STORAGE_ERROR', thrown.message);
    case 'KAFKA_COMPRESSION_FAILED':
      return refuse('UNKNOWN_SERVER_ERROR', thrown.message);
    default:
      return refuse('INVALID_RECORD', thrown.message);
  }
}

/** Fields that the leader sets in a batch. */
export interface BatchStamp {
  readonly firstOffset: number;
  readonly leaderEpoch: number;
  /** The time of the append with `message.timestamp.type=LogAppendTime`, otherwise -1. */
  readonly logAppendTimeMs: number;
  /** The latest timestamp of the records, if they keep the producer's timestamps. */
  readonly maxTimestampMs: number;
}

/** Writes the leader's fields into the bytes of a batch. */
export function stampBatch(records: Uint8Array, stamp: BatchStamp): void {
  stampBatchHeader(records, 0, stamp.firstOffset, stamp.leaderEpoch);
  if (stamp.logAppendTimeMs >= 0) stampAppendTime(records, 0, stamp.logAppendTimeMs);
  else if (!saysTimestamp(records, stamp.maxTimestampMs)) stampMaxTimestamp(records, 0, stamp.maxTimestampMs);
}

/** Whether the timestamps in the header are right. If so, the producer's checksum stays valid. */
function saysTimestamp(records: Uint8Array, maxTimestampMs: number): boolean {
  return (
    batchMaxTimestamp(records) === maxTimestampMs &&
    batchTimestampType(records) === 'create' &&
    batchDeleteHorizon(records) === undefined
  );
}

function recordLimits(settings: PartitionSettings, nowMs: number): RecordLimits {
  const { compacted, timestampType, timestampBeforeMaxMs, timestampAfterMaxMs, maxRecordBytes } = settings;
  const minTimestamp = nowMs - timestampBeforeMaxMs;
  const limits =
    timestampType === 'LogAppendTime'
      ? { requireKeys: compacted, ignoreTimestamps: true }
      : { requireKeys: compacted, minTimestamp, maxTimestamp: nowMs + timestampAfterMaxMs };
  return maxRecordBytes === undefined ? limits : { maxRecordBytes, ...limits };
}

function refusalCode(error: KafkaError): AppendRefusalCode {
  switch (error.code) {
    case 'KAFKA_BATCH_TOO_LARGE':
      return 'MESSAGE_TOO_LARGE';
    case 'KAFKA_UNKNOWN_COMPRESSION':
      return 'UNKNOWN_SERVER_ERROR';
    case 'KAFKA_INVALID_RECORD':
      return 'INVALID_RECORD';
    default:
      return 'CORRUPT_MESSAGE';
  }
}

function refuse(code: AppendRefusalCode, message: string): RefusedBatch {
  return { kind: 'refused', code, message };
}

function refuseForm(code: AppendRefusalCode, message: string): RefusedBatch {
  return { ...refuse(code, message), isMalformed: true };
}
