import { batchBaseOffset, encodeEmptyBatch } from '@streambus/kafka';
import { returnMemory } from '@streambus/runtime';
import { segmentBytes } from '../format/needed-segments.ts';
import { countRecords, mayBeCompacted } from './compacted-logs.ts';
import { bytesFrom, type SavedLog } from './led-partition.ts';

const readBytes = 2 * 1024 * 1024;
const maxOffsetSpan = 2 ** 31 - 1;
const fullBytes = segmentBytes + readBytes;

/** The buffer of the last full segment. Each new one would cause a full garbage collection, which stalls clients. */
let spare: WeakRef<ArrayBufferLike> | undefined;

export interface ReadSegmentOptions {
  readonly signal: AbortSignal;
  /**
   * Whether offsets without records are filled with empty batches, so that a corrupt base offset is not mistaken for a
   * gap. Older versions misread such batches in a search by time.
   */
  readonly coversGaps: boolean;
}

/** The contents of a segment that is not saved yet. */
export interface ReadSegment {
  readonly bytes: Uint8Array;
  readonly fromOffset: number;
  /** Exclusive. */
  readonly toOffset: number;
  /** Whether compaction may have removed records from it in favor of records from `toOffset` on. */
  readonly needsLaterRecords: boolean;
}

/** Reads until an offset, or until the segment is full. After a gap that compaction has left, it may read further. */
export async function readSegment(
  log: SavedLog,
  fromOffset: number,
  untilOffset: number,
  { signal, coversGaps }: ReadSegmentOptions,
): Promise<ReadSegment> {
  // Most segments are small: they have one day's records, or the few records that are about to leave the disks.
  const expectedBytes = Math.ceil(bytesFrom(fromOffset, log));
  let bytes = expectedBytes > readBytes ? takeFullBuffer() : new Uint8Array(expectedBytes);
  let [length, offset, successorsEndOffset] = [0, fromOffset, 0];
  while (offset < Math.max(untilOffset, successorsEndOffset) && length < segmentBytes) {
    signal.throwIfAborted();
    const read = await log.read({
      fromOffset: offset,
      maxBytes: readBytes,
      minOneBatch: true,
    });
    const { nextOffset } = read;
    if (nextOffset <= offset) break;
    // A read skips the empty batches at its start.
    const firstOffset = read.chunks[0] === undefined ? nextOffset : batchBaseOffset(read.chunks[0]);
    const chunks = [...(coversGaps ? emptyBatches(log, offset, firstOffset) : []), ...read.chunks];
    const sizeBytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    if (length + sizeBytes > bytes.length) {
      // The estimate was too low, or a batch is larger than a read.
      const larger = new Uint8Array(length + sizeBytes);
      larger.set(bytes.subarray(0, length));
      bytes = larger;
    }
    for (const chunk of chunks) {
      bytes.set(chunk, length);
      length += chunk.length;
    }
    returnMemory(read.chunks);
    // `compactedOffset` is no bound for the successors: it omits a running compaction, and those of other replicas.
    const added = bytes.subarray(length - sizeBytes, length);
    if (mayBeCompacted(log) && countRecords([added]) < nextOffset - Math.min(offset, firstOffset))
      successorsEndOffset = log.latestOffset ?? log.logEndOffset;
    offset = nextOffset;
  }
  const needsLaterRecords = offset < successorsEndOffset;
  return { bytes: bytes.subarray(0, length), fromOffset, toOffset: offset, needsLaterRecords };
}

/** Lets a later segment overwrite the bytes of this one. */
export function releaseSegment({ buffer }: Uint8Array): void {
  if (buffer.byteLength === fullBytes) spare = new WeakRef(buffer);
}

function takeFullBuffer(): Uint8Array {
  const buffer = spare?.deref() ?? new ArrayBuffer(fullBytes);
  spare = undefined;
  return new Uint8Array(buffer);
}

function* emptyBatches(log: SavedLog, fromOffset: number, toOffset: number): Generator<Uint8Array> {
  for (let firstOffset = fromOffset; firstOffset < toOffset; firstOffset += maxOffsetSpan) {
    const lastOffset = Math.min(toOffset, firstOffset + maxOffsetSpan) - 1;
    yield encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch: Math.max(0, log.epochOf(firstOffset)) });
  }
}
