import { type AcquiredRecords, type DeliverySettings, isolatedFromCrashes } from '@streambus/coordinator';
import type { AcquireLimits, SharedPartition, WaitingFetch } from '@streambus/handlers';
import type { ErrorName } from '@streambus/kafka';
import type { Clock, Timer } from '@streambus/runtime';
import type { JobChange, QueueLog } from '../log/queue-log.ts';
import { changeTypes } from '../log/state-batch.ts';
import { rowStates } from '../table/job-rows.ts';
import { type JobTable, rowFlags } from '../table/job-table.ts';
import type { JobCache } from './job-cache.ts';
import { Leases } from './leases.ts';
import type { QueueSettings } from './queue-settings.ts';
import type { RateLimiter } from './rate-limiter.ts';

/** The number of delayed jobs that become waiting in one turn of the event loop. */
const maxPromotedJobs = 2000;
/** Node.js limits the duration of timers. */
const maxTimerMs = 60_000;
/** A job with one of these flags may be with a worker of the previous leader, connected or not. */
const handedOutFlags = rowFlags.started | rowFlags.suspect;

export interface DispatcherDependencies {
  readonly log: QueueLog;
  readonly cache: Pick<JobCache, 'has' | 'load' | 'take'>;
  readonly limiter: RateLimiter;
  readonly clock: Clock;
  settings(): QueueSettings;
  groupSettings(): DeliverySettings;
  /** A worker has ended an attempt, or was lost. */
  onOutcome(change: JobChange): void;
  /** Logs a failed read, and returns the error for workers. */
  onReadError(thrown: unknown): ErrorName;
}

/** Hands the waiting jobs of a partition to the members of its share group, in the order of their due times. */
export class Dispatcher implements SharedPartition {
  readonly deliveries: SharedPartition['deliveries'];
  readonly #dependencies: DispatcherDependencies;
  readonly #table: JobTable;
  readonly #leases: Leases;
  /** Each fetch, with the number of changes that it has seen. The one that has waited longest is first. */
  readonly #waiting = new Map<WaitingFetch, number>();
  /**
   * When the locks end that workers may still rely on although they have no lease, by the origin of the job: those of
   * the previous leader, and those of closed connections, on which the response with the job may still be in transit.
   */
  readonly #orphanedLocks = new Map<number, number>();
  /** The crash counts of the jobs that were in a crash under this leader, by offset. */
  readonly #crashes = new Map<number, number>();
  /** When the locks of the previous leader have expired, on the monotonic clock. */
  readonly #earlierLocksEndMs: number;
  #changes = 0;
  #loading: Promise<ErrorName> | undefined;
  #timer: Timer | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;

