import { jobHeaders, jobPriorities, type RecordHeader } from '@streambus/kafka';
import { backoffMs, type Random } from '@streambus/runtime';
import type { ShareRecord } from '../consumer/share/share-record.ts';
import { invalid } from '../support/errors/client-error.ts';
import type { AddOptions, JobOptions, JobRetryOptions, JobTimes, QueueOptions, ScheduleOptions } from './queue.ts';
import { attemptsLimit, jobOptionsOf, latestUnixMs, longestBackoffMs } from './queue-options.ts';

/** The headers with which a job overrides the backoff of its worker. */
const backoffHeaders = {
  initialMs: 'streambus.job.backoff.initial.ms',
  maxMs: 'streambus.job.backoff.max.ms',
  jitter: 'streambus.job.backoff.jitter',
} as const;

/** Names the options that a job has from a queue object without `retryScope`: `attempts`, `backoff` or both. */
const inheritedHeader = 'streambus.job.inherited';
const retryOptionNames = ['attempts', 'backoff'] as const;

export type QueueRetryOptions = JobRetryOptions & Pick<QueueOptions, 'retryScope'>;

export const defaultAttempts = 5;
const defaultBackoff = { initialMs: 1000, maxMs: 3_600_000 };

interface WithHeaders {
  readonly headers: readonly RecordHeader[];
}

type Header = readonly [name: string, value: string];

/**
 * The headers that carry the options of a job.
 *
 * @param queue - the options of the queue that adds it
 * @throws ClientError `CLIENT_INVALID` for `keyConcurrency` without a key, and `keepId` or `addId` without an id
 */
export function headersOf(options: AddOptions, queue: QueueRetryOptions & JobOptions = {}): Header[] {
  const defaults = queue.retryScope === 'workers' ? {} : queue;
  const { id, delayMs, runAt, replace, attempts = defaults.attempts, backoff = defaults.backoff } = options;
  const headers: Header[] = [];
  const addNumber = (name: string, value: number | undefined): void => {
    if (value !== undefined) headers.push([name, String(Math.ceil(value))]);
  };
  if (id !== undefined) headers.push([jobHeaders.id, id]);
  else if (options.keepId || options.addId !== undefined)
    throw invalid(`${options.keepId ? 'keepId' : 'addId'} needs the option id`);
  if (options.addId !== undefined) headers.push([jobHeaders.addId, options.addId]);
  if (replace) headers.push([jobHeaders.replace, 'true']);
  addNumber(jobHeaders.delayMs, delayMs || undefined);
  addNumber(jobHeaders.deliverAt, typeof runAt === 'object' ? runAt.getTime() : runAt);
  addNumber(jobHeaders.attempts, attempts);
  addNumber(backoffHeaders.initialMs, backoff?.initialMs);
  addNumber(backoffHeaders.maxMs, backoff?.maxMs);
  if (backoff?.jitter !== undefined) headers.push([backoffHeaders.jitter, backoff.jitter.toFixed(3)]);
  const { keepMs, keepId, key, keyConcurrency, priority } = jobOptionsOf(options, queue);
  addNumber(jobHeaders.keepMs, keepMs);
  if (keepId && id !== undefined) headers.push([jobHeaders.keepId, 'true']);
  if (key !== undefined) headers.push([jobHeaders.key, key]);
  addNumber(jobHeaders.keyConcurrency, keyConcurrency === 1 ? undefined : keyConcurrency);
  if (priority !== undefined) headers.push([jobHeaders.priority, priority]);
  if (queue.retryScope !== undefined || (queue.attempts ?? queue.backoff) === undefined) return headers;
  const inherited = retryOptionNames.filter((name) => options[name] === undefined && queue[name] !== undefined);
  if (inherited.length > 0) headers.push([inheritedHeader, inherited.join()]);
  return headers;
}

/** @param worker - the options of the worker's queue object */
export function maxAttemptsOf(record: WithHeaders, worker: QueueRetryOptions): number {
  const { attempts = defaultAttempts } = worker;
  if (ignores(worker, record, 'attempts')) return attempts;
  return Math.floor(numberIn(record, jobHeaders.attempts, attemptsLimit) ?? 0) || attempts;
}

