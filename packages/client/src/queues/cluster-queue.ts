import { backoffMs, delay, fallbackTo, is, isObject, showValue, untilAborted } from '@streambus/runtime';
import {
  cancelJobs,
  cancelNamedJob,
  deleteCompletedJobs,
  deleteFailedJob,
  deleteFailedJobs,
  getJobAt,
  getNamedJob,
  listJobs,
  promoteNamedJob,
  retryFailedJobs,
  retryJob,
  type StoredJob,
} from '../admin/operations/jobs.ts';
import { describeQueue, findQueue, setQueuePaused, setQueueRateLimit } from '../admin/operations/queues.ts';
import { deleteSchedule, listSchedules, upsertSchedule } from '../admin/operations/schedules.ts';
import type { AdminTransport } from '../admin/operations/transport.ts';
import { withRetries } from '../admin/with-retries.ts';
import type { ClusterLink } from '../cluster/cluster-link.ts';
import type { Delivery } from '../consumer/share/delivery.ts';
import type { Consumption, WorkHandle } from '../handlers/consumer-handle.ts';
import type { Runner } from '../handlers/runner.ts';
import { ShareConsumption } from '../handlers/share/share-consumption.ts';
import { abortedError } from '../producer/topic-sender.ts';
import { type PreparedJob, registerQueue } from '../producer/transactions/transactional-jobs.ts';
import type { OutgoingRecord } from '../records/outgoing-record.ts';
import type { StandardSchema } from '../records/topics/standard-schema.ts';
import { ClientError, invalid, isTopicMissing } from '../support/errors/client-error.ts';
import { check } from '../support/options/schemas.ts';
import { warnOrRefuse } from '../support/options/strict.ts';
import { abortable, checkClearArguments, reportExtra, signalIn } from './call-options.ts';
import type { CallKind, CallOrder } from './call-order.ts';
import { JobData, parseLeniently } from './job-data.ts';
import { checkJobFeature, checkJobFeatures, type QueueLookup } from './job-features.ts';
import { headersOf, type QueueRetryOptions, scheduleOptionsOf } from './job-headers.ts';
import { JobProcessor, jobIdOf } from './job-processor.ts';
import type { JobSender } from './job-sender.ts';
import { hasResult, statusOf } from './job-status.ts';
import type { JobTransport } from './job-transport.ts';
import type {
  AddedJob,
  AddOptions,
  BackoffOptions,
  FailedJob,
  JobCounts,
  JobOptions,
  JobPriority,
  JobState,
  JobStatus,
  QueueCallOptions,
  QueuedJob,
  QueueOptions,
  QueueSchedule,
  QueueStatus,
  QueueWithResults,
  QueueWorkOptions,
  RateLimit,
  ResultOptions,
  ScheduleOptions,
  ScheduleTiming,
  StartedJobHandler,
} from './queue.ts';
import {
  checkAddArguments,
  checkScheduleName,
  checkTiming,
  jobOptionsOf,
  readQueueWorkOptions,
  readRateLimit,
  readResultOptions,
  readScheduleOptions,
} from './queue-options.ts';

/** Bounds the memory of one listing. */
const maxRememberedRefs = 500_000;
const resultPollBounds = { minMs: 20, maxMs: 500 };
const clearableStates: readonly string[] = ['waiting', 'delayed', 'failed', 'completed'];

type WorkerOptions = QueueWorkOptions & { readonly group: string };

/** Starts consumers that the client closes. */
export interface ConsumerStarter {
  start(
    method: string,
    readOptions: () => WorkerOptions,
    handler: unknown,
    create: (runner: Runner<WorkerOptions>) => Consumption,
  ): WorkHandle;
}

export interface ClusterQueueDependencies extends QueueLookup {
  readonly readings: ConsumerStarter;
  readonly sender: JobSender;
  readonly jobTransport: JobTransport;
  readonly order: CallOrder;
  /** The latest options with settings for a new queue that any object for this queue was given. */
  creationOptions(): QueueOptions<never, unknown> | undefined;
}

