import type { ErrorName } from '@streambus/kafka';
import { PartitionError } from '@streambus/replication';
import { type Clock, delay, type Logger, reportIfProgrammingError, SerialQueue, type Timer } from '@streambus/runtime';
import {
  detachedOffset,
  firstDetachedOffset,
  keyOfPartition,
  type SourcePosition,
  type StoredDelivery,
  seenRecord,
  sourceRecord,
  type TargetPartition,
  type WaitingRecord,
  waitingRecord,
} from '../records/stored-records.ts';
import { Schedules, type SchedulesDependencies } from '../schedules/schedules.ts';
import type { DueRecord } from './due-times.ts';
import { type FindNextOptions, findNext, type WaitingInLog } from './find-next.ts';
import { Outbox, type OutboxDependencies } from './outbox.ts';
import { type QueueLog, RefusedAppend } from './queue-log.ts';
import { type Duplicate, SeenIds } from './seen-ids.ts';
import { WaitingRecords } from './waiting-records.ts';

/** The maximum number of due records that are looked up at once. */
const maxTaken = 1000;
/** When many records become due, those within this interval are read and sent together. */
const takeEveryMs = 100;
/** Timers are capped, because Node.js limits their duration and so that a clock change is noticed. */
const maxTimerMs = 60_000;
const retryMs = 500;
const sweepEveryMs = 10 * 60 * 1000;

/** Records of a partition that are being forwarded to the queue. */
export interface CollectedRecords extends TargetPartition {
  /** The leader epoch of the sender. */
  readonly leaderEpoch: number;
  /** The position that the sender knows; undefined to query it. */
  readonly from: Omit<SourcePosition, 'leaderEpoch'> | undefined;
  readonly to: Omit<SourcePosition, 'leaderEpoch'>;
  readonly records: readonly WaitingRecord[];
  /** In a query, the number of deduplication ids for which the sender needs room. */
  readonly idCount?: number;
}

export interface Collected {
  readonly error: ErrorName;
  /** The current position; undefined if there is none. */
  readonly position: SourcePosition | undefined;
  /** Records that were dropped, because an earlier one has the same id. */
  readonly duplicates?: readonly Duplicate[];
}

export interface DelayQueueDependencies
  extends Omit<OutboxDependencies, 'log' | 'signal' | 'isHeld'>,
    Pick<SchedulesDependencies, 'mayWrite' | 'nameForClient' | 'chargeQuota' | 'scheduleRules'> {
  readonly log: QueueLog;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Whether a topic was deleted, as the newest metadata says. */
  isDeleted(topicId: string): Promise<boolean>;
  /** Whether a mirror copies a topic. */
  isReadOnly(topicId: string): boolean;
  /** The number of partitions of a topic; undefined if it was deleted. */
  partitionCount(topicId: string): Promise<number | undefined>;
}

/** The delayed records in one partition of the internal topic, for as long as this broker leads it. */
export class DelayQueue {
  readonly #dependencies: DelayQueueDependencies;
  readonly schedules: Schedules;
  /** Serializes the requests of this cluster's mirrors. */
  readonly copies: SerialQueue = new SerialQueue();
  /** By topic id, the pass of a mirror that may write. */
  readonly passes: Map<string, string> = new Map();
  readonly #held = new Set<string>();
  readonly #waiting: WaitingRecords;
  readonly #seen: SeenIds;
  readonly #sources = new Map<string, TargetPartition & { readonly position: SourcePosition }>();
  /** The collection in progress for each source partition. */
  readonly #collecting = new Map<string, Promise<unknown>>();
  readonly #outboxes = new Map<string, Outbox>();
  readonly #ending = new AbortController();
  /** Serializes manual deliveries and deletions. */
  readonly #manual = new SerialQueue();
  /** Searches for records of topics that were deleted. */
  readonly #searches = new SerialQueue();
  readonly #sweeps = new SerialQueue();
  /** The offsets of records that were delivered or deleted manually before they were due. */
  readonly #takenOut = new Set<number>();
  #advancing: Promise<void> | undefined;
  #timer: Timer | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;
  #taking = false;
  /** When records were taken last, on the monotonic clock. */
  #takenAtMs = Number.NEGATIVE_INFINITY;
  /** Records due by this time have been prefetched, except those added afterwards. */
  #readToMs = Number.NEGATIVE_INFINITY;

