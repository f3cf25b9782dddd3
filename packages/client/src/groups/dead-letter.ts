import { toError } from '@streambus/runtime';
import type { DecodedRecord } from '../reading/received-record.ts';
import type { Content, OutgoingRecord } from '../records/outgoing-record.ts';

/** Copies a record and adds the dead-letter headers that Kafka's share groups use (KIP-1191). */
export function toDeadLetter(record: DecodedRecord, group: string, attempts: number, cause: unknown): OutgoingRecord {
  const headers: Record<string, Content | null | readonly Content[]> = {
    ...record.headers,
    '__dlq.errors.topic': record.topic,
    '__dlq.errors.partition': String(record.partition),
    '__dlq.errors.offset': String(record.offset),
    '__dlq.errors.group': group,
    '__dlq.errors.delivery.count': String(attempts),
    '__dlq.errors.message': toError(cause).message,
  };
  return { ...record.encoded, headers };
}
