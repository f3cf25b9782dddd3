import { jobHeaders, type RecordHeader } from '@streambus/kafka';
import { backoffMs, type Random } from '@streambus/runtime';
import type { ShareRecord } from '../consumer/share/share-record.ts';
import type { AddOptions, JobRetryOptions, JobTimes } from './queue.ts';
import { attemptsLimit, latestUnixMs, longestBackoffMs } from './queue-options.ts';

/** The headers with which a job overrides the backoff of its worker. */
const backoffHeaders = {
  initialMs: 'streambus.job.backoff.initial.ms',
  maxMs: 'streambus.job.backoff.max.ms',
  jitter: 'streambus.job.backoff.jitter',
} as const;

export const defaultAttempts = 5;
const defaultBackoff = { initialMs: 1000, maxMs: 3_600_000 };

interface WithHeaders {
  readonly headers: readonly RecordHeader[];
}

type Header = readonly [name: string, value: string];

/** The headers that carry the options of a job. @param queue - the options of the queue that adds it */
export function headersOf(options: AddOptions, queue: JobRetryOptions = {}): Header[] {
  const { id, delayMs, runAt, replace, attempts = queue.attempts, backoff = queue.backoff } = options;
  const headers: Header[] = [];
  const addNumber = (name: string, value: number | undefined): void => {
    if (value !== undefined) headers.push([name, String(Math.ceil(value))]);
  };
  if (id !== undefined) headers.push([jobHeaders.id, id]);
  if (replace) headers.push([jobHeaders.replace, 'true']);
  addNumber(jobHeaders.delayMs, delayMs || undefined);
  addNumber(jobHeaders.deliverAt, typeof runAt === 'object' ? runAt.getTime() : runAt);
  addNumber(jobHeaders.attempts, attempts);
  addNumber(backoffHeaders.initialMs, backoff?.initialMs);
  addNumber(backoffHeaders.maxMs, backoff?.maxMs);
  if (backoff?.jitter !== undefined) headers.push([backoffHeaders.jitter, backoff.jitter.toFixed(3)]);
  return headers;
}

export function maxAttemptsOf(record: ShareRecord, { attempts = defaultAttempts }: JobRetryOptions): number {
  return Math.floor(numberIn(record, jobHeaders.attempts, attemptsLimit) ?? 0) || attempts;
}

/** The backoff after the current attempt of a job has failed. A job's own backoff replaces the worker's as a whole. */
export function backoffOf(record: ShareRecord, options: JobRetryOptions, random: Random): number {
  const own = {
    initialMs: numberIn(record, backoffHeaders.initialMs, longestBackoffMs),
    maxMs: numberIn(record, backoffHeaders.maxMs, longestBackoffMs),
    jitter: numberIn(record, backoffHeaders.jitter, 1),
  };
  const chosen = (own.initialMs ?? own.maxMs ?? own.jitter) === undefined ? options.backoff : own;
  const minMs = chosen?.initialMs ?? defaultBackoff.initialMs;
  const maxMs = chosen?.maxMs ?? Math.max(minMs, defaultBackoff.maxMs);
  const fullMs = backoffMs(record.deliveryCount, { minMs, maxMs });
  return Math.ceil(chosen?.jitter ? fullMs * (1 - chosen.jitter * (random.uint32() / 2 ** 32)) : fullMs);
}

/** As in the broker, a delay takes precedence over a time. */
export function timesOf(job: WithHeaders, addedMs: number): JobTimes {
  const delayMs = numberIn(job, jobHeaders.delayMs, latestUnixMs - addedMs);
  const plannedMs = delayMs === undefined ? numberIn(job, jobHeaders.deliverAt, latestUnixMs) : addedMs + delayMs;
  return { addedAt: new Date(addedMs), scheduledAt: new Date(plannedMs ?? addedMs) };
}

/** The name that the application has given to the schedule of a job. */
export function scheduleOf(job: WithHeaders, queue: string): string | undefined {
  const name = lastHeader(job, jobHeaders.schedule);
  return name?.startsWith(`${queue}/`) ? name.slice(queue.length + 1) : name;
}

/** Of a repeated header, the broker uses the last. */
export function lastHeader({ headers }: WithHeaders, name: string): string | undefined {
  const value = headers.findLast(({ key }) => key === name)?.value;
  return value ? (Buffer.isBuffer(value) ? value : Buffer.from(value)).toString() : undefined;
}

/** Any producer can add a job, so a header that is not a number is ignored. */
function numberIn(record: WithHeaders, name: string, max: number): number | undefined {
  const text = lastHeader(record, name);
  return text !== undefined && /^\d+(\.\d+)?$/.test(text) ? Math.min(Number(text), max) : undefined;
}