  constructor(dependencies: DelayQueueDependencies) {
    this.#dependencies = dependencies;
    const { signal } = this.#ending;
    this.#waiting = new WaitingRecords({ ...dependencies, signal });
    this.#seen = new SeenIds(dependencies.clock);
    this.schedules = new Schedules({
      ...dependencies,
      signal,
      isHeld: (topicId) => this.isHeld(topicId),
      backedUpTopics: () => this.#topicsOf(({ isBackedUp }) => isBackedUp),
      append: (records) => dependencies.log.append(records),
      onWaiting: (record) => {
        this.#waiting.add(record);
        this.#schedule();
      },
    });
  }

  /** Number of records that wait. */
  get size(): number {
    return this.#waiting.size;
  }

  get idCount(): number {
    return this.#seen.size;
  }

  idCounts(): Iterable<readonly [topicId: string, count: number]> {
    return this.#seen.counts();
  }

  get log(): QueueLog {
    return this.#dependencies.log;
  }

  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  /**
   * Whether a topic is read-only, or has been since this instance was loaded. Its records are then only in the log, where
   * a mirror changes them, and the queue has to be loaded again to deliver them.
   */
  isHeld(topicId: string): boolean {
    if (this.#dependencies.isReadOnly(topicId)) this.#held.add(topicId);
    return this.#held.has(topicId);
  }

  /** Notes an id that a mirror is about to write, so that it is counted, and no sweep removes its successor. */
  noteCopiedId(record: Parameters<SeenIds['load']>[0]): void {
    this.#seen.load(record);
  }

  /** Whether a held topic is no longer read-only. */
  get mustReload(): boolean {
    return [...this.#held].some((topicId) => !this.#dependencies.isReadOnly(topicId));
  }

  /** Reads the records, and begins to deliver them. @throws PartitionError, KafkaError */
  async load(): Promise<void> {
    const { sources, schedules, open } = await this.#waiting.advance({
      onSeen: (record) => this.#seen.load(record),
    });
    this.schedules.start(schedules);
    for (const [key, source] of sources) this.#sources.set(key, source);
    for (const { delivery, ...target } of open) {
      if (delivery.offsets.length > 0) this.#outbox(target, delivery).start();
    }
    this.#schedule();
    void this.forgetDeleted();
  }

  /**
   * Removes the records of deleted topics, so that they do not occupy the disk until they are due. One scan of all
   * records covers every topic that is deleted before it starts.
   */
  forgetDeleted(): Promise<void> {
    return this.#searches.runShared(() => this.#forgetDeleted());
  }

