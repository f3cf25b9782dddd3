import type { RecordHeader } from '@streambus/kafka';
import { readMilliseconds } from './due-time.ts';

/** The header with an id: of the records of a partition with the same one, only the first is kept for a time. */
export const deduplicateHeader = 'streambus.deduplicate';

/** The header with that time, in milliseconds. */
export const deduplicateTimeHeader = 'streambus.deduplicate-ms';

const defaultMs = 60 * 60 * 1000;
const maxIdBytes = 255;

/** Which records count as the same, and for how long. */
export interface Deduplication {
  /** Its bytes as characters. */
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
  const read = time === undefined ? { number: defaultMs } : readMilliseconds(time);
  if ('problem' in read) return read;
  if (read.number > 0 && read.number <= maxMs) return { id: Buffer.from(value).toString('latin1'), forMs: read.number };
  return {
    problem: `header ${deduplicateTimeHeader} is ${read.number}; streambus.delay.max.ms of the topic allows 1 to ${maxMs}`,
  };
}
