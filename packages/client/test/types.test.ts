import { expectTypeOf, it } from 'vitest';
import type {
  Attempt,
  Cluster,
  ConsumerHandle,
  ConsumerStatus,
  ExactConsumerStatus,
  Job,
  JobHandler,
  Queue,
  QueuedJob,
  RunningConsumer,
  RunningWorker,
  Table,
  TableStatus,
  WorkHandle,
} from '../src/index.ts';

// The type check of the tests verifies these, not their run.

type PlainStatus = Omit<ConsumerStatus, 'problem' | 'isHealthy'>;

it('accepts test doubles of jobs and of a status with only the members of 0.1.0', () => {
  type PlainJob = Omit<Job<string>, 'addedAt' | 'scheduledAt' | 'startedAt'>;
  expectTypeOf((job: PlainJob, handler: JobHandler<string>, attempt: Attempt) => handler(job, attempt)).toBeFunction();
  expectTypeOf((job: Omit<QueuedJob, 'scheduledAt'>): QueuedJob => job).toBeFunction();
  expectTypeOf((status: PlainStatus): ConsumerStatus => status).toBeFunction();
});

it('lets programs read the members of 0.2.0 without a check', () => {
  const times = (job: Job, queued: QueuedJob): Date[] => [
    job.addedAt,
    job.scheduledAt,
    job.startedAt,
    queued.scheduledAt,
  ];
  expectTypeOf(times).toBeFunction();
  expectTypeOf((status: ConsumerStatus): boolean => status.isHealthy).toBeFunction();
  expectTypeOf((handle: WorkHandle): Promise<void> => handle.done).toBeFunction();
  expectTypeOf(async (handle: ConsumerHandle) =>
    (await handle.ready).status(),
  ).returns.resolves.toEqualTypeOf<ExactConsumerStatus>();
  expectTypeOf((queue: Queue) => queue.work((job) => expectTypeOf(job.startedAt).toEqualTypeOf<Date>())).toBeFunction();
  expectTypeOf((queue: Queue, handler: JobHandler<unknown>): WorkHandle => queue.work(handler)).toBeFunction();
});

it('types ready as a promise of nothing and of the consumer', () => {
  type Both = [Promise<void>, Promise<RunningConsumer>];
  const start = (cluster: Cluster) => cluster.run('orders', { group: 'g' }, () => {});
  expectTypeOf((cluster: Cluster): Both => [start(cluster).ready, start(cluster).ready]).toBeFunction();
  expectTypeOf((cluster: Cluster): [RunningConsumer, ConsumerHandle] => [
    start(cluster),
    start(cluster),
  ]).toBeFunction();
  expectTypeOf(({ ready }: ConsumerHandle): Both => [ready, ready]).toBeFunction();
  expectTypeOf((ready: Promise<RunningConsumer>): ConsumerHandle['ready'] => ready).toBeFunction();
});

it('accepts test doubles of the client that return a handle', () => {
  type Consuming = Pick<Cluster, 'run' | 'runBatches' | 'runInTransactions' | 'work'>;
  const cluster = (consumer: ConsumerHandle, worker: WorkHandle): Consuming => ({
    run: () => consumer,
    runBatches: () => consumer,
    runInTransactions: () => consumer,
    work: () => worker,
  });
  expectTypeOf(cluster).toBeFunction();
  expectTypeOf((worker: WorkHandle): Pick<Queue, 'work'> => ({ work: () => worker })).toBeFunction();
  expectTypeOf(
    (worker: RunningWorker): WorkHandle['ready'] => new Promise((resolve) => resolve(worker)),
  ).toBeFunction();
  type Built = RunningConsumer & Promise<void> & { ready: Promise<RunningConsumer> };
  expectTypeOf((handle: Built): [ConsumerHandle, WorkHandle] => [handle, handle]).toBeFunction();
});

it('types a handle as a running consumer, with the callbacks of its promises', () => {
  expectTypeOf<ConsumerHandle>().toExtend<RunningConsumer>();
  expectTypeOf<WorkHandle>().toExtend<RunningWorker>();
  expectTypeOf<WorkHandle>().toExtend<{ done: Promise<void> }>();
  expectTypeOf((handle: ConsumerHandle) => handle.done.catch((error) => String(error))).returns.not.toBeAny();
  expectTypeOf((handle: ConsumerHandle) =>
    handle.ready.then((consumer) => consumer.status()),
  ).returns.resolves.toEqualTypeOf<ExactConsumerStatus>();
  expectTypeOf(async (handle: WorkHandle) =>
    (await Promise.all([handle.ready])).map((worker) => worker.status()),
  ).returns.resolves.toEqualTypeOf<ExactConsumerStatus[]>();
  expectTypeOf(async (handle?: WorkHandle) => (await handle?.ready)?.status()).returns.resolves.toEqualTypeOf<
    ExactConsumerStatus | undefined
  >();
  const withTimeout = <Value>(promise: Promise<Value>): Promise<Value> => promise;
  expectTypeOf(async (handle: WorkHandle) =>
    (await withTimeout(handle.ready)).status(),
  ).returns.resolves.toEqualTypeOf<ExactConsumerStatus>();
});

it('accepts a test double whose tables cannot catch up, and gives programs those that can', () => {
  expectTypeOf((table: Table<never, never>): Pick<Cluster, 'table'> => ({ table: async () => table })).toBeFunction();
  expectTypeOf(async (cluster: Cluster) =>
    (await cluster.table('prices')).status(),
  ).returns.resolves.toEqualTypeOf<TableStatus>();
});