/** The untyped implementation of a queue. */
export class ClusterQueue implements QueueWithResults {
  readonly name: string;
  readonly schema: StandardSchema | undefined;
  readonly attempts: number | undefined;
  readonly backoff: BackoffOptions | undefined;
  /** Read by the outbox, together with the two above. */
  readonly retryScope: QueueRetryOptions['retryScope'];
  readonly keepMs: number | undefined;
  readonly key: string | undefined;
  readonly keyConcurrency: number | undefined;
  readonly priority: JobPriority | undefined;
  readonly #defaults: QueueRetryOptions & JobOptions;
  readonly #dependencies: ClusterQueueDependencies;
  readonly #data: JobData;

  constructor(name: string, options: QueueOptions<never, unknown>, dependencies: ClusterQueueDependencies) {
    this.name = name;
    this.schema = options.schema;
    const { attempts, backoff, retryScope, keepMs, key, keyConcurrency, priority } = options;
    this.attempts = attempts;
    this.backoff = backoff;
    this.retryScope = retryScope;
    this.keepMs = keepMs;
    this.key = key;
    this.keyConcurrency = keyConcurrency;
    this.priority = priority;
    this.#defaults = { attempts, backoff, retryScope, keepMs, key, keyConcurrency, priority };
    this.#dependencies = dependencies;
    this.#data = new JobData(dependencies.link, name, options.schema);
    registerQueue(this, this.#prepareForTransaction.bind(this));
  }

  /** Read by the outbox, whose relay may have another client. */
  get creationOptions(): QueueOptions<never, unknown> | undefined {
    return this.#dependencies.creationOptions();
  }

  add(data: unknown, options?: AddOptions, extra?: unknown): Promise<AddedJob> {
    try {
      checkAddArguments(data, options, extra);
      const { id, signal } = options ?? {};
      if (signal?.aborted) throw abortedError(signal, 'rejected');
      const record = this.#toRecord(data, options ?? {});
      const { sender, order } = this.#dependencies;
      if (id === undefined) return sender.add(id, record, signal);
      // The schema may refuse the job before its turn. The sender reports that.
      if (record instanceof Promise) record.catch(fallbackTo(undefined));
      return order.run(id, 'add', () => sender.add(id, record, signal), signal);
    } catch (thrown) {
      return Promise.reject(thrown);
    }
  }

  #prepareForTransaction(
    link: ClusterLink,
    data: unknown,
    options: AddOptions | undefined,
    extra: unknown,
  ): PreparedJob {
    const { sender, ensure, forceLookup } = this.#dependencies;
    // Another client may belong to another cluster, where the name is that of an ordinary topic.
    if (link !== this.#dependencies.link)
      throw invalid(`the queue ${this.name} belongs to another client; open it with the client of the transaction`);
    checkAddArguments(data, options, extra);
    const { id, signal } = options ?? {};
    if (signal !== undefined)
      throw invalid('add of a transaction has no option signal; throw to abort the transaction');
    const record = Promise.all([this.#toRecord(data, options ?? {}), ensure()]).then(([encoded]) => encoded);
    const confirm: PreparedJob['confirm'] = async (sent) => {
      try {
        return { id: sender.confirm(id, await sent).id };
      } catch (thrown) {
        // The next transaction creates the queue again.
        if (isTopicMissing(thrown)) forceLookup();
        throw thrown;
      }
    };
    return { topic: this.name, record, confirm };
  }

  /** @returns a promise only while the schema runs, or the support for an option is unknown */
  #toRecord(data: unknown, options: AddOptions): OutgoingRecord | Promise<OutgoingRecord> {
    const headers = headersOf(options, this.#defaults);
    // The key puts all jobs with the same id into one partition.
    const key = options.id;
    const value = this.#data.encode(data);
    const checked = checkJobFeatures(this.#dependencies, this.name, jobOptionsOf(options, this.#defaults));
    if (checked === undefined && !(value instanceof Promise)) return { key, value, headers };
    return Promise.all([value, checked]).then(([text]) => ({ key, value: text, headers }));
  }

  async cancel(id: string, ...rest: unknown[]): Promise<'cancelled' | 'active' | 'not-found'> {
    const signal = this.#signalIn('cancel', rest);
    return await this.#callInOrder(id, 'cancel', cancelNamedJob, signal);
  }

  async promote(id: string, ...rest: unknown[]): Promise<'promoted' | 'not-found'> {
    const signal = this.#signalIn('promote', rest);
    return await this.#callInOrder(id, 'promote', promoteNamedJob, signal);
  }

  get(id: string, options?: QueueCallOptions): Promise<JobStatus | undefined>;
  get(id: string): Promise<QueuedJob | undefined>;
  async get(id: string, ...rest: unknown[]): Promise<JobStatus | undefined> {
    return await this.#get(id, this.#signalIn('get', rest));
  }

  async #get(id: string, signal: AbortSignal | undefined): Promise<JobStatus | undefined> {
    const stored = await this.#callInOrder(id, 'get', getNamedJob, signal);
    return stored && this.#toJob(stored);
  }

  async result(id: string, options: ResultOptions = {}): Promise<unknown> {
    check('the id of result', id, is.nonEmptyString);
    const { signal, waitForJobMs = 0 } = readResultOptions(options);
    const { clock } = this.#dependencies.link.ports;
    let mayBeMissingUntilMs = clock.monotonicMs() + waitForJobMs;
    const poll = async (): Promise<unknown> => {
      await checkJobFeature(this.#dependencies, this.name, 'result');
      for (let polls = 1; ; polls++) {
        const job = await this.#get(id, signal);
        if (job !== undefined) mayBeMissingUntilMs = Number.NEGATIVE_INFINITY;
        if (clock.monotonicMs() >= mayBeMissingUntilMs && hasResult(job, id, this.name)) return job?.result;
        await delay(clock, backoffMs(polls, resultPollBounds), signal);
      }
    };
    return await abortable(signal, `result of the queue ${this.name}`, 'rejected', poll);
  }

  work(first: QueueWorkOptions | StartedJobHandler, second?: QueueWorkOptions | StartedJobHandler): WorkHandle {
    // The types put the options first, but JavaScript programs also pass them last.
    const isSwapped = typeof first === 'function' && second !== undefined;
    const given = typeof first === 'function' ? (isObject(second) ? (second as QueueWorkOptions) : {}) : first;
    const handler = (typeof first === 'function' ? first : second) as StartedJobHandler;
    const { readings, ensure, forceLookup } = this.#dependencies;
    const queue = this.name;
    const readOptions = (): WorkerOptions => {
      if (isSwapped)
        warnOrRefuse(
          this.#dependencies.link.settings,
          invalid(
            `work takes the options first: call work(options, handler) of the queue ${queue}, not work(handler, options)`,
          ),
        );
      const own = readQueueWorkOptions(given);
      return { ...own, group: queue, handlerTimeoutMs: own.handlerTimeoutMs ?? own.timeoutMs };
    };
    return readings.start('work', readOptions, handler, (runner) => {
      const { options } = runner;
      const { onCompleted } = options;
      // A worker waits for a missing topic, and the queue may have been deleted since its last use.
      forceLookup();
      const readProgress = this.#readProgress.bind(this);
      const dependencies = {
        runner,
        queue,
        data: this.#data,
        retry: this.#defaults,
        handler,
        onCompleted,
        readProgress,
      };
      return new ShareConsumption({
        runner,
        concurrency: options.concurrency,
        worker: {
          groupId: queue,
          topics: [queue],
          start: undefined,
          checkCrcs: undefined,
          prefetch: options.prefetch === false ? false : undefined,
          maxCrashes: options.maxCrashes,
          queue: { idOf: jobIdOf, ensure },
        },
        createProcessor: (host) => new JobProcessor(dependencies, host),
      });
    });
  }

  async schedule(name: string, timing: ScheduleTiming, data?: unknown, options: ScheduleOptions = {}): Promise<void> {
    checkScheduleName(name);
    checkTiming(timing);
    const { id, ...own } = readScheduleOptions(options);
    const job = { id, ...jobOptionsOf(own, this.#defaults) };
    const copy = { ...timing };
    const text = this.#data.encode(data);
    // The schema may refuse the data before the call's turn.
    if (text instanceof Promise) text.catch(fallbackTo(undefined));
    const store = async (): Promise<void> => await this.#storeSchedule(name, copy, await text, job);
    await this.#dependencies.order.run(orderKeyOfSchedule(name), 'schedule', store);
  }

  async #storeSchedule(
    name: string,
    { skipMissed, ...times }: ScheduleTiming,
    text: string | null,
    job: ScheduleOptions,
  ): Promise<void> {
    await checkJobFeatures(this.#dependencies, this.name, job);
    if (job.id !== undefined) await checkJobFeature(this.#dependencies, this.name, 'schedules with an id');
    const schedule = {
      ...times,
      name: this.#scheduleName(name),
      topic: this.name,
      key: job.id === undefined ? null : Buffer.from(job.id),
      value: text === null ? null : Buffer.from(text),
      headers: headersOf(job).map(([key, value]) => ({ key, value: Buffer.from(value) })),
      sendsMissed: skipMissed === undefined ? undefined : !skipMissed,
    };
    // The broker stores a schedule for any topic, and an ordinary one may have replaced the queue since its last use.
    this.#dependencies.forceLookup();
    try {
      await this.#call('store a schedule of', (transport) => upsertSchedule(transport, schedule));
    } catch (cause) {
      // Only the broker parses cron expressions and time zones.
      if (!(cause instanceof ClientError) || cause.kafkaError !== 'INVALID_REQUEST') throw cause;
      const message = `the schedule ${name} of ${this.name} is not valid: ${cause.kafkaMessage ?? cause.message}`;
      throw new ClientError('CLIENT_INVALID', message, { cause });
    }
  }

  async unschedule(name: string, ...extra: unknown[]): Promise<boolean> {
    this.#reportExtra(extra, 'unschedule takes only the name of a schedule');
    checkScheduleName(name);
    return await this.#dependencies.order.run(orderKeyOfSchedule(name), 'unschedule', () =>
      this.#call('delete a schedule of', (transport) => deleteSchedule(transport, this.#scheduleName(name))),
    );
  }

  async schedules(...rest: unknown[]): Promise<QueueSchedule[]> {
    const list = async (transport: AdminTransport) => {
      const { hasJobFeatures } = await findQueue(transport, this.name);
      return await listSchedules(transport, { topic: this.name, withRecords: false, withHeaders: hasJobFeatures });
    };
    const all = await this.#read('list the schedules of', list, this.#signalIn('schedules', rest));
    const prefix = this.#scheduleName('');
    return all
      .filter(({ name }) => name.startsWith(prefix))
      .map(({ name, cron, timeZone, everyMs, nextMs, isPaused, headers = [] }) => ({
        name: name.slice(prefix.length),
        cron,
        timeZone: cron === undefined ? undefined : timeZone,
        everyMs,
        nextRunAt: nextMs === undefined ? undefined : new Date(nextMs),
        isPaused,
        ...scheduleOptionsOf({ headers }),
      }));
  }

  async counts(...rest: unknown[]): Promise<JobCounts> {
    return (await this.#status(this.#signalIn('counts', rest))).counts;
  }

  async status(...rest: unknown[]): Promise<QueueStatus> {
    return await this.#status(this.#signalIn('status', rest));
  }

  async #status(signal: AbortSignal | undefined): Promise<QueueStatus> {
    const describe = (transport: AdminTransport) => describeQueue(transport, this.name);
    const { counts, isPaused, rateLimit, heldUntilMs } = await this.#read('describe', describe, signal);
    return { counts, isPaused, rateLimit, ...(heldUntilMs ? { heldUntil: new Date(heldUntilMs) } : {}) };
  }

  jobs(state: JobState, options?: QueueCallOptions): AsyncGenerator<QueuedJob, void, void>;
  jobs(state: JobStatus['state'], options?: QueueCallOptions): AsyncGenerator<JobStatus, void, void>;
  jobs(state: JobStatus['state'], ...rest: unknown[]): AsyncGenerator<JobStatus, void, void> {
    return this.#list('jobs', state, rest);
  }

  failed(...rest: unknown[]): AsyncIterable<FailedJob> {
    return this.#list('failed', 'failed', rest) as AsyncIterable<FailedJob>;
  }

  async *#list(method: string, state: JobStatus['state'], rest: unknown[]): AsyncGenerator<JobStatus, void, void> {
    const signal = this.#signalIn(method, rest);
    // The broker copies old jobs of the other states to the end of the log, where a slow listing would meet them forever.
    const listed = state === 'active' ? undefined : new Set<string>();
    let cursor: string | undefined;
    do {
      const options = { state, cursor };
      const page = await this.#read('list the jobs of', (transport) => listJobs(transport, this.name, options), signal);
      for (const stored of page.jobs) {
        if (listed?.has(stored.ref)) continue;
        if (listed !== undefined && listed.size < maxRememberedRefs) listed.add(stored.ref);
        yield this.#toJob(stored);
      }
      cursor = page.cursor;
    } while (cursor !== undefined);
  }

  async retryFailed(...extra: unknown[]): Promise<number> {
    this.#reportExtra(extra, 'retryFailed takes no argument, and retries all failed jobs; for one, call its retry()');
    return await this.#call('retry the failed jobs of', (transport) => retryFailedJobs(transport, this.name));
  }

  async clear(state: Exclude<JobStatus['state'], 'active'>, ...extra: unknown[]): Promise<number> {
    if (!clearableStates.includes(state))
      throw invalid(`the state to clear is ${showValue(state)}; it must be one of ${clearableStates.join(', ')}`);
    checkClearArguments(this.#dependencies.link.settings, state, extra);
    return await this.#call('clear', (transport) => {
      if (state === 'failed') return deleteFailedJobs(transport, this.name);
      return state === 'completed'
        ? deleteCompletedJobs(transport, this.name)
        : cancelJobs(transport, this.name, state);
    });
  }

  async pause(...extra: unknown[]): Promise<void> {
    this.#reportExtra(
      extra,
      "pause takes no argument, and lasts until resume(); for a limited time, throw new RetryAfter(ms, { hold: 'queue' }) in a handler",
    );
    await this.#call('pause', (transport) => setQueuePaused(transport, this.name, true));
  }

  async resume(...extra: unknown[]): Promise<void> {
    this.#reportExtra(extra, 'resume takes no argument, and resumes the whole queue');
    await this.#call('resume', (transport) => setQueuePaused(transport, this.name, false));
  }

  async setRateLimit(limit: RateLimit | null, ...extra: unknown[]): Promise<void> {
    this.#reportExtra(extra, 'setRateLimit takes only a limit, which applies to the whole queue');
    check('the limit of setRateLimit', limit, [(value) => value !== undefined, '{ max, perMs }, or null']);
    const own = limit === null ? undefined : readRateLimit(limit);
    const onProblem = (problem: ClientError): void => warnOrRefuse(this.#dependencies.link.settings, problem);
    await this.#call('set the rate limit of', (transport) => setQueueRateLimit(transport, this.name, own, onProblem));
  }

  /** The names of schedules are unique in the cluster. No topic name contains a slash. */
  #scheduleName(name: string): string {
    return `${this.name}/${name}`;
  }

  #signalIn(method: string, rest: readonly unknown[]): AbortSignal | undefined {
    return rest.length === 0 ? undefined : signalIn(this.#dependencies.link.settings, method, rest);
  }

  #reportExtra(extra: readonly unknown[], rule: string): void {
    reportExtra(this.#dependencies.link.settings, extra, rule);
  }

  async #readProgress(delivery: Delivery, signal: AbortSignal): Promise<{ readonly progress: unknown } | undefined> {
    const read = (transport: AdminTransport) => getJobAt(transport, this.name, delivery);
    const stored = await untilAborted(this.#callForJob('read the progress of a job of', read, signal), signal);
    return stored?.state === 'active' ? { progress: parseLeniently(stored.output ?? null) } : undefined;
  }

  #toJob(stored: StoredJob): JobStatus | FailedJob {
    const { ref, state, addedMs, failedMs } = stored;
    const job = statusOf(stored, this.name);
    if (state !== 'failed') return job;
    return {
      ...job,
      state,
      failedAt: new Date(failedMs ?? addedMs),
      error: job.error ?? { name: 'Error', message: 'the worker has reported no error', stack: undefined },
      // Cached metadata may be that of a deleted queue, whose refs would then name the jobs of its successor.
      retry: () => this.#callForJob('retry a job of', (_, uncached) => retryJob(uncached, this.name, ref)),
      delete: () => this.#callForJob('delete a job of', (_, uncached) => deleteFailedJob(uncached, this.name, ref)),
    };
  }

  #callInOrder<Result>(
    id: string,
    kind: CallKind,
    operation: (...target: Parameters<typeof getNamedJob>) => Promise<Result>,
    signal: AbortSignal | undefined,
  ): Promise<Result> {
    // Applications pass on the ids that their users send, so a guessed position must not reach a job with a random id.
    const job = { id, isExact: true };
    const call = () =>
      this.#callForJob(`${kind} a job of`, (transport) => operation(transport, this.name, job), signal);
    // Later calls for the id still wait for a request that has been sent.
    return abortable(signal, `${kind} of the queue ${this.name}`, kind === 'get' ? 'rejected' : 'unknown', () =>
      this.#dependencies.order.run(id, kind, call, signal),
    );
  }

  #read<Result>(
    verb: string,
    operation: (transport: AdminTransport) => Promise<Result>,
    signal: AbortSignal | undefined,
  ): Promise<Result> {
    const what = `the call to ${verb} the queue ${this.name}`;
    return abortable(signal, what, 'rejected', () => this.#call(verb, operation, signal));
  }

  /** @param operation - `uncached` does not share the queue's metadata between calls */
  async #callForJob<Result>(
    verb: string,
    operation: (transport: AdminTransport, uncached: AdminTransport) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    let isRepeated = false;
    const attempt = (transport: AdminTransport, mayBeApplied: boolean): Promise<Result> => {
      isRepeated ||= mayBeApplied;
      return this.#dependencies.jobTransport.run(transport, (shared) => operation(shared, transport));
    };
    const result = await this.#call(verb, attempt, signal);
    // The attempt without a response may be the reason why the job is not found.
    if (!isRepeated || result !== 'not-found') return result;
    const message = `cannot tell whether the request to ${verb} the queue ${this.name} had an effect: its response was lost, and the job is no longer in that state`;
    throw new ClientError('CLIENT_TIMEOUT', message, { outcome: 'unknown', retriable: true });
  }

  /** Runs an admin operation on the queue, which is created again if it was deleted. */
  async #call<Result>(
    verb: string,
    operation: (transport: AdminTransport, mayBeApplied: boolean) => Promise<Result>,
    signal?: AbortSignal,
  ): Promise<Result> {
    const { link, ensure, forceLookup } = this.#dependencies;
    const attempt = async (): Promise<Result> => {
      await ensure();
      return await withRetries(link, `${verb} the queue ${this.name}`, operation, signal);
    };
    try {
      return await attempt();
    } catch (thrown) {
      if (!isTopicMissing(thrown)) throw thrown;
      forceLookup();
      return await attempt();
    }
  }
}

/** No id that `add` accepts starts with `@`. */
function orderKeyOfSchedule(name: string): string {
  return `@schedule ${name}`;
}
