import {
  allJobStates,
  errorCodes,
  jobHeaders,
  jobHolds,
  jobLeaseHeader,
  jobRef,
  parseJobRef,
  type RecordHeader,
  type StoredJobState,
  storedJobStates,
} from '@streambus/kafka';
import { showValue, warnOnce } from '@streambus/runtime';
import { ClientError, invalid } from '../../support/errors/client-error.ts';
import type { TopicMetadata } from './metadata.ts';
import {
  callQueue,
  findQueue,
  type QueueAction,
  type QueueFields,
  type QueueMetadata,
  type QueuePartition,
  type QueueResponse,
  requireJobControl,
  requireJobFeatures,
} from './queues.ts';
import type { AdminTransport } from './transport.ts';

/** Why an attempt failed. */
export interface JobFailure {
  readonly name: string;
  readonly message: string;
  /** Empty if the worker sent none. */
  readonly stack: string;
}

/** A job that is unfinished, has failed, or is kept after it has completed. */
export interface StoredJob {
  /** The id that the job was added with, or else its position, such as `@0-42`. */
  readonly id: string;
  /** Names this job alone, wherever an id is accepted. Several failed jobs can have the same id, and so can those of a recreated queue. */
  readonly ref: string;
  readonly state: StoredJobState;
  readonly partition: number;
  /** The key of the record. That of the job is the header `jobHeaders.key`. */
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  /** The number of failed attempts. */
  readonly attempts: number;
  readonly addedMs: number;
  /** When a worker got an active job, or the last attempt of a finished one, as Unix time in milliseconds. Undefined if the broker does not report it. */
  readonly startedMs?: number | undefined;
  /** The client id of the worker that has the job, or has completed it. */
  readonly worker?: string | undefined;
  /** `HOST:PID` of that worker, if it reports them. */
  readonly workerProcess?: string | undefined;
  /** When the job is or was due; undefined if it has failed or completed. */
  readonly dueMs: number | undefined;
  readonly failedMs: number | undefined;
  /** The error of the last failed attempt. For a completed job, why its result was not kept. */
  readonly error: JobFailure | undefined;
  /** This field and those below are undefined below metadata level 16. */
  readonly completedMs?: number | undefined;
  /** The result of a completed job, or the progress of another one, as JSON. */
  readonly output?: Uint8Array | undefined;
  /** The number of leases that have ended without a result. */
  readonly crashes?: number | undefined;
  /** The job has failed, and a later job with its id has completed or failed. */
  readonly isSuperseded?: boolean | undefined;
  /** The job is waiting behind a hold of its key or its partition. */
  readonly isHeld?: boolean | undefined;
  /** What this delayed job holds. */
  readonly hold?: 'key' | 'queue' | undefined;
  /** When the job was cancelled with `abort`. Its state is `failed`, except in a list of active jobs. */
  readonly cancelledMs?: number | undefined;
  /** Undefined if the job leaves the limit to its worker. */
  readonly maxAttempts?: number | undefined;
  readonly addId?: string | undefined;
  /** The job has ended, and `keepId` still keeps its id taken. */
  readonly isIdKept?: true | undefined;
}

export interface ListJobsOptions {
  readonly state: StoredJobState;
  /** From 1 to 1,000. Default 100. A page of large jobs has fewer. */
  readonly limit?: number | undefined;
  /** From the previous page. */
  readonly cursor?: string | undefined;
}

export interface JobPage {
  readonly jobs: readonly StoredJob[];
  /** Undefined on the last page. */
  readonly cursor: string | undefined;
}

/** Options of `retryJob` and `deleteFailedJob`. */
export interface ChangeFailedJobOptions {
  /** Called before the change if the id names only a superseded failure. It may throw to refuse that. Default: a warning. */
  readonly onProblem?: ((problem: ClientError) => void) | undefined;
}

/** Options of `retryFailed`. */
export interface RetryFailedOptions {
  /**
   * Also retries a failed job although a later job with its id has completed, whose kept result is then removed. An id
   * has only one unfinished job, so a call retries only the last of its failures. Default false.
   */
  readonly includeSuperseded?: boolean | undefined;
}

/** The fields of a request that name one job. */
interface JobName {
  readonly id: string;
  /** Whether a position names only a job that has no other id. A ref always names its job. */
  readonly isExact?: boolean;
  /** Names only the job of this add. */
  readonly addId?: string | undefined;
}

