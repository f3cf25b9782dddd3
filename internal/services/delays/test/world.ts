import { dispatchToPeerHandlers } from '@streambus/broker-api';
import {
  batchCompression,
  batchIsControl,
  createCompression,
  decodeRecords,
  delaysTopicName,
  encodeRecordBatch,
  nextBatch,
} from '@streambus/kafka';
import { delaysFromLevel, metadataFeature } from '@streambus/metadata';
import {
  type AppendOptions,
  openPartition,
  type Partition,
  type PartitionRegistration,
  type PartitionSettings,
  soleReplica,
} from '@streambus/replication';
import { delay, type Random, silentLogger } from '@streambus/runtime';
import {
  createManualClock,
  createMemoryDisk,
  createRecordingLogger,
  createSeededRandom,
} from '@streambus/runtime/testing';
import { DelayService } from '../src/delay-service.ts';
import type { ScheduleRules } from '../src/schedules/schedules.ts';

const settings: PartitionSettings = {
  log: { segmentBytes: 4096, indexIntervalBytes: 256 },
  maxMessageBytes: 1024 * 1024,
  timestampType: 'CreateTime',
  timestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
  timestampAfterMaxMs: 3_600_000,
  minInsyncReplicas: 1,
  compacted: false,
  deleted: true,
  retentionMs: undefined,
  retentionBytes: undefined,
  producerExpirationMs: 86_400_000,
};
const topicId = '11111111-2222-4333-8444-555555555555';
const topic = {
  name: 'jobs',
  topicId,
  configs: new Map([['streambus.delay.enable', 'true']]),
  partitions: [{ leader: 1 }],
};

const gzip = await createCompression().load('gzip');

/** How long a message between two brokers takes, at most. */
const maxTransitMs = 30;

/** A record as a consumer reads it. */
export interface ReadRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly value: string;
  readonly headers: Readonly<Record<string, string>>;
}

/**
 * A topic of one partition, in virtual time.
 *
 * @param holder - the broker that keeps the delayed records. Default: the one that leads the partition
 */
