import { createCompression, encodeRecordBatch } from '@streambus/kafka';
import { createMemoryStore, ObjectStoreError, openDirectoryStore } from '@streambus/object-store';
import { type Clock, silentLogger } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import { createMemoryDisk, createSeededRandom, type MemoryDisk, type SeededRandom } from '@streambus/runtime/testing';
import { cleanBackup } from '../src/cleaning/clean-backup.ts';
import { readContents } from '../src/restoring/backup-contents.ts';
import { finishRecords, restoreRecords } from '../src/restoring/restore-records.ts';
import type { LedPartition, SavedLog } from '../src/saving/led-partition.ts';
import { MetadataSaver } from '../src/saving/save-metadata.ts';
import { SavedState } from '../src/saving/saved-state.ts';
import { FailingBucket } from './failing-bucket.ts';
import { findLeftovers, findUnfinished } from './find-leftovers.ts';
import { saveEverything } from './save-everything.ts';
import { clusterId, metadataOf, partitionCount, topicId } from './simulated-metadata.ts';

const brokerIds = [1, 2, 3];
const hourMs = 3_600_000;
const retentionMs = 48 * hourMs;

interface Batch {
  readonly bytes: Uint8Array;
  readonly first: number;
  readonly next: number;
  readonly epoch: number;
  /** When it was acknowledged. */
  readonly atMs: number;
}

/** A replica that leads, or believes so. */
export class SimulatedLog implements SavedLog {
  readonly partition: number;
  readonly leaderEpoch: number;
  settings = { compacted: false } as SavedLog['settings'];
  batches: readonly Batch[];
  awaitedCopyOffset = 0;
  compactedOffset = 0;
  tombstonesFromOffset = 0;
  highWatermarkAgeMs = 0;
  /** Set while the high watermark is below the log end offset. */
  highWatermark: number | undefined;
  remoteStartOffset: number | undefined;
  logStartOffset: number;

  constructor(partition: number, epoch: number, batches: readonly Batch[], logStartOffset: number) {
    this.partition = partition;
    this.leaderEpoch = epoch;
    this.batches = batches;
    this.logStartOffset = logStartOffset;
  }

  get earliestOffset(): number {
    return this.remoteStartOffset ?? this.logStartOffset;
  }

  get logEndOffset(): number {
    return this.batches.at(-1)?.next ?? this.logStartOffset;
  }

  get latestOffset(): number {
    return this.highWatermark ?? this.logEndOffset;
  }

  get sizeBytes(): number {
    return this.batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
  }

  append(value: string, count: number, atMs: number): void {
    const first = this.logEndOffset;
    const records = Array.from({ length: count }, () => ({ value }));
    const bytes = encodeRecordBatch(records, { baseOffset: first, partitionLeaderEpoch: this.leaderEpoch });
    this.batches = [...this.batches, { bytes, first, next: first + count, epoch: this.leaderEpoch, atMs }];
  }

  retainFrom(offset: number): void {
    this.logStartOffset = Math.max(this.logStartOffset, offset);
    this.batches = this.batches.filter(({ next }) => next > this.logStartOffset);
  }

  epochOf(offset: number): number {
    return this.batches.find(({ first, next }) => offset >= first && offset < next)?.epoch ?? -1;
  }

  epochEndOffset(epoch: number): { readonly epoch: number; readonly endOffset: number } | undefined {
    const last = this.batches.findLast((batch) => batch.epoch <= epoch);
    return last && { epoch: last.epoch, endOffset: last.next };
  }

  read({ fromOffset, maxBytes, minOneBatch = true }: { fromOffset: number; maxBytes: number; minOneBatch?: boolean }) {
    const chunks: Uint8Array[] = [];
    let [sizeBytes, nextOffset] = [0, fromOffset];
    for (const { bytes, next } of this.batches.filter(
      (batch) => batch.next > fromOffset && batch.next <= this.latestOffset,
    )) {
      if ((sizeBytes > 0 || !minOneBatch) && sizeBytes + bytes.length > maxBytes) break;
      chunks.push(bytes);
      sizeBytes += bytes.length;
      nextOffset = next;
    }
    return { chunks, sizeBytes, nextOffset };
  }
}

/** A snapshot of the leaders' logs. */
interface Moment {
  readonly timeMs: number;
  readonly logs: readonly { readonly batches: readonly Batch[]; readonly logStartOffset: number }[];
}

