import { Queue, Worker } from 'bullmq';
import { type RedisSync, startRedis } from '../redis.ts';
import type { Contender, JobData } from './contender.ts';

export async function startBullMq(directory: string, sync: RedisSync): Promise<Contender> {
  const server = await startRedis(directory, sync);
  const { connection } = server;
  return {
    name: `BullMQ, appendfsync ${sync}`,
    isDurable: sync === 'always',
    pid: server.pid,
    async openQueue(name, retrySeconds) {
      const backoff = { type: 'fixed', delay: retrySeconds * 1000 };
      const defaultJobOptions = { removeOnComplete: true, attempts: 2, backoff };
      const queue = new Queue<JobData>(name, { connection, defaultJobOptions });
      await queue.waitUntilReady();
      return {
        add: (data, { id, delayMs = 0 }) => queue.add('job', data, { delay: delayMs, ...(id && { jobId: id }) }),
        async work(concurrency, handler) {
          const worker = new Worker<JobData>(name, (job) => handler(job.data), { connection, concurrency });
          worker.on('error', (error) => console.error(error));
          await worker.waitUntilReady();
          return () => worker.close();
        },
        cancel: async (id) => (await queue.remove(id)) === 1,
        countDelayed: async () => (await queue.getJobCounts())['delayed'] ?? Number.NaN,
        [Symbol.asyncDispose]: () => queue.close(),
      };
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
