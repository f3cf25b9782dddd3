import { asBuffer } from '../bytes/buffer.ts';
import { readText } from '../codec/fast-read.ts';
import { delayHeaderPrefix } from '../records/record-cursor.ts';
import type { RecordHeader } from '../records/records.ts';
import { jobHeaders } from './jobs.ts';

/** Clients write numbers as strings. Some compute them with fractions. */
const decimal = /^[+-]?\d{1,20}(\.\d{1,20})?$/;
const maxShownLength = 40;

/** Reads a header with a decimal number. @param what - the expected value, for the message */
export function readNumberHeader(
  { key, value }: RecordHeader,
  what = 'a decimal number of milliseconds',
): { readonly number: number } | { readonly problem: string } {
  const text = value === null ? '' : readText(asBuffer(value), 0, Math.min(value.length, maxShownLength + 1)).trim();
  return decimal.test(text)
    ? { number: Number(text) }
    : { problem: `header ${key} is ${shown(text)}; it must be ${what}` };
}

/**
 * Reads the due time of a delayed record or a job; undefined if it has none. A delay takes precedence over a time,
 * because applications copy the headers of a record that they resend.
 *
 * @param maxDelayMs - `streambus.delay.max.ms` of the topic
 */
export function readDueTime(
  headers: readonly RecordHeader[],
  nowMs: number,
  maxDelayMs: number,
): { readonly dueMs: number } | { readonly problem: string } | undefined {
  const delay = headers.findLast(({ key }) => key === jobHeaders.delayMs);
  const header = delay ?? headers.findLast(({ key }) => key === jobHeaders.deliverAt);
  if (header === undefined) return undefined;
  const read = readNumberHeader(header);
  if ('problem' in read) return read;
  const dueMs = Math.ceil(delay === undefined ? read.number : nowMs + read.number);
  if (dueMs - nowMs <= maxDelayMs) return { dueMs };
  const latest = delay === undefined ? nowMs + maxDelayMs : maxDelayMs;
  return {
    problem: `header ${header.key} is ${read.number}; streambus.delay.max.ms of the topic allows at most ${latest}`,
  };
}

/**
 * Describes a header that has no effect, although its sender surely expects one.
 *
 * @param known - the headers with {@link delayHeaderPrefix} that the topic supports
 */
export function findDelayMistake(headers: readonly RecordHeader[], known: readonly string[]): string | undefined {
  for (const header of headers) {
    const { key } = header;
    if (key.startsWith(delayHeaderPrefix) && !known.includes(key))
      return `header ${shown(key)} is unknown; it must be one of ${known.join(', ')}`;
    const read = key === jobHeaders.deliverAt ? readNumberHeader(header) : undefined;
    // As milliseconds, these are times from 1970 to 1973.
    if (read !== undefined && 'number' in read && read.number >= 1e9 && read.number < 1e11)
      return `header ${key} is ${read.number}, which looks like seconds; it must be Unix time in milliseconds`;
  }
  return undefined;
}

function shown(text: string): string {
  return JSON.stringify(text.length > maxShownLength ? `${text.slice(0, maxShownLength)}…` : text);
}