/** The backoff after the current attempt of a job has failed. A job's own backoff replaces the worker's as a whole. */
export function backoffOf(record: ShareRecord, worker: QueueRetryOptions, random: Random): number {
  const { minMs, maxMs, jitter } = backoffBoundsOf(record, worker);
  const fullMs = backoffMs(record.deliveryCount, { minMs, maxMs });
  return Math.ceil(jitter > 0 ? fullMs * (1 - jitter * (random.uint32() / 2 ** 32)) : fullMs);
}

/** Whether `retryScope: 'workers'` would change how a worker without that option retries a job. */
export function dependsOnRetryScope(record: ShareRecord, worker: QueueRetryOptions): boolean {
  if (worker.retryScope !== undefined || lastHeader(record, inheritedHeader) === undefined) return false;
  const scoped = { ...worker, retryScope: 'workers' } as const;
  const [one, other] = [backoffBoundsOf(record, worker), backoffBoundsOf(record, scoped)];
  // The header of the jitter is rounded.
  const isSameBackoff =
    one.minMs === other.minMs && one.maxMs === other.maxMs && Math.abs(one.jitter - other.jitter) < 0.001;
  return !isSameBackoff || maxAttemptsOf(record, worker) !== maxAttemptsOf(record, scoped);
}

function ignores(worker: QueueRetryOptions, record: WithHeaders, name: keyof JobRetryOptions): boolean {
  return worker.retryScope === 'workers' && lastHeader(record, inheritedHeader)?.split(',').includes(name) === true;
}

function backoffBoundsOf(record: ShareRecord, worker: QueueRetryOptions): Record<'minMs' | 'maxMs' | 'jitter', number> {
  const own = {
    initialMs: numberIn(record, backoffHeaders.initialMs, longestBackoffMs),
    maxMs: numberIn(record, backoffHeaders.maxMs, longestBackoffMs),
    jitter: numberIn(record, backoffHeaders.jitter, 1),
  };
  const hasOwn = (own.initialMs ?? own.maxMs ?? own.jitter) !== undefined && !ignores(worker, record, 'backoff');
  const chosen = hasOwn ? own : worker.backoff;
  const minMs = chosen?.initialMs ?? defaultBackoff.initialMs;
  const maxMs = chosen?.maxMs ?? Math.max(minMs, defaultBackoff.maxMs);
  return { minMs, maxMs, jitter: chosen?.jitter ?? 0 };
}

/** The inverse of {@link headersOf} for a schedule. Options without a header are left out. */
export function scheduleOptionsOf(schedule: WithHeaders): ScheduleOptions {
  const options = {
    id: lastHeader(schedule, jobHeaders.id),
    keepMs: numberIn(schedule, jobHeaders.keepMs, Number.MAX_SAFE_INTEGER),
    keepId: lastHeader(schedule, jobHeaders.keepId) === 'true' || undefined,
    key: lastHeader(schedule, jobHeaders.key),
    keyConcurrency: numberIn(schedule, jobHeaders.keyConcurrency, Number.MAX_SAFE_INTEGER),
    priority: jobPriorities.find((each) => each === lastHeader(schedule, jobHeaders.priority)),
  };
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}

/** Whether the job is kept after it has completed. */
export function isKept(job: WithHeaders): boolean {
  return (numberIn(job, jobHeaders.keepMs, 1) ?? 0) > 0;
}

export function timesOf(job: WithHeaders, addedMs: number): Record<keyof JobTimes, Date> {
  return { addedAt: new Date(addedMs), scheduledAt: new Date(scheduledMsOf(job, addedMs)) };
}

/** As in the broker, a delay takes precedence over a time. */
export function scheduledMsOf(job: WithHeaders, addedMs: number): number {
  const delayMs = numberIn(job, jobHeaders.delayMs, latestUnixMs - addedMs);
  const plannedMs = delayMs === undefined ? numberIn(job, jobHeaders.deliverAt, latestUnixMs) : addedMs + delayMs;
  return plannedMs ?? addedMs;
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
