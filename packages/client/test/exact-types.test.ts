import { expectTypeOf, it, vi } from 'vitest';
import type {
  Cluster,
  ConsumerHandle,
  ConsumerStatus,
  FailedJob,
  Job,
  JobHandler,
  Queue,
  QueuedJob,
  QueueWorkOptions,
  RunningWorker,
  WorkHandle,
} from '../src/index.ts';

// The type check of the tests verifies these, not their run.

it('gives exact types to a status, and to what callbacks receive', () => {
  const use = (declared: Queue<string>, handle: WorkHandle): void => {
    const worker = declared.work(
      {
        onCompleted: (job) => expectTypeOf(job.startedAt).toEqualTypeOf<Date>(),
        onError: (_, job) => expectTypeOf(job.addedAt).toEqualTypeOf<Date>(),
      },
      () => {},
    );
    const health: { isHealthy: boolean } = handle.status();
    expectTypeOf([health.isHealthy, worker.status().isHealthy]).toEqualTypeOf<boolean[]>();
  };
  expectTypeOf(use).toBeFunction();
});

it('accepts test doubles that return and pass the lenient types', () => {
  const build = (
    cluster: Cluster,
    queue: Queue<string>,
    handle: ConsumerHandle,
    job: Job<string>,
    failed: FailedJob<string>,
  ) => {
    const status = { partitions: [], lag: 0, lastError: undefined };
    const workers: Pick<RunningWorker, 'status'>[] = [
      { status: () => ({ ...status, state: 'running' }) },
      { status: vi.fn((): ConsumerStatus => ({ ...status, state: 'running' })) },
      { status: vi.fn<RunningWorker['status']>() },
      { status: vi.fn() },
    ];
    class Worker implements Pick<RunningWorker, 'status'> {
      status(): ConsumerStatus {
        return { ...status, state: 'closed' };
      }
    }
    const fake: Queue<string> = {
      ...queue,
      get: async (): Promise<QueuedJob<string>> => failed,
      async *jobs() {
        yield failed;
      },
      async *failed() {
        yield failed;
      },
      work(first) {
        if (typeof first === 'function') first(job, { attempt: 1, isLost: false, signal: AbortSignal.abort() });
        else first.onCompleted?.(job, undefined);
        return handle;
      },
      retryFailed: async () => 0,
    };
    const declared: Pick<Queue<string>, 'work'> = {
      work: (_first: QueueWorkOptions<string> | JobHandler<string>, _second?: JobHandler<string>) => handle,
    };
    const wrapped: Cluster = { ...cluster, work: (...call) => cluster.work(...call), runBatches: vi.fn(() => handle) };
    vi.spyOn(queue, 'work').mockReturnValue(handle);
    vi.spyOn(queue, 'get').mockResolvedValue(failed);
    vi.spyOn(cluster, 'run').mockReturnValue(handle);
    vi.spyOn(cluster, 'queue').mockReturnValue(fake);
    vi.spyOn(handle, 'status').mockReturnValue(new Worker().status());
    const derived: [ReturnType<Cluster['queue']>, ReturnType<Queue['work']>] = [fake, handle];
    return [workers, declared, wrapped, derived];
  };
  expectTypeOf(build).toBeFunction();
});

it('lets programs mix exact values with the lenient names', () => {
  const use = async (cluster: Cluster, options: QueueWorkOptions<string>, job: Job<string>) => {
    const mails = cluster.queue<string>('mails');
    options.onCompleted?.(job, undefined);
    const handles = [mails.work(options, (_, { saveProgress }) => saveProgress(1))];
    handles.push(cluster.run('orders', { group: 'g' }, () => {}));
    const dataOf = <Data>(_: Queue<Data>): Data[] => [];
    expectTypeOf(dataOf(mails)).toEqualTypeOf<string[]>();
    const found = await Promise.all(['a'].map(mails.get.bind(mails)));
    const all: [WorkHandle[], Queue[], (QueuedJob<string> | undefined)[]] = [handles, [mails], found];
    return all;
  };
  expectTypeOf(use).toBeFunction();
});

it('lets a variable with an inferred type take values that have the lenient names', () => {
  const use = async (cluster: Cluster, queue: Queue<string>, handle: WorkHandle, job: QueuedJob<string>) => {
    const mails = cluster.queue<string>('mails');
    const fake: typeof mails = queue;
    const workers = [fake.work(() => {})];
    workers.push(handle);
    const jobs = [await mails.get('a')];
    jobs.push(job);
    return jobs.filter((one): one is FailedJob<string> => one?.state === 'failed');
  };
  expectTypeOf(use).toBeFunction();
});
