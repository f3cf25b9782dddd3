import {
  batchBaseOffset,
  batchLastOffset,
  batchPartitionLeaderEpoch,
  createCompression,
  encodeRecordBatch,
  errorCodes,
  nextBatch,
} from '@streambus/kafka';
import { createMemoryStore, ObjectStoreError } from '@streambus/object-store';
import {
  openPartition,
  type Partition,
  PartitionError,
  type PartitionFetchAnswer,
  type PartitionSettings,
} from '@streambus/replication';
import { type Clock, silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk, createSeededRandom, type MemoryDisk, type SeededRandom } from '@streambus/runtime/testing';
import { cleanBackup } from '../src/cleaning/clean-backup.ts';
import { partitionPrefix } from '../src/format/keys.ts';
import { gapsIn, listSegments } from '../src/format/listing.ts';
import { RemoteStorage } from '../src/index.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { FailingBucket } from './failing-bucket.ts';
import { findLeftovers } from './find-leftovers.ts';
import { saveEverything } from './save-everything.ts';
import { clusterId, metadataOf, topicId } from './simulated-metadata.ts';
import { type Registered, registrationOf, SimulatedRegistry } from './simulated-registry.ts';

const brokerIds = [1, 2, 3];
const hourMs = 3_600_000;
/** Of the backup. */
const retentionMs = 48 * hourMs;
const compression = createCompression();

const settings: PartitionSettings = {
  log: { segmentBytes: 600, indexIntervalBytes: 100 },
  maxMessageBytes: 1e6,
  minInsyncReplicas: 1,
  timestampType: 'CreateTime',
  producerExpirationMs: 1e12,
  timestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
  timestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
  compacted: false,
  deleted: true,
  retentionMs: 100 * hourMs,
  retentionBytes: undefined,
  local: { hasStorage: true, retentionMs: undefined, retentionBytes: 1200 },
};

/** A process of a broker. */
interface Process {
  readonly partition: Partition;
  readonly state: SavedState;
  /** Whether it has read how far the others have saved. */
  isInformed: boolean;
}

interface Broker {
  readonly id: number;
  readonly disk: MemoryDisk;
  /** Its copy of the metadata, which may be stale. */
  view: Registered;
  process: Process;
}

/** A batch that a leader has appended. */
interface Appended {
  readonly bytes: Uint8Array;
  readonly atMs: number;
}

/**
 * The replicas of one partition whose old records are only in a bucket. Leaders change and hear of it late, replicas lag, processes end, retention and
 * DeleteRecords move the start, and the bucket fails.
 */