/** A job of the outbox without an id of its own is named after its add, also by a relay that sends no add id. */
function addFilterOf({ id, addId }: JobName): QueueFields | undefined {
  return addId === undefined || addId === id ? undefined : { addId };
}

const maxPageJobs = 1000;

export function requirePageLimit(limit: number): void {
  if (!Number.isInteger(limit) || limit < 1 || limit > maxPageJobs)
    throw invalid(`the limit is ${limit}; it must be an integer from 1 to ${maxPageJobs}`);
}

/** Lists the jobs in one state, partition by partition, in the order of the log. */
export async function listJobs(
  transport: AdminTransport,
  name: string,
  { state, limit = 100, cursor = jobRef(0, 0) }: ListJobsOptions,
): Promise<JobPage> {
  const from = parseJobRef(cursor);
  if (from === undefined) throw invalid(`the cursor is ${JSON.stringify(cursor)}; it must come from the previous page`);
  requirePageLimit(limit);
  const code = codeOf(state);
  const jobs: StoredJob[] = [];
  const queue = await findQueue(transport, name);
  if (state === 'completed') requireJobFeatures(queue, 'completed jobs');
  for (const led of queue.partitions.slice(from.partition)) {
    const { partition } = led;
    if (jobs.length === limit) return { jobs, cursor: jobRef(partition, 0) };
    const fromOffset = partition === from.partition ? from.offset : 0;
    const page = await callQueue(transport, led, 'list', { state: code, fromOffset, limit: limit - jobs.length });
    const listed = page.jobs.map((job) => toJob(queue, partition, job));
    // A cancelled job is counted as active until its handler ends.
    jobs.push(...(state === 'active' ? listed.map((job) => ({ ...job, state, failedMs: undefined })) : listed));
    if (page.nextOffset >= 0) return { jobs, cursor: jobRef(partition, page.nextOffset) };
  }
  return { jobs, cursor: undefined };
}

/** Returns the latest job with an id. */
export function getJob(transport: AdminTransport, name: string, id: string): Promise<StoredJob | undefined> {
  return getNamedJob(transport, name, { id });
}

export async function getNamedJob(
  transport: AdminTransport,
  name: string,
  job: JobName,
): Promise<StoredJob | undefined> {
  const { queue, partitions, fields } = await locate(transport, name, job);
  const { addId } = job;
  const request = { ...fields, ...(queue.hasJobControl && addFilterOf(job)) };
  const found = await Promise.all(
    partitions.map(async (led) => {
      const { jobs } = await callQueue(transport, led, 'get', request);
      return jobs.map((each) => toJob(queue, led.partition, each));
    }),
  );
  const jobs = found.flat().filter((each) => addId === undefined || (each.addId ?? each.id) === addId);
  const isUnfinished = ({ state }: StoredJob): boolean => state !== 'failed' && state !== 'completed';
  return jobs.find(isUnfinished) ?? jobs.sort((one, other) => other.addedMs - one.addedMs)[0];
}

/** Returns the job that a worker has received at an offset. It needs metadata level 16. */
export async function getJobAt(
  transport: AdminTransport,
  name: string,
  { partition, offset }: { readonly partition: number; readonly offset: number },
): Promise<StoredJob | undefined> {
  const queue = await findQueue(transport, name);
  const led = queue.partitions[partition];
  if (led === undefined) return undefined;
  // The leader has handed out the job with progress, whatever the broker that sent the metadata knows.
  const [job] = (await callQueue(transport, { ...led, hasJobFeatures: true }, 'get', { fromOffset: offset })).jobs;
  return job && toJob(queue, partition, job);
}

/** Removes a waiting or delayed job. `cancelled` means that no worker will start it; `active` that a worker holds it. */
export function cancelJob(
  transport: AdminTransport,
  name: string,
  id: string,
  options?: { readonly abort?: boolean | undefined },
): Promise<'cancelled' | 'active' | 'not-found'> {
  return (options?.abort ? abortNamedJob : cancelNamedJob)(transport, name, { id });
}

