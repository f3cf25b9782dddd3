import { decodeRecords, type RecordInput } from '@streambus/kafka';
import { deduplicateHeader, deduplicateTimeHeader } from '../headers/deduplication.ts';
import { delayHeader, deliverAtHeader } from '../headers/due-time.ts';
import type { WaitingRecord } from '../records/stored-records.ts';

const ownHeaders = [delayHeader, deliverAtHeader, deduplicateHeader, deduplicateTimeHeader];

/**
 * Builds the record to deliver. It carries its due time, but no relative delay or deduplication id, which would apply
 * again if the record were copied to another topic.
 */
export function deliveredRecord({ batch, dueMs }: Pick<WaitingRecord, 'batch' | 'dueMs'>): RecordInput {
  const [record] = decodeRecords(batch);
  const headers = (record?.headers ?? []).filter(({ key }) => !ownHeaders.includes(key));
  return {
    key: record?.key ?? null,
    value: record?.value ?? null,
    headers: [...headers, { key: deliverAtHeader, value: String(dueMs) }],
  };
}
