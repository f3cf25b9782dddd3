import { jobHeaders } from '@streambus/kafka';
import { createTurns } from '@streambus/runtime';
import type { LoadedQueue } from './queue.ts';
import { maxReadBytes, type ReadJob, readJobs, sizeOfRead } from './read-jobs.ts';
import { rowStates, type ShownState } from './table/job-rows.ts';

/** One request examines at most this many jobs, however few of them match. */
const maxExaminedJobs = 1000;
const rowsPerClockRead = 1024;

/** A place in the order of jobs by the time at which they ended or are due. The origin separates those of the same millisecond. */
export interface SearchPosition {
  readonly timeMs: number;
  readonly origin: number;
}

type Candidate = SearchPosition & { readonly row: number };

export interface FoundJobs {
  readonly jobs: readonly ReadJob[];
  /** The last job that was examined; undefined if none is left. */
  readonly last: SearchPosition | undefined;
}

/**
 * Finds the jobs in a state that follow a position: those that have ended newest first, delayed ones soonest first.
 *
 * @param text - must occur in the id, the key, the data, the result or the error, in any case
 * @throws PartitionError, KafkaError
 */
export async function searchJobs(
  queue: LoadedQueue,
  state: ShownState,
  before: SearchPosition,
  text: string,
  limit: number,
): Promise<FoundJobs> {
  const { table } = queue.log.state;
  const most = text === '' ? limit : maxExaminedJobs;
  const candidates = await firstIn(queue, state, before, most + 1);
  const rows: number[] = [];
  let bytes = 0;
  let examined = 0;
  for (const { row } of candidates.slice(0, most)) {
    examined++;
    if (table.rows.shownStateOf(row) !== state) continue;
    rows.push(row);
    bytes += table.get(row, 'sizeBytes');
    if (bytes >= maxReadBytes) break;
  }
  rows.sort((one, other) => one - other);
  const read = await readJobs(queue.log, rows, Number.POSITIVE_INFINITY);
  const wanted = text.toLowerCase();
  const jobs: ReadJob[] = [];
  let responseBytes = 0;
  for (const job of read.sort((one, other) => orderOf(state)(one.facts, other.facts))) {
    if (wanted !== '' && !textsOf(job).some((each) => each.toLowerCase().includes(wanted))) continue;
    if (jobs.length === limit || responseBytes >= maxReadBytes) return { jobs, last: jobs.at(-1)?.facts };
    jobs.push(job);
    responseBytes += sizeOfRead(job);
  }
  return { jobs, last: examined < candidates.length ? candidates[examined - 1] : undefined };
}

async function firstIn(
  { log, clock }: LoadedQueue,
  state: ShownState,
  before: SearchPosition,
  count: number,
): Promise<Candidate[]> {
  const { table } = log.state;
  const turns = createTurns(clock, undefined, rowsPerClockRead);
  const compare = orderOf(state);
  let first: Candidate[] = [];
  for (const row of table.rows.from(0, state === 'cancelled' ? undefined : rowStates[state])) {
    const candidate = { row, timeMs: table.get(row, 'timeMs'), origin: table.originOf(row) };
    if (table.rows.shownStateOf(row) === state && compare(before, candidate) < 0 && first.push(candidate) === 2 * count)
      first = first.sort(compare).slice(0, count);
    if (turns.isOver()) await turns.next();
  }
  return first.sort(compare).slice(0, count);
}

function orderOf(state: ShownState): typeof newestFirst {
  return state === 'delayed' ? (one, other) => newestFirst(other, one) : newestFirst;
}

function newestFirst(one: SearchPosition, other: SearchPosition): number {
  return other.timeMs - one.timeMs || other.origin - one.origin;
}

/** Of the stack only the causes count: its paths and function names would match almost anything. */
function textsOf({ record, failure, output }: ReadJob): string[] {
  const { name = '', message = '', stack = '' } = failure === '' ? {} : JSON.parse(failure);
  const header = (name: string) => record.headers.findLast(({ key }) => key === name)?.value;
  const causes = String(stack).split('\nCaused by: ').slice(1);
  const data = [header(jobHeaders.id), header(jobHeaders.key), record.value, output].map((bytes) =>
    Buffer.from(bytes ?? []).toString(),
  );
  return [`${name}: ${message}`, ...causes, ...data];
}
