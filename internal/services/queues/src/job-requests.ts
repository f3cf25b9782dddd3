import {
  type ErrorName,
  type manageQueue,
  parseJobRef,
  type QueueAction,
  type RequestOf,
  type StoredJobState,
} from '@streambus/kafka';
import { PartitionError } from '@streambus/replication';
import { adderOf } from './log/adders.ts';
import type { JobChange } from './log/queue-log.ts';
import { changeTypes } from './log/state-batch.ts';
import type { LoadedQueue } from './queue.ts';
import { readJobs } from './read-jobs.ts';
import { searchJobs } from './search-jobs.ts';
import { describeQueue, type QueueResult, showHolds, showJobs, showKeys } from './show-jobs.ts';
import { type RowState, rowFlags, rowStates } from './table/job-rows.ts';
import type { JobTable } from './table/job-table.ts';

interface Request extends RequestOf<typeof manageQueue> {
  /** False for the versions whose clients do not know that state. */
  readonly showsCompleted: boolean;
}

type ChangeAction = Exclude<QueueAction, 'describe' | 'sync' | 'list' | 'get' | 'search' | 'keys' | 'holds'>;

const maxListedJobs = 1000;
const maxChangedJobs = 2000;

/** The states from which each action changes a job. */
const changeable: Readonly<Record<ChangeAction, readonly RowState[]>> = {
  cancel: [rowStates.waiting, rowStates.delayed, rowStates.active],
  promote: [rowStates.delayed],
  retry: [rowStates.failed],
  delete: [rowStates.failed, rowStates.completed],
};

/**
 * Executes an authorized request on a queue that has applied its log.
 *
 * @param writeOnly - a principal who may change the job at the request's position only if that principal has added it
 * @throws PartitionError, KafkaError
 */
export function executeRequest(
  queue: LoadedQueue,
  action: QueueAction,
  state: StoredJobState,
  request: Request,
  writeOnly?: string,
): QueueResult | ErrorName | Promise<QueueResult | ErrorName> {
  if (writeOnly !== undefined && !mayBeOwn(queue, request, writeOnly)) return 'TOPIC_AUTHORIZATION_FAILED';
  switch (action) {
    case 'describe':
    case 'sync':
      return describeQueue(queue);
    case 'get':
      return show(queue, rowsToGet(queue, request));
    case 'list':
      return list(queue, state, request);
    case 'search':
      return search(queue, state, request);
    case 'keys':
      return showKeys(queue, pageSize(request.limit));
    case 'holds':
      return showHolds(queue, pageSize(request.limit));
    default:
      return change(queue, action, state, request);
  }
}

/** A finished job has no adder any more. A request for it changes nothing, and its own adder expects "not found". */
function mayBeOwn({ log: { state } }: LoadedQueue, { id, partition }: Request, principal: string): boolean {
  const ref = parseJobRef(id ?? '');
  if (ref?.partition !== partition || !state.mayHaveHadJob(ref.offset)) return false;
  const row = state.table.addedAt(ref.offset);
  return row === undefined || state.table.get(row, 'adder') === adderOf(principal);
}

async function list(queue: LoadedQueue, state: StoredJobState, { fromOffset, limit }: Request): Promise<QueueResult> {
  const { table } = queue.log.state;
  const most = pageSize(limit);
  const rows = firstRows(table, state, fromOffset, most + 1);
  const offsets = rows.map((row) => table.offsetOf(row));
  const { jobs = [] } = await show(queue, rows.slice(0, most));
  return { jobs, nextOffset: offsets[jobs.length] ?? -1 };
}

async function search(queue: LoadedQueue, state: StoredJobState, request: Request): Promise<QueueResult> {
  const { beforeMs, fromOffset, text, limit } = request;
  const searched = state === 'completed' || state === 'delayed' ? rowStates[state] : rowStates.failed;
  const { jobs, last } = await searchJobs(
    queue,
    searched,
    { timeMs: beforeMs, origin: fromOffset },
    text,
    pageSize(limit),
  );
  return { ...showJobs(queue, jobs), nextOffset: last?.origin ?? -1, nextMs: last?.timeMs ?? 0 };
}

function pageSize(limit: number): number {
  return Math.min(Math.max(1, limit), maxListedJobs);
}

async function show(queue: LoadedQueue, rows: readonly number[]): Promise<QueueResult> {
  return showJobs(queue, await readJobs(queue.log, rows));
}