export class SimulatedRemote {
  readonly #random: SeededRandom;
  readonly #bucket: FailingBucket;
  readonly #registry: SimulatedRegistry;
  readonly #clock: Clock;
  readonly #brokers = new Map<number, Broker>();
  /** Seconds or hours: retention is counted in days. */
  readonly #stepMs: number;
  #nowMs = 1_700_000_000_000;
  /** By leader epoch and first offset. */
  readonly #appended = new Map<string, Appended>();
  /** The leader epochs of the batches that the partition has, by first offset. */
  readonly #epochs = new Map<number, number>();
  #endOffset = 0;
  #deletedOffset = 0;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
    this.#stepMs = seed % 3 === 0 ? 2 * hourMs : 20_000;
    this.#clock = { ...nodeClock, wallTimeMs: () => this.#nowMs, monotonicMs: () => this.#nowMs };
    this.#bucket = new FailingBucket(createMemoryStore(), this.#random);
    this.#registry = new SimulatedRegistry(brokerIds, this.#random);
  }

  async start(): Promise<void> {
    for (const id of brokerIds) {
      const disk = createMemoryDisk({ directories: ['/data'] });
      const broker: Broker = { id, disk, view: this.#registry.current, process: undefined as unknown as Process };
      this.#brokers.set(id, broker);
      await this.#open(broker);
    }
  }

  async close(): Promise<void> {
    for (const { process } of this.#brokers.values()) await process.partition.close();
  }

  /** Something happens. */
  async step(): Promise<void> {
    this.#nowMs += this.#random.below(this.#stepMs);
    const broker = this.#anyBroker();
    const { partition } = broker.process;
    const kind = this.#random.below(100);
    if (kind < 35) await this.#append(partition);
    else if (kind < 52) await this.#follow(broker);
    else if (kind < 62) await this.#save(broker);
    else if (kind < 78) await this.#retriable(() => partition.maintain());
    else if (kind < 88) this.#hear(broker);
    else if (kind < 93) this.#registry.elect();
    else if (kind < 95) await this.#restart(broker);
    else if (kind < 96) await this.#delete(partition);
    else if (kind < 97) await this.#bucket.carryOutLate();
    else if (kind < 98) this.#nowMs += this.#random.below(30) * hourMs;
    else await this.#clean(broker);
    this.#observe();
  }

  /** Nothing fails any more, and all replicas are in sync. */
  async heal(): Promise<void> {
    await this.#bucket.heal();
    this.#registry.heal();
    await this.#settle();
  }

  /** Lets each broker lead in turn. @returns what is wrong with the records that it serves */
  async compareAll(): Promise<readonly string[]> {
    const problems: string[] = [];
    for (let turn = 0; turn < 2 * brokerIds.length; turn++) {
      problems.push(...(await this.compare()));
      this.#registry.elect();
      await this.#settle();
    }
    return problems;
  }

  /** Reads the partition from its beginning, as a consumer does. @returns what is wrong */
  async compare(): Promise<readonly string[]> {
    const leader = this.#brokers.get(this.#registry.current.leader);
    if (leader === undefined || leader.view !== this.#registry.current) return [];
    return this.#bucket.whileHealthy(async () => {
      // The storage is asked again after a pause.
      this.#nowMs += 2000;
      return this.#compare(leader);
    });
  }

  /** Time passes, and nothing fails. @returns the objects that remain without being needed */
  async findLeftovers(): Promise<readonly string[]> {
    const beforeMs = this.#nowMs;
    for (let round = 0; round < 12; round++) {
      this.#nowMs += 30 * hourMs;
      for (const broker of this.#brokers.values()) {
        await this.#append(broker.process.partition);
        await this.#settle();
        await this.#save(broker);
        await broker.process.partition.maintain();
      }
      await this.#clean(this.#anyBroker());
    }
    this.#observe();
    const start = this.#brokers.get(this.#registry.current.leader)?.process.partition.earliestOffset ?? 0;
    const startOffsets = new Map([[`${topicId}/0`, start]]);
    return findLeftovers(this.#bucket.store, { clusterId, beforeMs, startOffsets });
  }

  async #compare({ id, process: { partition } }: Broker): Promise<readonly string[]> {
    const { earliestOffset: start, highWatermark: end } = partition;
    const problems: string[] = [];
    const say = (what: string): void => void problems.push(`broker ${id}, ${start} to ${end}: ${what}`);
    for (const [first, epoch] of this.#epochs) {
      const { bytes, atMs } = this.#at(epoch, first);
      const isKept = endOf(bytes) > this.#deletedOffset && this.#nowMs - atMs < (settings.retentionMs ?? 0);
      if (isKept && Math.max(first, this.#deletedOffset) < start) say(`${first} is gone too early`);
    }
    for (let offset = start; offset < end;) {
      const read = await partition.read({
        fromOffset: offset,
        maxBytes: 1 + this.#random.below(2000),
        minOneBatch: true,
      });
      const bytes = Buffer.concat(read.chunks);
      if (bytes.length === 0) return [...problems, `broker ${id}: nothing at ${offset} of ${start} to ${end}`];
      for (let at = 0; at < bytes.length;) {
        const next = nextBatch(bytes, at);
        const first = batchBaseOffset(bytes, at);
        if (first > offset) say(`${offset} to ${first} is missing`);
        // A batch that was not seen on a disk must be complete.
        const epoch = this.#epochs.get(first) ?? batchPartitionLeaderEpoch(bytes, at);
        const expected = this.#appended.get(`${epoch}/${first}`);
        if (expected === undefined) say(`${first} is unknown`);
        else if (!Buffer.from(expected.bytes).equals(bytes.subarray(at, next))) say(`${first} has other records`);
        offset = batchLastOffset(bytes, at) + 1;
        at = next;
      }
    }
    return problems;
  }

  async #open(broker: Broker): Promise<void> {
    const { id, disk } = broker;
    const shared = { disk, clock: this.#clock, logger: silentLogger, compression };
    const store = this.#bucket.open();
    const state = new SavedState({ clusterId, brokerId: id }, store, this.#clock);
    const storage = new RemoteStorage(
      { clusterId, directory: '/data/remote-cache', maxCacheBytes: 5000, maxWaitMs: () => 60_000 },
      {
        ...shared,
        store,
        metadata: this.#registry.open(
          () => broker.view,
          () => this.#hear(broker),
        ),
        copiedRecords: (topic, partition, epoch) => state.copiedRecords(`${topic}/${partition}`, epoch),
        confirmCopied: async (topic, partition, range) =>
          gapsIn(await listSegments(store, partitionPrefix(clusterId, topic, partition)), range).length === 0,
        onMissing: () => {},
      },
    );
    const { partition } = await openPartition(
      { topic: 't', partition: 0, brokerId: id, folder: '/data/t/0', settings, remote: () => storage.open(topicId, 0) },
      {
        ...shared,
        brokers: { find: (other) => ({ brokerEpoch: 1, incarnation: `${other}`, isActive: true }) },
        observer: {
          onIsrProposal: (own, proposal) =>
            queueMicrotask(() => own.isrAnswered(proposal, this.#registry.changeIsr(proposal))),
        },
      },
    );
    broker.process = { partition, state, isInformed: false };
    this.#hear(broker);
  }

  async #restart(broker: Broker): Promise<void> {
    await broker.process.partition.close();
    this.#registry.restarted(broker.id);
    await this.#open(broker);
  }

  /** The newest metadata arrives. */
  #hear(broker: Broker): void {
    const { current } = this.#registry;
    const { partition } = broker.process;
    broker.view = current;
    const { leader, leaderEpoch } = current;
    if (leader !== broker.id) partition.becomeFollower({ leaderEpoch, leader, uncleanEpoch: -1 });
    else {
      partition.becomeLeader(registrationOf(this.#registry, current));
    }
  }

  async #append(partition: Partition): Promise<void> {
    if (partition.role !== 'leader') return;
    const count = 1 + this.#random.below(4);
    const value = `${this.#appended.size}`.padEnd(this.#random.below(200), '.');
    const bytes = encodeRecordBatch(Array.from({ length: count }, () => ({ value, timestamp: this.#nowMs })));
    const { leaderEpoch: epoch } = partition;
    const result = partition.append(bytes);
    if (result.kind !== 'appended') throw new Error(`not appended: ${JSON.stringify(result)}`);
    this.#appended.set(`${epoch}/${result.firstOffset}`, { bytes: bytes.slice(), atMs: this.#nowMs });
    await partition.flush();
  }

  /** A replica copies from the broker that it takes for the leader. */
  async #follow({ id, view, process: { partition } }: Broker): Promise<void> {
    const leader = this.#brokers.get(view.leader)?.process.partition;
    for (let round = 0; round < 20; round++) {
      const fetch = partition.nextFetch();
      if (fetch === undefined || leader === undefined) return;
      const { logStartOffset, ...rest } = fetch;
      const reader = { kind: 'follower', brokerId: id, brokerEpoch: 1, logStartOffset } as const;
      const response = await leader.fetch({ reader, ...rest, maxBytes: 500, minOneBatch: true });
      const { kind } = await partition.takeAnswer(fetch, responseOf(response));
      if (kind === 'unchanged' || kind === 'failed' || kind === 'stale') return;
    }
  }

  /** The records that were acknowledged: below the high watermark of the present leader. */
  #observe(): void {
    const { current } = this.#registry;
    const leader = this.#brokers.get(current.leader)?.process.partition;
    if (leader === undefined || leader.leaderEpoch !== current.leaderEpoch) return;
    // Retention may have been faster.
    this.#endOffset = Math.max(this.#endOffset, leader.logStartOffset);
    while (this.#endOffset < leader.highWatermark) {
      const epoch = leader.epochOf(this.#endOffset);
      let first = this.#endOffset;
      while (!this.#appended.has(`${epoch}/${first}`)) first--;
      this.#epochs.set(first, epoch);
      this.#endOffset = endOf(this.#at(epoch, first).bytes);
    }
  }

  #at(epoch: number, first: number): Appended {
    const found = this.#appended.get(`${epoch}/${first}`);
    if (found === undefined) throw new Error(`no leader has appended at ${first} in epoch ${epoch}`);
    return found;
  }

  async #delete(partition: Partition): Promise<void> {
    if (partition.latestOffset === undefined || partition.role !== 'leader') return;
    const { earliestOffset, highWatermark } = partition;
    const offset = earliestOffset + this.#random.below(1 + Math.floor((highWatermark - earliestOffset) / 2));
    this.#deletedOffset = Math.max(this.#deletedOffset, offset);
    await this.#retriable(() => partition.deleteRecordsBefore(offset));
  }

  async #save({ id, process }: Broker): Promise<void> {
    const { partition, state } = process;
    const led =
      partition.role === 'leader' && partition.latestOffset !== undefined ? [{ topicId, log: partition }] : [];
    const store = this.#bucket.open();
    const saving = { options: { clusterId, brokerId: id }, store, state, clock: this.#clock };
    await this.#retriable(async () => {
      if (!process.isInformed) await state.refresh();
      process.isInformed = true;
      await saveEverything(saving, led, ({ log }) => log.leaderEpoch === this.#registry.current.leaderEpoch);
    });
  }

  async #clean({ id }: Broker): Promise<void> {
    const store = this.#bucket.open();
    const state = new SavedState({ clusterId, brokerId: id }, store, this.#clock);
    const currentMetadata = async () => metadataOf({ startOffset: this.#registry.current.startOffset }, 1);
    await this.#retriable(() =>
      cleanBackup({ clusterId, retentionMs }, { store, state, clock: this.#clock, currentMetadata }),
    );
  }

  async #retriable(work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (thrown) {
      const isExpected = thrown instanceof ObjectStoreError || (thrown instanceof PartitionError && thrown.retriable);
      if (!isExpected || this.#bucket.isHealthy) throw thrown;
    }
  }

  /** Everybody hears everything, and all replicas come into the ISR. */
  async #settle(): Promise<void> {
    for (let round = 0; round < 5; round++) {
      for (const broker of this.#brokers.values()) this.#hear(broker);
      for (const broker of this.#brokers.values()) await this.#follow(broker);
    }
    this.#observe();
  }

  #anyBroker(): Broker {
    return this.#brokers.get(1 + this.#random.below(brokerIds.length)) as Broker;
  }
}

function endOf(batch: Uint8Array): number {
  return batchLastOffset(batch, 0) + 1;
}

function responseOf(response: PartitionFetchAnswer): Parameters<Partition['takeAnswer']>[1] {
  const { highWatermark, logStartOffset } = response;
  const isDiverging = response.kind === 'diverging';
  return {
    highWatermark,
    logStartOffset,
    errorCode: response.kind === 'refused' ? errorCodes[response.error] : 0,
    divergingEpoch: isDiverging
      ? { epoch: response.epoch, endOffset: response.endOffset }
      : { epoch: -1, endOffset: -1 },
    records: response.kind === 'records' ? Uint8Array.from(Buffer.concat(response.chunks)) : null,
  };
}
