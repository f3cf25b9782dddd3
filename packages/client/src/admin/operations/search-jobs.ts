import { storedJobStates } from '@streambus/kafka';
import { ClientError, invalid } from '../../support/errors/client-error.ts';
import { type JobPage, listJobs, requirePageLimit, toJob } from './jobs.ts';
import { callQueue, completedOf, findQueue, type QueuePartition, requireJobFeatures } from './queues.ts';
import type { AdminTransport } from './transport.ts';

export interface SearchFailedJobsOptions {
  /** With `completed`, the text may also occur in the result. `delayed` jobs come soonest first. Default `failed`. */
  readonly state?: 'failed' | 'completed' | 'delayed' | undefined;
  /** Must occur in the id, key or data, or in the error or its causes, in any case. At most 1,000 characters. */
  readonly text?: string | undefined;
  /** From 1 to 1,000. Default 100. */
  readonly limit?: number | undefined;
  /** From the previous page. */
  readonly cursor?: string | undefined;
}

/** A place in the order of all failures of a queue. */
interface Position {
  readonly timeMs: number;
  readonly origin: number;
  readonly partition: number;
}

const maxTextLength = 1000;
/** A leader examines up to 1,000 jobs in each round. */
const maxRounds = 20;

/**
 * Lists failed or completed jobs, newest first. A page that is short or empty is the last one only if it has no cursor. While a leader
 * runs a version that cannot search, the order is that of {@link listJobs}.
 *
 * @throws ClientError `CLIENT_UNSUPPORTED` for a text, if a leader runs such a version
 */
export async function searchFailedJobs(
  transport: AdminTransport,
  name: string,
  { state = 'failed', text = '', limit = 100, cursor }: SearchFailedJobsOptions = {},
): Promise<JobPage> {
  requirePageLimit(limit);
  if (typeof text !== 'string' || text.length > maxTextLength)
    throw invalid(`the text to search for must be a string of at most ${maxTextLength} characters`);
  const queue = await findQueue(transport, name);
  if (state === 'completed') requireJobFeatures(queue, 'completed jobs');
  const query = { state: storedJobStates.indexOf(state), text, limit };
  const described = await Promise.all(queue.partitions.map((led) => callQueue(transport, led, 'describe')));
  const direction = state === 'delayed' ? -1 : 1;
  const compare = (one: Position, other: Position): number => direction * newestFirst(one, other);
  const start = { timeMs: direction * Number.MAX_SAFE_INTEGER, origin: 0, partition: 0 };
  let before = cursor === undefined ? start : parseCursor(cursor);
  const lacksOrder = state === 'delayed' && !queue.hasJobFeatures;
  if (before === undefined || lacksOrder || described.some((response) => completedOf(response) === undefined)) {
    if (text === '') return listJobs(transport, name, { state, limit, cursor });
    if (before === undefined)
      throw invalid(`the cursor is ${JSON.stringify(cursor)}; it must come from the previous page`);
    throw new ClientError('CLIENT_UNSUPPORTED', `cannot search the jobs of ${name} until its brokers are upgraded`);
  }
  const jobs: JobPage['jobs'][number][] = [];
  for (let round = 0; before !== undefined && round < maxRounds && jobs.length === 0; round++) {
    const from: Position = before;
    const pages = await Promise.all(
      queue.partitions.map((led) => searchPartition(transport, led, from, direction, query)),
    );
    // Beyond the place where one leader has stopped, its jobs would be missing between those of the others.
    const end: Position | undefined = pages.flatMap(({ last }) => last ?? []).sort(compare)[0];
    const found = pages
      .flatMap((page) => page.jobs)
      .filter((job) => end === undefined || compare(job, end) <= 0)
      .sort(compare);
    jobs.push(...found.slice(0, limit).map((job) => toJob(queue, job.partition, job)));
    before = found.length > limit ? found[limit - 1] : end;
  }
  return { jobs, cursor: before && `${before.timeMs}-${before.origin}-${before.partition}` };
}

async function searchPartition(
  transport: AdminTransport,
  led: QueuePartition,
  before: Position,
  direction: 1 | -1,
  query: { readonly state: number; readonly text: string; readonly limit: number },
) {
  const { partition } = led;
  // The job with the same time and origin belongs to the page if its partition comes later in the order.
  const fromOffset = before.origin + (direction * (before.partition - partition) > 0 ? direction : 0);
  const page = await callQueue(transport, led, 'search', { ...query, beforeMs: before.timeMs, fromOffset });
  return {
    jobs: page.jobs.map((job) => ({ ...job, partition })),
    last: page.nextOffset < 0 ? undefined : { timeMs: page.nextMs, origin: page.nextOffset, partition },
  };
}

function newestFirst(one: Position, other: Position): number {
  return other.timeMs - one.timeMs || other.origin - one.origin || other.partition - one.partition;
}

function parseCursor(cursor: string): Position | undefined {
  const match = /^(\d{1,16})-(\d{1,15})-(\d{1,9})$/.exec(cursor);
  if (match === null) return undefined;
  return { timeMs: Number(match[1]), origin: Number(match[2]), partition: Number(match[3]) };
}
