import { scheduleValue } from '@streambus/broker-api';
import { decodeMessage, encodeMessage, KafkaError, type MessageOf, type RecordInput } from '@streambus/kafka';
import type { Random } from '@streambus/runtime';
import {
  deliveryValue,
  partitionKey,
  recordTypes,
  scheduleKey,
  seenKey,
  seenValue,
  sourceValue,
  waitingKey,
  waitingValue,
} from './schemas.ts';

/** A partition of a topic with delayed records. */
export interface TargetPartition {
  readonly topicId: string;
  readonly partition: number;
}

/** A waiting record, as received from its partition. */
export interface WaitingRecord {
  /** The offset of its batch in the partition. */
  readonly offset: number;
  /** Its position in the batch. */
  readonly index: number;
  readonly dueMs: number;
  /** The record as a batch of its own. */
  readonly batch: Uint8Array;
}

/** Offsets from here on belong to no batch of a partition. */
export const firstDetachedOffset: number = 2 ** 52;

/** A unique {@link WaitingRecord.offset} for a record that has no batch in its partition, such as a scheduled one. */
export function detachedOffset(random: Random): number {
  return firstDetachedOffset + random.below(2 ** 20) * 2 ** 32 + random.uint32();
}

/** The position up to which the records of a partition are collected. */
export interface SourcePosition {
  readonly leaderEpoch: number;
  readonly offset: number;
  /** How many delayed records of the batch at `offset` are collected. */
  readonly count: number;
}

/** The latest delivery to a partition. */
export interface StoredDelivery {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly firstSequence: number;
  /** Offsets of the records in the internal topic. */
  readonly offsets: readonly number[];
  /** Records that wait again in a restored cluster despite their tombstones. Default: none. */
  readonly returned?: readonly number[];
}

/** A deduplication id that a partition has seen. */
export interface SeenId {
  /** The bytes of the id, one character per byte. */
  readonly id: string;
  /** The offset of the first record that has it. */
  readonly offset: number;
  /** Duplicates are dropped until this time. */
  readonly untilMs: number;
}

export type StoredSchedule = MessageOf<typeof scheduleValue>;

/** A decoded record of the internal topic. Null stands for a tombstone. */
export type StoredRecord =
  | (TargetPartition &
      (
        | {
            readonly kind: 'waiting';
            /** Unique within a partition, because a batch spans at least as many offsets as it has records. */
            readonly place: number;
            readonly index: number;
            readonly record: WaitingRecord | null;
          }
        | { readonly kind: 'source'; readonly position: SourcePosition | null }
        | { readonly kind: 'delivery'; readonly delivery: StoredDelivery | null }
        | { readonly kind: 'seen'; readonly id: string; readonly seen: SeenId | null }
      ))
  | { readonly kind: 'schedule'; readonly name: string; readonly schedule: StoredSchedule | null };

/** Encodes a waiting record, or its tombstone if `isThere` is false. */
export function waitingRecord(
  { topicId, partition }: TargetPartition,
  { offset, index, dueMs, batch }: WaitingRecord,
  isThere = true,
): RecordInput {
  const key = encodeMessage(waitingKey, 0, { recordType: recordTypes.waiting, topicId, partition, offset, index });
  return { key, value: isThere ? encodeMessage(waitingValue, 0, { dueMs, batch }, true) : null };
}

export function sourceRecord(source: TargetPartition, position: SourcePosition | null): RecordInput {
  return {
    key: keyOf(recordTypes.source, source),
    value: position === null ? null : encodeMessage(sourceValue, 0, position, true),
  };
}

export function deliveryRecord(target: TargetPartition, delivery: StoredDelivery | null): RecordInput {
  const value = delivery && { ...delivery, offsets: [...delivery.offsets], returned: [...(delivery.returned ?? [])] };
  return { key: keyOf(recordTypes.delivery, target), value: value && encodeMessage(deliveryValue, 0, value, true) };
}

/** Encodes a deduplication id, or its tombstone if `isThere` is false. */
export function seenRecord(
  { topicId, partition }: TargetPartition,
  { id, offset, untilMs }: SeenId,
  isThere = true,
): RecordInput {
  const key = { recordType: recordTypes.seen, topicId, partition, id: Buffer.from(id, 'latin1') };
  return {
    key: encodeMessage(seenKey, 0, key),
    value: isThere ? encodeMessage(seenValue, 0, { offset, untilMs }, true) : null,
  };
}

export function scheduleRecord(name: string, schedule: StoredSchedule | null): RecordInput {
  const key = encodeMessage(scheduleKey, 0, { recordType: recordTypes.schedule, name });
  return { key, value: schedule === null ? null : encodeMessage(scheduleValue, 0, schedule, true) };
}

function keyOf(recordType: number, { topicId, partition }: TargetPartition): Uint8Array {
  return encodeMessage(partitionKey, 0, { recordType, topicId, partition });
}

/** Length of the version before a value. */
const versionBytes = 2;

/** The number at the beginning of a key: see {@link recordTypes}. */
function typeOf(key: Uint8Array): number {
  return ((key[0] ?? 0) << 8) | (key[1] ?? 0);
}

/** Decodes a record. Types of later versions are undefined. @throws KafkaError */
export function decodeStoredRecord(key: Uint8Array | null, value: Uint8Array | null): StoredRecord | undefined {
  if (key === null || key.length < 2) throw new KafkaError('KAFKA_CORRUPT_BATCH', 'a stored record has no type');
  switch (typeOf(key)) {
    case recordTypes.waiting: {
      const { topicId, partition, offset, index } = decodeMessage(waitingKey, 0, key);
      const record =
        value === null ? null : { offset, index, ...decodeMessage(waitingValue, 0, value, versionBytes, false) };
      return { topicId, partition, kind: 'waiting', place: offset + index, index, record };
    }
    case recordTypes.source: {
      const { topicId, partition } = decodeMessage(partitionKey, 0, key);
      const position = value === null ? null : decodeMessage(sourceValue, 0, value, versionBytes, false);
      return { topicId, partition, kind: 'source', position };
    }
    case recordTypes.delivery: {
      const { topicId, partition } = decodeMessage(partitionKey, 0, key);
      const delivery = value === null ? null : decodeMessage(deliveryValue, 0, value, versionBytes, false);
      return { topicId, partition, kind: 'delivery', delivery };
    }
    case recordTypes.seen: {
      const { topicId, partition, id: bytes } = decodeMessage(seenKey, 0, key);
      const id = Buffer.from(bytes).toString('latin1');
      const seen = value === null ? null : { id, ...decodeMessage(seenValue, 0, value, versionBytes, false) };
      return { topicId, partition, kind: 'seen', id, seen };
    }
    case recordTypes.schedule: {
      const { name } = decodeMessage(scheduleKey, 0, key);
      // Copied, because the value lives as long as the schedule and must not retain the read buffer.
      const own = value === null ? null : new Uint8Array(value);
      const schedule = own === null ? null : decodeMessage(scheduleValue, 0, own, versionBytes, false);
      return { kind: 'schedule', name, schedule };
    }
    default:
      return undefined;
  }
}

/** Identifies a partition in maps. */
export function keyOfPartition({ topicId, partition }: TargetPartition): string {
  return `${topicId}-${partition}`;
}
