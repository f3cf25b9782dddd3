import type { RecordHeader } from '@streambus/kafka';

/** The header with the time at which a record is due, as Unix time in milliseconds. */
export const deliverAtHeader = 'streambus.deliver-at';

/** The header with the delay of a record, in milliseconds. */
export const delayHeader = 'streambus.delay-ms';

/** The common prefix of the delay and deduplication headers. A batch without these bytes has no such record. */
export const headerPrefix = 'streambus.de';

/** The due time of a record; undefined if it has no such header. */
export type DueTime = { readonly dueMs: number } | { readonly problem: string } | undefined;

/** Clients write numbers as strings. Some compute them with fractions. */
const decimal = /^[+-]?\d{1,20}(\.\d{1,20})?$/;
const decoder = new TextDecoder();
const maxShownBytes = 40;

/**
 * Reads the time from the headers of a record. {@link delayHeader} takes precedence if both are present, because
 * applications copy the headers of a record that they resend.
 *
 * @param maxDelayMs - `streambus.delay.max.ms` of the topic
 */
export function dueTimeOf(headers: readonly RecordHeader[], nowMs: number, maxDelayMs: number): DueTime {
  const header =
    headers.findLast(({ key }) => key === delayHeader) ?? headers.findLast(({ key }) => key === deliverAtHeader);
  if (header === undefined) return undefined;
  const { key } = header;
  const read = readMilliseconds(header);
  if ('problem' in read) return read;
  const { number, text } = read;
  const dueMs = Math.ceil(key === delayHeader ? nowMs + number : number);
  if (dueMs - nowMs <= maxDelayMs) return { dueMs };
  const latest = key === delayHeader ? maxDelayMs : nowMs + maxDelayMs;
  return { problem: `header ${key} is ${text}; streambus.delay.max.ms of the topic allows at most ${latest}` };
}

const knownHeaders = [deliverAtHeader, delayHeader, 'streambus.deduplicate', 'streambus.deduplicate-ms'];

/** Describes a header that has no effect, although its sender surely expects one. */
export function findMistake(headers: readonly RecordHeader[]): string | undefined {
  for (const header of headers) {
    const { key } = header;
    if (key.startsWith(headerPrefix) && !knownHeaders.includes(key))
      return `header ${shown(key)} is unknown; it must be one of ${knownHeaders.join(', ')}`;
    const read = key === deliverAtHeader ? readMilliseconds(header) : undefined;
    // As milliseconds, these are times from 1970 to 1973.
    if (read !== undefined && 'number' in read && read.number >= 1e9 && read.number < 1e11)
      return `header ${key} is ${read.text}, which looks like seconds; it must be Unix time in milliseconds`;
  }
  return undefined;
}

/** Reads a header with a number. */
export function readMilliseconds({
  key,
  value,
}: RecordHeader): { readonly number: number; readonly text: string } | { readonly problem: string } {
  const text = value === null ? '' : decoder.decode(value.subarray(0, maxShownBytes + 1)).trim();
  if (decimal.test(text)) return { number: Number(text), text };
  return { problem: `header ${key} is ${shown(text)}; it must be a decimal number of milliseconds` };
}

function shown(text: string): string {
  const short = text.length > maxShownBytes ? `${text.slice(0, maxShownBytes)}…` : text;
  return JSON.stringify(short);
}
