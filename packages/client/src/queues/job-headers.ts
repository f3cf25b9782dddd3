import { jobHeaders, type RecordHeader } from '@streambus/kafka';
import { backoffMs } from '@streambus/runtime';
import type { ShareRecord } from '../consumer/share/share-record.ts';
import type { AddOptions, JobRetryOptions } from './queue.ts';
import { attemptsLimit, longestBackoffMs } from './queue-options.ts';

/** The headers with which a job overrides the options of its worker. */
const retryHeaders = {
  attempts: 'streambus.job.attempts',
  initialMs: 'streambus.job.backoff.initial.ms',
  maxMs: 'streambus.job.backoff.max.ms',
} as const;

/** The broker sets it on the jobs of a schedule. */
const scheduleHeader = 'streambus.schedule';

export const defaultAttempts = 5;
const defaultBackoff = { initialMs: 1000, maxMs: 3_600_000 };

interface WithHeaders {
  readonly headers: readonly RecordHeader[];
}

type Header = readonly [name: string, value: string];

/** The headers that carry the options of a job. */
export function headersOf({ id, delayMs, runAt, replace, attempts, backoff }: AddOptions): Header[] {
  const headers: Header[] = [];
  const addNumber = (name: string, value: number | undefined): void => {
    if (value !== undefined) headers.push([name, String(Math.ceil(value))]);
  };
  if (id !== undefined) headers.push([jobHeaders.id, id]);
  if (replace) headers.push([jobHeaders.replace, 'true']);
  addNumber(jobHeaders.delayMs, delayMs || undefined);
  addNumber(jobHeaders.deliverAt, typeof runAt === 'object' ? runAt.getTime() : runAt);
  addNumber(retryHeaders.attempts, attempts);
  addNumber(retryHeaders.initialMs, backoff?.initialMs);
  addNumber(retryHeaders.maxMs, backoff?.maxMs);
  return headers;
}

export function maxAttemptsOf(record: ShareRecord, { attempts = defaultAttempts }: JobRetryOptions): number {
  return numberIn(record, retryHeaders.attempts, attemptsLimit) || attempts;
}

/** The backoff after the current attempt of a job has failed. A job's own backoff replaces the worker's as a whole. */
export function backoffOf(record: ShareRecord, options: JobRetryOptions): number {
  const own = {
    initialMs: numberIn(record, retryHeaders.initialMs, longestBackoffMs),
    maxMs: numberIn(record, retryHeaders.maxMs, longestBackoffMs),
  };
  const chosen = (own.initialMs ?? own.maxMs) === undefined ? options.backoff : own;
  const minMs = chosen?.initialMs ?? defaultBackoff.initialMs;
  const maxMs = chosen?.maxMs ?? Math.max(minMs, defaultBackoff.maxMs);
  return Math.ceil(backoffMs(record.deliveryCount, { minMs, maxMs }));
}

/** The name that the application has given to the schedule of a job. */
export function scheduleOf(job: WithHeaders, queue: string): string | undefined {
  const name = lastHeader(job, scheduleHeader);
  return name?.startsWith(`${queue}/`) ? name.slice(queue.length + 1) : name;
}

/** Of a repeated header, the broker uses the last. */
export function lastHeader({ headers }: WithHeaders, name: string): string | undefined {
  const value = headers.findLast(({ key }) => key === name)?.value;
  return value ? Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString() : undefined;
}

/** Any producer can add a job, so a header that is not a number is ignored. */
function numberIn(record: ShareRecord, name: string, max: number): number | undefined {
  const text = lastHeader(record, name);
  return text !== undefined && /^\d+$/.test(text) ? Math.min(Number(text), max) : undefined;
}
