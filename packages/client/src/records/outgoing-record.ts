import type { RecordHeaderInput, RecordInput } from '@streambus/kafka';
import { ClientError } from '../errors/client-error.ts';

/** A string is sent as UTF-8. */
export type Content = string | Uint8Array;

/** A record to send. */
export interface OutgoingRecord<Key = Content | null, Value = Content | null> {
  /** Records with the same key keep their order. Default: none. */
  readonly key?: Key;
  /** Null deletes the key on a compacted topic. */
  readonly value: Value;
  /** An object keyed by name, or an array of names and values, which may repeat names in any order. */
  readonly headers?:
    | Readonly<Record<string, Content | null | readonly Content[]>>
    | readonly (readonly [name: string, value: Content | null])[];
  /** Default: now. */
  readonly timestamp?: Date | number;
  /** Default: chosen by the key, as in Kafka's Java client. */
  readonly partition?: number;
}

/** A record that is on the disks of the cluster. */
export interface SentRecord {
  readonly topic: string;
  readonly partition: number;
  /**
   * The offset in the partition. -1 if an attempt whose response was lost wrote the record, and the broker does not
   * return the offset.
   */
  readonly offset: number;
  /** Unix time in milliseconds: the record's timestamp, or the broker's for topics with log append time. */
  readonly timestamp: number;
}

/** Converts a record to the form that batches have. */
export function toRecordInput(
  record: OutgoingRecord,
  wallTimeMs: number,
): RecordInput & { readonly timestamp: number } {
  if (typeof record !== 'object' || record === null)
    throw new ClientError('CLIENT_INVALID', `the record is ${String(record)}; it must be an object such as { value }`);
  const { key = null, value, headers, timestamp, partition = 0 } = record;
  if (value === undefined)
    throw new ClientError(
      'CLIENT_INVALID',
      'the record has no value; null stands for none, and deletes the key on a compacted topic',
    );
  if (!Number.isInteger(partition) || partition < 0)
    throw new ClientError('CLIENT_INVALID', `partition is ${String(partition)}; it must be an integer from 0`);
  const sentAtMs = timestamp instanceof Date ? timestamp.getTime() : (timestamp ?? wallTimeMs);
  const input = { key: typeof key === 'string' ? Buffer.from(key) : key, value, timestamp: sentAtMs };
  return headers === undefined ? input : { ...input, headers: toHeaders(headers) };
}

function toHeaders(headers: NonNullable<OutgoingRecord['headers']>): readonly RecordHeaderInput[] {
  if (Array.isArray(headers)) return headers.map(([key, value]) => ({ key, value }));
  return Object.entries(headers).flatMap(([key, value]) =>
    Array.isArray(value)
      ? value.map((one: Content) => ({ key, value: one }))
      : [{ key, value: value as Content | null }],
  );
}