export async function createWorld(
  seed: number,
  holder: 1 | 2 = 1,
  { hasSetting = true, deduplicationIds = 1e6, rules = {} as Partial<ScheduleRules>, clock = createManualClock() } = {},
) {
  const random: Random = createSeededRandom(seed);
  const disk = createMemoryDisk({ directories: ['/data'] });
  const open = async (name: string, changes: Partial<PartitionSettings> = {}): Promise<Partition> => {
    const { partition } = await openPartition(
      { topic: name, partition: 0, brokerId: 1, folder: `/data/${name}`, settings: { ...settings, ...changes } },
      { disk, clock, logger: silentLogger, compression: createCompression() },
    );
    partition.becomeLeader(soleReplica(1, 0));
    return partition;
  };
  const jobs = await open('jobs', { timestampType: 'LogAppendTime' });
  const queue = await open(delaysTopicName, { compacted: true, deleted: false, maxMessageBytes: 16 * 1024 * 1024 });
  const queuePartition = { leader: holder as number };
  const state = {
    topics: new Map([
      ['jobs', hasSetting ? topic : { ...topic, configs: new Map<string, string>() }],
      [delaysTopicName, { name: delaysTopicName, topicId: '0', configs: new Map(), partitions: [queuePartition] }],
    ]),
    topicNamesById: new Map([[topicId, 'jobs']]),
    brokers: new Map(),
    featureLevels: new Map([[metadataFeature, delaysFromLevel]]),
  };
  const logger = createRecordingLogger();
  let producerId = 1000;
  const epochs = { jobs: 0, queue: 0 };
  /** Whether requests fail, before or after they have an effect. */
  const faults = { isOn: false };
  /** While a broker handles a forwarded request, its metadata has this leader of the internal topic. */
  const peerView = { leader: holder as number };
  /** Clients without the Write permission. */
  const denied = new Set<string>();
  /** Whether the topic is a full queue, and the throttle time that a client gets for each byte. */
  const limits = { isFull: false, throttleMsPerByte: 0 };
  /** Brings lagging metadata up to date. */
  let catchUp = (): void => {};
  const read = async () => {
    catchUp();
    return state;
  };
  const fails = (): boolean => faults.isOn && random.below(4) === 0;

  /** What was sent arrives, also if the sender gives up. */
  const call = async (_to: number, chunks: readonly Uint8Array[]): Promise<Uint8Array> => {
    await delay(clock, random.below(maxTransitMs));
    const handlers = [keeping.forwarder.peerHandler, keeping.records.peerHandler, keeping.schedules.peerHandler];
    const serve = dispatchToPeerHandlers(handlers as never);
    queuePartition.leader = peerView.leader;
    const response = await serve(1, Buffer.concat(chunks), new AbortController().signal);
    queuePartition.leader = holder;
    await delay(clock, random.below(maxTransitMs));
    return Buffer.concat(response);
  };
  const create = (nodeId: number): DelayService =>
    new DelayService({
      nodeId,
      clock,
      random,
      logger,
      store: { state, subscribe: () => () => {}, read } as never,
      peers: { call },
      leading: (name) => (name === 'jobs' ? jobs : queue),
      mayWrite: (client) => !denied.has(client),
      maxIds: () => deduplicationIds,
      findLargestIdUser: async () => undefined,
      nameForClient: () => undefined,
      scheduleRules: { sendsLatestMissed: true, hasQuota: true, maxBytes: 8 * 2 ** 20, maxCronLength: 1000, ...rules },
      chargeQuota: (_client, bytes) => bytes * limits.throttleMsPerByte,
      settled: async () => {},
      createTopic: async () => {},
      allocateProducerId: async () => producerId++,
      async append(_topic, _partition, batch) {
        if (fails()) return 'NETWORK_EXCEPTION';
        if (limits.isFull) return 'POLICY_VIOLATION';
        const result = jobs.append(await jobs.inspect(new Uint8Array(batch)), { acks: 'all' });
        if (result.kind === 'refused') return result.code;
        await jobs.whenAcknowledged(result.endOffset);
        return fails() ? 'REQUEST_TIMED_OUT' : 'NONE';
      },
    });
  let delays = create(1);
  let keeping = holder === 1 ? delays : create(holder);
  void keeping.queues.load(0, 0);

  return {
    clock,
    disk,
    random,
    faults,
    peerView,
    denied,
    limits,
    logger,
    jobs,
    queue,
    get delays() {
      return delays;
    },
    /** Appends a batch as the handler of Produce does. @returns whether it was acknowledged */
    async produce(batch: Uint8Array, options: Pick<AppendOptions, 'guard'> = {}): Promise<boolean> {
      const inspected = await jobs.inspect(new Uint8Array(batch));
      if (inspected.kind === 'refused') throw new Error(inspected.message);
      const held = await delays.holdBack(jobs, inspected);
      if (held?.kind === 'refused') throw new Error(held.message);
      const result = jobs.append(held?.batch ?? inspected, { acks: 'all', ...options, ...held?.around });
      if (result.kind === 'refused') throw new Error(`${result.code}: ${result.message}`);
      if (held !== undefined && result.kind === 'appended') delays.appended(jobs, held, result.firstOffset);
      await jobs.whenAcknowledged(result.endOffset);
      if (held !== undefined) await delays.whenKept(jobs, held, result.endOffset);
      return !fails();
    },
    /** Number of records that wait. */
    get waiting(): number {
      return keeping.queues.waiting;
    },
    /** A broker forgets everything that it has in memory, and leads in a new epoch. @param cut - truncates the topic */
    async crash(cut?: PartitionRegistration['cut']): Promise<void> {
      const isOne = holder === 1;
      const hit = isOne ? 2 : random.below(3);
      const [hitsLeader, hitsHolder] = [hit > 0, hit !== 1];
      const stopped = [hitsLeader && delays.stop(), hitsHolder && !isOne && keeping.stop()];
      if (hitsLeader) jobs.becomeLeader({ ...soleReplica(1, ++epochs.jobs), ...(cut && { cut }) });
      if (hitsHolder) queue.becomeLeader(soleReplica(1, ++epochs.queue));
      await Promise.all(stopped);
      if (hitsLeader) delays = create(1);
      if (hitsHolder) {
        keeping = isOne ? delays : create(holder);
        void keeping.queues.load(0, epochs.queue);
      }
    },
    /** The broker's metadata lacks the topic, and has these denials, until it next asks the quorum. */
    lag({ lacksTopic = false, denies = '' }): void {
      if (lacksTopic) state.topicNamesById.delete(topicId);
      denied.add(denies);
      catchUp = () => {
        state.topicNamesById.set(topicId, 'jobs');
        denied.delete(denies);
      };
    },
    /** The broker learns of a change when it next asks the quorum, or when the returned function is called. */
    lagBehind(change: () => void): () => void {
      catchUp = () => {
        change();
        catchUp = () => {};
      };
      return () => catchUp();
    },
    topics: state.topics,
    featureLevels: state.featureLevels,
    topicNamesById: state.topicNamesById,
    deleteSetting(): void {
      state.topics.set('jobs', { ...topic, configs: new Map() });
    },
    /** The topic is deleted, and one with the same name is created. */
    recreateTopic(newId: string): void {
      const { topicId: oldId } = state.topics.get('jobs') ?? topic;
      state.topicNamesById.delete(oldId);
      state.topicNamesById.set(newId, 'jobs');
      state.topics.set('jobs', { ...topic, topicId: newId });
      keeping.queues.forgetDeleted();
    },
    compact: () => queue.compact({ maxKeyBytes: 1_000_000 }),
    async read(): Promise<ReadRecord[]> {
      const found: ReadRecord[] = [];
      const decoder = new TextDecoder();
      for (let fromOffset = jobs.logStartOffset; fromOffset < jobs.highWatermark;) {
        const { chunks, nextOffset } = await jobs.read({ fromOffset, maxBytes: 1_000_000, minOneBatch: true });
        for (const chunk of chunks) {
          for (let at = 0; at < chunk.length; at = nextBatch(chunk, at)) {
            if (batchIsControl(chunk, at)) continue;
            const codec = batchCompression(chunk, at) === 'gzip' ? gzip : undefined;
            for (const { offset, timestamp, value, headers } of decodeRecords(chunk, at, codec && { codec })) {
              const texts = headers.map(({ key, value: text }) => [key, decoder.decode(text ?? undefined)]);
              found.push({
                offset,
                timestamp,
                value: decoder.decode(value ?? undefined),
                headers: Object.fromEntries(texts),
              });
            }
          }
        }
        fromOffset = nextOffset;
      }
      return found;
    },
    async close(): Promise<void> {
      await Promise.all([delays.stop(), keeping.stop()]);
      await jobs.close();
      await queue.close();
    },
  };
}

/** Encodes a batch of an idempotent producer. */
export function batchOf(
  records: readonly { readonly value: string; readonly headers?: Readonly<Record<string, string>> }[],
  timestamp: number,
  baseSequence: number,
): Uint8Array {
  const encoded = records.map(({ value, headers = {} }) => ({
    value,
    headers: Object.entries(headers).map(([key, text]) => ({ key, value: text })),
  }));
  return encodeRecordBatch(encoded, { timestamp, producerId: 7, producerEpoch: 0, baseSequence });
}
