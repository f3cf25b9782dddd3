import {
  batchBaseOffset,
  batchBytes,
  batchCrc,
  batchHeaderBytes,
  batchLastOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchRecordCount,
  computeBatchCrc,
  crc32c,
  type EndedTransaction,
  encodeTransactionMarker,
  KafkaError,
  nextBatch,
  type OpenTransaction,
  stampBatch,
  TransactionTracker,
} from '@streambus/kafka';
import { type Clock, createTurns, lowerBound } from '@streambus/runtime';
import { BackupError } from '../format/backup-error.ts';
import type { StoredSegment } from '../format/needed-segments.ts';

/** The positions of batches in a segment, and its transactions. */
export interface SegmentIndex {
  /** A sparse index of base offsets and byte positions, in order. It starts with the first batch. */
  readonly places: readonly BatchPlace[];
  readonly sizeBytes: number;
  /** -1 without records. */
  readonly maxTimestampMs: number;
  /** In the order of the markers. */
  readonly ended: readonly EndedTransaction[];
  /** Transactions without a marker here. */
  readonly open: readonly OpenTransaction[];
}

/** A batch in a segment. */
export interface BatchPlace {
  readonly firstOffset: number;
  readonly position: number;
}

/** None of the segment's records may be served. */
export class DamagedSegmentError extends BackupError {
  /** The markers known to precede the damage. They decide transactions of earlier segments. */
  readonly ended: readonly EndedTransaction[];

  constructor(key: string, why: string, ended: readonly EndedTransaction[]) {
    super('BACKUP_DAMAGED', `the object ${key} is damaged: ${why}`);
    this.ended = ended;
  }
}

/** The number of bytes between two index entries. */
const placeEveryBytes = 64 * 1024;
/** Positions in the header of a batch. */
const lengthEnd = 12;
const magicPosition = 16;
const checkedFrom = 21;
const markerBytes = encodeTransactionMarker(
  { producerId: 0, producerEpoch: 0, coordinatorEpoch: 0, committed: true },
  0,
).length;

/**
 * Checks and indexes all batches, yielding to the event loop as necessary. A batch's CRC covers neither its base offset
 * nor its leader epoch, so those are compared with the neighbouring batches and the segment's name.
 *
 * @param mayEndInGap - whether its last offsets may have no batch; otherwise the object was truncated
 * @throws DamagedSegmentError
 */
export async function indexSegment(
  { key, name, sizeBytes }: StoredSegment,
  bytes: Uint8Array,
  clock: Clock,
  mayEndInGap: boolean,
): Promise<SegmentIndex> {
  const turns = createTurns(clock, undefined, 1);
  const places: BatchPlace[] = [];
  const ended: EndedTransaction[] = [];
  const transactions = new TransactionTracker();
  let damage = bytes.length === sizeBytes ? undefined : `it has ${bytes.length} bytes instead of ${sizeBytes}`;
  let endOffset = name.fromOffset;
  let hasGap = false;
  let maxTimestampMs = -1;
  for (let at = 0, next = 0; at < bytes.length; at = next) {
    if (turns.isOver()) await turns.next();
    next = endOfBatch(bytes, at) ?? at;
    if (!isIntactBatch(bytes.subarray(at, next))) {
      damage ??= `wrong checksum at byte ${at}`;
      // Later markers count only if the damaged batch was certainly not one.
      const isFollowed = next > at && isIntactBatch(bytes.subarray(next, endOfBatch(bytes, next) ?? next));
      if (isFollowed && next - at !== markerBytes && !(await hasFlippedLength(bytes, at, turns))) continue;
      break;
    }
    const firstOffset = batchBaseOffset(bytes, at);
    const toOffset = batchLastOffset(bytes, at) + 1;
    // After DeleteRecords a segment may start inside its first batch, which then has no gap after it.
    const followingOffset = next + magicPosition < bytes.length ? batchBaseOffset(bytes, next) : name.toOffset;
    const mayOverlap = at === 0 && toOffset > endOffset && toOffset === followingOffset;
    if (!(firstOffset >= endOffset || mayOverlap) || !(toOffset <= name.toOffset)) {
      damage ??= `wrong offset ${firstOffset} at byte ${at}`;
    }
    hasGap ||= firstOffset > endOffset || batchRecordCount(bytes, at) < toOffset - firstOffset;
    endOffset = toOffset;
    // Consumers would wait for a leader of that epoch.
    if (batchPartitionLeaderEpoch(bytes, at) > name.epoch) stampBatch(bytes, at, firstOffset, name.epoch);
    if (at - (places.at(-1)?.position ?? Number.NEGATIVE_INFINITY) >= placeEveryBytes) {
      places.push({ firstOffset, position: at });
    }
    if (batchRecordCount(bytes, at) > 0) maxTimestampMs = Math.max(maxTimestampMs, batchMaxTimestamp(bytes, at));
    const marker = transactions.add(bytes, at);
    if (marker !== undefined) ended.push(marker);
  }
  // The topic may have been compacted before it became remote, which its settings no longer show.
  const wasCompacted = hasGap && name.coversGaps !== true;
  if (endOffset < name.toOffset && !mayEndInGap && !wasCompacted) damage ??= `it ends at offset ${endOffset}`;
  if (damage !== undefined) throw new DamagedSegmentError(key, damage, ended);
  return { places, sizeBytes: bytes.length, maxTimestampMs, ended, open: [...transactions.open.values()] };
}

/** A damaged length can point into a record, whose value may look like batches. */
async function hasFlippedLength(
  bytes: Uint8Array,
  at: number,
  turns: ReturnType<typeof createTurns>,
): Promise<boolean> {
  const length = batchBytes(bytes, at) - lengthEnd;
  for (let bit = 0; bit < 31; bit++) {
    const end = at + lengthEnd + (length ^ (1 << bit));
    if (end < at + batchHeaderBytes || end > bytes.length) continue;
    if (crc32c(bytes.subarray(at + checkedFrom, end)) === batchCrc(bytes, at)) return true;
    if (turns.isOver()) await turns.next();
  }
  return false;
}

/** Undefined if the bytes end before the batch does. */
export function endOfBatch(bytes: Uint8Array, at: number): number | undefined {
  try {
    const next = nextBatch(bytes, at);
    return next <= bytes.length ? next : undefined;
  } catch (thrown) {
    if (!(thrown instanceof KafkaError)) throw thrown;
    return undefined;
  }
}

/** Whether the bytes are one batch with the right CRC. */
export function isIntactBatch(batch: Uint8Array): boolean {
  return batch[magicPosition] === 2 && computeBatchCrc(batch) === batchCrc(batch);
}

/** The position of a batch at or before the one with an offset. */
export function positionBefore({ places }: SegmentIndex, offset: number): number {
  const next = lowerBound(places, ({ firstOffset }) => firstOffset <= offset);
  return places[Math.max(0, next - 1)]?.position ?? 0;
}
