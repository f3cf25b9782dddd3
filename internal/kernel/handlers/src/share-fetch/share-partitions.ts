import { CoordinatorError, type SharePartitionKey } from '@streambus/coordinator';
import type { ErrorName } from '@streambus/kafka';
import { metadataLevel, queuesFromLevel } from '@streambus/metadata';
import { lookupError } from '@streambus/partitions';
import type { Partition } from '@streambus/replication';
import { fallbackTo, reportIfProgrammingError, type Timer } from '@streambus/runtime';
import type { BrokerServices } from '../services/services.ts';
import type { DeadLetters } from './dead-letters/dead-letters.ts';
import { SharePartition } from './share-partition.ts';
import { SharePartitionMap } from './share-partition-map.ts';
import { type FoundPartition, type ShareHooks, shareErrorName } from './shared-partition.ts';

const secondMs = 1000;
const unitMs = [24 * 60 * 60 * secondMs, 60 * 60 * secondMs, 60 * secondMs, secondMs] as const;

/** How often unused partitions are forgotten. */
const sweepIntervalMs = 30_000;

export interface SharePartitionsServices
  extends Pick<
    BrokerServices,
    | 'clock'
    | 'clusterClock'
    | 'random'
    | 'store'
    | 'partitions'
    | 'stopping'
    | 'logger'
    | 'meters'
    | 'shareState'
    | 'groupSettings'
  > {
  readonly deadLetters: Pick<DeadLetters, 'write'>;
  readonly shareHooks?: ShareHooks;
}

interface Entry {
  readonly key: SharePartitionKey;
  loading: Promise<SharePartition | ErrorName> | undefined;
  found: SharePartition | undefined;
  isUsed: boolean;
}

/** The partitions of share groups that this broker serves: those that it leads, loaded when a member first asks for them. */
export class SharePartitions {
  readonly #services: SharePartitionsServices;
  readonly #entries = new SharePartitionMap<Entry>();
  /** Partitions that are not used any more, until their last write has ended. */
  readonly #ending = new SharePartitionMap<Promise<void>>();
  #sweeper: Timer | undefined;

  constructor(services: SharePartitionsServices) {
    this.#services = services;
    services.stopping.addEventListener('abort', () => this.#stop(), { once: true });
  }

  /**
   * Returns a partition of a topic as the group sees it, without waiting if it is loaded.
   *
   * @returns Kafka's error if this broker cannot serve it
   */
  find(key: SharePartitionKey, topic: string): FoundPartition {
    const lookup = this.#services.partitions.lookup(topic, key.partition);
    if (lookup.kind !== 'leading') {
      this.#forget(key);
      return lookupError(this.#services, lookup, topic, key.partition);
    }
    const metadata = this.#services.store.state.topics.get(topic);
    const served = metadata && this.#services.shareHooks?.find(key.groupId, metadata, lookup.partition);
    if (served !== undefined) return served;
    const entry = this.#entries.get(key);
    if (entry !== undefined) {
      entry.isUsed = true;
      if (entry.loading !== undefined) return entry.loading;
      if (entry.found?.isOver === false && entry.found.partition === lookup.partition) return entry.found;
      this.#forget(key);
    }
    return this.#load(key, lookup.partition);
  }

  /**
   * Called when a member starts to read a partition. Reloads its state unless the group is using it, because an
   * administrator may have reset the offsets while the group had no members.
   */
  refresh(key: SharePartitionKey): void {
    if (this.#entries.get(key)?.found?.isIdle === true) this.#forget(key);
  }

  #load(key: SharePartitionKey, partition: Partition): Promise<SharePartition | ErrorName> {
    const entry: Entry = { key, loading: undefined, found: undefined, isUsed: true };
    entry.loading = this.#read(key, partition).then((found) => {
      entry.loading = undefined;
      if (typeof found === 'string') this.#entries.delete(key);
      else entry.found = found;
      return found;
    });
    this.#entries.set(key, entry);
    this.#sweeper ??= this.#services.clock.setTimer(sweepIntervalMs, () => this.#sweep());
    return entry.loading;
  }

