import { allJobStates } from '@streambus/kafka';
import { createTurns } from '@streambus/runtime';
import type { LoadedQueue } from './queue.ts';
import { maxReadBytes, readJobs, sizeOfRead } from './read-jobs.ts';
import { type JobRequest, keyNameOf, statesOf } from './select-jobs.ts';
import { type QueueResult, showJobs } from './show-jobs.ts';
import type { ListingIndex } from './table/listing-index.ts';

const rowsPerClockRead = 64;

/** Counts the jobs of a key or of the partition in each state. @throws PartitionError */
export async function countJobs(queue: LoadedQueue, request: JobRequest): Promise<QueueResult> {
  const key = keyNameOf(request);
  if (key !== undefined) await buildIndex(queue, true);
  return { totals: totalsOf(queue, key) };
}

/** Lists jobs, the last added first. @throws PartitionError, KafkaError */
export async function pageJobs(queue: LoadedQueue, request: JobRequest, limit: number): Promise<QueueResult> {
  const { table } = queue.log.state;
  const { fromOffset, skip = 0 } = request;
  const key = keyNameOf(request);
  const index = await buildIndex(queue, key !== undefined);
  const belowOrigin = fromOffset > 0 ? Math.min(fromOffset, Number.MAX_SAFE_INTEGER) : Number.MAX_SAFE_INTEGER;
  const found = index.newest(
    { key: key ?? '', states: statesOf(request) ?? allJobStates, belowOrigin },
    skip,
    limit + 1,
  );
  const totals = totalsOf(queue, key);
  const rows = fitting(found.slice(0, limit), (row) => table.get(row, 'sizeBytes')).sort((one, other) => one - other);
  const read = await readJobs(queue.log, rows, Number.POSITIVE_INFINITY);
  read.sort((one, other) => other.facts.origin - one.facts.origin);
  // The table does not know the sizes of errors and progress.
  const jobs = fitting(read, sizeOfRead);
  const last = jobs.length < found.length ? jobs.at(-1) : undefined;
  return { ...showJobs(queue, jobs, true), totals, nextOffset: last?.facts.origin ?? -1 };
}

/** Concurrent requests share the work, and it continues after their timeout. */
async function buildIndex({ log, clock }: LoadedQueue, isByKey: boolean): Promise<ListingIndex> {
  const index = log.state.table.openListing(isByKey);
  const turns = createTurns(clock, undefined, rowsPerClockRead);
  while (index.buildNext()) {
    if (!turns.isOver()) continue;
    await turns.next();
    // This throws if the leadership has ended.
    await log.whenApplied(0);
  }
  return index;
}

function totalsOf({ log }: LoadedQueue, key: string | undefined): number[] {
  const { table } = log.state;
  if (key === undefined) return allJobStates.map((state) => table.countShown(state));
  const index = table.openListing(true);
  return allJobStates.map((state) => index.count({ key, states: [state], belowOrigin: Number.MAX_SAFE_INTEGER }));
}

/** The first items that fit into a response, and at least one. */
function fitting<Item>(items: readonly Item[], sizeOf: (item: Item) => number): Item[] {
  let count = 0;
  let bytes = 0;
  for (const item of items) {
    count++;
    bytes += sizeOf(item);
    if (bytes >= maxReadBytes) break;
  }
  return items.slice(0, count);
}
