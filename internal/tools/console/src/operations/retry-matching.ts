import {
  type AdminTransport,
  getJob,
  jobOptionsIn,
  retryJob,
  type StoredJob,
  searchFailedJobs,
} from '@streambus/client/admin';
import { type Clock, mapLimited } from '@streambus/runtime';
import type { RetriedMatches } from '../schemas/queues.ts';

/** Each retry is a request of its own. Further matches are left to the next call. */
export const maxRetriedMatches = 10_000;
const concurrentRetries = 64;

interface Match extends Pick<StoredJob, 'id' | 'ref' | 'isSuperseded'> {
  readonly key: string | null;
}

/** Retries the failed jobs that a search finds, oldest first. As "retry all" does, it skips all but the latest job of an id. */
export async function retryMatching(
  cluster: AdminTransport,
  clock: Clock,
  queue: string,
  text: string,
): Promise<RetriedMatches> {
  const { matches, superseded, hasMore } = await findOldest(cluster, queue, text);
  // This is decided before the first retry, because below metadata level 16 a retry uncovers the id's earlier failure.
  const isLatest = await mapLimited(
    clock,
    matches,
    concurrentRetries,
    async ({ id, ref, isSuperseded }) => isSuperseded === false || (await getJob(cluster, queue, id))?.ref === ref,
  );
  const latest = matches.filter((_, index) => isLatest[index]);
  // A running worker would otherwise start the jobs of a key in the order in which the requests arrive.
  const chains = [...Map.groupBy(latest, (match) => match.key ?? match).values()];
  let jobs = 0;
  await mapLimited(clock, chains, concurrentRetries, async (chain) => {
    for (const { ref } of chain) if ((await retryJob(cluster, queue, ref)) === 'retried') jobs++;
  });
  return { jobs, skipped: superseded + matches.length - jobs, hasMore };
}

async function findOldest(cluster: AdminTransport, queue: string, text: string) {
  let matches: Match[] = [];
  let superseded = 0;
  let hasMore = false;
  let cursor: string | undefined;
  do {
    const page = await searchFailedJobs(cluster, queue, { text, limit: 1000, cursor });
    for (const { id, ref, isSuperseded, headers } of page.jobs) {
      if (isSuperseded) superseded++;
      else matches.push({ id, ref, isSuperseded, key: jobOptionsIn(headers).key });
    }
    hasMore ||= matches.length > maxRetriedMatches;
    matches = matches.slice(-maxRetriedMatches);
    cursor = page.cursor;
  } while (cursor !== undefined);
  return { matches: matches.reverse(), superseded, hasMore };
}
