import type { OffsetsLogBatch } from '@streambus/coordinator';
import {
  batchCompression,
  batchIsControl,
  batchIsTransactional,
  batchMaxTimestamp,
  batchProducerId,
  type Compression,
  decodeRecords,
  decodeTransactionMarker,
  encodeRecordBatch,
  type RecordInput,
} from '@streambus/kafka';
import { framesIn, type Log } from '@streambus/log';
import { recordBatchFormat } from '@streambus/replication';
import { assert } from '@streambus/runtime';
import type { RestoredPartition } from './restore-records.ts';

const readBytes = 1024 * 1024;

/**
 * Reads the log of a coordinator, such as a partition of `__consumer_offsets`.
 *
 * @param aborted - offsets of markers that count as aborted
 */
export async function* coordinatorBatches(
  log: Log,
  compression: Compression,
  aborted: ReadonlySet<number>,
): AsyncGenerator<OffsetsLogBatch & { readonly timestampMs: number }, void, void> {
  // A read ends before batches that are still queued for the disk.
  await log.whenWritten(log.endOffset);
  for (let fromOffset = log.startOffset; fromOffset < log.endOffset;) {
    const read = await log.read({ fromOffset, maxBytes: readBytes });
    for (const { bytes, firstOffset } of framesIn(recordBatchFormat, read.chunks)) {
      const timestampMs = batchMaxTimestamp(bytes);
      const marker = batchIsControl(bytes) ? decodeTransactionMarker(bytes) : undefined;
      if (marker !== undefined) {
        const committed = marker.committed && !aborted.has(firstOffset);
        yield { timestampMs, records: [], sizeBytes: bytes.length, marker: { ...marker, committed } };
        continue;
      }
      const type = batchCompression(bytes);
      const codec = type === undefined || type === 'none' ? undefined : await compression.load(type);
      const records = Array.from(decodeRecords(bytes, 0, codec && { codec }), ({ offset, key, value }) => ({
        offset,
        key: key ?? new Uint8Array(0),
        value,
      })).filter(({ key }) => key.length > 0);
      const transaction = batchIsTransactional(bytes) ? { producerId: batchProducerId(bytes) } : undefined;
      yield { timestampMs, records, sizeBytes: bytes.length, ...(transaction && { transaction }) };
    }
    assert(read.nextOffset > fromOffset, 'a read below the end of a log makes progress');
    fromOffset = read.nextOffset;
  }
}

/** Appends records to the log of a coordinator. */
export async function appendRecords(
  { log }: RestoredPartition,
  records: readonly RecordInput[],
  timestamp: number,
): Promise<void> {
  const atOnce = 1000;
  for (let at = 0; at < records.length; at += atOnce) {
    const some = records.slice(at, at + atOnce).map(({ key = null, value = null }) => ({ key, value }));
    await log.appendBatch(encodeRecordBatch(some, { timestamp }));
  }
}
