import type { Acknowledgement } from '@streambus/coordinator';
import type { AcquireLimits, SharedPartition } from '@streambus/handlers';
import {
  allQueueActions,
  createCompression,
  decodeRecords,
  encodeRecordBatch,
  jobHeaders,
  jobStates,
  type RecordBatchOptions,
  type StoredJobState,
  storedJobStates,
} from '@streambus/kafka';
import { latestMetadataLevel, type MetadataDelta, metadataFeature } from '@streambus/metadata';
import { openPartition, type Partition, type PartitionSettings, soleReplica } from '@streambus/replication';
import { type Clock, delay, silentLogger } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import type { ServiceContext } from '@streambus/service';
import { QueueService } from '../src/queue-service.ts';
import type { JobAction, JobRequest } from '../src/select-jobs.ts';
import type { QueueResult } from '../src/show-jobs.ts';

export const lockMs = 30_000;
export const [accept, release, reject, renew] = [1, 2, 3, 4] as const;

const settings: Omit<PartitionSettings, 'log' | 'retentionMs'> = {
  maxMessageBytes: 1024 * 1024,
  timestampType: 'LogAppendTime',
  timestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
  timestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
  minInsyncReplicas: 1,
  compacted: false,
  deleted: true,
  retentionBytes: undefined,
  producerExpirationMs: 86_400_000,
};
const group = { recordLockDurationMs: lockMs, deliveryCountLimit: 3, partitionMaxRecordLocks: 2000 };
export const gzip = await createCompression().load('gzip');

