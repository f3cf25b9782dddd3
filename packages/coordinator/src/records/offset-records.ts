import { encodeMessage, type MessageOf } from '@streambus/kafka';
import type { OffsetsRecord } from '../api/offsets-log.ts';
import { offsetCommitKey, offsetCommitValue } from './schemas.ts';

/** The topic id of a record that has none. */
const noTopicId = '00000000-0000-0000-0000-000000000000';

/** The committed offset of one partition. */
export interface OffsetEntry {
  readonly offset: number;
  /** -1 if unknown. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  /** Wall time, in milliseconds. */
  readonly commitTimestampMs: number;
  /** Wall time at which it expires, if the client set one; -1: the coordinator's retention applies. */
  readonly expireTimestampMs: number;
  /**
   * Grows with every commit, as offsets in the log do: of two offsets for a partition, the one written later counts.
   */
  readonly position: number;
  /** The topic for which it was committed. Absent if it was stored before all brokers knew this field. */
  readonly topicId?: string;
}

/** Identifies a committed offset. */
export interface OffsetKey {
  readonly groupId: string;
  readonly topic: string;
  readonly partitionIndex: number;
}

export function encodeOffsetKey({ groupId, topic, partitionIndex }: OffsetKey): Uint8Array {
  return encodeMessage(offsetCommitKey, 0, { group: groupId, topic, partition: partitionIndex });
}

/**
 * Version 4, or version 3 without a topic id. An offset with its own expiry has version 1, the only one with that
 * field. Requests with an expiry have no leader epoch.
 */
export function encodeOffsetValue(entry: OffsetEntry): Uint8Array {
  const { offset, leaderEpoch, metadata, topicId } = entry;
  const { commitTimestampMs: commitTimestamp, expireTimestampMs: expireTimestamp } = entry;
  const value = { offset, leaderEpoch, metadata, commitTimestamp, expireTimestamp };
  if (expireTimestamp >= 0) return encodeMessage(offsetCommitValue, 1, value, true);
  if (topicId === undefined) return encodeMessage(offsetCommitValue, 3, value, true);
  return encodeMessage(offsetCommitValue, 4, { ...value, topicId }, true);
}

/**
 * The record of a committed offset; with `null`, its tombstone. It is encoded when it is appended: one request can
 * commit thousands of offsets, and the log's writer takes several turns for them.
 */
export function offsetRecord(key: OffsetKey, entry: OffsetEntry | null): OffsetsRecord {
  let encodedKey: Uint8Array | undefined;
  let encodedValue: Uint8Array | null | undefined = entry === null ? null : undefined;
  return {
    get key() {
      encodedKey ??= encodeOffsetKey(key);
      return encodedKey;
    },
    get value() {
      if (encodedValue === undefined && entry !== null) encodedValue = encodeOffsetValue(entry);
      return encodedValue ?? null;
    },
  };
}

/** @param position - its offset in the log */
export function offsetEntryOf(value: MessageOf<typeof offsetCommitValue>, position: number): OffsetEntry {
  const { offset, leaderEpoch, metadata, commitTimestamp, expireTimestamp, topicId } = value;
  return {
    offset,
    leaderEpoch,
    metadata,
    commitTimestampMs: commitTimestamp,
    expireTimestampMs: expireTimestamp,
    position,
    ...(topicId !== noTopicId && { topicId }),
  };
}