/** Cancels a job even if it is active. @throws ClientError `CLIENT_UNSUPPORTED` below metadata level 19 */
export async function abortNamedJob(
  transport: AdminTransport,
  name: string,
  job: JobName,
): ReturnType<typeof cancelJob> {
  const { changed, skipped } = await changeOne(transport, name, 'abort', job);
  return changed || skipped ? 'cancelled' : 'not-found';
}

export async function cancelNamedJob(
  transport: AdminTransport,
  name: string,
  job: JobName,
): ReturnType<typeof cancelJob> {
  const { changed, skipped } = await changeOne(transport, name, 'cancel', job);
  return skipped ? 'active' : changed ? 'cancelled' : 'not-found';
}

/** Makes a failed job wait again, with all its attempts. `id-taken`: another job has or keeps its id by now. */
export async function retryJob(
  transport: AdminTransport,
  name: string,
  id: string,
  options?: ChangeFailedJobOptions,
): Promise<'retried' | 'id-taken' | 'not-found'> {
  const { changed, skipped } = await changeFailed(transport, name, 'retry', id, options);
  return changed ? 'retried' : skipped ? 'id-taken' : 'not-found';
}

/** Deletes the completed job with an id, or else the one that failed last. */
export async function deleteFailedJob(
  transport: AdminTransport,
  name: string,
  id: string,
  options?: ChangeFailedJobOptions,
): Promise<'deleted' | 'not-found'> {
  return (await changeFailed(transport, name, 'delete', id, options)).changed ? 'deleted' : 'not-found';
}

/** Makes a delayed job due now. */
export function promoteJob(transport: AdminTransport, name: string, id: string): Promise<'promoted' | 'not-found'> {
  return promoteNamedJob(transport, name, { id });
}

export async function promoteNamedJob(
  transport: AdminTransport,
  name: string,
  job: JobName,
): ReturnType<typeof promoteJob> {
  return (await changeOne(transport, name, 'promote', job)).changed ? 'promoted' : 'not-found';
}

/** Retries the failed jobs whose id is free, except superseded ones; of several with one id, the last. @returns their number */
export async function retryFailedJobs(
  transport: AdminTransport,
  name: string,
  options?: RetryFailedOptions,
): Promise<number> {
  return (await retryAndCountSkipped(transport, name, options)).changed;
}

/** Like {@link retryFailedJobs}, and also counts the failed jobs that it leaves. */
export async function retryAndCountSkipped(
  transport: AdminTransport,
  name: string,
  { includeSuperseded }: RetryFailedOptions = {},
): Promise<ChangeCounts> {
  // Brokers retry a superseded job only by its ref. These come last, so that one that fails at once is not retried twice.
  const refs = includeSuperseded ? await findSuperseded(transport, name) : [];
  const { changed, skipped } = await changeAndCount(transport, name, 'retry', 'failed');
  let included = 0;
  for (const id of refs) {
    const { partitions, fields } = await locate(transport, name, { id });
    for (const led of partitions) included += (await callQueue(transport, led, 'retry', fields)).changed;
  }
  return { changed: changed + included, skipped: Math.max(0, skipped - included) };
}

/** Returns the ref of the last failure of each id whose failures are all superseded. */
async function findSuperseded(transport: AdminTransport, name: string): Promise<string[]> {
  const last = new Map<string, { readonly ref: string; readonly failedMs: number }>();
  const current = new Set<string>();
  let cursor: string | undefined;
  do {
    const page = await listJobs(transport, name, { state: 'failed', limit: maxPageJobs, cursor });
    for (const { partition, id, ref, failedMs = 0, isSuperseded } of page.jobs) {
      const key = `${partition} ${id}`;
      if (!isSuperseded) current.add(key);
      else if (failedMs >= (last.get(key)?.failedMs ?? 0)) last.set(key, { ref, failedMs });
    }
    cursor = page.cursor;
  } while (cursor !== undefined);
  return [...last].flatMap(([key, { ref }]) => (current.has(key) ? [] : ref));
}

/** @returns the number of deleted jobs */
export function deleteFailedJobs(transport: AdminTransport, name: string): Promise<number> {
  return changeAll(transport, name, 'delete', 'failed');
}

/** @returns the number of deleted jobs @throws ClientError `CLIENT_UNSUPPORTED` below metadata level 16 */
export function deleteCompletedJobs(transport: AdminTransport, name: string): Promise<number> {
  return changeAll(transport, name, 'delete', 'completed');
}

