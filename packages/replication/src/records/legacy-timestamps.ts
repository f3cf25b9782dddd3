// Serves logs of earlier versions, which stored batches without checking their timestamps and compression.

import { batchMaxTimestamp, batchTimestampType, KafkaError, type RecordProcessor } from '@streambus/kafka';

/** Earlier versions stored the timestamp from the producer's header, which some clients set wrongly. */
export async function latestOf(batch: Uint8Array, processor: RecordProcessor): Promise<number> {
  const said = batchMaxTimestamp(batch);
  if (batchTimestampType(batch) === 'append') return said;
  return orUnreadable(async () => (await processor.inspect(batch)).maxTimestamp, said);
}

/**
 * Earlier versions also stored batches that cannot be decompressed, or that exceed the size limit. The result is then
 * the start of the batch, so that a reader misses no record.
 */
export async function orUnreadable<Found>(look: () => Promise<Found>, otherwise: Found): Promise<Found> {
  try {
    return await look();
  } catch (thrown) {
    if (thrown instanceof KafkaError && thrown.code !== 'KAFKA_OVERLOADED') return otherwise;
    throw thrown;
  }
}
