import type { RecordInput } from '@streambus/kafka';
import {
  decodeStoredRecord,
  deliveryRecord,
  keyOfPartition,
  type StoredDelivery,
  type TargetPartition,
} from '../records/stored-records.ts';

/** A record as it was read. */
interface ReadRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
}

/** Identifies the batch of a delivery in its target partition. */
export type DeliveredBatch = TargetPartition & Pick<StoredDelivery, 'firstSequence' | 'producerId'>;

/**
 * Finds records that a queue has delivered to partitions which lack them: a backup may have saved the queue later than
 * the partition.
 *
 * @param records - the latest records of the queue, in order
 * @returns records to append to the queue, after which the lost ones wait again
 * @throws KafkaError
 */
export async function findLostDeliveries(
  records: AsyncIterable<ReadRecord>,
  isThere: (batch: DeliveredBatch) => boolean,
): Promise<readonly RecordInput[]> {
  const lost = new Map<string, { readonly target: TargetPartition; readonly offsets: Set<number> }>();
  for await (const { key, value } of records) {
    const record = decodeStoredRecord(key, value);
    if (record?.kind !== 'delivery' || record.delivery === null) continue;
    const { topicId, partition, delivery } = record;
    const target = { topicId, partition };
    const known = lost.get(keyOfPartition(target)) ?? { target, offsets: new Set() };
    lost.set(keyOfPartition(target), known);
    if (delivery.offsets.length === 0) continue;
    const hasArrived = isThere({ ...target, ...delivery });
    for (const offset of delivery.offsets) {
      // Refused records were delivered again.
      if (hasArrived) known.offsets.delete(offset);
      else known.offsets.add(offset);
    }
  }
  const none = { producerId: -1, producerEpoch: -1, firstSequence: -1, offsets: [] };
  return Array.from(lost.values())
    .filter(({ offsets }) => offsets.size > 0)
    .map(({ target, offsets }) => deliveryRecord(target, { ...none, returned: [...offsets] }));
}
