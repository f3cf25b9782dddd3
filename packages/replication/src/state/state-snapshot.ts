import type { Log } from '@streambus/log';
import { isJsonObject } from '@streambus/runtime';
import { crc32c } from '@streambus/runtime/crc32c';
import { type AbortedBlock, readAbortedBlock } from './aborted-block.ts';
import type { EndedTransaction } from './ended-transactions.ts';
import { type EpochStart, isAfterPrevious } from './leader-epochs.ts';
import { rememberedBatches, type StoredProducer } from './producer-state.ts';

/**
 * The derived state of a partition at one offset. All of it can be rebuilt from the batches. docs/internals/formats/replicas.md
 * describes the file.
 */
export interface StateSnapshot {
  /** The snapshot describes the records below this offset. */
  readonly endOffset: number;
  /**
   * The high watermark at the time of the snapshot. It has not decreased since. Absent in files of the first version.
   */
  readonly highWatermark?: number;
  /** The log is compacted up to this offset. Absent: unknown. */
  readonly compactedOffset?: number;
  /** Tombstones below this offset may have been removed. Absent: at most {@link compactedOffset}. */
  readonly tombstonesFromOffset?: number;
  readonly epochs: readonly EpochStart[];
  readonly producers: readonly StoredProducer[];
  /** The transactions whose marker is at or after {@link highWatermark}. Absent: none. */
  readonly endedTransactions?: readonly EndedTransaction[];
  /** The last marker in the file `aborted-transactions` that belongs to the snapshot. Absent: none. */
  readonly lastAbortedOffset?: number;
}

/** The fields of files that were written before there was a checksum. */
const uncheckedFields: readonly string[] = [
  'endOffset',
  'highWatermark',
  'compactedOffset',
  'tombstonesFromOffset',
  'epochs',
  'producers',
  'endedTransactions',
  'lastAbortedOffset',
] satisfies (keyof StateSnapshot)[];

/** Encodes a snapshot file. Its checksum is the last field, so that earlier versions read the file and ignore it. */
export function encodeSnapshotFile(snapshot: StateSnapshot): Uint8Array {
  const fields = Buffer.from(JSON.stringify(snapshot).slice(0, -1));
  return Buffer.concat([fields, checksumField(fields)]);
}

/** @returns undefined if the file is damaged */
export function decodeSnapshotFile(bytes: Uint8Array): StateSnapshot | undefined {
  const snapshot = parseSnapshot(new TextDecoder().decode(bytes));
  if (snapshot === undefined) return undefined;
  // A field whose name is damaged would count as absent, which for example means that no transaction was aborted.
  if (Object.keys(snapshot).every((field) => uncheckedFields.includes(field))) return snapshot;
  const fieldsEnd = bytes.length - checksumField(new Uint8Array(0)).length;
  return checksumField(bytes.subarray(0, fieldsEnd)).equals(bytes.subarray(fieldsEnd)) ? snapshot : undefined;
}

function checksumField(fields: Uint8Array): Buffer {
  return Buffer.from(`,"checksum":"${crc32c(fields).toString(16).padStart(8, '0')}"}`);
}

/** @returns undefined if the text is not a valid snapshot */
function parseSnapshot(text: string): StateSnapshot | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isSnapshot(value) && isConsistent(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/**
 * The snapshot at the end of a log that was closed properly. It is stored in the closing mark of the log, so that
 * thousands of partitions do not need a file each.
 */
export interface ClosingSnapshot extends StateSnapshot {
  /** {@link endOffset} of the snapshot file, -1 if there is none. */
  readonly fileEndOffset: number;
  /** Bytes that were appended after the snapshot file was written. */
  readonly bytesSinceFile: number;
  /** The blocks of aborted transactions that are not in their file yet, as base64. Absent: none. */
  readonly abortedBlocks?: readonly string[];
}

/** Reads the snapshot from the log's closing mark. @returns undefined if it does not describe the end of this log */
export function closingSnapshotOf(log: Pick<Log, 'note' | 'endOffset'>): ClosingSnapshot | undefined {
  if (log.note === undefined) return undefined;
  const state = parseSnapshot(log.note) as Partial<ClosingSnapshot> | undefined;
  const { fileEndOffset, bytesSinceFile } = state ?? {};
  const isFinal = Number.isSafeInteger(fileEndOffset) && isCount(bytesSinceFile) && state?.endOffset === log.endOffset;
  return isFinal ? (state as ClosingSnapshot) : undefined;
}

/** Decodes {@link ClosingSnapshot.abortedBlocks}. @returns undefined if one of them is damaged */
export function decodeAbortedBlocks(encoded: readonly string[]): readonly AbortedBlock[] | undefined {
  const blocks = encoded.map((text) => readAbortedBlock(Buffer.from(text, 'base64'), 0));
  return blocks.every((block) => block !== undefined) ? blocks : undefined;
}

/** Whether a log can have had this state. The replay of the later batches asserts that they continue it. */
function isConsistent({ endOffset, epochs, producers }: StateSnapshot): boolean {
  return (
    epochs.every(isAfterPrevious) &&
    producers.every(
      ({ batches, openSinceOffset = -1 }) =>
        openSinceOffset < endOffset &&
        batches.length <= rememberedBatches &&
        batches.every(({ lastOffset }) => lastOffset < endOffset),
    )
  );
}

function isSnapshot(value: unknown): value is StateSnapshot {
  if (!isJsonObject(value) || !isCount(value['endOffset'])) return false;
  const { epochs, producers, highWatermark = 0, compactedOffset = 0 } = value;
  const { endedTransactions = [], lastAbortedOffset = 0, tombstonesFromOffset = 0 } = value;
  return (
    isCount(highWatermark) &&
    isCount(compactedOffset) &&
    isCount(tombstonesFromOffset) &&
    isCount(lastAbortedOffset) &&
    Array.isArray(endedTransactions) &&
    endedTransactions.every(
      (end) => isJsonObject(end) && isCount(end['firstOffset']) && isCount(end['markerOffset']),
    ) &&
    Array.isArray(epochs) &&
    epochs.every((start) => isJsonObject(start) && isCount(start['epoch']) && isCount(start['startOffset'])) &&
    Array.isArray(producers) &&
    producers.every(isProducer)
  );
}

function isProducer(value: unknown): boolean {
  if (!isJsonObject(value) || !isCount(value['producerId']) || !isCount(value['epoch'])) return false;
  const { batches, lastTimestampMs = 0, coordinatorEpoch = 0, openSinceOffset = 0 } = value;
  const fields = ['firstSequence', 'lastSequence', 'firstOffset', 'lastOffset'];
  return (
    Number.isSafeInteger(lastTimestampMs) &&
    isCount(coordinatorEpoch) &&
    isCount(openSinceOffset) &&
    Array.isArray(batches) &&
    batches.every(
      (batch) =>
        isJsonObject(batch) &&
        fields.every((field) => isCount(batch[field])) &&
        Number.isSafeInteger(batch['timestampMs']),
    )
  );
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
