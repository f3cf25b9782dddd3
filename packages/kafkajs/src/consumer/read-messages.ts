import { BatchRecords, type FetchedBatch, raw } from '@streambus/client/parts';
import {
  batchBaseOffset,
  batchBaseSequence,
  batchBaseTimestamp,
  batchCompression,
  batchHeaderBytes,
  batchIsTransactional,
  batchLastOffsetDelta,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchProducerEpoch,
  batchProducerId,
  batchTimestampType,
} from '@streambus/kafka';
import { codecToRead } from '../compression/codecs.ts';
import type { IHeaders, KafkaMessage } from '../types/messages.ts';

/** Decodes a record batch, skipping the messages before the requested offset. */
export async function readMessages(batch: FetchedBatch): Promise<KafkaMessage[]> {
  const { bytes, source } = batch;
  if (bytes === undefined) return [];
  const compression = batchCompression(bytes) ?? 'none';
  const codec = compression === 'none' ? undefined : await codecToRead(compression, bytes.subarray(batchHeaderBytes));
  const records = new BatchRecords(batch, bytes, codec, {
    name: source.topic,
    key: raw,
    value: raw,
    choosePartition: undefined,
  });
  // kafkajs also sets these fields, although its types omit them.
  const hidden = { magicByte: 2, isControlRecord: false, batchContext: contextOf(bytes) };
  const messages: KafkaMessage[] = [];
  for (let record = records.next(); record !== undefined; record = records.next()) {
    const fields = {
      key: record.key as Buffer | null,
      value: record.value as Buffer | null,
      timestamp: String(record.timestamp),
      attributes: 0,
      offset: String(record.offset),
      headers: { ...record.headers } as IHeaders,
    };
    messages.push(Object.assign(fields, hidden));
  }
  return messages;
}

/** The header of the record batch, by the names that kafkajs uses. */
function contextOf(bytes: Uint8Array): object {
  return {
    firstOffset: String(batchBaseOffset(bytes)),
    firstTimestamp: String(batchBaseTimestamp(bytes)),
    partitionLeaderEpoch: batchPartitionLeaderEpoch(bytes),
    inTransaction: batchIsTransactional(bytes),
    isControlBatch: false,
    lastOffsetDelta: batchLastOffsetDelta(bytes),
    producerId: String(batchProducerId(bytes)),
    producerEpoch: batchProducerEpoch(bytes),
    firstSequence: batchBaseSequence(bytes),
    maxTimestamp: String(batchMaxTimestamp(bytes)),
    timestampType: batchTimestampType(bytes) === 'append' ? 1 : 0,
    magicByte: 2,
  };
}