/** Makes all delayed jobs due now. @returns their number */
export function promoteDelayedJobs(transport: AdminTransport, name: string): Promise<number> {
  return changeAll(transport, name, 'promote', 'delayed');
}

/** Cancels all jobs in a state. @returns their number */
export function cancelJobs(transport: AdminTransport, name: string, state: 'waiting' | 'delayed'): Promise<number> {
  return changeAll(transport, name, 'cancel', state);
}

interface Change {
  readonly changed: boolean;
  readonly skipped: boolean;
  /** The ref of the superseded failure that an exact name has left alone. */
  readonly superseded: string | undefined;
}

/** An id still reaches a superseded failure, which `getJob` does not show, but only after a report. */
async function changeFailed(
  transport: AdminTransport,
  name: string,
  action: 'retry' | 'delete',
  id: string,
  options: ChangeFailedJobOptions | undefined,
): Promise<Change> {
  const change = await changeOne(transport, name, action, { id, isExact: !String(id).startsWith('@') });
  if (change.changed || change.superseded === undefined) return change;
  const message = `a later job has superseded the failed job ${JSON.stringify(id)} of ${name}, so its data may be outdated; its ref ${change.superseded} names it without this check`;
  if (options?.onProblem) options.onProblem(invalid(message));
  else
    warnOnce(
      `an id has named a superseded failure of the queue ${name}; name such a job by its ref`,
      'SB_SUPERSEDED_JOB',
    );
  return await changeOne(transport, name, action, { id });
}

/** @param filter - further conditions, which need metadata level 19 */
export async function changeOne(
  transport: AdminTransport,
  name: string,
  action: QueueAction,
  job: JobName,
  filter: QueueFields | undefined = addFilterOf(job),
): Promise<Change> {
  const { queue, partitions, fields } = await locate(transport, name, job);
  if (action === 'abort' || filter !== undefined)
    requireJobControl(queue, filter ? 'selecting jobs' : 'cancel with abort');
  // A broker finishes the request even after a timeout. Another attempt would not find the job, or would change the next
  // failed job with the same id.
  const results = await Promise.allSettled(
    partitions.map((led) => callQueue(transport, led, action, { ...fields, ...filter }, { isRepeatable: false })),
  );
  const responses = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  const errors: unknown[] = results.flatMap((result) => (result.status === 'rejected' ? result.reason : []));
  const changed = responses.some((response) => response.changed > 0);
  if (errors.length === 0) {
    const [superseded] = partitions.flatMap(({ partition }, index) => {
      const origin = responses[index]?.supersededOrigin ?? -1;
      return origin < 0 ? [] : refOf(queue, partition, origin);
    });
    return { changed, skipped: responses.some(({ skipped }) => skipped > 0), superseded };
  }
  // The error of one partition must not hide that another one has changed the job, or may have.
  const cause = errors.find((error) => !(error instanceof ClientError) || error.outcome === 'unknown') ?? errors[0];
  if (!changed || !(cause instanceof ClientError)) throw cause;
  const { code, message, retriable, kafkaError, kafkaMessage } = cause;
  const kafkaCode = kafkaError && errorCodes[kafkaError];
  throw new ClientError(code, message, { cause, outcome: 'unknown', retriable, kafkaCode, kafkaMessage });
}

export interface ChangeCounts {
  changed: number;
  skipped: number;
}

async function changeAll(...call: Parameters<typeof changeAndCount>): Promise<number> {
  return (await changeAndCount(...call)).changed;
}

async function changeAndCount(
  transport: AdminTransport,
  name: string,
  action: QueueAction,
  state: StoredJobState,
): Promise<ChangeCounts> {
  const code = codeOf(state);
  const queue = await findQueue(transport, name);
  if (state === 'completed') requireJobFeatures(queue, 'completed jobs');
  return await changeSelected(transport, queue, action, { state: code });
}

export async function changeSelected(
  transport: AdminTransport,
  queue: QueueMetadata,
  action: QueueAction,
  filter: QueueFields,
): Promise<ChangeCounts> {
  const total = { changed: 0, skipped: 0 };
  for (const led of queue.partitions) {
    for (let fromOffset = 0; fromOffset >= 0;) {
      const { changed, skipped, nextOffset } = await callQueue(transport, led, action, { ...filter, fromOffset });
      total.changed += changed;
      total.skipped += skipped;
      fromOffset = nextOffset;
    }
  }
  return total;
}

