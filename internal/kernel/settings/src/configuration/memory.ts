import { getHeapStatistics } from 'node:v8';
import type { BrokerConfig } from '../registry/broker-config.ts';
import type { ConfigKey } from '../registry/config-key.ts';

type BudgetKey = Extract<ConfigKey, `memory.max.${string}.bytes` | `${string}.cache.bytes` | `${string}.buffer.size`>;

/**
 * The parts of `memory.max.bytes`. A setting's default is lowered to its part. Together they are at most three
 * quarters; the rest is for the process, its partitions and groups, decoded requests and garbage.
 */
export const memoryShares: Readonly<Record<BudgetKey | 'jobs' | 'schemaProcesses', number>> = {
  'memory.max.inflight.bytes': 1 / 16,
  'memory.max.buffered.bytes': 1 / 8,
  'tail.cache.bytes': 1 / 64,
  'job.cache.bytes': 1 / 64,
  'log.cleaner.dedupe.buffer.size': 1 / 32,
  jobs: 1 / 8,
  schemaProcesses: 3 / 8,
};

/** The most that each kind of state which clients create may take. Their sum exceeds that rest, so not all can be full. */
const stateShares = { schemas: 1 / 16, groups: 1 / 16, transactionalIds: 1 / 32, deduplication: 1 / 8 } as const;

/** V8's heap stops growing with the machine at 4 GiB. A budget of heap objects must be full before the heap is. */
const maxHeapPartBytes = Math.floor(getHeapStatistics().heap_size_limit / 2);

/** The reserve beyond a full budget, as a fraction of it; see {@link roomInBudget}. */
const reserveShare = 1 / 8;

/** A deduplication id of a usual length, with its entry in a map. */
const bytesPerDeduplicationId = 256;
/** More would exceed V8's default heap, whatever the machine has. */
const maxDeduplicationIds = 10_000_000;

/** An array element of a request and its part of the response take up to 1 KiB, and may fill an eighth of the memory. */
const bytesPerElement = 8192;

/** A partition of a fetch session takes up to 1 KiB, and all of them may fill a sixteenth of the memory. */
const bytesPerSessionPartition = 16_384;

/** The budgets that are parts of `memory.max.bytes` and lower no setting. */
export interface MemoryBudgets {
  /** The index of the unfinished and failed jobs of all queues. */
  readonly jobBytes: number;
  /** The resident memory of all schema processes. */
  readonly schemaProcessBytes: number;
  /** The registry's schemas and settings. */
  readonly schemaBytes: number;
  /** The groups that the broker coordinates, with their members and offsets. */
  readonly groupBytes: number;
  /** The transactional ids that the broker coordinates. */
  readonly transactionalIdBytes: number;
  /** The number of deduplication ids in their own part; see {@link deduplicationLimitOf}. */
  readonly deduplicationIds: number;
  /** The array elements of one request. */
  readonly requestElements: number;
  /** The partitions of all fetch sessions, and likewise of all share sessions. */
  readonly fetchSessionPartitions: number;
}

/** A configuration that was resolved without a machine, as in a simulation, has no memory limit. */
export function memoryBudgetsOf({
  memoryMaxBytes = Number.POSITIVE_INFINITY,
  jobIndexBytes,
}: Pick<BrokerConfig, 'memoryMaxBytes'> & Partial<Pick<BrokerConfig, 'jobIndexBytes'>>): MemoryBudgets {
  const partOf = (share: number): number => Math.min(Number.MAX_SAFE_INTEGER, Math.floor(memoryMaxBytes * share));
  const heapPartOf = (share: number): number =>
    Number.isFinite(memoryMaxBytes) ? Math.min(maxHeapPartBytes, partOf(share)) : partOf(share);
  return {
    jobBytes: jobIndexBytes ?? memoryMaxBytes * memoryShares.jobs,
    schemaProcessBytes: memoryMaxBytes * memoryShares.schemaProcesses,
    schemaBytes: heapPartOf(stateShares.schemas),
    groupBytes: heapPartOf(stateShares.groups),
    transactionalIdBytes: heapPartOf(stateShares.transactionalIds),
    deduplicationIds: Math.min(maxDeduplicationIds, partOf(stateShares.deduplication / bytesPerDeduplicationId)),
    requestElements: Math.min(500_000, Math.floor(memoryMaxBytes / bytesPerElement)),
    fetchSessionPartitions: Math.min(500_000, Math.floor(memoryMaxBytes / bytesPerSessionPartition)),
  };
}

/**
 * The number of deduplication ids that a broker may keep. Until the cluster has schemas, the parts for them are unused,
 * and the ids borrow as much as their own part. More would not leave the other state enough of the heap.
 */
export function deduplicationLimitOf(
  config: Pick<BrokerConfig, 'memoryMaxBytes' | 'deduplicationMaxIds'>,
  hasSchemas: boolean,
): number {
  const own = memoryBudgetsOf(config).deduplicationIds;
  return config.deduplicationMaxIds ?? (hasSchemas ? own : Math.min(maxDeduplicationIds, 2 * own));
}

/**
 * How much a user of a budget may add. Any user may fill the budget. Beyond it, a user may grow for as long as it has
 * less than what is left of a reserve, so a few large users never lock out the small ones.
 *
 * @param used - by all users
 * @param own - by this user
 */
export function roomInBudget(limit: number, used: number, own: number): number {
  return Math.max(0, limit - used, (limit * (1 + reserveShare) - used - own) / 2);
}

/** The values that replace the declared defaults of `memory.max.bytes` and of the settings that follow it. */
export function memoryDefaults(config: BrokerConfig, machineBytes: number | undefined): ReadonlyMap<ConfigKey, number> {
  const { processes, socketRequestMaxBytes } = config;
  const bytes = config.memoryMaxBytes ?? (machineBytes && Math.max(2 ** 28, Math.floor(machineBytes / processes)));
  if (bytes === undefined) return new Map();
  const lowered = (key: BudgetKey, declared: number, least = 0): [ConfigKey, number] => [
    key,
    Math.min(declared, Math.max(least, Math.floor(bytes * memoryShares[key]))),
  ];
  return new Map([
    ['memory.max.bytes', bytes],
    // The largest request has to fit.
    lowered('memory.max.inflight.bytes', config.memoryMaxInflightBytes, socketRequestMaxBytes),
    lowered('memory.max.buffered.bytes', config.memoryMaxBufferedBytes, socketRequestMaxBytes),
    lowered('tail.cache.bytes', config.tailCacheBytes),
    lowered('job.cache.bytes', config.jobCacheBytes),
    lowered('log.cleaner.dedupe.buffer.size', config.logCleanerDedupeBufferSize),
  ]);
}
