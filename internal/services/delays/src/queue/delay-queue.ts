import { type Clock, type Logger, SerialQueue } from '@streambus/runtime';
import { Schedules, type SchedulesDependencies } from '../schedules/schedules.ts';
import { DueDeliveries } from './due-deliveries.ts';
import { findNext, type WaitingInLog } from './find-next.ts';
import type { OutboxDependencies } from './outbox.ts';
import { PendingEdits } from './pending-edits.ts';
import { QueueCleanup } from './queue-cleanup.ts';
import type { QueueLog } from './queue-log.ts';
import { type Collected, type CollectedRecords, RecordIntake } from './record-intake.ts';
import { SeenIds } from './seen-ids.ts';
import { WaitingRecords } from './waiting-records.ts';

const sweepEveryMs = 10 * 60 * 1000;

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

/**
 * The delayed records in one partition of the internal topic, for as long as this broker leads it.
 *
 * {@link RecordIntake} stores them, {@link DueDeliveries} delivers them, {@link PendingEdits} changes them before they
 * are due, and {@link QueueCleanup} removes what is left over.
 */
export class DelayQueue {
  readonly #dependencies: DelayQueueDependencies;
  readonly schedules: Schedules;
  /** Serializes the requests of this cluster's mirrors. */
  readonly copies: SerialQueue = new SerialQueue();
  /** By topic id, the pass of a mirror that may write. */
  readonly passes: Map<string, string> = new Map();
  readonly #held = new Set<string>();
  readonly #ending = new AbortController();
  readonly #waiting: WaitingRecords;
  readonly #seen: SeenIds;
  readonly #deliveries: DueDeliveries;
  readonly #edits: PendingEdits;
  readonly #intake: RecordIntake;
  readonly #cleanup: QueueCleanup;

  constructor(dependencies: DelayQueueDependencies) {
    this.#dependencies = dependencies;
    const { signal } = this.#ending;
    const { log } = dependencies;
    const isHeld = (topicId: string): boolean => this.isHeld(topicId);
    const waiting = new WaitingRecords({ ...dependencies, signal });
    const seen = new SeenIds(dependencies.clock);
    const afterRound = (): Promise<void> => this.sweep(sweepEveryMs);
    const deliveries = new DueDeliveries({ ...dependencies, signal, waiting, isHeld, afterRound });
    const shared = { ...dependencies, signal, waiting, seen, deliveries, passes: this.passes };
    this.#waiting = waiting;
    this.#seen = seen;
    this.#deliveries = deliveries;
    this.#edits = new PendingEdits(shared);
    this.#intake = new RecordIntake({ ...shared, edits: this.#edits });
    this.schedules = new Schedules({
      ...dependencies,
      signal,
      isHeld,
      backedUpTopics: () => deliveries.topicsOf(({ isBackedUp }) => isBackedUp),
      append: (records) => log.append(records),
      onWaiting: (record) => {
        waiting.add(record);
        deliveries.schedule();
      },
    });
    this.#cleanup = new QueueCleanup({ ...shared, schedules: this.schedules, intake: this.#intake });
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
    this.holdIfReadOnly(topicId);
    return this.#held.has(topicId);
  }

  /** Holds a read-only topic until the queue is loaded again; see {@link isHeld}. */
  holdIfReadOnly(topicId: string): void {
    if (this.#dependencies.isReadOnly(topicId)) this.#held.add(topicId);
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
    this.#intake.load(sources);
    for (const { delivery, ...target } of open) {
      if (delivery.offsets.length > 0) this.#deliveries.openOutbox(target, delivery).start();
    }
    this.#deliveries.schedule();
    void this.forgetDeleted();
  }

  /** See {@link QueueCleanup.forgetDeleted}. */
  forgetDeleted(): Promise<void> {
    return this.#cleanup.forgetDeleted();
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

  /** See {@link PendingEdits.takeOut}. */
  takeOut(topicId: string, offset: number, action: 'deliver' | 'delete'): Promise<boolean> {
    return this.#edits.takeOut(topicId, offset, action);
  }

  /** See {@link RecordIntake.collect}. */
  collect(collected: CollectedRecords): Promise<Collected> {
    return this.#intake.collect(collected);
  }

  /** Sets the timers again after the time was advanced. @returns whether all that was due by `timeMs` is delivered */
  catchUp(timeMs: number): boolean {
    this.#deliveries.reschedule();
    const fullTopics = this.#deliveries.topicsOf(({ isFull }) => isFull);
    return this.schedules.catchUp(timeMs, fullTopics) && this.#deliveries.hasDelivered(timeMs);
  }

  /** Stops the queue. Resolves when no write is in progress. */
  async end(): Promise<void> {
    this.#ending.abort();
    this.#deliveries.cancelTimer();
    this.schedules.end();
    await this.#deliveries.idle();
  }

  /** See {@link QueueCleanup.sweepIds}. */
  sweep(intervalMs: number): Promise<void> {
    return this.#cleanup.sweepIds(intervalMs);
  }
}
