import { batchBytes, batchHeaderBytes, batchLastOffset, batchMaxTimestamp, batchRecordCount } from '@streambus/kafka';
import type { RemoteRead } from '@streambus/replication';
import type { CachedSegment } from './segment-cache.ts';
import { positionBefore } from './segment-index.ts';

/** Contiguous batches of a segment. */
export interface ReadBatches {
  readonly bytes: Uint8Array;
  /** The offset after the last batch. */
  readonly nextOffset: number;
}

/** The minimum size of a disk read. The index has an entry every 64 KiB. */
const leastBytes = 128 * 1024;

/**
 * Reads whole batches with records, beginning with the one that contains an offset.
 * @returns undefined if the segment ends before
 */
export async function readSegment(
  segment: CachedSegment,
  { fromOffset, endOffset, maxBytes, minOneBatch, localOffset }: Omit<RemoteRead, 'isolation'>,
): Promise<ReadBatches | undefined> {
  const first = await findBatch(segment, positionBefore(segment.index, fromOffset), (bytes, at) => {
    return batchLastOffset(bytes, at) >= fromOffset && batchRecordCount(bytes, at) > 0;
  });
  if (first === undefined) return undefined;
  const nothing = { bytes: new Uint8Array(0), nextOffset: fromOffset };
  const wantedBytes = Math.max(maxBytes, minOneBatch ? first.sizeBytes : 0);
  const bytes = await segment.read(first.position, wantedBytes);
  let [end, nextOffset] = [0, fromOffset];
  while (end + batchHeaderBytes <= bytes.length) {
    const [next, lastOffset] = [end + batchBytes(bytes, end), batchLastOffset(bytes, end)];
    if (next > bytes.length || lastOffset >= endOffset) break;
    // From this offset on, the replicas or a later segment may have different records, and may start inside a batch.
    if (end > 0 && lastOffset >= localOffset) break;
    end = next;
    nextOffset = lastOffset + 1;
  }
  return end === 0 ? nothing : { bytes: bytes.subarray(0, end), nextOffset };
}

/** Finds the first batch whose latest timestamp is at or after `timestampMs`, at or after an offset. */
export async function findBatchByTime(
  segment: CachedSegment,
  timestampMs: number,
  fromOffset: number,
): Promise<Uint8Array | undefined> {
  const found = await findBatch(segment, positionBefore(segment.index, fromOffset), (bytes, at) => {
    const isFrom = batchLastOffset(bytes, at) >= fromOffset && batchRecordCount(bytes, at) > 0;
    return isFrom && batchMaxTimestamp(bytes, at) >= timestampMs;
  });
  return found && segment.read(found.position, found.sizeBytes);
}

/** Scans batch headers sequentially. */
async function findBatch(
  { index, read }: CachedSegment,
  fromPosition: number,
  isWanted: (bytes: Uint8Array, at: number) => boolean,
): Promise<{ readonly position: number; readonly sizeBytes: number } | undefined> {
  for (let position = fromPosition; position < index.sizeBytes;) {
    const bytes = await read(position, leastBytes);
    let at = 0;
    while (at + batchHeaderBytes <= bytes.length) {
      const sizeBytes = batchBytes(bytes, at);
      if (isWanted(bytes, at)) return { position: position + at, sizeBytes };
      at += sizeBytes;
    }
    if (at === 0) return undefined;
    position += at;
  }
  return undefined;
}
