import { assert } from '@streambus/runtime';
import { readInt16, writeInt16, writeInt32 } from '../bytes/integers.ts';
import type { Compression, CompressionCodec } from '../compression/compression.ts';
import { type CompressionType, compressionTypes } from '../compression/compression-type.ts';
import {
  batchAttributes,
  batchCompression,
  batchHeaderBytes,
  batchLengthPrefixBytes,
  batchPlaces,
  computeBatchCrc,
} from '../records/batch-header.ts';
import { inspectRecords, type RecordLimits, type RecordSummary } from '../records/inspect-records.ts';
import {
  decodeRecords,
  findTimestamp,
  type KafkaRecord,
  recordSection,
  type TimestampedOffset,
} from '../records/records.ts';

export interface TimestampSearch {
  /** Unix time in milliseconds. */
  readonly timestamp: number;
  /** Ignores records below this offset. */
  readonly fromOffset: number;
}

export interface TargetCompression {
  readonly type: CompressionType;
  /** See {@link CompressionCodec.compress}. */
  readonly level?: number;
}

/** The result of validating a batch and compressing it again. */
export interface RecompressedBatch extends RecordSummary {
  /** Absent if records were rejected. */
  readonly batch?: Uint8Array;
}

/** An operation on the records of one batch, which can be sent to a thread. */
export type Task =
  | { readonly kind: 'inspect'; readonly bytes: Uint8Array; readonly limits: RecordLimits }
  | {
      readonly kind: 'recompress';
      readonly bytes: Uint8Array;
      readonly limits: RecordLimits;
      readonly target: TargetCompression;
    }
  | { readonly kind: 'find'; readonly bytes: Uint8Array; readonly search: TimestampSearch }
  | { readonly kind: 'decompress'; readonly bytes: Uint8Array }
  | { readonly kind: 'check'; readonly bytes: Uint8Array; readonly module: string; readonly input: unknown }
  /** `bytes` are records without the header of a batch. */
  | { readonly kind: 'compress'; readonly bytes: Uint8Array; readonly type: CompressionType };

export interface TaskResults {
  readonly inspect: RecordSummary;
  readonly recompress: RecompressedBatch;
  readonly find: TimestampedOffset | undefined;
  readonly decompress: Uint8Array;
  readonly compress: Uint8Array;
  readonly check: { readonly output: unknown };
}

/** The compression type of a task's input or output. An unknown number is reported on decompression. */
export function compressionOf(task: Task): CompressionType {
  return task.kind === 'compress' ? task.type : (batchCompression(task.bytes) ?? 'none');
}

/** The codecs for a task: for its input, and for its output if the type differs. */
export interface TaskCodecs {
  readonly codec: CompressionCodec;
  readonly target?: CompressionCodec;
}

/** Performs a task. @throws KafkaError */
export function perform(task: Task, { codec, target }: TaskCodecs, maxBytes: number): TaskResults[Task['kind']] {
  const { bytes } = task;
  const options = { codec, maxDecompressedBytes: maxBytes };
  switch (task.kind) {
    case 'check':
      // Checks run in {@link performLoaded}, which loads their module first.
      return { output: undefined };
    case 'inspect':
      return inspectRecords(bytes, recordSection(bytes, 0, options), task.limits);
    case 'recompress': {
      assert(target !== undefined, 'the codec to compress with is loaded');
      const section = recordSection(bytes, 0, options);
      const summary = inspectRecords(bytes, section, task.limits);
      if (summary.rejected.length > 0) return summary;
      return { ...summary, batch: recompressBatch(bytes, section, target, task.target.level) };
    }
    case 'find':
      return findTimestamp(bytes, 0, task.search.timestamp, { ...options, fromOffset: task.search.fromOffset });
    case 'decompress':
      return recordSection(bytes, 0, options);
    case 'compress':
      return codec.compress(bytes);
  }
}

/** Returns the codecs for a task if all of them are loaded. */
export function loadedCodecs(task: Task, compression: Compression): TaskCodecs | undefined {
  const codec = compression.loaded(compressionOf(task));
  if (codec === undefined || task.kind !== 'recompress') return codec && { codec };
  const target = compression.loaded(task.target.type);
  return target && { codec, target };
}

/** Loads the codecs of a task. @throws KafkaError `KAFKA_COMPRESSION_FAILED` */
export async function loadCodecs(task: Task, compression: Compression): Promise<TaskCodecs> {
  const codec = await compression.load(compressionOf(task));
  return task.kind === 'recompress' ? { codec, target: await compression.load(task.target.type) } : { codec };
}

/** Performs a task after loading its codecs. @throws KafkaError */
export async function performLoaded(
  task: Task,
  compression: Compression,
  maxBytes: number,
): Promise<TaskResults[Task['kind']]> {
  const codecs = await loadCodecs(task, compression);
  if (task.kind !== 'check') return perform(task, codecs, maxBytes);
  const records = decodeRecords(task.bytes, 0, { codec: codecs.codec, maxDecompressedBytes: maxBytes });
  return { output: (await loadCheck(task.module))(records, task.input) };
}

/** A record check that another package implements. Its input and result can be sent to a thread. */
export type RecordCheck = (records: Iterable<KafkaRecord>, input: unknown) => unknown;

async function loadCheck(module: string): Promise<RecordCheck> {
  const loaded = (await import(module)) as { readonly check?: RecordCheck; readonly default?: { check: RecordCheck } };
  const check = loaded.check ?? loaded.default?.check;
  assert(check !== undefined, () => `${module} exports the function check`);
  return check;
}

/**
 * Replaces the compression of a batch.
 *
 * @param section - the decompressed records: {@link recordSection}
 * @throws KafkaError `KAFKA_COMPRESSION_FAILED`
 */
function recompressBatch(batch: Uint8Array, section: Uint8Array, codec: CompressionCodec, level?: number): Uint8Array {
  const records = codec.compress(section, level);
  const result = new Uint8Array(batchHeaderBytes + records.length);
  result.set(batch.subarray(0, batchHeaderBytes));
  result.set(records, batchHeaderBytes);
  const others = readInt16(batch, batchPlaces.attributes) & ~batchAttributes.compression;
  writeInt16(result, batchPlaces.attributes, others | compressionTypes.indexOf(codec.type));
  writeInt32(result, batchPlaces.length, result.length - batchLengthPrefixBytes);
  writeInt32(result, batchPlaces.crc, computeBatchCrc(result) | 0);
  return result;
}
