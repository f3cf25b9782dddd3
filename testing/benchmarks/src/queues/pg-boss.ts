import { type Job, type JobInsert, type JobResult, PgBoss } from 'pg-boss';
import { joinCalls } from '../join-calls.ts';
import type { Contender, JobData } from './contender.ts';
import { startQueueDatabase } from './postgres.ts';

/** Fetch loops of one worker, so that one fetches while another reports its results. */
const fetchLoops = 2;
const priorities = { high: 1, normal: 0, low: -1 } as const;

export interface PgBossOptions {
  /** Holds PostgreSQL's data. Default: a temporary directory. */
  readonly directory?: string;
  /** Whether each add wakes the worker with a NOTIFY, which keeps adds from sharing a sync. Default true. */
  readonly notifies?: boolean;
  /** Joins concurrent adds into one call of `insert`. */
  readonly batchesAdds?: boolean;
}

/** @param callers - each gets a connection, so that their statements run at the same time */
export async function startPgBoss(
  callers: number,
  { directory, notifies = true, batchesAdds = false }: PgBossOptions = {},
): Promise<Contender> {
  await using stack = new AsyncDisposableStack();
  const max = callers + 10;
  const server = stack.use(await startQueueDatabase(max, directory));
  const boss = new PgBoss({ connectionString: server.url, max, useListenNotify: notifies });
  boss.on('error', (error) => console.error(error));
  await boss.start();
  stack.defer(() => boss.stop());
  const resources = stack.move();
  return {
    name: 'pg-boss',
    isDurable: true,
    pid: undefined,
    versions: { PostgreSQL: server.version },
    async openQueue(name, retrySeconds) {
      await boss.createQueue(name, { notify: notifies, partition: true, retryLimit: 1, retryDelay: retrySeconds });
      const addInBatch = joinCalls((jobs: JobInsert[]) => boss.insert(name, jobs));
      return {
        add(data, { id, delayMs, priority = 'normal' }) {
          const options = {
            priority: priorities[priority],
            ...(id && { id }),
            ...(delayMs && { startAfter: new Date(Date.now() + delayMs) }),
          };
          return batchesAdds ? addInBatch({ data, ...options }) : boss.send(name, data, options);
        },
        async work(concurrency, handler) {
          const run = ({ id, data }: Job<JobData>): Promise<JobResult> =>
            handler(data).then(
              (output) => ({ id, status: 'completed', output }),
              (output) => ({ id, status: 'failed', output }),
            );
          const options = {
            localConcurrency: fetchLoops,
            batchSize: Math.ceil(concurrency / fetchLoops),
            burstWhenBatchFull: true,
            perJobResults: true,
            // The shortest allowed. Retries that become due are found only by polling.
            pollingIntervalSeconds: 0.5,
            notifyPollingIntervalSeconds: 0.5,
          } as const;
          await boss.work(name, options, (jobs: Job<JobData>[]) => Promise.all(jobs.map(run)));
          return () => boss.offWork(name, { wait: true });
        },
        cancel: async (id) => (await boss.cancel(name, id)).affected === 1,
        resultOf: async (id) => (await boss.findJobs(name, { id }))[0]?.output,
        countDelayed: async () => (await boss.getQueueStats(name, { force: true }))[0]?.deferredCount ?? Number.NaN,
        [Symbol.asyncDispose]: () => boss.deleteQueue(name),
      };
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
