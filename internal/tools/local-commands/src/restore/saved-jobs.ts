import { CliError } from '@streambus/cli';
import { callQueue, describeQueue, findQueue, withRetries } from '@streambus/client/admin';
import {
  type JobState,
  jobHeaders,
  jobLeaseHeader,
  type KafkaRecord,
  type StoredJobState,
  storedJobStates,
} from '@streambus/kafka';
import { readDueTime } from '@streambus/kafka/broker';
import { memoryLimitBytes } from '@streambus/runtime/node';
import type { ClusterAccess } from './cluster-access.ts';

type ListedJob = Awaited<ReturnType<typeof callQueue>>['jobs'][number];

/** The jobs of a saved queue. */
export interface SavedJobs {
  /** By partition, the records that add the unfinished jobs again, in the order in which those should run. */
  readonly partitions: readonly (readonly KafkaRecord[])[];
  readonly failed: number;
  /** The completed jobs that were kept. */
  readonly completed: number;
  /** The failed and completed jobs whose ids were still taken. */
  readonly keptIds: number;
  readonly isPaused: boolean;
}

/** Jobs are sorted in memory, so a queue beyond one of these limits is refused. */
const maxJobs = 1_000_000;
const maxBytes = 2 ** 30;
/** Approximate memory use of the command with its broker, and of a job besides its data. */
const baseBytes = 2 ** 27;
const jobOverheadBytes = 1000;
const pageJobs = 1000;

/** Leases and delays end while the jobs are listed. A job then moves only to a later one of these states, or fails. */
const unfinishedStates: readonly JobState[] = ['active', 'delayed', 'waiting'];

/** A relative delay would begin again, and a replacement would remove a newer job. */
const droppedHeaders: readonly string[] = [
  jobHeaders.delayMs,
  jobHeaders.deliverAt,
  jobHeaders.replace,
  jobHeaders.scoped,
  jobHeaders.parent,
  jobLeaseHeader,
];

/** @throws CliError if the queue is too large, ClientError */
export async function readSavedJobs(name: string, { link }: ClusterAccess, signal: AbortSignal): Promise<SavedJobs> {
  const what = `read the saved queue ${name}`;
  const describe = () => withRetries(link, what, (transport) => describeQueue(transport, name));
  const { counts, bytes } = await describe();
  requireCapacity(name, counts.active + counts.delayed + counts.waiting, bytes, memoryLimitBytes());
  const partitions: KafkaRecord[][] = [];
  let keptIds = 0;
  for (const partition of (await withRetries(link, what, (transport) => findQueue(transport, name))).partitions) {
    const forEachJob = async (state: StoredJobState, visit: (job: ListedJob) => void): Promise<void> => {
      for (let fromOffset = 0; fromOffset >= 0;) {
        signal.throwIfAborted();
        const page = { state: storedJobStates.indexOf(state), fromOffset, limit: pageJobs };
        const { jobs, nextOffset } = await withRetries(link, what, (transport) =>
          callQueue(transport, partition, 'list', page),
        );
        for (const job of jobs) visit(job);
        fromOffset = nextOffset;
      }
    };
    // A replacement is listed after the active job that it replaces, and takes its place.
    const byName = new Map<string | number, KafkaRecord>();
    for (const state of unfinishedStates)
      await forEachJob(state, (job) => byName.set(headerOf(job, jobHeaders.id) || job.origin, toRecord(job, state)));
    partitions.push(sortJobs([...byName.values()]));
    if (!partition.hasJobControl) continue;
    for (const state of ['failed', 'completed'] as const)
      await forEachJob(state, (job) => {
        if (job.isIdKept) keptIds++;
      });
  }
  const after = await describe();
  return { partitions, failed: after.counts.failed, completed: after.keptJobs ?? 0, keptIds, isPaused: after.isPaused };
}

/** @throws CliError if the jobs do not fit in memory */
export function requireCapacity(name: string, jobs: number, bytes: number, memoryBytes: number): void {
  if (jobs > maxJobs || bytes > maxBytes) {
    const message = `${name} has more than ${maxJobs} unfinished jobs or ${maxBytes} bytes, which is too much for --jobs; restore with --data-dir, start that broker, and mirror the queue from it`;
    throw new CliError('CLI_FAILED', message);
  }
  const neededBytes = baseBytes + bytes + jobs * jobOverheadBytes;
  if (neededBytes <= memoryBytes) return;
  const message = `the ${jobs} jobs of ${name} need more than ${Math.floor(neededBytes / 2 ** 20)} MiB of memory, and this process may use ${Math.floor(memoryBytes / 2 ** 20)} MiB; raise its limit. No job was added`;
  throw new CliError('CLI_FAILED', message);
}

export function hasKey({ headers }: Pick<ListedJob, 'headers'>): boolean {
  return headers.some(({ key }) => key === jobHeaders.key);
}

/** Earlier brokers would ignore these headers. */
export function needsJobControl(job: Pick<ListedJob, 'headers'>): boolean {
  return [jobHeaders.keepId, jobHeaders.serial].some((name) => headerOf(job, name) === 'true');
}

function headerOf({ headers }: Pick<ListedJob, 'headers'>, name: string): string {
  return Buffer.from(headers.findLast(({ key }) => key === name)?.value ?? []).toString('latin1');
}

/** Sorts by due time. A retry changes that, so jobs with keys keep their stored order among themselves. */
function sortJobs(jobs: readonly KafkaRecord[]): KafkaRecord[] {
  const keyed = jobs.filter(hasKey).sort((one, other) => other.offset - one.offset);
  return jobs
    .toSorted((one, other) => one.timestamp - other.timestamp || one.offset - other.offset)
    .map((job) => (hasKey(job) ? (keyed.pop() ?? job) : job));
}

/** Whether the later jobs of its key wait for a delayed job. They do during a backoff, but not during its own delay. */
function blocksKey(job: ListedJob): boolean {
  const { headers, addedMs, timeMs } = job;
  const concurrency = headers.findLast(({ key }) => key === jobHeaders.keyConcurrency)?.value;
  if (!hasKey(job) || (concurrency && Number(Buffer.from(concurrency).toString()) > 1)) return false;
  const due = readDueTime(headers, addedMs, Number.POSITIVE_INFINITY);
  return !(due !== undefined && 'dueMs' in due && due.dueMs === timeMs);
}

/** The record's timestamp is the job's due time. Its bytes are copied, because they outlive the response. */
function toRecord(job: ListedJob, state: JobState): KafkaRecord {
  const { origin, timeMs, key, value, headers } = job;
  const copy = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes);
  const kept = headers.flatMap((header) =>
    droppedHeaders.includes(header.key) ? [] : { key: header.key, value: copy(header.value) },
  );
  // A new job cannot be in a backoff, and with a delay it would be overtaken.
  if (state === 'delayed' && !blocksKey(job))
    kept.push({ key: jobHeaders.deliverAt, value: Buffer.from(String(timeMs)) });
  return { offset: origin, timestamp: timeMs, key: copy(key), value: copy(value), headers: kept };
}
