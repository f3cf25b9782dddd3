import { CliError } from '@streambus/cli';
import { callQueue, describeQueue, findQueue, withRetries } from '@streambus/client/admin';
import { type JobState, jobHeaders, jobLeaseHeader, jobStates, type KafkaRecord } from '@streambus/kafka';
import type { ClusterAccess } from './cluster-access.ts';

type ListedJob = Awaited<ReturnType<typeof callQueue>>['jobs'][number];

/** The jobs of a saved queue. */
export interface SavedJobs {
  /** By partition, the records that add the unfinished jobs again, in the order in which those are due. */
  readonly partitions: readonly (readonly KafkaRecord[])[];
  readonly failed: number;
  /** The completed jobs that were kept. */
  readonly completed: number;
  readonly isPaused: boolean;
}

/** Jobs are sorted in memory, so a queue beyond one of these limits is refused. */
const maxJobs = 1_000_000;
const maxBytes = 2 ** 30;
const pageJobs = 1000;

/** Leases and delays end while the jobs are listed. A job then moves only to a later one of these states, or fails. */
const unfinishedStates: readonly JobState[] = ['active', 'delayed', 'waiting'];

/** A relative delay would begin again, and a replacement would remove a newer job. */
const droppedHeaders: readonly string[] = [
  jobHeaders.delayMs,
  jobHeaders.deliverAt,
  jobHeaders.replace,
  jobLeaseHeader,
];

/** @throws CliError if the queue is too large, ClientError */
export async function readSavedJobs(name: string, { link }: ClusterAccess, signal: AbortSignal): Promise<SavedJobs> {
  const what = `read the saved queue ${name}`;
  const describe = () => withRetries(link, what, (transport) => describeQueue(transport, name));
  const { counts, bytes } = await describe();
  if (counts.active + counts.delayed + counts.waiting > maxJobs || bytes > maxBytes) {
    const message = `${name} has more than ${maxJobs} unfinished jobs or ${maxBytes} bytes, which is too much for --jobs; restore with --data-dir, start that broker, and mirror the queue from it`;
    throw new CliError('CLI_FAILED', message);
  }
  const partitions: KafkaRecord[][] = [];
  for (const partition of (await withRetries(link, what, (transport) => findQueue(transport, name))).partitions) {
    const byOrigin = new Map<number, KafkaRecord>();
    for (const state of unfinishedStates) {
      for (let fromOffset = 0; fromOffset >= 0; ) {
        signal.throwIfAborted();
        const page = { state: jobStates.indexOf(state), fromOffset, limit: pageJobs };
        const { jobs, nextOffset } = await withRetries(link, what, (transport) =>
          callQueue(transport, partition, 'list', page),
        );
        for (const job of jobs) byOrigin.set(job.origin, toRecord(job, state));
        fromOffset = nextOffset;
      }
    }
    partitions.push(
      [...byOrigin.values()].sort((one, other) => one.timestamp - other.timestamp || one.offset - other.offset),
    );
  }
  const after = await describe();
  return { partitions, failed: after.counts.failed, completed: after.keptJobs ?? 0, isPaused: after.isPaused };
}

/** The record's timestamp is the job's due time. Its bytes are copied, because they outlive the response. */
function toRecord({ origin, timeMs, key, value, headers }: ListedJob, state: JobState): KafkaRecord {
  const copy = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes);
  const kept = headers.flatMap((header) =>
    droppedHeaders.includes(header.key) ? [] : { key: header.key, value: copy(header.value) },
  );
  if (state === 'delayed') kept.push({ key: jobHeaders.deliverAt, value: Buffer.from(String(timeMs)) });
  return { offset: origin, timestamp: timeMs, key: copy(key), value: copy(value), headers: kept };
}