/** Brokers that save three partitions into one bucket, while leaders change, processes end and the bucket fails. */
export class SimulatedCluster {
  readonly #random: SeededRandom;
  /** In every other cluster the bucket is a directory, whose machine may lose its power. */
  readonly #bucket: FailingBucket;
  readonly #disk: MemoryDisk | undefined;
  readonly #clock: Clock;
  /** Every replica that was ever elected, by partition; the last one leads. */
  readonly #leaders: { readonly broker: number; readonly log: SimulatedLog }[][];
  /** The in-memory state of each process. A restart discards it. */
  readonly #processes = new Map<number, SavedState>();
  /** Seconds or hours: the backup removes objects after days. */
  readonly #stepMs: number;
  #nowMs = 1_700_000_000_000;
  readonly #moments: Moment[] = [];
  #values = 0;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
    this.#stepMs = seed % 3 === 0 ? 2 * hourMs : 20_000;
    this.#clock = { ...nodeClock, wallTimeMs: () => this.#nowMs };
    const random = this.#random.fork();
    this.#disk = seed % 2 === 0 ? createMemoryDisk({ random, directories: ['/backup'] }) : undefined;
    const store =
      this.#disk === undefined
        ? createMemoryStore()
        : openDirectoryStore('/backup', { disk: this.#disk, clock: this.#clock, random });
    this.#bucket = new FailingBucket(store, this.#random);
    this.#leaders = Array.from({ length: partitionCount }, (_, partition) => [
      { broker: 1 + partition, log: new SimulatedLog(partition, 0, [], 0) },
    ]);
  }

  /** Something happens. */
  async step(): Promise<void> {
    const { below } = this.#random;
    this.#nowMs += below.call(this.#random, this.#stepMs);
    const partition = this.#random.below(partitionCount);
    const leader = this.#leader(partition);
    const kind = this.#random.below(100);
    if (kind < 45) leader.append(`value ${this.#values++}`, 1 + this.#random.below(4), this.#nowMs);
    else if (kind < 75) await this.#save(this.#anyBroker());
    else if (kind < 85) this.#elect(partition);
    else if (kind < 90) this.#processes.delete(this.#anyBroker());
    else if (kind < 93)
      leader.retainFrom(leader.logStartOffset + this.#random.below(leader.logEndOffset - leader.logStartOffset + 1));
    else if (kind < 94) this.#disk?.crash('torn');
    else if (kind < 95) await this.#bucket.carryOutLate();
    else if (kind < 96) this.#nowMs += this.#random.below(30) * hourMs;
    else if (kind < 99) await this.#clean(this.#anyBroker());
    else await this.#remember();
  }

  /** The bucket works, and the present leaders save everything. */
  async heal(): Promise<void> {
    await this.#bucket.heal();
    this.#nowMs += 1000;
    for (const broker of brokerIds) await this.#save(broker, true);
  }

  /** Compares a restore of the earliest state that the backup must still have with the leaders of that time. @returns what is wrong */
  async compareEarliest(): Promise<readonly string[]> {
    const moment = this.#moments.find(({ timeMs }) => timeMs > this.#nowMs - retentionMs);
    return moment === undefined ? [] : this.#compare(moment, false);
  }

  /**
   * Compares a restore with the leaders.
   *
   * @param isWhole - whether everything was saved. Otherwise only what the backup claims to have counts.
   * @returns what is wrong
   */
  async compare(isWhole: boolean): Promise<readonly string[]> {
    return this.#compare(await this.#remember(), isWhole);
  }

  /** Time passes, in which the cluster goes on and nothing fails. @returns the objects that remain without being needed */
  async findLeftovers(): Promise<readonly string[]> {
    await this.#bucket.heal();
    const beforeMs = this.#nowMs;
    for (let round = 0; round < 8; round++) {
      this.#nowMs += 30 * hourMs;
      // More than an unclean election has lost: segments with other records are replaced as a whole.
      for (const history of this.#leaders) history.at(-1)?.log.append(`value ${this.#values++}`, 50, this.#nowMs);
      for (const broker of brokerIds) await this.#save(broker, true);
      await this.#clean(this.#anyBroker());
    }
    const startOffsets = new Map(
      this.#leaders.map((history, partition) => [`${topicId}/${partition}`, history.at(-1)?.log.logStartOffset ?? 0]),
    );
    const objects = await findLeftovers(this.#bucket.store, { clusterId, beforeMs, startOffsets });
    return this.#disk === undefined ? objects : [...objects, ...(await findUnfinished(this.#disk, '/backup'))];
  }

  async #remember(): Promise<Moment> {
    await new MetadataSaver(clusterId, this.#bucket.store, this.#clock, async () => metadataOf()).save(metadataOf());
    const logs = this.#leaders.map((history) => {
      const { batches = [], logStartOffset = 0 } = history.at(-1)?.log ?? {};
      return { batches, logStartOffset };
    });
    const moment = { timeMs: this.#nowMs, logs };
    this.#moments.push(moment);
    // Names of objects follow each other within a millisecond.
    this.#nowMs += 1000;
    return moment;
  }

  async #compare({ timeMs, logs }: Moment, isWhole: boolean): Promise<readonly string[]> {
    const contents = await readContents(this.#bucket.store, { untilMs: timeMs });
    const disk = createMemoryDisk({ directories: ['/topics'] });
    const ports = {
      disk,
      clock: nodeClock,
      logger: silentLogger,
      store: this.#bucket.store,
      compression: createCompression(),
    };
    const restored = await restoreRecords(contents, { directory: '/topics', transactionsSinceMs: 0 }, ports);
    const problems = (await finishRecords(contents, restored)).map((missing) => `missing: ${JSON.stringify(missing)}`);
    for (const [partition, log] of logs.entries()) {
      const key = `${topicId}/${partition}`;
      const untilMs = isWhole ? Number.POSITIVE_INFINITY : (contents.positions.get(key)?.completeMs ?? 0);
      const found = await restored.get(key)?.log.open();
      for (const { bytes, first, next, atMs } of log.batches) {
        if (atMs >= untilMs) continue;
        // Retention may begin a log inside of a batch.
        const fromOffset = Math.max(first, log.logStartOffset);
        if (found === undefined || fromOffset < found.startOffset || next > found.endOffset) {
          problems.push(`${partition}: ${first} to ${next} is not in ${found?.startOffset} to ${found?.endOffset}`);
          continue;
        }
        const read = await found.read({ fromOffset, maxBytes: 1 });
        if (!Buffer.concat(read.chunks).equals(bytes)) problems.push(`${partition}: ${first} has other records`);
      }
      await found?.close();
    }
    return problems;
  }

  #leader(partition: number): SimulatedLog {
    const leader = this.#leaders[partition]?.at(-1)?.log;
    if (leader === undefined) throw new Error(`there is no partition ${partition}`);
    return leader;
  }

  #anyBroker(): number {
    return 1 + this.#random.below(brokerIds.length);
  }

  /** Another broker leads. One election in eight is unclean, and loses the newest records. */
  #elect(partition: number): void {
    const { batches, logStartOffset, leaderEpoch: epoch } = this.#leader(partition);
    const lost = this.#random.below(8) === 0 ? this.#random.below(4) : 0;
    const kept = batches.slice(0, Math.max(batches.length - lost, Math.min(1, batches.length)));
    const log = new SimulatedLog(partition, epoch + 1, kept, logStartOffset);
    this.#leaders[partition]?.push({ broker: this.#anyBroker(), log });
  }

  /** The partitions that a broker leads; an old leader may not know of the next one yet. */
  #ledBy(broker: number, isInformed: boolean): readonly LedPartition[] {
    return this.#leaders.flatMap((history) => {
      const known = isInformed || this.#random.below(4) > 0 ? history.slice(-1) : history.slice(-2, -1);
      return known.filter((leader) => leader.broker === broker).map(({ log }) => ({ topicId, log }));
    });
  }

  async #save(broker: number, isInformed = false): Promise<void> {
    const store = this.#bucket.open();
    const options = { clusterId, brokerId: broker };
    const known = this.#processes.get(broker);
    const state = known ?? new SavedState(options, store, this.#clock);
    try {
      if (known === undefined) await state.refresh();
      this.#processes.set(broker, state);
      const isLeader = ({ log }: LedPartition): boolean => this.#leader(log.partition) === log;
      await saveEverything({ options, store, state, clock: this.#clock }, this.#ledBy(broker, isInformed), isLeader);
    } catch (thrown) {
      if (!(thrown instanceof ObjectStoreError) || this.#bucket.isHealthy) throw thrown;
    }
  }

  async #clean(broker: number): Promise<void> {
    const state = new SavedState({ clusterId, brokerId: broker }, this.#bucket.store, this.#clock);
    const currentMetadata = async () => metadataOf();
    try {
      await cleanBackup(
        { clusterId, retentionMs },
        { store: this.#bucket.open(), state, clock: this.#clock, currentMetadata },
      );
    } catch (thrown) {
      if (!(thrown instanceof ObjectStoreError) || this.#bucket.isHealthy) throw thrown;
    }
  }
}