interface JobLocation {
  readonly queue: TopicMetadata;
  /** The partitions that may have the job. */
  readonly partitions: readonly QueuePartition[];
  readonly fields: Omit<JobName, 'addId'>;
}

/** An id may be in any partition, because producers choose it. */
async function locate(transport: AdminTransport, name: string, { id, isExact = false }: JobName): Promise<JobLocation> {
  if (typeof id !== 'string') throw invalid(`the id of the job is ${showValue(id)}; it must be a string`);
  const queue = await findQueue(transport, name);
  const [, idOrPosition = id, mark = markOf(queue)] = /^(@\d+-\d+)-([^-]{8})$/.exec(id) ?? [];
  const position = parseJobRef(idOrPosition);
  // In UTF-8, a lone surrogate would become U+FFFD, and could name another job.
  const mayHaveJob = ({ partition }: QueuePartition): boolean =>
    id.isWellFormed() && mark === markOf(queue) && partition === (position?.partition ?? partition);
  const fields = { id: idOrPosition, isExact: isExact && idOrPosition === id };
  return { queue, partitions: queue.partitions.filter(mayHaveJob), fields };
}

function refOf(queue: TopicMetadata, partition: number, origin: number): string {
  return `${jobRef(partition, origin)}-${markOf(queue)}`;
}

/** Ends a ref. Positions start over in a queue that is deleted and created again, but it has another topic id. */
function markOf({ id = '' }: TopicMetadata): string {
  return id.slice(-8);
}

export function toJob(queue: TopicMetadata, partition: number, job: QueueResponse['jobs'][number]): StoredJob {
  const { key, value, headers, attempts, addedMs, timeMs, failure } = job;
  const position = jobRef(partition, job.origin);
  const headerOf = (name: string): string | undefined => {
    const found = headers.findLast((header) => header.key === name)?.value;
    return found ? textOf(found) : undefined;
  };
  const exactState = allJobStates[job.state] ?? 'waiting';
  // Programs that switch over the states of a job know no further one.
  const state = exactState === 'cancelled' ? 'failed' : exactState;
  const last = headers.at(-1);
  const lease = state === 'active' && last?.key === jobLeaseHeader ? Buffer.from(last.value ?? []).toString() : '';
  const [, startedMs, holder = ''] = /^(\d+) (.*)$/s.exec(lease) ?? [];
  const [, worker, workerProcess] = /^(.*?)(?: \(([^()]*:\d+)\))?$/s.exec(job.worker || holder) ?? [];
  return {
    id: headerOf(jobHeaders.id) ?? position,
    ref: refOf(queue, partition, job.origin),
    state,
    partition,
    key,
    value,
    headers: lease === '' ? headers : headers.slice(0, -1),
    attempts,
    addedMs,
    startedMs: startedMs === undefined ? job.startedMs || undefined : Number(startedMs),
    worker: worker || undefined,
    workerProcess,
    dueMs: state === 'failed' || state === 'completed' ? undefined : timeMs,
    failedMs: state === 'failed' ? timeMs : undefined,
    error: failure.length === 0 ? undefined : (JSON.parse(new TextDecoder().decode(failure)) as JobFailure),
    ...(queue.hasJobFeatures && { crashes: job.crashes, isSuperseded: job.isSuperseded, isHeld: job.isHeld }),
    completedMs: state === 'completed' ? timeMs : undefined,
    output: job.output ?? undefined,
    hold: (['key', 'queue'] as const).find((each) => jobHolds[each] === job.holds),
    cancelledMs: exactState === 'cancelled' ? timeMs : undefined,
    maxAttempts: Number(headerOf(jobHeaders.attempts)) || undefined,
    addId: headerOf(jobHeaders.addId),
    isIdKept: job.isIdKept || undefined,
  };
}

/** A byte order mark is a part of an id or a key. */
export function textOf(bytes: Uint8Array): string {
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
}

function codeOf(state: StoredJobState): number {
  const code = storedJobStates.indexOf(state);
  if (code < 0) throw invalid(`the state is ${JSON.stringify(state)}; it must be one of ${storedJobStates.join(', ')}`);
  return code;
}
