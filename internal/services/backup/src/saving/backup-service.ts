import { transactionsTopicName } from '@streambus/kafka';
import { type MetadataState, metadataLevel, safeguardsFromLevel } from '@streambus/metadata';
import { partitionKey, reportIfProgrammingError, SerialQueue, withDeadline } from '@streambus/runtime';
import { cleanBackup } from '../cleaning/clean-backup.ts';
import { CleaningSchedule } from '../cleaning/cleaning-schedule.ts';
import { partitionPrefix } from '../format/keys.ts';
import { gapsIn, listSegments, type OffsetRange } from '../format/listing.ts';
import type { BackupLocationDependencies } from './backup-location.ts';
import { type BackupFailure, FailureLog } from './failure-log.ts';
import { Heartbeat } from './heartbeat.ts';
import { type Acknowledged, Leaderships } from './leaderships.ts';
import type { ConfirmedLeaders, LedPartition } from './led-partition.ts';
import { RateLimiter } from './rate-limiter.ts';
import { repeatIfClosed } from './repeat-if-closed.ts';
import { RepeatedTasks } from './repeated-tasks.ts';
import { type SaveRecentOptions, saveRecent } from './save-recent.ts';
import { saveNextSegment } from './save-segments.ts';
import { type CopiedRecords, keyOf, SavedState } from './saved-state.ts';
import { type Session, Sessions } from './sessions.ts';
import { findStalled, requireReplicated } from './unreplicated.ts';

export interface BackupServiceOptions extends SaveRecentOptions {
  /** How far back a point-in-time restore can go. */
  readonly retentionMs: number;
  readonly maxBytesPerSecond: number;
  /** How long a shutdown may wait for the store, in total. */
  readonly stopTimeoutMs: number;
}

export interface BackupServiceDependencies extends BackupLocationDependencies {
  readonly isController: () => boolean;
}

/** The state of a backup, for metrics. */
export interface BackupStatus {
  /** An upper bound on the age of the oldest acknowledged record or change of the metadata that is not saved; 0 if there is none. */
  readonly lagMs: number;
  readonly savedBytes: number;
  readonly savedObjects: number;
  readonly failure: BackupFailure | undefined;
  /** The location is not checked yet, so the lack of a failure proves nothing. */
  readonly isStarting: boolean;
  /** How long the running pass has taken so far; 0 between passes. */
  readonly passMs: number;
}

const recentTask = 'save the newest records';
const segmentsTask = 'save segments';
/** How often to check whether cleanup is due, since the controller may have changed. */
const mayCleanEveryMs = 10 * 60_000;
const segmentIntervalMs = 5_000;
const auditIntervalMs = 5_000;
/** The final wait at shutdown is limited, because a hung file system cannot be interrupted. */
const endMs = 1_000;
/** Records that wait longer than this are reported, even if the store returns no errors. */
const lateAfterMs = 60_000;

/** Continuously saves the partitions that this broker leads. Object store failures do not affect clients. */
export class BackupService {
  readonly #options: BackupServiceOptions;
  readonly #dependencies: BackupServiceDependencies;
  readonly #stopping = new AbortController();
  readonly #failures: FailureLog;
  readonly #sessions: Sessions;
  readonly #partitions: Leaderships;
  readonly #rateLimiter: RateLimiter;
  readonly #heartbeat: Heartbeat;
  readonly #cleaning: CleaningSchedule;
  readonly #passes = new SerialQueue();
  /** Only one segment is in memory at a time, also during a shutdown. */
  readonly #segments = new SerialQueue();
  readonly #tasks: RepeatedTasks;
  /** Resolves when the first pass has ended, with or without success. */
  readonly #firstPass = Promise.withResolvers<void>();
  #running: Promise<unknown> | undefined;
  /** Monotonic time up to which everything is saved. */
  #completeMs: number;
  /** Monotonic time at which the running pass began. */
  #passBeganMs: number | undefined;
  /** Monotonic time at which a shutdown stops waiting for the store. */
  #deadlineMs: number | undefined;
  /** Set by {@link prepareStop}, since the broker may lead none of these partitions by the time it stops. */
  #prepared: { readonly acknowledged: readonly Acknowledged[]; readonly saving: Promise<unknown> } | undefined;
  /** Set once a shutdown has found a backlog, which then takes precedence over other segments. */
  #isDraining = false;
  /** Makes the next pass write an object, so that a restore knows that idle partitions are current. */
  #isFlushing = false;
  /** See `RecentIndex.idleUntilMs`. */
  #idleUntilMs: number | undefined;
  #savedBytes = 0;
  #savedObjects = 0;
  #hasSaved = false;
  /** The metadata version and the unreplicated partitions in the last object, as JSON. An idle pass confirms both. */
  #reported: string | undefined;
  #metadataVersion: number | undefined;

