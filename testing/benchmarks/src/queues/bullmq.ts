import { Queue, Worker } from 'bullmq';
import { type RedisSync, startRedis } from '../redis.ts';
import { type Contender, type JobData, printUnexpected } from './contender.ts';

/** BullMQ starts jobs without a priority first, and handles them faster than the others. */
const priorities = { high: 0, normal: 1, low: 2 } as const;

/** @param workers - share the concurrency. A worker fetches one job at a time, and each fetch waits for a sync. */
export async function startBullMq(directory: string, sync: RedisSync, workers = 1): Promise<Contender> {
  const server = await startRedis(directory, sync);
  const { connection } = server;
  return {
    name: `BullMQ, appendfsync ${sync}`,
    isDurable: sync === 'always',
    pid: server.pid,
    async openQueue(name, retrySeconds, keepsResults = false) {
      const backoff = { type: 'fixed', delay: retrySeconds * 1000 };
      // A limit on the age or number of kept jobs would cost BullMQ a search at each completion.
      const defaultJobOptions = { removeOnComplete: !keepsResults, attempts: 2, backoff };
      const queue = new Queue<JobData>(name, { connection, defaultJobOptions });
      await queue.waitUntilReady();
      return {
        add: (data, { id, delayMs = 0, priority = 'high' }) =>
          queue.add('job', data, { delay: delayMs, priority: priorities[priority], ...(id && { jobId: id }) }),
        async work(concurrency, handler) {
          const options = { connection, concurrency: Math.ceil(concurrency / workers) };
          const started = Array.from({ length: workers }, () =>
            new Worker<JobData>(name, (job) => handler(job.data), options)
              .on('error', (error) => console.error(error))
              .on('failed', (_job, error) => printUnexpected(error)),
          );
          await Promise.all(started.map((worker) => worker.waitUntilReady()));
          return () => Promise.all(started.map((worker) => worker.close()));
        },
        cancel: async (id) => (await queue.remove(id)) === 1,
        resultOf: async (id) => (await queue.getJob(id))?.returnvalue,
        countDelayed: async () => (await queue.getJobCounts())['delayed'] ?? Number.NaN,
        [Symbol.asyncDispose]: () => queue.close(),
      };
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
