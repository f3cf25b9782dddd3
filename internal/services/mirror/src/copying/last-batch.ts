import {
  batchBaseOffset,
  batchBytes,
  batchCrc,
  batchDeleteHorizon,
  batchHeaderBytes,
  batchIsTransactional,
  batchLastOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchProducerId,
  batchRecordCount,
} from '@streambus/kafka';
import type { Partition } from '@streambus/replication';

/** The last copied batch, used to detect that the source partition has lost records and received different ones. */
export interface LastBatch {
  /** One of its offsets. */
  readonly offset: number;
  readonly crc: number;
  readonly timestampMs: number;
  /** See {@link originOf}. */
  readonly origin: string;
  /** See {@link isOriginal}. */
  readonly isOriginal: boolean;
  readonly isTransactional: boolean;
}

/**
 * Reads the last batch of a copy; undefined if there is none.
 * @throws PartitionError if it cannot be read
 */
export async function readLastBatch(partition: Partition): Promise<LastBatch | undefined> {
  const { highWatermark: endOffset, earliestOffset } = partition;
  if (endOffset <= earliestOffset) return undefined;
  const offset = endOffset - 1;
  const { chunks } = await partition.read({ fromOffset: offset, maxBytes: 1, minOneBatch: true });
  const [batch] = chunks;
  // An empty batch fills offsets that are absent in the source cluster.
  if (batch === undefined || batchRecordCount(batch) === 0) return undefined;
  return {
    offset,
    crc: batchCrc(batch),
    timestampMs: batchMaxTimestamp(batch),
    origin: originOf(batch),
    isOriginal: isOriginal(batch),
    isTransactional: batchIsTransactional(batch),
  };
}

/**
 * Whether the source cluster has another batch at the same offset. Only the batches show whether compaction has changed
 * them: `cleanup.policy` can differ between the clusters, and may have been changed since.
 */
export function isOtherBatch(last: LastBatch, records: Uint8Array): boolean {
  if (records.length < batchHeaderBytes || batchBaseOffset(records) > last.offset) return false;
  // An empty batch only shows that the source has no record at this offset any more.
  if (batchRecordCount(records) === 0) return false;
  if (originOf(records) !== last.origin) return true;
  if (!last.isOriginal || !isOriginal(records)) return false;
  // Unlike Kafka's, StreamBus's compaction also clears the transactional flag of a committed batch, which the CRC covers.
  if (last.isTransactional !== batchIsTransactional(records)) return batchMaxTimestamp(records) !== last.timestampMs;
  return batchCrc(records) !== last.crc;
}

/** Whether the records begin with this batch. Compaction or retention in the source cluster may have removed it. */
export function isSameBatch(last: LastBatch, records: Uint8Array): boolean {
  if (records.length < batchHeaderBytes || batchBaseOffset(records) > last.offset) return false;
  return batchRecordCount(records) > 0 && !isOtherBatch(last, records);
}

/** Whether compaction has neither removed records of a batch nor set its delete horizon. */
function isOriginal(batch: Uint8Array): boolean {
  const offsets = batchLastOffset(batch) - batchBaseOffset(batch) + 1;
  return batchRecordCount(batch) === offsets && batchDeleteHorizon(batch) === undefined;
}

/** Header fields that compaction preserves. */
function originOf(batch: Uint8Array): string {
  return `${batchBaseOffset(batch)} ${batchLastOffset(batch)} ${batchProducerId(batch)}`;
}

/** The start offsets of the leader epochs in received batches. Call it before appending, which rewrites the epochs. */
export function receivedEpochs(records: Uint8Array): readonly { readonly epoch: number; readonly endOffset: number }[] {
  const epochs: { readonly epoch: number; readonly endOffset: number }[] = [];
  for (let at = 0; at + batchHeaderBytes <= records.length;) {
    const sizeBytes = batchBytes(records, at);
    // A corrupt size would point past the end, or backwards.
    if (sizeBytes < batchHeaderBytes || at + sizeBytes > records.length) break;
    const epoch = batchPartitionLeaderEpoch(records, at);
    if (epochs.at(-1)?.epoch !== epoch) epochs.push({ epoch, endOffset: batchLastOffset(records, at) + 1 });
    at += sizeBytes;
  }
  return epochs;
}
