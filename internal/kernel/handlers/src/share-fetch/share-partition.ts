import {
  type AcquiredRecords,
  Deliveries,
  type DeliverySettings,
  type RefusedRecords,
  type ShareState,
} from '@streambus/coordinator';
import type { ErrorName } from '@streambus/kafka';
import type { Partition } from '@streambus/replication';
import { type Clock, fallbackTo, type Random, type Timer } from '@streambus/runtime';
import { DeliveryWriter, type DeliveryWriterDependencies } from './delivery-writer.ts';
import { batchesWith, LoadedRecords } from './loaded-records.ts';
import { type AcquireLimits, type SharedPartition, shareErrorName, type WaitingFetch } from './shared-partition.ts';

/** Maximum number of reads that one fetch waits for. */
const maxLoads = 4;

export interface SharePartitionDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly partition: Partition;
  readonly settings: () => DeliverySettings;
  /** Whether the group receives only records of committed transactions. */
  readonly isCommitted: () => boolean;
  /** Whether all brokers can store backoffs and crashes. */
  readonly storesBackoffs: () => boolean;
  write(change: ShareState): Promise<void>;
  /** Called once, when backoffs first fill the state; see {@link Deliveries.isFull}. */
  onFull(): void;
  /** The log has lost this many records that the group had not finished. */
  onRemoved(count: number): void;
  /** See {@link DeliveryWriterDependencies.refuse}. */
  refuse(refused: readonly RefusedRecords[], signal: AbortSignal, onLate: () => void): Promise<void>;
}

/**
 * A partition in a share group, for as long as this broker leads it in one epoch: its deliveries, their locks, and the
 * fetches that wait for records.
 */
export class SharePartition implements SharedPartition {
  readonly partition: Partition;
  readonly deliveries: Deliveries;
  readonly leaderEpoch: number;
  readonly records: LoadedRecords;
  readonly #clock: Clock;
  readonly #writer: DeliveryWriter;
  readonly #ending = new AbortController();
  /** Each fetch, with the number of changes that it has seen. The one that has waited longest is first. */
  readonly #waiting = new Map<WaitingFetch, number>();
  readonly #onRemoved: (count: number) => void;
  readonly #onFull: () => void;
  #isFullReported = false;
  #unreportedRemovals = 0;
  #changes = 0;
  #stopWatching: (() => void) | undefined;
  #timer: Timer | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;

