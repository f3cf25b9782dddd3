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
  readonly timestampMs: number;
}

/** Identifies the batch of a delivery in its target partition. */
export type DeliveredBatch = TargetPartition & Pick<StoredDelivery, 'firstSequence' | 'producerId'>;

/**
 * Finds records that a queue has delivered to partitions which lack them: a backup may have saved the queue later than
 * the partition.
 *
 * @param records - all records of the queue, in order
 * @param sinceMs - deliveries that had ended before this time are in their partitions
 * @param onChange - called when a later delivery begins or ends
 * @returns records to append to the queue, after which the lost ones wait again
 * @throws KafkaError
 */
export async function findLostDeliveries(
  records: AsyncIterable<ReadRecord>,
  isThere: (batch: DeliveredBatch) => boolean,
  sinceMs: number,
  onChange: (target: TargetPartition, timestampMs: number) => void,
): Promise<readonly RecordInput[]> {
  const lost = new Map<string, { readonly target: TargetPartition; readonly offsets: Set<number> }>();
  const check = (target: TargetPartition, delivery: StoredDelivery | null | undefined): void => {
    if (!delivery || delivery.offsets.length === 0) return;
    const known = lost.get(keyOfPartition(target)) ?? { target, offsets: new Set() };
    lost.set(keyOfPartition(target), known);
    const hasArrived = isThere({ ...target, ...delivery });
    for (const offset of delivery.offsets) {
      // Refused records were delivered again.
      if (hasArrived) known.offsets.delete(offset);
      else known.offsets.add(offset);
    }
  };
  // A delivery lasts for as long as its partition is unavailable, so the last one before `sinceMs` may end after it.
  const earlier = new Map<string, StoredDelivery | null>();
  for await (const { key, value, timestampMs } of records) {
    const record = decodeStoredRecord(key, value);
    if (record?.kind !== 'delivery') continue;
    const { topicId, partition, delivery } = record;
    const target = { topicId, partition };
    if (timestampMs < sinceMs) {
      earlier.set(keyOfPartition(target), delivery);
      continue;
    }
    onChange(target, timestampMs);
    check(target, earlier.get(keyOfPartition(target)));
    earlier.delete(keyOfPartition(target));
    check(target, delivery);
  }
  const none = { producerId: -1, producerEpoch: -1, firstSequence: -1, offsets: [] };
  return Array.from(lost.values())
    .filter(({ offsets }) => offsets.size > 0)
    .map(({ target, offsets }) => deliveryRecord(target, { ...none, returned: [...offsets] }));
}
