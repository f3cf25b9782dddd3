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
  readonly offset: number;
  readonly timestampMs: number;
}

/** Identifies the batch of a delivery in its target partition. */
export type DeliveredBatch = TargetPartition & Pick<StoredDelivery, 'firstSequence' | 'producerId'>;

/** @param isOld - whether the delivery began before `sinceMs`. Its batch may have the timestamp of the first attempt. */
type IsThere = (batch: DeliveredBatch, isOld: boolean) => boolean | Promise<boolean>;

/** The deliveries of a queue to one partition. */
interface History {
  readonly target: TargetPartition;
  /** The offsets of the records that the partition lacks. */
  readonly lost: Set<number>;
  last?: { readonly delivery: StoredDelivery | null; readonly offset: number; readonly timestampMs: number };
  /** The last compacted offset that may have had a delivery which has not arrived. */
  gap?: { readonly offset: number; readonly endedMs: number } | undefined;
}

/**
 * Finds records that a queue has delivered to partitions which lack them: a backup may have saved the queue later than
 * the partition.
 *
 * @param read - yields all records of the queue, in order
 * @param sinceMs - deliveries that had ended before this time are in their partitions
 * @param onCompacted - called if compaction may have removed a delivery that is not known to have arrived, or its
 * records. It had ended by `endedMs`, and was stored at or below `offset`.
 * @returns records to append to the queue, after which the lost ones wait again
 * @throws KafkaError
 */
export async function findLostDeliveries(
  read: () => AsyncIterable<ReadRecord>,
  isThere: IsThere,
  sinceMs: number,
  onCompacted: (target: TargetPartition, endedMs: number, offset: number) => void,
): Promise<readonly RecordInput[]> {
  const histories = new Map<string, History>();
  let [nextOffset, gapOffset] = [0, -1];
  for await (const { key, value, offset, timestampMs } of read()) {
    if (offset > nextOffset) gapOffset = offset - 1;
    nextOffset = offset + 1;
    const record = decodeStoredRecord(key, value);
    if (record?.kind !== 'delivery') continue;
    const { topicId, partition, delivery } = record;
    const target = { topicId, partition };
    const history = histories.get(keyOfPartition(target)) ?? { target, lost: new Set() };
    histories.set(keyOfPartition(target), history);
    const { last } = history;
    history.last = { delivery, offset, timestampMs };
    if (timestampMs < sinceMs) continue;
    // A delivery lasts for as long as its partition is unavailable, so the last one before `sinceMs` may end after it.
    if (last !== undefined && last.timestampMs < sinceMs) await check(history, last.delivery, isThere, true);
    if (gapOffset > (last?.offset ?? -1)) history.gap = { offset: gapOffset, endedMs: timestampMs };
    await check(history, delivery, isThere, false);
  }
  const behind = [...histories.values()].filter(({ lost }) => lost.size > 0);
  const absent = new Set(behind.flatMap(({ lost }) => [...lost]));
  if (absent.size > 0) for await (const { offset } of read()) absent.delete(offset);
  for (const { target, lost, last, gap } of histories.values()) {
    if (last !== undefined && !lost.isDisjointFrom(absent)) onCompacted(target, last.timestampMs, Infinity);
    else if (gap !== undefined) onCompacted(target, gap.endedMs, gap.offset);
  }
  const none = { producerId: -1, producerEpoch: -1, firstSequence: -1, offsets: [] };
  return behind.map(({ target, lost }) => deliveryRecord(target, { ...none, returned: [...lost] }));
}

async function check(
  history: History,
  delivery: StoredDelivery | null,
  isThere: IsThere,
  isOld: boolean,
): Promise<void> {
  if (delivery === null || delivery.offsets.length === 0) return;
  const hasArrived = await isThere({ ...history.target, ...delivery }, isOld);
  // Deliveries arrive in order, so this one proves those that compaction has removed before it.
  if (hasArrived) history.gap = undefined;
  for (const offset of delivery.offsets) {
    // Refused records were delivered again.
    if (hasArrived) history.lost.delete(offset);
    else history.lost.add(offset);
  }
}