  async #read(key: SharePartitionKey, partition: Partition): Promise<SharePartition | ErrorName> {
    const { shareState, deadLetters, groupSettings, clusterClock, random, logger, meters, store } = this.#services;
    const { leaderEpoch } = partition;
    const settings = () => groupSettings(key.groupId).share;
    try {
      // A write may be retried for some time, and would overwrite later state.
      await this.#ending.get(key);
      const state = await shareState.read(key, leaderEpoch);
      const startOffset = state.startOffset < 0 ? await this.#findStart(key, partition) : state.startOffset;
      if (startOffset === undefined) return 'OFFSET_NOT_AVAILABLE';
      if (partition.leaderEpoch !== leaderEpoch) return 'NOT_LEADER_OR_FOLLOWER';
      const found = new SharePartition(state, startOffset, {
        clock: clusterClock,
        random,
        partition,
        settings,
        isCommitted: () => settings().isolationLevel === 'read_committed',
        storesBackoffs: () => metadataLevel(store.state) >= queuesFromLevel,
        onFull: () =>
          logger.warn(
            { ...key, topic: partition.topic },
            'a share group gets no new records of a partition until some of its many backoffs have ended',
          ),
        write: (change) => shareState.write(key, leaderEpoch, change),
        onRemoved: (records) => {
          meters.addUnprocessed(partition.topic, records);
          logger.warn(
            { ...key, topic: partition.topic, records },
            'records were deleted before a share group had processed them',
          );
        },
        refuse: (refused, signal, onLate) => {
          for (const { firstOffset, lastOffset } of refused)
            meters.addFailed(partition.topic, lastOffset - firstOffset + 1);
          return deadLetters.write({ ...key, topic: partition.topic }, partition, refused, { signal, onLate });
        },
      });
      // Another leader must begin at the same record.
      await found.changed();
      return found;
    } catch (thrown) {
      const error = shareErrorName(thrown);
      // The state is missing if the member fetched before it sent a heartbeat.
      if (error === 'UNKNOWN_SERVER_ERROR' && !isMissingState(thrown)) {
        logger.error({ err: thrown, ...key }, 'cannot read the deliveries of a share group');
      }
      return error;
    }
  }

  /** The start is final, so it must not come from stale settings: the default would skip the group's backlog. */
  async #findStart({ groupId }: SharePartitionKey, partition: Partition): Promise<number | undefined> {
    const { store, stopping, groupSettings, clusterClock } = this.#services;
    const current = await store.read({ barrier: true, signal: stopping }).catch(fallbackTo(undefined));
    if (current === undefined) return undefined;
    return startOffsetOf(partition, groupSettings(groupId).share.autoOffsetReset, clusterClock.wallTimeMs());
  }

  #forget(key: SharePartitionKey): void {
    const found = this.#entries.get(key)?.found;
    this.#entries.delete(key);
    if (found === undefined) return;
    const ended = found.end().then(() => {
      if (this.#ending.get(key) === ended) this.#ending.delete(key);
    });
    this.#ending.set(key, ended);
  }

  #sweep(): void {
    this.#sweeper = undefined;
    for (const entry of this.#entries.values()) {
      const { key, found, isUsed } = entry;
      if (found === undefined) continue;
      if (found.isOver || (!isUsed && found.isIdle)) this.#forget(key);
      else {
        if (!isUsed) {
          found.records.clear();
          void this.#forgetIfDeleted(entry, found.leaderEpoch);
        }
        entry.isUsed = false;
      }
    }
    if (!this.#entries.isEmpty) {
      this.#sweeper = this.#services.clock.setTimer(sweepIntervalMs, () => this.#sweep());
    }
  }

  /** The leader is not told when a group is deleted, and would keep the crash counts of its records for good. */
  async #forgetIfDeleted(entry: Entry, leaderEpoch: number): Promise<void> {
    try {
      await this.#services.shareState.read(entry.key, leaderEpoch);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (isMissingState(thrown) && this.#entries.get(entry.key) === entry) this.#forget(entry.key);
    }
  }

  #stop(): void {
    this.#sweeper?.cancel();
    for (const { key } of this.#entries.values()) this.#forget(key);
  }
}

function isMissingState(thrown: unknown): boolean {
  return thrown instanceof CoordinatorError && thrown.code === 'SHARE_STATE_MISSING';
}

/**
 * Returns the offset at which a group starts, according to `share.auto.offset.reset`. Undefined if a new leader does
 * not know the end offset yet.
 */
async function startOffsetOf(
  partition: Partition,
  autoOffsetReset: string,
  wallTimeMs: number,
): Promise<number | undefined> {
  if (autoOffsetReset === 'earliest') return partition.earliestOffset;
  // Read before the search, which does not see the records that arrive meanwhile.
  const { latestOffset } = partition;
  if (autoOffsetReset === 'latest') return latestOffset;
  const found = await partition.offsetForTimestamp(Math.max(0, wallTimeMs - durationMs(autoOffsetReset)));
  // Kafka fails the fetch until a record is recent enough, and so skips those that age while no member is running.
  return found?.offset ?? latestOffset;
}

/** Reads `by_duration:P1DT2H3M4.5S`, whose form the settings have checked. */
function durationMs(text: string): number {
  const [, ...amounts] = /P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$/.exec(text) ?? [];
  return unitMs.reduce((total, unit, index) => total + unit * Number(amounts[index] ?? 0), 0);
}
