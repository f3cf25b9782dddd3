// These operations throw `CLIENT_UNSUPPORTED` below metadata level 19.
import { allJobStates, murmur2 } from '@streambus/kafka';
import { showValue } from '@streambus/runtime';
import { invalid } from '../../support/errors/client-error.ts';
import { changeOne, changeSelected, type JobPage, requirePageLimit, type StoredJob, toJob } from './jobs.ts';
import {
  callQueue,
  findQueue,
  type QueueFields,
  type QueueMetadata,
  type QueueResponse,
  requireJobControl,
} from './queues.ts';
import type { AdminTransport } from './transport.ts';

/** The states by which jobs are selected and counted. `failed` leaves out the jobs that were cancelled with `abort`. */
export type SelectableJobState = 'waiting' | 'active' | 'delayed' | 'failed' | 'completed' | 'cancelled';

type States = SelectableJobState | readonly SelectableJobState[];

export interface PageJobsOptions {
  /** Default: all. */
  readonly state?: States | undefined;
  readonly key?: string | undefined;
  /** From 1 to 1,000. Default 100. A page of large jobs has fewer. */
  readonly limit?: number | undefined;
  /** From the previous page. */
  readonly cursor?: string | undefined;
}

export interface JobRemoval {
  /** Unfinished or finished states, not both. With `active`, the jobs are cancelled as with `abort`. */
  readonly state: States;
  readonly key?: string | undefined;
  readonly id?: string | undefined;
  /** Only jobs that ended before this Unix time in milliseconds. */
  readonly beforeMs?: number | undefined;
}

const finishedStates: readonly SelectableJobState[] = ['failed', 'completed', 'cancelled'];

/** Lists jobs, the last added first. */
export async function pageJobs(
  transport: AdminTransport,
  name: string,
  { state = allJobStates, key, limit = 100, cursor }: PageJobsOptions = {},
): Promise<JobPage & { readonly total: number }> {
  requirePageLimit(limit);
  const states = readStates(state);
  const queue = await findSelectable(transport, name);
  const offsets = parseCursor(cursor, key, queue.partitions.length);
  const pages = await Promise.all(
    queue.partitions.map(async (led) => {
      const { partition } = led;
      const fromOffset = offsets[partition] ?? 0;
      // A partition without further jobs still counts toward the total.
      const page = await (fromOffset < 0
        ? callQueue(transport, led, 'count', keyFilter(key))
        : callQueue(transport, led, 'page', { ...keyFilter(key), states: maskOf(states), limit, fromOffset }));
      return { ...page, partition, jobs: [...page.jobs] };
    }),
  );
  const jobs: StoredJob[] = [];
  // Beyond the place where one leader has stopped, its jobs would be missing between those of the others.
  while (jobs.length < limit && !pages.some((page) => page.jobs.length === 0 && page.nextOffset > 0)) {
    const newest = pages.reduce((one, other) =>
      (other.jobs[0]?.addedMs ?? -1) > (one.jobs[0]?.addedMs ?? -1) ? other : one,
    );
    const job = newest.jobs.shift();
    if (job === undefined) break;
    jobs.push(toJob(queue, newest.partition, job));
  }
  const next = pages.map(({ jobs: [first], nextOffset }) =>
    first === undefined ? nextOffset || -1 : first.origin + 1,
  );
  const total = states.reduce((sum, each) => sum + totalOf(pages, each), 0);
  return { jobs, total, cursor: next.some((offset) => offset > 0) ? [markOf(key), ...next].join('_') : undefined };
}

export async function countJobs(
  transport: AdminTransport,
  name: string,
  { key }: Pick<PageJobsOptions, 'key'> = {},
): Promise<Readonly<Record<SelectableJobState, number>>> {
  const { partitions } = await findSelectable(transport, name);
  const all = await Promise.all(partitions.map((led) => callQueue(transport, led, 'count', keyFilter(key))));
  return Object.fromEntries(allJobStates.map((state) => [state, totalOf(all, state)])) as Record<
    SelectableJobState,
    number
  >;
}

/** Cancels unfinished jobs, or deletes finished ones. @returns their number */
export async function removeJobs(transport: AdminTransport, name: string, removal: JobRemoval): Promise<number> {
  const { state, key, id, beforeMs } = removal;
  const action = actionOf(removal);
  const states = readStates(state);
  const filter = {
    ...keyFilter(key),
    states: maskOf(states),
    ...(beforeMs !== undefined && { endedBeforeMs: Math.ceil(beforeMs) }),
  };
  if (id !== undefined)
    return Number((await changeOne(transport, name, action, { id, isExact: true }, filter)).changed);
  const queue = await findSelectable(transport, name);
  // Waiting jobs go first: between two requests, they would start once a hold or an active job before them is removed.
  const passes =
    states.length > 1 && states.includes('waiting') ? [maskOf(['waiting']), filter.states] : [filter.states];
  let removed = 0;
  for (const mask of passes)
    removed += (await changeSelected(transport, queue, action, { ...filter, states: mask })).changed;
  return removed;
}

function actionOf({ state, beforeMs }: JobRemoval): 'delete' | 'cancel' | 'abort' {
  const states = readStates(state);
  const finished = states.filter((each) => finishedStates.includes(each));
  if (finished.length === states.length) return 'delete';
  if (finished.length > 0)
    throw invalid(
      `the states to remove are ${states.join(', ')}; remove unfinished and finished jobs in separate calls`,
    );
  if (beforeMs !== undefined)
    throw invalid(`${states.join(' and ')} jobs have not ended, so they cannot be removed by age`);
  return states.includes('active') ? 'abort' : 'cancel';
}

async function findSelectable(transport: AdminTransport, name: string): Promise<QueueMetadata> {
  const queue = await findQueue(transport, name);
  requireJobControl(queue, 'selecting jobs');
  return queue;
}

/** A broker takes an empty selection for a default. */
function readStates(state: States): readonly SelectableJobState[] {
  const states = [...new Set([state].flat())];
  if (states.length > 0 && states.every((each) => allJobStates.includes(each))) return states;
  throw invalid(`the state is ${showValue(state)}; it must be one or more of ${allJobStates.join(', ')}`);
}

function maskOf(states: readonly SelectableJobState[]): number {
  return states.reduce((mask, state) => mask | (1 << allJobStates.indexOf(state)), 0);
}

function keyFilter(key: string | undefined): QueueFields {
  return key === undefined ? {} : { key: Buffer.from(key) };
}

function totalOf(responses: readonly Pick<QueueResponse, 'totals'>[], state: SelectableJobState): number {
  return responses.reduce((sum, { totals }) => sum + (totals?.[allJobStates.indexOf(state)] ?? 0), 0);
}

/** Ties a cursor to its key. The cursor must not supply the key, because applications take it from their users. */
function markOf(key: string | undefined): string {
  return key === undefined ? 'p' : `k${(murmur2(Buffer.from(key)) >>> 0).toString(36)}`;
}

/** After its mark, a cursor has, for each partition, the offset below which its remaining jobs were added, or -1. */
function parseCursor(cursor: string | undefined, key: string | undefined, partitions: number): readonly number[] {
  if (cursor === undefined) return [];
  const [mark, ...offsets] = cursor.split('_');
  if (
    mark === markOf(key) &&
    offsets.length === partitions &&
    offsets.every((each) => /^(-1|[1-9]\d{0,14})$/.test(each))
  )
    return offsets.map(Number);
  throw invalid(`the cursor is ${JSON.stringify(cursor)}; it must come from the previous page, with the same key`);
}