export interface NewJob {
  readonly value: string;
  readonly id?: string | undefined;
  readonly replace?: boolean;
  readonly delayMs?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface HeldJob {
  readonly value: string;
  readonly offset: number;
  readonly attempt: number;
  readonly hasProgress: boolean;
  readonly headers: Readonly<Record<string, string>>;
  /** Resolves with the error of the acknowledgement, once it is stored. */
  acknowledge(type: number, fields?: Partial<Acknowledgement>): Promise<string | undefined>;
}

export interface ListedJob {
  readonly value: string;
  readonly state: StoredJobState;
  readonly origin: number;
  readonly attempts: number;
  readonly timeMs: number;
  readonly error: string | undefined;
}

export type World = Awaited<ReturnType<typeof createWorld>>;

const text = (bytes: Uint8Array | null): string => Buffer.from(bytes ?? []).toString();

/** A queue of one partition on a disk that takes its time, in virtual time. Retention removes whatever it may. */
export async function createWorld(
  seed: number,
  configs: Readonly<Record<string, string>> = {},
  {
    jobCacheBytes = 1024 * 1024,
    jobBytes = Number.POSITIVE_INFINITY,
    segmentBytes = 2048,
    retentionMs = 0,
    schedulesExceedQueueLimits = false,
    level = latestMetadataLevel,
    diskDelayMs = undefined as number | undefined,
  } = {},
) {
  const random = createSeededRandom(seed);
  const clock = createManualClock();
  let hangsUntilMs = 0;
  const diskDelay = () => delay(clock, Math.max(diskDelayMs ?? random.below(3), hangsUntilMs - clock.monotonicMs()));
  const disk = createMemoryDisk({ directories: ['/data'], beforeOperation: diskDelay });
  let frozenUntilMs = 0;
  /** Calls back now, or when the broker runs again. */
  const whenRunning = (callback: () => void): void => {
    if (frozenUntilMs > clock.monotonicMs()) clock.setTimer(frozenUntilMs - clock.monotonicMs(), callback);
    else callback();
  };
  const brokerClock: Clock = {
    monotonicMs: () => clock.monotonicMs(),
    wallTimeMs: () => clock.wallTimeMs(),
    nextTurn: (callback) => clock.nextTurn(callback),
    setTimer: (delayMs, callback) => clock.setTimer(delayMs, () => whenRunning(callback)),
  };
  const logger = createRecordingLogger();
  const topic = {
    name: 'jobs',
    configs: new Map(Object.entries({ ...configs, 'streambus.queue.enable': 'true' })),
    partitions: [{ leader: 1 }],
  };
  const featureLevels = new Map([[metadataFeature, level]]);
  const state = { featureLevels, topics: new Map([['jobs', topic]]), clusterConfigs: new Map(), brokers: new Map() };
  /** What a read with a barrier returns. */
  const controller = { read: async () => state };
  const opening = openPartition(
    {
      topic: 'jobs',
      partition: 0,
      brokerId: 1,
      folder: '/data/jobs',
      settings: {
        ...settings,
        retentionMs: retentionMs < 0 ? undefined : retentionMs,
        log: { segmentBytes, indexIntervalBytes: 256 },
      },
    },
    { disk, clock, logger: silentLogger, compression: createCompression() },
  );
  const partition: Partition = (await clock.until(opening)).partition;
  let epoch = 0;
  let stops: (() => void)[] = [];
  let onMetadata = (_delta: Partial<MetadataDelta>): void => {};

  const start = (): QueueService => {
    partition.becomeLeader(soleReplica(1, epoch++));
    const subscribe = (listener: typeof onMetadata) => {
      onMetadata = listener;
      return () => {};
    };
    const context = {
      nodeId: 1,
      config: { jobCacheBytes, schedulesExceedQueueLimits },
      budgets: { jobBytes },
      clock: brokerClock,
      random,
      logger,
      compression: createCompression(),
      store: { state, subscribe, read: async ({ barrier = false } = {}) => (barrier ? controller.read() : state) },
      groupSettings: () => ({ share: group }),
      leading: () => partition,
      onStop: (stop: () => void) => stops.push(stop),
    };
    return new QueueService(context as unknown as ServiceContext);
  };
  const stop = (): void => {
    for (const each of stops) each();
    stops = [];
  };
  let service = start();

  async function share(): Promise<SharedPartition> {
    const found = await service.share(partition);
    if (typeof found === 'string') throw new Error(found);
    return found;
  }

  async function request(
    action: JobAction,
    target: Partial<Omit<JobRequest, 'state'>> & { state?: StoredJobState; writeOnly?: string } = {},
  ) {
    const { id = null, state = 'waiting', fromOffset = 0, text = '', showsCompleted = true } = target;
    const fields = {
      topic: 'jobs',
      partition: 0,
      id,
      fromOffset,
      limit: 7,
      text,
      beforeMs: Number.MAX_SAFE_INTEGER,
      showsCompleted,
      isExact: false,
      showsCancelled: showsCompleted,
      ...target,
    };
    const codes = { action: allQueueActions.indexOf(action), state: storedJobStates.indexOf(state) };
    const result = await service.execute(partition, action, state, { ...fields, ...codes }, target.writeOnly);
    if (typeof result === 'string') throw new Error(result);
    return result;
  }

  return {
    clock,
    random,
    disk,
    logger,
    partition,
    controller,
    request,
    execute: (...parameters: Parameters<QueueService['execute']>) => service.execute(...parameters),
    level,
    share,
    cacheBytes: () => service.cacheBudget.usedBytes,
    find: () => service.share(partition),
    diskDelay,
    hangDisk(durationMs: number): void {
      hangsUntilMs = clock.monotonicMs() + durationMs;
    },
    whenRunning,
    /** Holds up the timers of the service. */
    freeze(durationMs: number): void {
      frozenUntilMs = clock.monotonicMs() + durationMs;
    },
    figures: () => service.figures(),
    usedBytes: () => service.usedBytes,
    /** Appends a batch as the handler of Produce does. @returns for each job, whether it was added */
    async add(jobs: readonly NewJob[], options: RecordBatchOptions = {}, writeOnly?: string): Promise<boolean[]> {
      const batch = await partition.inspect(encodeRecordBatch(jobs.map(toRecord), options));
      const admitted = batch.kind === 'refused' ? batch : await service.admit(partition, batch, writeOnly);
      if (admitted.kind === 'refused') throw new Error(admitted.message);
      const guard = options.isTransactional ? partition.verifyTransaction(options.producerId ?? -1, 0) : undefined;
      const result = partition.append(admitted.batch, { acks: 'all', ...(guard && { guard }) });
      if (result.kind === 'refused') throw new Error(result.message);
      if (result.kind === 'appended') admitted.onAppended(result.firstOffset);
      await partition.whenAcknowledged(result.endOffset);
      await admitted.beforeAcknowledge(result.endOffset);
      const duplicates = admitted.duplicatesAt?.(result.firstOffset) ?? [];
      return jobs.map((_, index) => !duplicates.includes(index));
    },
    /** The error for a batch of a schedule or of dead letters. */
    async admitFromBroker(jobs: readonly NewJob[]): Promise<string | undefined> {
      const batch = await partition.inspect(encodeRecordBatch(jobs.map(toRecord)));
      return batch.kind === 'refused' ? batch.code : service.admitFromBroker(partition, batch);
    },
    /** Acquires jobs as the handler of ShareFetch does, by default for a worker of our client. */
    async fetch(memberId: string, maxRecords: number, changes: Partial<AcquireLimits> = {}): Promise<HeldJob[]> {
      const found = await share();
      const error = await found.loadNext(maxRecords);
      if (error !== 'NONE') throw new Error(error);
      const limits = {
        maxRecords,
        mode: 'records',
        batchSize: 1,
        reportsAttempts: true,
        maxAttempts: 2,
        maxCrashes: 3,
      } as const;
      const nowMs = clock.monotonicMs();
      const { acquired, records, onResponse } = found.acquire(memberId, { ...limits, nowMs, ...changes }, 1e6);
      await found.changed();
      onResponse?.(true);
      return records
        .flatMap((batch) => [...decodeRecords(batch, 0, { codec: gzip })])
        .flatMap(({ offset, value, headers }) => {
          const range = acquired.find(({ firstOffset, lastOffset }) => offset >= firstOffset && offset <= lastOffset);
          if (range === undefined) return [];
          return {
            value: text(value),
            offset,
            attempt: range.deliveryCount,
            hasProgress: 'hasProgress' in range,
            headers: Object.fromEntries(headers.map((header) => [header.key, text(header.value)])),
            async acknowledge(type, fields) {
              const one = { firstOffset: offset, lastOffset: offset, acknowledgeTypes: [type], ...fields };
              const refusal = found.deliveries.acknowledge(memberId, [one], clock.monotonicMs());
              await found.changed();
              return refusal;
            },
          } satisfies HeldJob;
        });
    },
    /** Waits as a fetch does that has found no job. */
    async waitForJobs(timeoutMs: number): Promise<void> {
      const found = await share();
      const { promise, resolve } = Promise.withResolvers<void>();
      const waiting = { wake: resolve };
      const timer = clock.setTimer(timeoutMs, resolve);
      found.wait(waiting);
      await promise;
      timer.cancel();
      found.stopWaiting(waiting);
    },
    async lose(memberId: string, cause: 'left' | 'crashed'): Promise<void> {
      const found = await share();
      found.deliveries.releaseMember(memberId, cause);
      await found.changed();
    },
    /** All jobs, in the order in which they were added. */
    async list(): Promise<ListedJob[]> {
      const all: ListedJob[] = [];
      for (const state of jobStates) {
        for (let fromOffset = 0; fromOffset >= 0;) {
          const { jobs = [], nextOffset = -1 }: QueueResult = await request('list', { state, fromOffset });
          for (const { value, origin, attempts, timeMs, failure } of jobs) {
            const error = failure.length === 0 ? undefined : JSON.parse(text(failure)).message;
            all.push({ value: text(value), state, origin, attempts, timeMs, error });
          }
          fromOffset = nextOffset;
        }
      }
      return all.sort((one, other) => one.origin - other.origin);
    },
    configure(name: string, value: string): void {
      topic.configs.set(name, value);
      onMetadata({ topicsCreated: [], topicsDeleted: [], topicsConfigured: ['jobs'], partitions: [] });
    },
    applyRetention: () => partition.maintain(service.neededOffset(partition)),
    /** The leader forgets everything that it has in memory, and leads in a new epoch. */
    failOver(): void {
      stop();
      service = start();
    },
    async [Symbol.asyncDispose](): Promise<void> {
      stop();
      await clock.until(partition.close());
    },
  };
}

function toRecord({ value, id, replace, delayMs, headers }: NewJob) {
  const all = { [jobHeaders.id]: id, [jobHeaders.replace]: replace, [jobHeaders.delayMs]: delayMs, ...headers };
  const set = Object.entries(all).filter(([, each]) => each !== undefined);
  return { value, headers: set.map(([key, each]) => ({ key, value: String(each) })) };
}
