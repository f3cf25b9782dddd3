import { crc32c, type ErrorName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { Backoff, delay, reportIfProgrammingError } from '@streambus/runtime';
import { roomInBudget } from '@streambus/service';
import { keyOfPartition, type TargetPartition } from '../records/stored-records.ts';
import type { Schedules } from '../schedules/schedules.ts';
import { DelayQueue, type DelayQueueDependencies } from './delay-queue.ts';
import { QueueLog } from './queue-log.ts';
import type { Collected, CollectedRecords } from './record-intake.ts';

const retryWait = { minMs: 50, maxMs: 5000 };
/** The interval between sweeps for expired ids while their budget is used up. */
const urgentSweepMs = 10_000;

export interface DelayQueuesDependencies extends Omit<DelayQueueDependencies, 'log'> {
  /** The number of deduplication ids that this broker may keep at present. */
  maxIds(): number;
  /** Returns a partition of the internal topic if this broker leads it. */
  leading(partition: number): Partition | undefined;
}

interface Led {
  readonly leaderEpoch: number;
  /** Undefined until this broker may read the partition. */
  queue: DelayQueue | undefined;
  isLoaded: boolean;
}

const encoder = new TextEncoder();

/** The queues of the partitions of the internal topic that this broker leads. */
export class DelayQueues {
  readonly #dependencies: DelayQueuesDependencies;
  readonly #led = new Map<number, Led>();
  #delivered = 0;

  constructor(dependencies: DelayQueuesDependencies) {
    this.#dependencies = {
      ...dependencies,
      onDelivered: (records) => {
        this.#delivered += records;
        dependencies.onDelivered(records);
      },
    };
  }

  /** Number of records that wait in the queues of this broker. */
  get waiting(): number {
    let waiting = 0;
    for (const { queue } of this.#led.values()) waiting += queue?.size ?? 0;
    return waiting;
  }

  /** Number of deduplication ids in the queues of this broker. */
  get idCount(): number {
    return [...this.#led.values()].reduce((sum, { queue }) => sum + (queue?.idCount ?? 0), 0);
  }

  /** The numbers of deduplication ids by topic id. A topic may occur several times. */
  *idCounts(): Generator<readonly [topicId: string, count: number]> {
    for (const { queue } of this.#led.values()) yield* queue?.idCounts() ?? [];
  }

  /** The queues that this broker leads; undefined until all are loaded. */
  get loaded(): readonly DelayQueue[] | undefined {
    const queues = [...this.#led.keys()].flatMap((partition) => this.queueIn(partition) ?? []);
    return queues.length === this.#led.size ? queues : undefined;
  }

  /** Number of schedules that are paused because their owner had no Write permission. */
  get deniedSchedules(): number {
    const all = [...this.#led.values()].flatMap(({ queue }) => queue?.schedules.list() ?? []);
    return all.filter(({ schedule }) => schedule.isDenied).length;
  }

  /** Number of records that this broker has delivered. */
  get delivered(): number {
    return this.#delivered;
  }

  /**
   * Loads a partition; requests for it are refused until it is complete. Never rejects.
   *
   * @param writtenTo - the end of the appends of an earlier instance in this epoch
   */
  async load(partition: number, leaderEpoch: number, writtenTo = 0): Promise<void> {
    const { clock, random, logger, leading } = this.#dependencies;
    const backoff = new Backoff(retryWait, random);
    const led: Led = { leaderEpoch, queue: undefined, isLoaded: false };
    this.#led.set(partition, led);
    while (this.#led.get(partition) === led) {
      const found = leading(partition);
      // A new leader's high watermark may lag at first.
      const isReplicated = found !== undefined && found.highWatermark >= Math.min(writtenTo, found.logEndOffset);
      if (isReplicated && found.leaderEpoch === leaderEpoch && found.latestOffset !== undefined) {
        led.queue = new DelayQueue({ ...this.#dependencies, log: new QueueLog(found, clock) });
        try {
          const beganMs = clock.monotonicMs();
          await led.queue.load();
          led.isLoaded = true;
          const loaded = { partition, records: led.queue.size, tookMs: Math.round(clock.monotonicMs() - beganMs) };
          if (loaded.records > 0) logger.info(loaded, 'loaded delayed records');
          return;
        } catch (thrown) {
          reportIfProgrammingError(thrown);
          await led.queue.end();
          if (this.#led.get(partition) !== led) return;
          logger.error({ err: thrown, partition }, 'cannot load delayed records: retrying');
        }
      }
      await delay(clock, backoff.next());
    }
  }

  /** Loads the queues again whose held topics have become writable, or were deleted. */
  reloadReleased(): void {
    for (const [partition, { queue, leaderEpoch }] of [...this.#led]) {
      if (queue?.mustReload !== true) continue;
      void queue.end();
      void this.load(partition, leaderEpoch, queue.log.close());
    }
  }

  /** Ends the queue of a partition, because another broker leads it. */
  unload(partition: number): void {
    void this.#led.get(partition)?.queue?.end();
    this.#led.delete(partition);
  }

  /** Passes records to the queue in a partition, if this broker leads it. */
  async collect(partition: number, collected: CollectedRecords): Promise<Collected> {
    const refused = (error: ErrorName): Collected => ({ error, position: undefined });
    const led = this.#led.get(partition);
    if (led === undefined) return refused('NOT_COORDINATOR');
    if (led.queue === undefined || !led.isLoaded) return refused('COORDINATOR_LOAD_IN_PROGRESS');
    if (!collected.idCount) return led.queue.collect(collected);
    return {
      error: (await this.#hasRoomForIds(collected.topicId, collected.idCount)) ? 'NONE' : 'POLICY_VIOLATION',
      position: undefined,
    };
  }

  async #hasRoomForIds(topicId: string, count: number): Promise<boolean> {
    const hasRoom = (): boolean => {
      const [limit, used] = [this.#dependencies.maxIds(), this.idCount];
      if (used + count <= limit) return true;
      let own = 0;
      for (const [other, ids] of this.idCounts()) if (other === topicId) own += ids;
      return count <= roomInBudget(limit, used, own);
    };
    if (hasRoom()) return true;
    await Promise.all(Array.from(this.#led.keys(), (partition) => this.queueIn(partition)?.sweep(urgentSweepMs)));
    return hasRoom();
  }

  /** Returns the schedules in a partition, if this broker leads it and has loaded it. */
  schedulesIn(partition: number): Schedules | undefined {
    return this.queueIn(partition)?.schedules;
  }

  /** Returns the queue in a partition, if this broker leads it and has loaded it. */
  queueIn(partition: number): DelayQueue | undefined {
    const led = this.#led.get(partition);
    return led?.isLoaded === true ? led.queue : undefined;
  }

  /** @returns whether all records that were due by `timeMs` are delivered */
  catchUp(timeMs: number): boolean {
    return !Array.from(this.#led.keys(), (partition) => this.queueIn(partition)?.catchUp(timeMs) === true).includes(
      false,
    );
  }

  /** Topics were deleted: removes their records. */
  forgetDeleted(): void {
    for (const { queue, isLoaded } of this.#led.values()) if (isLoaded) void queue?.forgetDeleted();
  }

  async close(): Promise<void> {
    const queues = [...this.#led.values()].map(({ queue }) => queue?.end());
    this.#led.clear();
    await Promise.all(queues);
  }
}

/** The partition of the internal topic that stores the records of a partition. */
export function queueOf(source: TargetPartition, partitionCount: number): number {
  return queueOfName(keyOfPartition(source), partitionCount);
}

/** The partition of the internal topic that stores a schedule. */
export function queueOfName(name: string, partitionCount: number): number {
  return crc32c(encoder.encode(name)) % partitionCount;
}

/** The partitions that a broker leads, as the metadata says: their queues may not be loaded yet. */
export function ledPartitions(
  partitions: readonly { readonly leader: number | undefined }[],
  nodeId: number,
): readonly number[] {
  return partitions.flatMap(({ leader }, partition) => (leader === nodeId ? [partition] : []));
}
