import { crc32 } from 'node:zlib';
import type { copyDelays } from '@streambus/broker-api';
import { scheduleValue } from '@streambus/broker-api';
import { decodeMessage, encodeMessage, type RecordInput, type ResponseOf, zeroUuid } from '@streambus/kafka';
import {
  type SeenId,
  type StoredSchedule,
  seenRecord,
  type TargetPartition,
  type WaitingRecord,
  waitingRecord,
} from '../records/stored-records.ts';

/** A schedule, a waiting record or a deduplication id, in a form that is equal in both clusters except for `topicId`. */
export type Item = ResponseOf<typeof copyDelays>['items'][number] & {
  /** Where a listing has found it. The pending runs of a schedule are in the schedule's queue, not in their partition's. */
  readonly queue?: number | undefined;
  /** The same for an item of the target cluster that stands among those of the source. */
  readonly ownQueue?: number | undefined;
};

/** The end of the log of a queue. */
export interface Mark {
  /** Changes whenever a leader loads the queue. */
  readonly instance: string;
  readonly endOffset: number;
  readonly tombstoneRetentionMs: number;
}

export function markItem({ instance, endOffset: offset, tombstoneRetentionMs: timeMs }: Mark): Item {
  return { topicId: zeroUuid, id: `m ${instance}`, timeMs, offset, checksum: 0, value: null };
}

export function markOf(item: Item | undefined): Mark | undefined {
  if (!item?.id.startsWith('m ')) return undefined;
  return { instance: item.id.slice(2), endOffset: item.offset, tombstoneRetentionMs: item.timeMs };
}

export const keyOf = ({ topicId, id }: Item): string => `${topicId} ${id}`;

/** The time of an item that is removed. */
const gone = -1;

export const removal = (item: Item): Item => ({ ...item, timeMs: gone, value: null });
export const isRemoval = ({ timeMs }: Item): boolean => timeMs === gone;
export const isSchedule = ({ id }: Item): boolean => id.startsWith('s ');
export const isRecord = ({ id }: Item): boolean => id.startsWith('r ');
export const isSame = (one: Item, other: Item): boolean =>
  one.timeMs === other.timeMs && one.checksum === other.checksum;

export function scheduleItem(name: string, schedule: StoredSchedule): Item {
  const value = encodeMessage(scheduleValue, 0, { ...schedule, topicId: zeroUuid });
  const { topicId, nextMs: timeMs } = schedule;
  return { topicId, id: `s ${name}`, timeMs, offset: -1, checksum: crc32(value) | 0, value };
}

export const scheduleName = ({ id }: Item): string => id.slice(2);

export function scheduleOf({ topicId, value }: Item): StoredSchedule | null {
  // Copied, because a schedule must not retain the buffer of a response.
  return value && { ...decodeMessage(scheduleValue, 0, new Uint8Array(value)), topicId };
}

/** @param loggedAt - the offset in the internal topic */
export function recordItem({ topicId, partition }: TargetPartition, record: WaitingRecord, loggedAt = -1): Item {
  const { offset, index, dueMs: timeMs, batch: value } = record;
  const id = `r ${partition} ${offset} ${index}`;
  return { topicId, id, timeMs, offset: loggedAt, checksum: crc32(value) | 0, value };
}

export function seenItem({ topicId, partition }: TargetPartition, { id, offset, untilMs: timeMs }: SeenId): Item {
  const hex = Buffer.from(id, 'latin1').toString('hex');
  return { topicId, id: `i ${partition} ${hex}`, timeMs, offset, checksum: offset % 2 ** 31, value: null };
}

/**
 * The offset below which the copy has the delayed records of a partition. It is stored as the empty deduplication id,
 * which no record can have.
 */
export function positionItem(source: TargetPartition, offset: number): Item {
  return seenItem(source, { id: '', offset, untilMs: Number.MAX_SAFE_INTEGER });
}

export const isPosition = ({ id }: Item): boolean => id.endsWith(' ') && /^i \d+ $/.test(id);

/** The partition of an item that is not a schedule. */
export function partitionOf({ topicId, id }: Item): TargetPartition {
  return { topicId, partition: Number(id.split(' ')[1]) };
}

export function seenOf({ id, offset, timeMs }: Item): SeenId {
  return { id: Buffer.from(id.split(' ')[2] ?? '', 'hex').toString('latin1'), offset, untilMs: timeMs };
}

export function recordOf({ id, timeMs, value }: Item): WaitingRecord {
  const [, , offset = -1, index = 0] = id.split(' ').map(Number);
  return { offset, index, dueMs: timeMs, batch: value ?? new Uint8Array() };
}

/** The records that store an item. A waiting record follows its tombstone, so that a repeated write stores it once. */
export function toStored(item: Item): readonly RecordInput[] {
  const source = partitionOf(item);
  if (!isRecord(item)) return [seenRecord(source, seenOf(item), !isRemoval(item))];
  const tombstone = waitingRecord(source, recordOf(item), false);
  return isRemoval(item) ? [tombstone] : [tombstone, waitingRecord(source, recordOf(item))];
}
