import type { Cluster, Queue } from '@streambus/client';
import type { Job, PgBoss } from 'pg-boss';
import { workBatches } from '../clients/streambus-package.ts';
import type { JobData } from '../queues/contender.ts';
import { type Inserter, settingsOf } from './inserts.ts';

/** Both products get their jobs this many at a time. */
const addedTogether = 5000;

function* chunksOf<Item>(items: readonly Item[], size: number): Generator<Item[]> {
  for (let first = 0; first < items.length; first += size) yield items.slice(first, first + size);
}

async function fillQueue(
  cluster: Cluster,
  name: string,
  jobs: readonly JobData[],
): Promise<AsyncDisposable & { readonly queue: Queue<JobData> }> {
  const queue = cluster.queue<JobData>(name);
  for (const chunk of chunksOf(jobs, addedTogether)) await Promise.all(chunk.map((job) => queue.add(job)));
  return {
    queue,
    async [Symbol.asyncDispose]() {
      const counts = await queue.counts();
      if (Object.values(counts).some((count) => count > 0)) throw new Error(`${name} has ${JSON.stringify(counts)}`);
      await cluster.admin.deleteTopic(name);
    },
  };
}

export function streamBusBatches(cluster: Cluster): Inserter {
  return {
    name: 'StreamBus, batches',
    settings: settingsOf([250, 500, 1000], [1, 2, 4]),
    share: 1,
    async fill(name, jobs) {
      const filled = await fillQueue(cluster, name, jobs);
      return {
        ...filled,
        async work({ batch, concurrency }, insert) {
          const worker = workBatches(filled.queue, { maxJobs: batch, maxWaitMs: 20, concurrency }, (taken) =>
            insert(taken.map(({ data }) => data)),
          );
          return () => worker.close();
        },
      };
    },
  };
}

export function streamBusSingles(cluster: Cluster): Inserter {
  return {
    name: 'StreamBus, one job at a time',
    settings: settingsOf([1], [10, 50]),
    share: 0.1,
    async fill(name, jobs) {
      const filled = await fillQueue(cluster, name, jobs);
      return {
        ...filled,
        async work({ concurrency }, insert) {
          const worker = filled.queue.work({ concurrency }, ({ data }) => insert([data]));
          return () => worker.close();
        },
      };
    },
  };
}

/** Its batches succeed or fail as a whole, which is cheaper than with `perJobResults`. */
export function pgBossBatches(boss: PgBoss): Inserter {
  return {
    name: 'pg-boss, batches',
    settings: settingsOf([1000, 5000, 10_000], [2, 4, 8]),
    share: 1,
    async fill(name, jobs) {
      await boss.createQueue(name, { partition: true });
      const inserts = jobs.map((data) => ({ data }));
      for (const chunk of chunksOf(inserts, addedTogether)) await boss.insert(name, chunk);
      return {
        async work({ batch, concurrency }, insert) {
          const options = { batchSize: batch, localConcurrency: concurrency };
          const polling = { burstWhenBatchFull: true, pollingIntervalSeconds: 0.5 };
          await boss.work(name, { ...options, ...polling }, (taken: Job<JobData>[]) =>
            insert(taken.map(({ data }) => data)),
          );
          return () => boss.offWork(name, { wait: true });
        },
        [Symbol.asyncDispose]: () => boss.deleteQueue(name),
      };
    },
  };
}

/** What PostgreSQL allows: the same inserts from memory. */
export const withoutQueue: Inserter = {
  name: 'no queue',
  settings: settingsOf([1000], [2]),
  share: 1,
  fill: async (_name, jobs) => ({
    async work({ batch, concurrency }, insert) {
      const chunks = chunksOf(jobs, batch);
      const loops = Array.from({ length: concurrency }, async () => {
        for (const chunk of chunks) await insert(chunk);
      });
      return () => Promise.all(loops);
    },
    async [Symbol.asyncDispose]() {},
  }),
};
