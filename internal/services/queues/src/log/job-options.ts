import { jobHeaders, type RecordHeader } from '@streambus/kafka';

const maxIdBytes = 255;
const refPrefix = '@'.charCodeAt(0);
/** A delivery count has 16 bits on the wire. */
export const maxAttempts = 32_766;
const attemptsHeader = 'streambus.job.attempts';

/** Clients write numbers as strings. Some compute them with fractions. */
const decimal = /^[+-]?\d{1,20}(\.\d{1,20})?$/;
const maxShownBytes = 40;

/** The options of a job, from the headers of its record. An invalid header counts as absent. */
export interface JobOptions {
  id: Uint8Array | undefined;
  replaces: boolean;
  /** Not before the time at which the job was added. */
  dueMs: number;
  /** 0 for the worker's limit. */
  maxAttempts: number;
  /** Why a producer's record is refused. */
  problem: string | undefined;
}

export function readJobOptions(headers: readonly RecordHeader[], addedMs: number): JobOptions {
  const options: JobOptions = { id: undefined, replaces: false, dueMs: addedMs, maxAttempts: 0, problem: undefined };
  let delayMs: number | undefined;
  for (const header of headers) {
    switch (header.key) {
      case jobHeaders.id:
        options.id = readId(header, options);
        break;
      case jobHeaders.replace:
        options.replaces = readBoolean(header, options);
        break;
      case jobHeaders.delayMs:
        delayMs = readNumber(header, options);
        break;
      case jobHeaders.deliverAt:
        options.dueMs = readTime(header, options) ?? addedMs;
        break;
      case attemptsHeader:
        options.maxAttempts = Math.min(Math.max(0, readNumber(header, options) ?? 0), maxAttempts);
        break;
      case 'streambus.delay':
        options.problem = `header ${header.key} is unknown; use ${jobHeaders.delayMs}`;
        break;
      case 'streambus.deduplicate':
        options.problem = `a queue does not support the header ${header.key}; use ${jobHeaders.id}`;
    }
  }
  // The delay wins, because applications copy the headers of a record that they resend.
  const dueMs = Math.ceil(delayMs === undefined ? options.dueMs : addedMs + delayMs);
  options.dueMs = Math.min(Math.max(addedMs, dueMs), Number.MAX_SAFE_INTEGER);
  return options;
}

function readId({ key, value }: RecordHeader, options: JobOptions): Uint8Array | undefined {
  const bytes = value?.length ?? 0;
  if (value === null || bytes === 0 || bytes > maxIdBytes)
    options.problem = `header ${key} has ${bytes} bytes; it must have 1 to ${maxIdBytes}`;
  else if (value[0] === refPrefix) options.problem = `header ${key} is ${shown(value)}; it must not begin with @`;
  else return value;
  return undefined;
}

function readBoolean({ key, value }: RecordHeader, options: JobOptions): boolean {
  const text = textOf(value);
  if (text !== 'true' && text !== 'false')
    options.problem = `header ${key} is ${shown(value)}; it must be true or false`;
  return text === 'true';
}

function readNumber({ key, value }: RecordHeader, options: JobOptions): number | undefined {
  const text = textOf(value);
  if (decimal.test(text)) return Number(text);
  options.problem = `header ${key} is ${shown(value)}; it must be a decimal number`;
  return undefined;
}

function readTime(header: RecordHeader, options: JobOptions): number | undefined {
  const timeMs = readNumber(header, options);
  // As milliseconds, these are times from 1970 to 1973.
  if (timeMs !== undefined && timeMs >= 1e9 && timeMs < 1e11)
    options.problem = `header ${header.key} is ${timeMs}, which looks like seconds; it must be Unix time in milliseconds`;
  return timeMs;
}

function textOf(value: Uint8Array | null): string {
  if (value === null) return '';
  return Buffer.from(value.buffer, value.byteOffset, Math.min(value.length, maxShownBytes + 2))
    .toString()
    .trim();
}

function shown(value: Uint8Array | null): string {
  const text = textOf(value);
  return JSON.stringify(text.length > maxShownBytes ? `${text.slice(0, maxShownBytes)}…` : text);
}
