import { Queue, Worker } from 'bullmq';
import { type RedisSync, startRedis } from '../redis.ts';
import type { WorkQueue } from './work-queue.ts';

/** Starts a Redis server, and uses it by BullMQ. @param retryMs - pause before a job is tried again that has failed */
export async function startBullMq(
  folder: string,
  sync: RedisSync,
  retryMs: number,
): Promise<WorkQueue & AsyncDisposable> {
  const server = await startRedis(folder, sync);
  const { connection } = server;
  return {
    name: `BullMQ, Redis with appendfsync ${sync}`,
    pid: server.pid,
    async add(name, jobs, dueMs) {
      const queue = new Queue(name, { connection });
      const delay = dueMs === undefined ? 0 : Math.max(0, dueMs - Date.now());
      const opts = { removeOnComplete: true, delay, attempts: 2, backoff: { type: 'fixed', delay: retryMs } };
      await queue.addBulk(jobs.map((data) => ({ name: 'job', data, opts })));
      await queue.close();
    },
    async start(name, count, work) {
      const workers = Array.from(
        { length: count },
        () => new Worker<string>(name, (job) => work(job.data), { connection, autorun: true }),
      );
      for (const worker of workers) worker.on('error', (error) => console.error(error));
      await Promise.all(workers.map((worker) => worker.waitUntilReady()));
      return { stop: async () => void (await Promise.all(workers.map((worker) => worker.close()))) };
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