  constructor(state: ShareState, startOffset: number, dependencies: SharePartitionDependencies) {
    const { clock, random, partition, settings, isCommitted, write } = dependencies;
    this.partition = partition;
    this.leaderEpoch = partition.leaderEpoch;
    this.deliveries = new Deliveries(state, startOffset, settings, partition.logEndOffset, () =>
      dependencies.storesBackoffs() ? clock.wallTimeMs() - clock.monotonicMs() : undefined,
    );
    this.#onFull = dependencies.onFull;
    this.#clock = clock;
    this.#onRemoved = dependencies.onRemoved;
    this.records = new LoadedRecords(partition, isCommitted);
    const { signal } = this.#ending;
    this.#writer = new DeliveryWriter(this.deliveries, {
      clock,
      random,
      write,
      signal,
      refuse: (refused, onLate) => dependencies.refuse(refused, signal, onLate),
      onFailure: () => void this.end(),
    });
  }

  /** Whether this state must not be used any more, because the group's state was replaced or this broker has lost the leadership. */
  get isOver(): boolean {
    return this.#ending.signal.aborted || this.partition.leaderEpoch !== this.leaderEpoch;
  }

  /** Whether this object can be dropped without losing state. */
  get isIdle(): boolean {
    const { acquired, refused, hasChange } = this.deliveries;
    if (acquired > 0 || refused > 0 || hasChange || this.#writer.isWriting || this.#waiting.size > 0) return false;
    return !this.deliveries.hasVolatileState;
  }

  get hasRecords(): boolean {
    const { nextOffset } = this.deliveries;
    return nextOffset !== undefined && nextOffset < this.records.readableEnd;
  }

  get isLate(): boolean {
    return this.records.isLate;
  }

  loadedBytes(wantedBytes: number): number {
    const { nextOffset } = this.deliveries;
    return nextOffset === undefined ? 0 : this.records.countBytes(nextOffset, wantedBytes);
  }

  loadNext(maxRecords: number, isLocalOnly = false): ErrorName | Promise<ErrorName> {
    try {
      const loading = this.#load(maxRecords, maxRecords, isLocalOnly);
      return loading instanceof Promise ? this.#loadSlowly(loading, maxRecords) : loading;
    } catch (thrown) {
      return shareErrorName(thrown);
    }
  }

  /** @param enough - the number of loaded records that satisfies the fetch */
  #load(maxRecords: number, enough: number, isLocalOnly = false): ErrorName | Promise<ErrorName> {
    const { partition, deliveries, records } = this;
    deliveries.trimBefore(partition.earliestOffset);
    const removed = deliveries.takeRemoved();
    this.#unreportedRemovals += removed;
    if (removed > 0) this.#onRemoved(removed);
    const { nextOffset } = deliveries;
    const { readableEnd } = records;
    if (nextOffset === undefined || nextOffset >= readableEnd) return 'NONE';
    if (records.has(nextOffset) && records.has(Math.min(nextOffset + enough, readableEnd) - 1)) return 'NONE';
    if (isLocalOnly && nextOffset < partition.logStartOffset) return 'NONE';
    return records.load(nextOffset, maxRecords);
  }

  /** After a read for another fetch, the records for this one may still be missing. */
  async #loadSlowly(first: Promise<ErrorName>, maxRecords: number): Promise<ErrorName> {
    try {
      let loading: ErrorName | Promise<ErrorName> = first;
      for (let attempt = 0; attempt < maxLoads && loading instanceof Promise; attempt++) {
        const error: ErrorName = await loading;
        loading = error === 'NONE' && !this.isOver ? this.#load(maxRecords, 1) : error;
      }
      return await loading;
    } catch (thrown) {
      return shareErrorName(thrown);
    }
  }

  takeUnreportedRemovals(): number {
    const count = this.#unreportedRemovals;
    this.#unreportedRemovals = 0;
    return count;
  }

  acquire(
    memberId: string,
    limits: AcquireLimits,
    maxBytes: number,
  ): { readonly acquired: readonly AcquiredRecords[]; readonly records: readonly Uint8Array[] } {
    const fromOffset = this.deliveries.nextOffset;
    const batches = fromOffset === undefined ? [] : this.records.from(fromOffset, maxBytes);
    if (fromOffset === undefined || batches.length === 0) return { acquired: [], records: [] };
    const acquired = this.deliveries.acquire({ memberId, fromOffset, batches, ...limits });
    return { acquired, records: batchesWith(batches, acquired) };
  }

  /**
   * The deliveries have changed: releases expired locks later, wakes waiting fetches, and stores the changes.
   *
   * @returns resolves when the changes are stored
   */
  changed(): Promise<void> {
    this.#changes++;
    if (!this.#isFullReported && this.deliveries.isFull) {
      this.#isFullReported = true;
      this.#onFull();
    }
    this.#watchLocks();
    this.wakeNext();
    return this.#writer.whenStored();
  }

  wait(fetch: WaitingFetch): void {
    this.#waiting.set(fetch, this.#changes);
    this.#stopWatching ??= this.partition.onHighWatermark(() => {
      this.#changes++;
      if (this.isOver) this.#wakeAll();
      else this.wakeNext();
    });
  }

  stopWaiting(fetch: WaitingFetch): void {
    this.#waiting.delete(fetch);
    if (this.#waiting.size > 0) return;
    this.#stopWatching?.();
    this.#stopWatching = undefined;
  }

  wakeNext(): void {
    if (this.#waiting.size === 0 || !this.hasRecords) return;
    for (const [fetch, seen] of this.#waiting) {
      if (seen === this.#changes) continue;
      fetch.wake();
      return;
    }
  }

  /**
   * Retires this state, so that waiting fetches look the partition up again. Resolves when no write is in progress,
   * because such a write could overwrite later state.
   */
  end(): Promise<void> {
    this.#ending.abort();
    this.#timer?.cancel();
    this.#wakeAll();
    return this.#writer.settled();
  }

  #wakeAll(): void {
    for (const fetch of [...this.#waiting.keys()]) fetch.wake();
  }

  /** One timer is enough for all locks: the earliest one ends first. */
  #watchLocks(): void {
    const { nextExpiryMs } = this.deliveries;
    if (nextExpiryMs >= this.#timerAtMs || this.#ending.signal.aborted) return;
    this.#timer?.cancel();
    this.#timerAtMs = nextExpiryMs;
    this.#timer = this.#clock.setTimer(Math.max(0, nextExpiryMs - this.#clock.monotonicMs()), () => {
      this.#timerAtMs = Number.POSITIVE_INFINITY;
      this.deliveries.expireLocks(this.#clock.monotonicMs());
      void this.changed().catch(fallbackTo(undefined));
    });
  }
}
