import { type AddJobsJobSpec, Logger, makeWorkerUtils, run } from 'graphile-worker';
import { joinCalls } from '../join-calls.ts';
import type { Contender, JobData, WorkQueue } from './contender.ts';
import { startQueueDatabase } from './postgres.ts';

export interface GraphileWorkerOptions {
  /** Holds PostgreSQL's data. */
  readonly directory: string;
  /**
   * Joins concurrent adds into one call of `addJobs`. Every add sends a NOTIFY, for which PostgreSQL holds one lock
   * until the commit is synced. So separate adds never share a sync, and no option of Graphile Worker changes that.
   */
  readonly batchesAdds?: boolean;
}

/**
 * Jobs are fetched and completed in batches, as its manual advises for throughput. Each fetch is a synced commit that
 * the next add would wait for, so one that is not full delays the next. Jobs of that time may be found only by a poll.
 */
const batching = {
  localQueue: { size: 500, refetchDelay: { durationMs: 50, threshold: 499 } },
  pollInterval: 50,
  completeJobBatchDelay: 25,
  failJobBatchDelay: 25,
};
/** Its manual's pool size for a concurrency of 100. Connections are opened only when needed. */
const workerConnections = 102;

/** It logs each job by default. */
const logger = new Logger(() => (level, message) => {
  if (level === 'error') console.error(message);
});

/** Its queues take only plain jobs, without options. @param callers - each gets a connection */
export async function startGraphileWorker(
  callers: number,
  { directory, batchesAdds = false }: GraphileWorkerOptions,
): Promise<Contender<WorkQueue>> {
  await using stack = new AsyncDisposableStack();
  const { url: connectionString, version } = stack.use(
    await startQueueDatabase(callers + workerConnections, directory),
  );
  const utils = await makeWorkerUtils({ connectionString, maxPoolSize: callers, logger });
  stack.defer(async () => void (await utils.release()));
  await utils.migrate();
  const addInBatch = joinCalls((jobs: AddJobsJobSpec[]) => utils.addJobs(jobs));
  const resources = stack.move();
  return {
    name: 'Graphile Worker',
    isDurable: true,
    pid: undefined,
    versions: { PostgreSQL: version },
    openQueue: async (identifier) => ({
      add: (payload) => (batchesAdds ? addInBatch({ identifier, payload }) : utils.addJob(identifier, payload)),
      async work(concurrentJobs, handler) {
        const runner = await run({
          taskList: { [identifier]: async (payload) => void (await handler(payload as JobData)) },
          parsedCronItems: [],
          noHandleSignals: true,
          preset: { worker: { connectionString, concurrentJobs, maxPoolSize: workerConnections, logger, ...batching } },
        });
        return () => runner.stop();
      },
      // All queues share one table, whose dead rows would slow the next one down.
      [Symbol.asyncDispose]: async () => void (await utils.withPgClient((client) => client.query('vacuum'))),
    }),
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
