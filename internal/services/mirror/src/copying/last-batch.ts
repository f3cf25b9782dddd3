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

/** The last batch of a copy, by which one recognizes a partition that has lost records and got others. */
export interface LastBatch {
  /** One of its offsets. */
  readonly offset: number;
  readonly crc: number;
}

/** Reads the last batch of a copy; undefined if there is none, or if compaction may have changed it in one of the clusters. */
export async function readLastBatch(partition: Partition): Promise<LastBatch | undefined> {
  const { highWatermark: endOffset, logStartOffset, settings } = partition;
  if (endOffset <= logStartOffset || settings.compacted) return undefined;
  const offset = endOffset - 1;
  try {
    const { chunks } = await partition.read({ fromOffset: offset, maxBytes: 1, minOneBatch: true });
    const [batch] = chunks;
    // An empty batch stands for offsets that the other cluster has left out.
    return batch === undefined || batchRecordCount(batch) === 0 ? undefined : { offset, crc: batchCrc(batch) };
  } catch (thrown) {
    if (thrown instanceof PartitionError) return undefined;
    throw thrown;
  }
}

/** Whether the other cluster has another batch at the same offset. */
export function isOtherBatch({ offset, crc }: LastBatch, records: Uint8Array): boolean {
  return records.length >= batchHeaderBytes && batchBaseOffset(records) <= offset && batchCrc(records) !== crc;
}

/** Where the leader epochs of received batches begin. Read it before they are appended, which changes them. */
export function receivedEpochs(records: Uint8Array): readonly { readonly epoch: number; readonly endOffset: number }[] {
  const epochs: { readonly epoch: number; readonly endOffset: number }[] = [];
  for (let at = 0; at + batchHeaderBytes <= records.length; ) {
    const sizeBytes = batchBytes(records, at);
    // A damaged size leads nowhere, or back.
    if (sizeBytes < batchHeaderBytes || at + sizeBytes > records.length) break;
    const epoch = batchPartitionLeaderEpoch(records, at);
    if (epochs.at(-1)?.epoch !== epoch) epochs.push({ epoch, endOffset: batchLastOffset(records, at) + 1 });
    at += sizeBytes;
  }
  return epochs;
}