  constructor(options: BackupServiceOptions, dependencies: BackupServiceDependencies) {
    const { clock } = dependencies;
    this.#options = options;
    this.#dependencies = dependencies;
    this.#failures = new FailureLog(dependencies);
    this.#tasks = new RepeatedTasks(clock, this.#failures, this.#stopping.signal);
    this.#sessions = new Sessions(options, dependencies);
    this.#partitions = new Leaderships(options.brokerId, dependencies, () => this.#sessions.current?.state);
    this.#rateLimiter = new RateLimiter(clock, options.maxBytesPerSecond);
    this.#heartbeat = new Heartbeat(options.maxDelayMs / 2, clock, () => mayHaveTransactions(dependencies.metadata()));
    this.#cleaning = new CleaningSchedule(options.retentionMs, dependencies);
    this.#completeMs = clock.monotonicMs();
  }

  get status(): BackupStatus {
    const led = this.#partitions.savable();
    const unsaved = led.filter((partition) => this.#partitions.isUnsaved(partition));
    const { clock, isController, metadata } = this.#dependencies;
    const hasNewMetadata = isController() && this.#sessions.current?.metadata.isSaved(metadata()) !== true;
    const ownMs = unsaved.length > 0 || hasNewMetadata ? clock.monotonicMs() - this.#completeMs : 0;
    const unreplicatedMs = this.#partitions.all().reduce((most, { log }) => Math.max(most, log.highWatermarkAgeMs), 0);
    // An estimate must not cause a failure.
    const inheritedMs = Math.min(this.#partitions.inheritedLagMs(unsaved), lateAfterMs);
    return {
      lagMs: Math.max(ownMs, unreplicatedMs, inheritedMs),
      savedBytes: this.#savedBytes,
      savedObjects: this.#savedObjects,
      failure: this.#failures.current,
      passMs: this.#passBeganMs === undefined ? 0 : clock.monotonicMs() - this.#passBeganMs,
      isStarting:
        !this.#hasSaved || led.some((partition) => this.#sessions.current?.audit.isPending(partition) ?? true),
    };
  }

  /** See {@link Leaderships.findUnopened}. */
  findUnopened(): readonly string[] {
    return this.#partitions.findUnopened();
  }

  /**
   * The offsets that segments cover for a partition; undefined unless this broker knows them as leader in this epoch.
   */
  copiedRecords(topicId: string, partition: number, leaderEpoch: number): CopiedRecords | undefined {
    return this.#sessions.current?.state.copiedRecords(partitionKey(topicId, partition), leaderEpoch);
  }

  /** Whether the location has its identity and segments with all of these offsets now. The status reports why not. */
  async confirmCopied(topicId: string, partition: number, range: OffsetRange): Promise<boolean> {
    const session = this.#sessions.current;
    if (session === undefined) return false;
    try {
      const segments = await listSegments(session.store, partitionPrefix(this.#options.clusterId, topicId, partition));
      if (gapsIn(segments, range).length === 0) return true;
    } catch (thrown) {
      reportIfProgrammingError(thrown);
    }
    this.suspect(topicId, partition);
    return false;
  }

  /** Triggers an audit of a partition whose records seem to be missing from the store. */
  suspect(topicId: string, partition: number): void {
    this.#sessions.current?.audit.suspect(partitionKey(topicId, partition));
  }

  /**
   * Uploads the newest records now, and on the controller the metadata.
   *
   * @param keys - see `partitionKey`
   * @returns whether this broker leads these partitions, and has saved all records that they had at the call
   */
  async flush(keys: readonly string[]): Promise<boolean> {
    const wanted = new Set(keys);
    const acknowledged = this.#partitions.acknowledged().filter(({ partition }) => wanted.has(keyOf(partition)));
    this.#isFlushing = true;
    const isFlushed = await this.#tasks.runSoon(recentTask);
    const saved = acknowledged.filter(
      ({ partition, untilOffset }) => !this.#partitions.isUnsaved(partition, untilOffset),
    );
    return isFlushed && saved.length === wanted.size;
  }

  start(): void {
    const { maxDelayMs } = this.#options;
    const pass = async (): Promise<void> => {
      await this.#passes
        .run(() => repeatIfClosed(() => this.#saveNewest(false)))
        .finally(() => this.#firstPass.resolve());
      if (this.#partitions.backlogged().length > 0) void this.#tasks.runSoon(segmentsTask);
    };
    this.#running ??= Promise.all([
      // A record waits for the next pass, and then for its end.
      this.#tasks.repeat(recentTask, maxDelayMs / 2, pass),
      this.#tasks.repeat(segmentsTask, segmentIntervalMs, () => this.#saveSegments()),
      this.#tasks.repeat('find old records', auditIntervalMs, () => this.#audit()),
      this.#tasks.repeat('remove old objects', mayCleanEveryMs, () => this.#clean()),
      this.#tasks.repeat('keep up', maxDelayMs, async () => this.#requireSpeed()),
    ]);
  }

  /**
   * Call it when a shutdown begins. When all brokers stop together, this is their last chance to confirm their
   * leaderships with a controller, without which a restore aborts the newest transactions.
   */
  async prepareStop(): Promise<void> {
    const { stopTimeoutMs } = this.#options;
    this.#deadlineMs ??= this.#dependencies.clock.monotonicMs() + stopTimeoutMs;
    const acknowledged = this.#partitions.acknowledged();
    const saving = this.#saveRemaining().catch((thrown: unknown) => void reportIfProgrammingError(thrown));
    this.#prepared = { acknowledged, saving };
    const ended = saving.then(() => true);
    const objectsBefore = this.#savedObjects;
    if (await this.#waitFor(ended, stopTimeoutMs / 4)) return;
    // Only a leader can save a backlog, so the leaderships are kept for longer if the store accepts objects. The wait
    // is extended only once, because disconnecting the clients can take another half of `shutdown.timeout.ms`.
    if (this.#isDraining && this.#savedObjects > objectsBefore) await this.#waitFor(ended, stopTimeoutMs / 4);
  }

  /**
   * Saves the remaining records if the store responds in time. Otherwise the next leaders save them, or this broker
   * does after its restart.
   */
  async stop(): Promise<void> {
    const { clock, logger, store } = this.#dependencies;
    const prepared = this.#prepared;
    this.#deadlineMs ??= clock.monotonicMs() + this.#options.stopTimeoutMs;
    const last =
      prepared !== undefined && this.#partitions.savable().length === 0
        ? prepared.saving.then(() => this.#passes.run(async () => {}))
        : this.#saveRemaining();
    const isSaved = last.then(() => this.#isEverythingSaved());
    if ((await this.#waitFor(isSaved, this.#deadlineMs - clock.monotonicMs())) !== true) {
      logger.warn({ location: store.location }, 'stopping before the backup has confirmed the newest records');
    }
    this.#stopping.abort();
    await store.close();
    // The uploads of a shutdown are not among the repeated tasks, and may still be reading a log.
    await this.#waitFor(Promise.all([this.#running, this.#passes.idle(), this.#segments.idle()]), endMs);
  }

  /** Saves the backlogs that a pass skips, and then the rest of their records. The caller limits the time. */
  async #saveRemaining(): Promise<void> {
    const pass = (): Promise<boolean> => this.#passes.run(() => this.#saveNewest(true));
    // A round without segments is repeated once, since the segment task may have ended the backlog during the pass.
    for (let idleRounds = 0; idleRounds < 2 && !(await pass());) {
      this.#isDraining = true;
      let turn = 0;
      while (await this.#saveSegment(() => this.#partitions.backlogged(), turn)) turn++;
      this.#stopping.signal.throwIfAborted();
      idleRounds = turn === 0 ? idleRounds + 1 : 0;
    }
  }

  /** Includes the records that partitions with a new leader had when the shutdown began. */
  #isEverythingSaved(): boolean {
    const { topicNamesById } = this.#dependencies.metadata();
    const isLeft = ({ partition, untilOffset }: Acknowledged): boolean =>
      topicNamesById.has(partition.topicId) && this.#partitions.isUnsaved(partition, untilOffset);
    return (
      !this.#partitions.savable().some((one) => this.#partitions.isUnsaved(one)) &&
      !this.#prepared?.acknowledged.some(isLeft)
    );
  }

  /** @returns undefined if the work fails or takes longer */
  #waitFor<Result>(work: Promise<Result> | undefined, atMostMs: number): Promise<Result | undefined> {
    const result = work?.catch((thrown: unknown) => void reportIfProgrammingError(thrown));
    return withDeadline(result, { clock: this.#dependencies.clock, timeoutMs: Math.max(0, atMostMs) });
  }

  /**
   * @param isLast - writes an object even if nothing has changed, to record until when everything is saved
   * @returns false if the pass has skipped records, which usually need segments first
   */
  async #saveNewest(isLast: boolean): Promise<boolean> {
    const { clock, isController, metadata } = this.#dependencies;
    const objectsBefore = this.#savedObjects;
    this.#passBeganMs = clock.monotonicMs();
    if (this.#isFlushing) this.#heartbeat.request();
    this.#isFlushing = false;
    try {
      const session = await this.#sessions.open(isLast);
      // Changes of the metadata during its upload wait for the next pass.
      const savedUntilMs = clock.monotonicMs();
      const metadataBytes = isController() ? await session.metadata.save(metadata()) : 0;
      if (metadataBytes > 0) this.#onSaved(metadataBytes);
      const beganMs = clock.monotonicMs();
      const leaders = await this.#confirmLeaders(session.state);
      const all = this.#partitions.savable();
      const led = await session.state.take(all, leaders);
      this.#sessions.logRepairs(session.state);
      // A recent object tells a restore the true time of that metadata.
      if (metadataBytes > 0 && session.metadata.isNameAhead) this.#heartbeat.request();
      for (const stalled of findStalled(this.#partitions.all())) session.state.noteUnreplicated(stalled);
      const { unreplicated } = session.state;
      this.#metadataVersion = leaders.metadataVersion ?? this.#metadataVersion;
      const reported = JSON.stringify([this.#metadataVersion, unreplicated]);
      if (reported !== this.#reported) this.#heartbeat.request();
      const heartbeat = {
        everyMs: this.#heartbeat.everyMs,
        isDue: isLast || this.#heartbeat.isDue,
        idleUntilMs: this.#idleUntilMs,
      };
      const { isComplete, written } = await saveRecent(led, {
        ...this.#saving(session),
        leaders,
        unreplicated,
        heartbeat,
      });
      this.#reported = reported;
      if (written !== 'nothing') this.#heartbeat.wrote(beganMs, leaders.atMs, written === 'records');
      else if (isComplete && leaders.metadataVersion !== undefined) this.#idleUntilMs = leaders.atMs;
      if (isComplete) this.#completeMs = savedUntilMs;
      // An idle broker must notice that its share is gone, too.
      if (this.#savedObjects === objectsBefore) await this.#sessions.requireLocation(session);
      if (led.length < all.length) this.#sessions.requireOwnHistory(all.filter(leaders.isLeader), session);
      this.#hasSaved = true;
      return isComplete;
    } finally {
      this.#passBeganMs = undefined;
    }
  }

  async #saveSegments(): Promise<void> {
    for (let turn = 0; !this.#isDraining; turn++) {
      const backlogged = this.#partitions.backlogged().length;
      if (!(await repeatIfClosed(() => this.#saveSegment(() => this.#partitions.taken(), turn)))) return;
      // The rest of a backlog has already waited for one pass.
      if (this.#partitions.backlogged().length < backlogged) void this.#tasks.runSoon(recentTask);
    }
  }

  /** @returns whether there may be more to save */
  #saveSegment(candidates: () => readonly LedPartition[], turn: number): Promise<boolean> {
    return this.#segments.run(async () => {
      if (this.#sessions.current === undefined) return false;
      const coversGaps = metadataLevel(this.#dependencies.metadata()) >= safeguardsFromLevel;
      const led = candidates();
      // The starting partition rotates, so that a busy one does not starve the others.
      const first = turn % Math.max(1, led.length);
      const dependencies = { ...this.#saving(this.#sessions.current), coversGaps };
      return saveNextSegment([...led.slice(first), ...led.slice(0, first)], dependencies);
    });
  }

  async #audit(): Promise<void> {
    await this.#firstPass.promise;
    await repeatIfClosed(async () => this.#sessions.current?.audit.run(this.#partitions.savable()));
  }

  async #clean(): Promise<void> {
    const { clock, isController, currentMetadata } = this.#dependencies;
    if (!this.#cleaning.isDue() || this.#sessions.current === undefined || !isController()) return;
    const { store } = this.#sessions.current;
    // The state is rebuilt from the store alone, because that is all a restore knows.
    const state = new SavedState(this.#options, store, clock);
    await cleanBackup(this.#options, { store, state, clock, currentMetadata });
    this.#cleaning.cleaned();
  }

  #saving({ store, state }: Session) {
    const { clock } = this.#dependencies;
    const { signal } = this.#stopping;
    return {
      options: this.#options,
      store,
      state,
      rateLimiter: this.#rateLimiter,
      clock,
      signal,
      onSaved: this.#onSaved,
    };
  }

  readonly #onSaved = (bytes: number): void => {
    this.#savedBytes += bytes;
    this.#savedObjects++;
  };

  /** Detects a slow store, which returns no errors. @throws Error if records or a pass wait too long */
  #requireSpeed(): void {
    const { store, metadata } = this.#dependencies;
    requireReplicated(this.#partitions.all(), this.#options.maxDelayMs, metadata());
    const allowedMs = Math.max(lateAfterMs, 2 * this.#options.maxDelayMs);
    const { lagMs, passMs } = this.status;
    const isLate = lagMs > allowedMs;
    if (!isLate && passMs <= allowedMs) return;
    throw new Error(
      `${isLate ? 'records' : 'requests'} have waited for more than ${allowedMs / 1000} s: ${store.location} does not respond or is slow, or backup.max.bytes.per.second is too low`,
    );
  }

  /** Records are also saved without a controller, but then their completeness cannot be confirmed. */
  async #confirmLeaders(state: SavedState): Promise<ConfirmedLeaders> {
    const { clock, currentMetadata } = this.#dependencies;
    const atMs = clock.wallTimeMs();
    const reading = currentMetadata().catch((thrown: unknown) => void reportIfProgrammingError(thrown));
    // During a shutdown, most of the remaining time is reserved for the store.
    const current = await (this.#deadlineMs === undefined
      ? reading
      : this.#waitFor(reading, this.#options.stopTimeoutMs / 3));
    const epochOf = (topicId: string, partition: number): number | undefined =>
      current?.topics.get(current.topicNamesById.get(topicId) ?? '')?.partitions[partition]?.leaderEpoch;
    if (current !== undefined) state.retain(({ topicId }) => current.topicNamesById.has(topicId));
    const isLeader = ({ topicId, log }: LedPartition): boolean => epochOf(topicId, log.partition) === log.leaderEpoch;
    return { atMs, metadataVersion: current?.version, isLeader };
  }
}

/** Mirrored topics can contain transactions even if this cluster has no transaction coordinator. */
function mayHaveTransactions({ topics, resourceConfigs }: MetadataState): boolean {
  return topics.has(transactionsTopicName) || resourceConfigs.mirror.size > 0;
}
