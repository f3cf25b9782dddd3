import {
  batchBaseOffset,
  batchBaseSequence,
  batchCompression,
  batchIsControl,
  batchIsTransactional,
  batchPartitionLeaderEpoch,
  batchProducerEpoch,
  batchProducerId,
  batchTimestampType,
  type Compression,
  decodeRecords,
  encodeRecordBatch,
  maxUnpackedBytes,
} from '@streambus/kafka';

/**
 * Splits an offset range of a batch into single-record batches. Needed where compaction has merged batches of which
 * only some were saved before.
 */
export async function splitBatch(
  batch: Uint8Array,
  { from, to }: { readonly from: number; readonly to: number },
  compression: Compression,
): Promise<readonly Uint8Array[]> {
  const type = batchCompression(batch);
  const codec = type === undefined || type === 'none' ? undefined : await compression.load(type);
  const baseOffset = batchBaseOffset(batch);
  const baseSequence = batchBaseSequence(batch);
  const parts: Uint8Array[] = [];
  for (const record of decodeRecords(
    batch,
    0,
    codec && { codec, maxDecompressedBytes: maxUnpackedBytes(batch.length) },
  )) {
    if (record.offset < from || record.offset >= to) continue;
    const part = encodeRecordBatch([record], {
      baseOffset: record.offset,
      partitionLeaderEpoch: batchPartitionLeaderEpoch(batch),
      timestampType: batchTimestampType(batch),
      ...(codec && { codec }),
      producerId: batchProducerId(batch),
      producerEpoch: batchProducerEpoch(batch),
      baseSequence: baseSequence < 0 ? baseSequence : (baseSequence + record.offset - baseOffset) % 2 ** 31,
      isTransactional: batchIsTransactional(batch),
      isControl: batchIsControl(batch),
    });
    parts.push(part);
  }
  return parts;
}