  constructor(dependencies: DispatcherDependencies) {
    const { log, limiter, clock } = dependencies;
    this.#dependencies = dependencies;
    this.#table = log.state.table;
    this.#earlierLocksEndMs = clock.monotonicMs() + dependencies.groupSettings().recordLockDurationMs;
    const leases = new Leases({
      settings: dependencies.groupSettings,
      wallTimeMs: () => clock.wallTimeMs(),
      isPaused: () => dependencies.settings().isPaused,
      change: (offset, change, crashes) => {
        if (crashes > 0) this.#crashes.set(offset, crashes);
        else this.#crashes.delete(offset);
        log.change(offset, change);
        dependencies.onOutcome(change);
      },
      onUnused: ({ startedMs }) => limiter.refund(startedMs),
      onDisconnected: (offset, { lockedUntilMs }) => {
        const row = this.#table.rows.at(offset);
        if (row !== undefined) this.#addOrphanedLock(row, lockedUntilMs);
      },
    });
    this.#leases = leases;
    const nextOffset = (): number | undefined => {
      const row = this.#next();
      return row === undefined ? undefined : this.#table.offsetOf(row);
    };
    this.deliveries = {
      get nextOffset() {
        return nextOffset();
      },
      // A fetch without jobs has nothing to wait for.
      hasChange: false,
      acknowledge: (memberId, acknowledgements, nowMs) => leases.acknowledge(memberId, acknowledgements, nowMs),
      takeBack: (memberId, acquired) => leases.takeBack(memberId, acquired),
      releaseMember: (memberId, cause) => {
        this.#forgetExpiredLocks();
        // Cancelled and replaced jobs end without a lease.
        for (const offset of this.#crashes.keys())
          if (this.#table.rows.at(offset) === undefined) this.#crashes.delete(offset);
        leases.releaseMember(memberId, cause);
      },
    };
  }

  get isOver(): boolean {
    return this.#dependencies.log.isOver;
  }

  /** Whether a worker holds a job, or may have got it from the previous leader or on a connection that has closed. */
  mayBeWithWorker(row: number): boolean {
    const table = this.#table;
    if (table.rows.stateOf(row) === rowStates.active) return true;
    const nowMs = this.#dependencies.clock.monotonicMs();
    if (nowMs < (this.#orphanedLocks.get(table.originOf(row)) ?? nowMs)) return true;
    return nowMs < this.#earlierLocksEndMs && table.has(row, handedOutFlags);
  }

  #addOrphanedLock(row: number, untilMs: number): void {
    if (untilMs <= this.#dependencies.clock.monotonicMs()) return;
    const origin = this.#table.originOf(row);
    this.#orphanedLocks.set(origin, Math.max(untilMs, this.#orphanedLocks.get(origin) ?? untilMs));
  }

  #forgetExpiredLocks(): void {
    const nowMs = this.#dependencies.clock.monotonicMs();
    for (const [origin, untilMs] of this.#orphanedLocks) if (untilMs <= nowMs) this.#orphanedLocks.delete(origin);
  }

  /** Reports enough bytes for any fetch once a job is loaded, because no job should wait for others. */
  loadedBytes(wantedBytes: number): number {
    const row = this.#next();
    return row !== undefined && this.#dependencies.cache.has(row) ? wantedBytes : 0;
  }

  loadNext(): ErrorName | Promise<ErrorName> {
    const row = this.#next();
    if (row === undefined || this.#dependencies.cache.has(row)) return 'NONE';
    this.#loading ??= this.#dependencies.cache
      .load()
      .then((): ErrorName => 'NONE', this.#dependencies.onReadError)
      .finally(() => {
        this.#loading = undefined;
      });
    return this.#loading;
  }

  takeUnreportedRemovals(): number {
    return 0;
  }

  acquire(memberId: string, limits: AcquireLimits, maxBytes: number): ReturnType<SharedPartition['acquire']> {
    const { limiter, clock, cache } = this.#dependencies;
    const table = this.#table;
    const startedMs = clock.wallTimeMs();
    const most = Math.min(limits.maxRecords, this.#room());
    const rows: number[] = [];
    for (let bytes = 0, row = table.waiting.first; row !== undefined && rows.length < most; row = table.waiting.first) {
      bytes += table.get(row, 'sizeBytes');
      // Kafka's clients do not run suspects alone automatically.
      const isAlone = !limits.reportsAttempts && table.has(row, rowFlags.suspect);
      if (!cache.has(row) || (rows.length > 0 && (isAlone || bytes > maxBytes))) break;
      if (table.has(row, handedOutFlags)) this.#addOrphanedLock(row, this.#earlierLocksEndMs);
      table.setState(row, rowStates.active);
      rows.push(row);
      if (isAlone) break;
    }
    if (rows.length > 0) limiter.take(rows.length, startedMs);
    rows.sort((one, other) => one - other);
    const records = cache.take(rows);
    return { acquired: this.#lease(rows, memberId, limits, startedMs), records };
  }

  /** Locks active rows for a member. Their start is stored, so that the next leader does not report them cancelled. */
  #lease(rows: readonly number[], memberId: string, limits: AcquireLimits, startedMs: number): AcquiredRecords[] {
    const table = this.#table;
    const { recordLockDurationMs, deliveryCountLimit } = this.#dependencies.groupSettings();
    const { maxAttempts = 0, reportsAttempts = false } = limits;
    const ranges: (AcquiredRecords & { lastOffset: number })[] = [];
    for (const row of rows) {
      const offset = table.offsetOf(row);
      const attempts = table.get(row, 'attempts');
      const isSuspect = table.has(row, rowFlags.suspect);
      const crashes = isSuspect ? (this.#crashes.get(offset) ?? isolatedFromCrashes) : 0;
      this.#leases.add(offset, {
        memberId,
        attempts,
        attemptLimit: table.get(row, 'maxAttempts') || (maxAttempts > 0 ? maxAttempts : deliveryCountLimit),
        decidesFailure: maxAttempts > 0,
        crashes,
        startedMs,
        lockedUntilMs: limits.nowMs + recordLockDurationMs,
        isBlamed: !reportsAttempts,
        hasIsolationEnded: false,
        isForgiven: reportsAttempts && !table.has(row, rowFlags.lostAlone),
      });
      this.#dependencies.log.change(offset, { type: changeTypes.started, isSuspect });
      const mark =
        crashes >= isolatedFromCrashes && reportsAttempts ? ({ isSuspect: true, crashes } as const) : undefined;
      const last = ranges.at(-1);
      if (last?.lastOffset === offset - 1 && last.deliveryCount === attempts + 1 && last.crashes === mark?.crashes)
        last.lastOffset = offset;
      else ranges.push({ firstOffset: offset, lastOffset: offset, deliveryCount: attempts + 1, ...mark });
    }
    return ranges;
  }

  changed(): Promise<void> {
    this.refresh();
    return this.#dependencies.log.whenWritten();
  }

  wait(fetch: WaitingFetch): void {
    this.#waiting.set(fetch, this.#changes);
    this.#arm();
  }

  stopWaiting(fetch: WaitingFetch): void {
    this.#waiting.delete(fetch);
  }

  wakeNext(): void {
    if (this.#waiting.size === 0 || this.#next() === undefined) return;
    for (const [fetch, seen] of this.#waiting) {
      if (seen === this.#changes) continue;
      fetch.wake();
      return;
    }
  }

  /** Makes due jobs wait, ends expired locks, and wakes a worker. Call it when jobs, settings or the time have changed. */
  refresh(): void {
    const { clock } = this.#dependencies;
    if (this.isOver) return;
    this.#table.promoteDue(clock.wallTimeMs(), maxPromotedJobs);
    this.#leases.expireLocks(clock.monotonicMs());
    this.#changes++;
    this.wakeNext();
    this.#arm();
  }

  /** Waiting fetches look the partition up again. */
  end(): void {
    this.#timer?.cancel();
    for (const fetch of [...this.#waiting.keys()]) fetch.wake();
  }

  /** The number of jobs that workers may get now. */
  #room(): number {
    const { settings, groupSettings, limiter, clock } = this.#dependencies;
    const { isPaused, isMirrored } = settings();
    if (isPaused || isMirrored || this.isOver) return 0;
    return Math.min(groupSettings().partitionMaxRecordLocks - this.#leases.size, limiter.available(clock.wallTimeMs()));
  }

  #next(): number | undefined {
    const row = this.#table.waiting.first;
    return row !== undefined && this.#room() > 0 ? row : undefined;
  }

  /** One timer serves the next due job, the next lock timeout and the rate limit. */
  #arm(): void {
    const { clock, limiter } = this.#dependencies;
    const wallMs = clock.wallTimeMs();
    const nowMs = clock.monotonicMs();
    const isLimited = this.#table.waiting.first !== undefined && limiter.available(wallMs) === 0;
    const dueMs = Math.min(
      this.#table.delayed.firstTimeMs,
      isLimited ? limiter.nextMs(wallMs) : Number.POSITIVE_INFINITY,
    );
    const atMs = Math.min(nowMs + dueMs - wallMs, this.#leases.nextExpiryMs);
    // The two clocks differ by fractions of a millisecond, which must not restart the timer.
    if (atMs >= this.#timerAtMs - 1 || this.isOver) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    this.#timer = clock.setTimer(Math.min(Math.max(0, atMs - nowMs), maxTimerMs), () => {
      this.#timerAtMs = Number.POSITIVE_INFINITY;
      this.refresh();
    });
  }
}