  async #forgetDeleted(): Promise<void> {
    const { log, logger, isDeleted } = this.#dependencies;
    try {
      for (const topicId of this.passes.keys()) if (await isDeleted(topicId)) this.passes.delete(topicId);
      const gone = new Set<string>();
      const schedules = this.schedules.list().map(({ schedule }) => schedule);
      const targets = Array.from(this.#outboxes.values(), ({ target }) => target);
      const sources = [...this.#sources.values(), ...this.#seen.sources, ...schedules, ...targets];
      for (const topicId of new Set(sources.map((one) => one.topicId))) if (await isDeleted(topicId)) gone.add(topicId);
      if (gone.size === 0 || this.#ending.signal.aborted) return;
      await this.schedules.forget((topicId) => gone.has(topicId));
      for await (const records of log.all(log.endOffset)) {
        this.#ending.signal.throwIfAborted();
        const tombstones = records.flatMap((record) =>
          record.kind === 'waiting' && record.record !== null && gone.has(record.topicId)
            ? [waitingRecord(record, record.record, false)]
            : [],
        );
        if (tombstones.length > 0) await log.append(tombstones);
      }
      for (const [key, source] of this.#sources) {
        if (!gone.has(source.topicId)) continue;
        await log.append([sourceRecord(source, null)]);
        this.#sources.delete(key);
      }
      for (const [key, { target }] of this.#outboxes) if (gone.has(target.topicId)) this.#outboxes.delete(key);
      await this.#seen.sweep(
        (tombstones) => log.append(tombstones),
        ({ topicId }) => gone.has(topicId),
      );
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The remaining records are removed when they are due, or by the next leader.
      if (!this.#ending.signal.aborted) logger.warn({ err: thrown }, 'cannot remove delayed records of deleted topics');
    }
  }

  /** Returns the undelivered records of a topic that are due next, and the number of all. @throws PartitionError, KafkaError */
  async list(
    topicId: string,
    limit: number,
  ): Promise<{ readonly next: readonly WaitingInLog[]; readonly total: number }> {
    let total = 0;
    const next = await findNext(this.#dependencies.log, {
      signal: this.#ending.signal,
      limit,
      includesSent: true,
      isWanted: (source) => source.topicId === topicId,
      onFound: () => total++,
    });
    return { next, total };
  }

  /**
   * Delivers or deletes a record before it is due, and resolves when that is stored.
   *
   * @returns whether it was still waiting
   */
  async takeOut(topicId: string, offset: number, action: 'deliver' | 'delete'): Promise<boolean> {
    // An unavailable partition blocks its outbox, so a delivery is awaited outside of the serial queue.
    let delivery: Promise<void> | undefined;
    const isTaken = await this.#manual.run(async () => {
      const [found] = await this.#find(1, (source, loggedAt) => source.topicId === topicId && loggedAt === offset);
      await this.#advancing;
      if (!found?.record) return false;
      const source = { topicId, partition: found.partition };
      if (this.#takenOut.has(offset)) {
        if (action === 'deliver') delivery = this.#outbox(source).pendingEarly(offset);
        return delivery !== undefined;
      }
      const due = { offset, dueMs: found.record.dueMs };
      if (!this.#waiting.remove(due)) return false;
      this.#takenOut.add(offset);
      // A mirror has to compare the topic again.
      this.passes.delete(topicId);
      const tombstone = waitingRecord(source, found.record, false);
      try {
        if (action === 'deliver') delivery = this.#outbox(source).addEarly(offset);
        else await this.#seen.free(source, found.record, (ids) => this.#dependencies.log.append([tombstone, ...ids]));
      } catch (thrown) {
        // Without its tombstone the record still waits.
        this.#takenOut.delete(offset);
        this.#waiting.putBack(due);
        this.#schedule();
        throw thrown;
      }
      return true;
    });
    await delivery;
    return isTaken;
  }

  /**
   * Re-keys the waiting records that came from truncated offsets. Later records reuse those offsets, and would
   * otherwise be removed by the tombstones of the earlier records.
   */
  #detach(source: TargetPartition, fromOffset: number): Promise<void> {
    const { log, random } = this.#dependencies;
    const key = keyOfPartition(source);
    const isTruncated: FindNextOptions['isWanted'] = (other, loggedAt, place) =>
      other.key === key && place >= fromOffset && place < firstDetachedOffset && !this.#takenOut.has(loggedAt);
    return this.#manual.run(async () => {
      for (const { record, loggedAt } of await this.#find(Number.POSITIVE_INFINITY, isTruncated)) {
        await this.#advancing;
        // A record that is being delivered gets its tombstone as soon as the partition accepts records.
        if (record === null || !this.#waiting.remove({ offset: loggedAt, dueMs: record.dueMs })) continue;
        let offset = loggedAt;
        try {
          const detached = { ...record, offset: detachedOffset(random), index: 0 };
          offset = await log.append([waitingRecord(source, detached), waitingRecord(source, record, false)]);
        } finally {
          this.#waiting.add({ offset, dueMs: record.dueMs });
        }
      }
    });
  }

  #find(limit: number, isWanted: FindNextOptions['isWanted']): Promise<readonly WaitingInLog[]> {
    return findNext(this.#dependencies.log, { signal: this.#ending.signal, limit, includesSent: false, isWanted });
  }

  /** Stores records of a partition, if they directly follow the stored position. */
  async collect(collected: CollectedRecords): Promise<Collected> {
    const key = keyOfPartition(collected);
    // A retried request waits, so that it sees the position that the first attempt stored.
    while (this.#collecting.has(key)) await this.#collecting.get(key);
    const storing = this.#collect(key, collected).finally(() => this.#collecting.delete(key));
    this.#collecting.set(key, storing);
    return storing;
  }

  async #collect(key: string, { leaderEpoch, from, to, records, ...source }: CollectedRecords): Promise<Collected> {
    const position = this.#sources.get(key)?.position;
    if (from === undefined) return { error: 'NONE', position };
    if (position !== undefined) {
      if (leaderEpoch < position.leaderEpoch) return { error: 'FENCED_LEADER_EPOCH', position };
      // The previous leader may forward records until it learns of its successor, whose known position is then stale.
      const continues = from.offset === position.offset && from.count === position.count;
      if (!continues) return { error: 'OUT_OF_ORDER_SEQUENCE_NUMBER', position };
    }
    const { topicId, partition } = source;
    const next = { leaderEpoch, ...to };
    try {
      // The partition was truncated. A producer that sends a removed record again is not sending a duplicate.
      if (to.offset < from.offset) {
        await this.#seen.sweep(
          (tombstones) => this.#dependencies.log.append(tombstones),
          (other, offset) => offset >= to.offset && keyOfPartition(other) === key,
        );
        await this.#detach({ topicId, partition }, to.offset);
      }
      const { kept, duplicates, added } = this.#seen.check(source, records);
      const firstOffset = await this.#dependencies.log.append([
        ...kept.map((record) => waitingRecord({ topicId, partition }, record)),
        ...added.map((seen) => seenRecord({ topicId, partition }, seen)),
        sourceRecord(source, next),
      ]);
      this.#sources.set(key, { topicId, partition, position: next });
      this.#seen.add(source, added);
      kept.forEach(({ dueMs }, index) => {
        this.#waiting.add({ dueMs, offset: firstOffset + index });
      });
      this.#schedule();
      return { error: 'NONE', position: next, duplicates };
    } catch (thrown) {
      if (thrown instanceof RefusedAppend) return { error: thrown.code, position };
      if (thrown instanceof PartitionError) return { error: 'NOT_LEADER_OR_FOLLOWER', position };
      throw thrown;
    }
  }

  /** Sets the timers again after the time was advanced. @returns whether all that was due by `timeMs` is delivered */
  catchUp(timeMs: number): boolean {
    this.#takenAtMs = Number.NEGATIVE_INFINITY;
    this.#timerAtMs = Number.POSITIVE_INFINITY;
    this.#schedule();
    const fullTopics = this.#topicsOf(({ isFull }) => isFull);
    const isTaken = this.schedules.catchUp(timeMs, fullTopics) && !this.#taking && !this.#waiting.mayHaveDue(timeMs);
    return isTaken && [...this.#outboxes.values()].every(({ isIdle, isFull }) => isIdle || isFull);
  }

  #topicsOf(isWanted: (outbox: Outbox) => boolean): ReadonlySet<string> {
    return new Set([...this.#outboxes.values()].filter(isWanted).map(({ target }) => target.topicId));
  }

  /** Stops the queue. Resolves when no write is in progress. */
  async end(): Promise<void> {
    this.#ending.abort();
    this.#timer?.cancel();
    this.schedules.end();
    await Promise.all([...this.#outboxes.values()].map((outbox) => outbox.idle()));
  }

  #outbox(target: TargetPartition, stored?: StoredDelivery): Outbox {
    const key = keyOfPartition(target);
    const present = this.#outboxes.get(key);
    if (present !== undefined) return present;
    const isHeld = (topicId: string): boolean => this.isHeld(topicId);
    const created = new Outbox(target, { ...this.#dependencies, signal: this.signal, isHeld }, stored);
    this.#outboxes.set(key, created);
    return created;
  }

  /** Sets the timer for the next record. */
  #schedule(): void {
    const { clock } = this.#dependencies;
    const { nextMs } = this.#waiting;
    if (nextMs >= this.#timerAtMs || this.#taking || this.#ending.signal.aborted) return;
    this.#timer?.cancel();
    this.#timerAtMs = nextMs;
    const restMs = this.#takenAtMs + takeEveryMs - clock.monotonicMs();
    const waitMs = Math.min(Math.max(0, restMs, nextMs - clock.wallTimeMs()), maxTimerMs);
    this.#timer = clock.setTimer(waitMs, () => {
      this.#timerAtMs = Number.POSITIVE_INFINITY;
      void this.#takeDue();
    });
  }

  /** Finds the records that are due next. */
  async #advance(): Promise<void> {
    const { clock, logger } = this.#dependencies;
    try {
      await this.#waiting.advance();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (this.#ending.signal.aborted) return;
      logger.warn({ err: thrown }, 'delayed records are late: retrying');
      await delay(clock, retryMs, this.#ending.signal).catch(() => {});
    }
    this.#schedule();
  }

  /** Passes the records that are due to the outboxes of their partitions. */
  async #takeDue(): Promise<void> {
    const { clock, log, logger } = this.#dependencies;
    this.#taking = true;
    this.#takenAtMs = clock.monotonicMs();
    if (this.#waiting.mustAdvance) this.#advancing = this.#advance();
    while (!this.#ending.signal.aborted) {
      const taken = this.#waiting.take(maxTaken);
      if (taken.length === 0) break;
      const due = taken.filter(({ offset }) => !this.#takenOut.has(offset));
      try {
        const found = await log.read([...due, ...this.#nextAfter(taken)].map(({ offset }) => offset));
        const byTarget = new Map<string, { readonly target: TargetPartition; readonly offsets: number[] }>();
        for (const { offset } of due) {
          const record = found.get(offset);
          if (record?.kind !== 'waiting' || record.record === null) continue;
          const key = keyOfPartition(record);
          const { topicId, partition } = record;
          const group = byTarget.get(key) ?? { target: { topicId, partition }, offsets: [] };
          group.offsets.push(offset);
          byTarget.set(key, group);
        }
        for (const { target, offsets } of byTarget.values()) this.#outbox(target).add(offsets);
      } catch (thrown) {
        reportIfProgrammingError(thrown);
        for (const record of due) this.#waiting.add(record);
        if (this.#ending.signal.aborted) break;
        logger.warn({ err: thrown }, 'delayed records are late: retrying');
        await delay(clock, retryMs, this.#ending.signal).catch(() => {});
      }
    }
    this.#taking = false;
    this.#schedule();
    await this.sweep(sweepEveryMs);
  }

  /** Selects records to prefetch with the due ones, because each read returns a batch with hundreds of records. */
  #nextAfter(taken: readonly DueRecord[]): readonly DueRecord[] {
    const takenToMs = taken.at(-1)?.dueMs ?? 0;
    if (takenToMs <= this.#readToMs) return [];
    const next = this.#waiting.next(this.#dependencies.log.roomAhead);
    this.#readToMs = next.at(-1)?.dueMs ?? takenToMs;
    return next;
  }

  /** Removes expired deduplication ids, at most once in an interval. */
  sweep(intervalMs: number): Promise<void> {
    return this.#sweeps.runShared(() => this.#sweep(intervalMs));
  }

  async #sweep(intervalMs: number): Promise<void> {
    const { log, logger } = this.#dependencies;
    if (!this.#seen.mustSweep(intervalMs) || this.#ending.signal.aborted) return;
    try {
      await this.#seen.sweep((tombstones) => log.append(tombstones));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (!this.#ending.signal.aborted) logger.warn({ err: thrown }, 'cannot remove the ids of earlier records');
    }
  }
}
