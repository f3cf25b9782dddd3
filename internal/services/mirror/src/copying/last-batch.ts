import {
  batchBaseOffset,
  batchBytes,
  batchCrc,
  batchHeaderBytes,
  batchLastOffset,
  batchPartitionLeaderEpoch,
  batchRecordCount,
} from '@streambus/kafka';
import { type Partition, PartitionError } from '@streambus/replication';

/** The last copied batch, used to detect that the source partition has lost records and received different ones. */
export interface LastBatch {
  /** One of its offsets. */
  readonly offset: number;
  readonly crc: number;
}

/**
 * Reads the last batch of a copy; undefined if there is none, or if compaction may have changed it in one of the
 * clusters.
 */
export async function readLastBatch(partition: Partition): Promise<LastBatch | undefined> {
  const { highWatermark: endOffset, logStartOffset, settings } = partition;
  if (endOffset <= logStartOffset || settings.compacted) return undefined;
  const offset = endOffset - 1;
  try {
    const { chunks } = await partition.read({ fromOffset: offset, maxBytes: 1, minOneBatch: true });
    const [batch] = chunks;
    // An empty batch fills offsets that are absent in the source cluster.
    return batch === undefined || batchRecordCount(batch) === 0 ? undefined : { offset, crc: batchCrc(batch) };
  } catch (thrown) {
    if (thrown instanceof PartitionError) return undefined;
    throw thrown;
  }
}

/** Whether the source cluster has another batch at the same offset. */
export function isOtherBatch({ offset, crc }: LastBatch, records: Uint8Array): boolean {
  return records.length >= batchHeaderBytes && batchBaseOffset(records) <= offset && batchCrc(records) !== crc;
}

/** The start offsets of the leader epochs in received batches. Call it before appending, which rewrites the epochs. */
export function receivedEpochs(records: Uint8Array): readonly { readonly epoch: number; readonly endOffset: number }[] {
  const epochs: { readonly epoch: number; readonly endOffset: number }[] = [];
  for (let at = 0; at + batchHeaderBytes <= records.length; ) {
    const sizeBytes = batchBytes(records, at);
    // A corrupt size would point past the end, or backwards.
    if (sizeBytes < batchHeaderBytes || at + sizeBytes > records.length) break;
    const epoch = batchPartitionLeaderEpoch(records, at);
    if (epochs.at(-1)?.epoch !== epoch) epochs.push({ epoch, endOffset: batchLastOffset(records, at) + 1 });
    at += sizeBytes;
  }
  return epochs;
}
