import { jobHeaders } from '@streambus/kafka';
import { createTurns } from '@streambus/runtime';
import { sizeOfContent } from './log/state-batch.ts';
import type { LoadedQueue } from './queue.ts';
import { maxReadBytes, type ReadJob, readJobs } from './read-jobs.ts';
import { rowStates } from './table/job-rows.ts';

/** One request examines at most this many jobs, however few of them match. */
const maxExaminedJobs = 1000;
const rowsPerClockRead = 1024;

/** A place in the order of failures. The origin separates jobs that failed in the same millisecond. */
export interface FailurePosition {
  readonly timeMs: number;
  readonly origin: number;
}

type Candidate = FailurePosition & { readonly row: number };

export interface FoundJobs {
  readonly jobs: readonly ReadJob[];
  /** The last job that was examined; undefined if no older one is left. */
  readonly last: FailurePosition | undefined;
}

/**
 * Finds the jobs that failed before a position, newest first.
 *
 * @param text - must occur in the id, the data or the error, in any case
 * @throws PartitionError, KafkaError
 */
export async function searchFailedJobs(
  queue: LoadedQueue,
  before: FailurePosition,
  text: string,
  limit: number,
): Promise<FoundJobs> {
  const { table } = queue.log.state;
  const most = text === '' ? limit : maxExaminedJobs;
  const candidates = await newestFailed(queue, before, most + 1);
  const rows: number[] = [];
  let bytes = 0;
  let examined = 0;
  for (const { row } of candidates.slice(0, most)) {
    examined++;
    if (table.rows.stateOf(row) !== rowStates.failed) continue;
    rows.push(row);
    bytes += table.get(row, 'sizeBytes');
    if (bytes >= maxReadBytes) break;
  }
  rows.sort((one, other) => one - other);
  const read = await readJobs(queue.log, rows, Number.POSITIVE_INFINITY);
  const wanted = text.toLowerCase();
  const jobs: ReadJob[] = [];
  let responseBytes = 0;
  for (const job of read.sort(newestFirst)) {
    if (wanted !== '' && !textsOf(job).some((each) => each.toLowerCase().includes(wanted))) continue;
    if (jobs.length === limit || responseBytes >= maxReadBytes) return { jobs, last: jobs.at(-1) };
    jobs.push(job);
    responseBytes += job.failure.length + sizeOfContent(job.record);
  }
  return { jobs, last: examined < candidates.length ? candidates[examined - 1] : undefined };
}

async function newestFailed({ log, clock }: LoadedQueue, before: FailurePosition, count: number): Promise<Candidate[]> {
  const { table } = log.state;
  const turns = createTurns(clock, undefined, rowsPerClockRead);
  let newest: Candidate[] = [];
  for (const row of table.rows.from(0, rowStates.failed)) {
    const candidate = { row, timeMs: table.get(row, 'timeMs'), origin: table.originOf(row) };
    if (newestFirst(before, candidate) < 0 && newest.push(candidate) === 2 * count)
      newest = newest.sort(newestFirst).slice(0, count);
    if (turns.isOver()) await turns.next();
  }
  return newest.sort(newestFirst).slice(0, count);
}

function newestFirst(one: FailurePosition, other: FailurePosition): number {
  return other.timeMs - one.timeMs || other.origin - one.origin;
}

/** The stack is left out: its paths and function names would match almost anything. */
function textsOf({ record, failure }: ReadJob): string[] {
  const { name = '', message = '' } = failure === '' ? {} : JSON.parse(failure);
  const id = record.headers.findLast(({ key }) => key === jobHeaders.id)?.value;
  return [`${name}: ${message}`, Buffer.from(id ?? []).toString(), Buffer.from(record.value ?? []).toString()];
}