async function change(
  queue: LoadedQueue,
  action: ChangeAction,
  state: StoredJobState,
  request: Request,
): Promise<QueueResult | ErrorName> {
  const { log } = queue;
  const { table } = log.state;
  const { id, fromOffset } = request;
  const found = id === null ? firstRows(table, state, fromOffset, maxChangedJobs + 1) : rowsWith(queue, id, request);
  const next = found[maxChangedJobs];
  const rows = found.slice(0, maxChangedJobs).filter((row) => changeable[action].includes(table.rows.stateOf(row)));
  if ([...rows, ...displacedBy(table, action, rows)].some((row) => table.has(row, rowFlags.reserved))) {
    await log.whenWritten();
    return change(queue, action, state, request);
  }
  const nextOffset = next === undefined ? -1 : table.offsetOf(next);
  const named = action === 'retry' && id === null ? rows.filter((row) => isCurrentFailure(table, row)) : rows;
  const allowed = withoutConflicts(queue, action, named);
  const outdated = request.isExact ? allowed.find((row) => table.has(row, rowFlags.superseded)) : undefined;
  if (outdated !== undefined) return { changed: 0, skipped: 0, supersededOrigin: table.originOf(outdated) };
  const retriedIds = action === 'retry' ? allowed.map((row) => idTextOf(table, row)) : [];
  for (const each of retriedIds) queue.retriedIds.add(each);
  const jobChange = changeOf(action, queue.clock.wallTimeMs());
  const write = (row: number, each: JobChange): void => {
    table.reserve(row);
    log.change(table.offsetOf(row), each);
  };
  for (const row of allowed) write(row, jobChange);
  for (const row of displacedBy(table, action, allowed)) write(row, { type: changeTypes.finished });
  // Without a change, the write proves that no later leader has accepted the job.
  log.checkpoint();
  try {
    await log.whenWritten();
  } catch (thrown) {
    // The next leader may have the change. Clients take NOT_LEADER_OR_FOLLOWER to mean that nothing has happened.
    if (thrown instanceof PartitionError && allowed.length > 0) return 'NOT_ENOUGH_REPLICAS_AFTER_APPEND';
    throw thrown;
  } finally {
    for (const each of retriedIds) queue.retriedIds.delete(each);
  }
  return { changed: allowed.length, skipped: rows.length - allowed.length, nextOffset };
}

function changeOf(action: ChangeAction, nowMs: number): JobChange {
  if (action === 'retry') return { type: changeTypes.waiting, timeMs: nowMs, attempts: 0, crashes: 0 };
  return action === 'promote' ? { type: changeTypes.waiting, timeMs: nowMs } : { type: changeTypes.finished };
}

/** Like a new job, a retried one removes the completed job with its id, whose result would otherwise pass for its own. */
function displacedBy(table: JobTable, action: ChangeAction, rows: readonly number[]): number[] {
  return action === 'retry' ? rows.flatMap((row) => table.ids.completedWith(table.idOf(row))) : [];
}

function withoutConflicts(queue: LoadedQueue, action: ChangeAction, rows: number[]): number[] {
  if (action === 'retry') return withFreeIds(queue, rows);
  return rows.filter((row) => queue.log.state.table.rows.stateOf(row) !== rowStates.active);
}

/** The data of an id's earlier failures is outdated, so retrying all jobs leaves them failed. */
function isCurrentFailure(table: JobTable, row: number): boolean {
  const id = table.idOf(row);
  return id.length === 0 || (table.ids.failedWith(id) === row && !table.has(row, rowFlags.superseded));
}

/** Leaves out rows whose id is taken, by an unfinished job or another retry. */
function withFreeIds({ log, retriedIds }: LoadedQueue, rows: readonly number[]): number[] {
  const { table } = log.state;
  return rows.filter((row) => {
    const id = table.idOf(row);
    return id.length === 0 || !(retriedIds.has(idTextOf(table, row)) || table.unfinishedWith(id).length > 0);
  });
}

function idTextOf(table: JobTable, row: number): string {
  return Buffer.from(table.idOf(row)).toString('latin1');
}

function firstRows(table: JobTable, state: StoredJobState, fromOffset: number, count: number): number[] {
  const rows: number[] = [];
  for (const row of table.rows.from(fromOffset, rowStates[state])) if (rows.push(row) === count) break;
  return rows;
}

/** The job that `get` shows. A worker asks by offset, because it does not know where a moved job was added. */
function rowsToGet(queue: LoadedQueue, request: Request): number[] {
  const { table } = queue.log.state;
  const { id, fromOffset } = request;
  if (id === null) return visibleRows(queue, request, [table.rows.at(fromOffset)]);
  const rows = rowsWith(queue, id, request).slice(0, 1);
  return parseJobRef(id) === undefined ? rows.filter((row) => !table.has(row, rowFlags.superseded)) : rows;
}

/**
 * The jobs with an id or a ref. An id names its completed job alone, unless it has unfinished ones. Otherwise it names
 * those, and after them the one that failed last.
 */
function rowsWith(queue: LoadedQueue, id: string, request: Request): number[] {
  const { table } = queue.log.state;
  const ref = parseJobRef(id);
  if (ref !== undefined) {
    const rows = ref.partition === request.partition ? visibleRows(queue, request, [table.addedAt(ref.offset)]) : [];
    // Positions can be guessed, which would defeat random ids.
    return request.isExact ? rows.filter((row) => table.idOf(row).length === 0) : rows;
  }
  const bytes = Buffer.from(id);
  // A transaction adds its jobs when it commits, so a replacement can have a lower offset than the job that it replaces.
  const newestFirst = (rows: readonly number[]): number[] =>
    visibleRows(queue, request, rows).sort(
      (one, other) => +table.isReplaced(one) - +table.isReplaced(other) || table.originOf(other) - table.originOf(one),
    );
  const unfinished = newestFirst(table.unfinishedWith(bytes));
  const [completed] = newestFirst(table.ids.completedWith(bytes));
  if (unfinished.length === 0 && completed !== undefined) return [completed];
  return [...unfinished, ...visibleRows(queue, request, [table.ids.failedWith(bytes)])];
}

/** An expired job is hidden before its deletion is written. */
function visibleRows({ log, clock }: LoadedQueue, request: Request, rows: readonly (number | undefined)[]): number[] {
  const { table } = log.state;
  return rows.filter((row): row is number => {
    if (row === undefined) return false;
    const state = table.rows.stateOf(row);
    if (state !== rowStates.completed) return state !== rowStates.uncommitted;
    return request.showsCompleted && table.expiryOf(row) > clock.wallTimeMs();
  });
}
