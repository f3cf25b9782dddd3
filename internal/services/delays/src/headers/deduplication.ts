import { jobHeaders, type RecordHeader } from '@streambus/kafka';
import { readNumberHeader } from '@streambus/kafka/broker';

/** The header with the deduplication id. Within a time window, a partition keeps only the first record with each id. */
export const deduplicateHeader = 'streambus.deduplicate';

/** The header with the deduplication window, in milliseconds. */
export const deduplicateTimeHeader = 'streambus.deduplicate-ms';

/** All headers that a topic with delays interprets. */
export const deliveryHeaders: readonly string[] = [
  jobHeaders.deliverAt,
  jobHeaders.delayMs,
  deduplicateHeader,
  deduplicateTimeHeader,
];

const defaultMs = 60 * 60 * 1000;
const maxIdBytes = 255;

/** The deduplication id of a record, and its window. */
export interface Deduplication {
  /** The bytes of the id, one character per byte. */
  readonly id: string;
  readonly forMs: number;
}

/**
 * Reads the headers of a record.
 *
 * @param maxMs - `streambus.delay.max.ms` of the topic
 * @returns undefined if it has no id
 */
export function deduplicationOf(
  headers: readonly RecordHeader[],
  maxMs: number,
): Deduplication | { readonly problem: string } | undefined {
  const value = headers.findLast(({ key }) => key === deduplicateHeader)?.value;
  const time = headers.findLast(({ key }) => key === deduplicateTimeHeader);
  if (value === undefined) return undefined;
  const bytes = value?.length ?? 0;
  if (value === null || bytes === 0 || bytes > maxIdBytes)
    return { problem: `header ${deduplicateHeader} has ${bytes} bytes; it must have 1 to ${maxIdBytes}` };
  const read = time === undefined ? { number: defaultMs } : readNumberHeader(time);
  if ('problem' in read) return read;
  if (read.number > 0 && read.number <= maxMs) return { id: Buffer.from(value).toString('latin1'), forMs: read.number };
  return {
    problem: `header ${deduplicateTimeHeader} is ${read.number}; streambus.delay.max.ms of the topic allows 1 to ${maxMs}`,
  };
}
