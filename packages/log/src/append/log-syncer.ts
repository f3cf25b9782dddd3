import { assert, DiskError, reportIfProgrammingError, type Timer, toError } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import type { FileLease } from '../resources/file-pool.ts';
import type { Segment } from '../segment/segment.ts';
import type { LogState } from '../state/log-state.ts';

/** Syncs that no client waits for are made in steps of this size. A large one would delay those of clients. */
export const backgroundSyncBytes: number = 1024 * 1024;

export interface SyncProgress {
  /** `durableEndOffset` has increased. */
  onDurable(): void;
  onSync(durationMs: number, bytes: number): void;
}

/** The end of the log when a sync started. */
interface Covered extends Pick<LogState, 'durable' | 'journaled' | 'writtenBytes' | 'writtenEndOffset'> {}

/** Syncs written frames. One sync runs at a time and covers everything that was written before it started. */
export class LogSyncer {
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #progress: SyncProgress;
  readonly #onFailed: (error: LogError) => void;
  /** Segments that were written to since their last sync, oldest first. */
  readonly #unsynced = new Set<Segment>();
  #running: Promise<void> | undefined;
  #timer: Timer | undefined;
  /** Set from the first unwritten byte until all are written. */
  #writeTimer: Timer | undefined;
  #isStopped = false;

  /** @param onFailed - a sync failed, so the contents of the disk are unknown */
  constructor(context: LogContext, state: LogState, progress: SyncProgress, onFailed: (error: LogError) => void) {
    this.#context = context;
    this.#state = state;
    this.#progress = progress;
    this.#onFailed = onFailed;
  }

  /** Whether everything written is synced and no sync is running. */
  get isIdle(): boolean {
    // A failed sync has left writes that no later one covers.
    return this.#unsynced.size === 0 && this.#running === undefined && this.#state.failure === undefined;
  }

  noteWritten(segment: Segment): void {
    this.#unsynced.add(segment);
  }

  /** Writes the unwritten bytes of segments after a delay, unless a sync or another write does it first. */
  writeLater(delayMs: number): void {
    if (this.#isStopped) return;
    this.#writeTimer ??= this.#context.clock.setTimer(delayMs, () => {
      this.#writeTimer = undefined;
      this.#startWriting(delayMs);
    });
  }

  /** Writes the unwritten bytes of segments when no sync is running. @param retryMs - the delay of further attempts */
  writeSoon(retryMs: number): void {
    void this.idle().then(() => this.#startWriting(retryMs));
  }

  #startWriting(retryMs: number): void {
    if (this.#isStopped) return;
    if (this.#running !== undefined) this.writeLater(retryMs);
    // The observer has already been notified of any failure.
    else if (this.#state.failure === undefined) this.#run(this.#writeAll(retryMs)).catch(() => {});
  }

  /** Records a write that needed no separate sync. Everything before it is durable in the segments or in a journal. */
  noteDurable(startedMs: number, bytes: number): void {
    this.#state.durableEndOffset = this.#state.writtenEndOffset;
    this.#progress.onSync(this.#context.clock.monotonicMs() - startedMs, bytes);
    this.#progress.onDurable();
  }

  /** Records a synchronous write that finished while {@link isIdle}, so everything written is durable. */
  noteSynced(startedMs: number): void {
    this.#noteSynced(this.#covered(), startedMs);
  }

  /** Forgets segments that are no longer part of the log. */
  forget(segments: readonly Segment[]): void {
    for (const segment of segments) {
      this.#unsynced.delete(segment);
      segment.unwritten?.release();
      segment.unsyncedLease?.release();
      segment.unsyncedLease = undefined;
    }
  }

  /** Schedules a sync as the sync policy requires, without waiting for it. */
  schedule(): void {
    const { sync } = this.#context.settings;
    const unsyncedBytes = this.#state.writtenBytes - this.#state.durableBytes;
    if (sync.kind === 'acked' && unsyncedBytes >= backgroundSyncBytes && this.#running === undefined)
      this.syncInBackground();
    if (sync.kind !== 'interval') return;
    const { intervalBytes = Number.POSITIVE_INFINITY } = sync;
    if (unsyncedBytes >= intervalBytes) this.syncInBackground();
    else this.#timer ??= this.#context.clock.setTimer(sync.intervalMs, () => this.syncInBackground());
  }

  syncInBackground(): void {
    this.cancel();
    // The observer has already been notified of any failure.
    this.sync().catch(() => {});
  }

  /** Makes everything that is written now durable. @throws LogError `LOG_FAILED` */
  async sync(): Promise<void> {
    const { writtenBytes } = this.#state;
    while (this.#running !== undefined) await this.#running;
    if (this.#state.failure !== undefined) throw this.#state.failure;
    if (this.#state.durableBytes >= writtenBytes && this.#unsynced.size === 0) return;
    await this.#run(this.#syncAll());
  }

  /** Resolves when no sync is running. */
  async idle(): Promise<void> {
    while (this.#running !== undefined) await this.#running.catch(() => {});
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Cancels all timers, because the log is closed. */
  stop(): void {
    this.cancel();
    this.#isStopped = true;
    this.#writeTimer?.cancel();
  }

  #run(work: Promise<void>): Promise<void> {
    this.#running = work.finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #writeAll(delayMs: number): Promise<void> {
    try {
      for (const segment of [...this.#unsynced]) {
        const lease = segment.unsyncedLease?.share();
        if (lease !== undefined) await this.#writeRest(segment, lease).finally(() => lease.release());
      }
    } catch (thrown) {
      // Another program has taken the reserved space, or a copy of the file shares the block. The journal keeps the bytes.
      if (!(thrown instanceof DiskError && thrown.code === 'DISK_FULL')) throw this.#fail('a write to', thrown);
      this.writeLater(delayMs);
    }
  }

  #writeRest(segment: Segment, { file }: FileLease): Promise<void> {
    return this.#context.resources.delays.write(() => segment.writeRest(file));
  }

  #fail(operation: string, thrown: unknown): LogError {
    reportIfProgrammingError(thrown);
    const cause = toError(thrown);
    const message = `${operation} the log in ${this.#context.directory} failed; frames from offset ${this.#state.durableEndOffset} on may be lost: ${cause.message}`;
    const error = new LogError('LOG_FAILED', message, { outcome: 'unknown', cause });
    this.#onFailed(error);
    return error;
  }

  async #syncAll(): Promise<void> {
    const covered = this.#covered();
    const { cuts } = this.#state;
    const { last } = this.#state.segments;
    const unsynced = [...this.#unsynced];
    this.#unsynced.clear();
    const startedMs = this.#context.clock.monotonicMs();
    try {
      for (const segment of unsynced) await this.#syncSegment(segment);
    } catch (thrown) {
      throw this.#fail('a sync of', thrown);
    }
    // A reset does not wait for a sync that started meanwhile.
    if (cuts !== this.#state.cuts) return;
    // Retention does not wait either, if a journal has made the frames durable. No checkpoint may name their segment.
    this.#noteSynced(last?.removed === true ? { ...covered, durable: undefined } : covered, startedMs);
  }

  #covered(): Covered {
    const { writtenEndOffset, writtenBytes, segments } = this.#state;
    const journaled = this.#context.resources.journal?.mark();
    return { writtenEndOffset, writtenBytes, durable: segments.last?.summary(), journaled };
  }

  #noteSynced({ durable, journaled, writtenBytes, writtenEndOffset }: Covered, startedMs: number): void {
    const bytes = writtenBytes - this.#state.durableBytes;
    assert(bytes >= 0, () => `a sync covered ${bytes} bytes`);
    this.#context.counters.syncs++;
    this.#state.durable = durable;
    this.#state.durableBytes = writtenBytes;
    this.#state.journaled = journaled;
    this.#state.durableEndOffset = Math.max(this.#state.durableEndOffset, writtenEndOffset);
    this.#progress.onSync(this.#context.clock.monotonicMs() - startedMs, bytes);
    this.#progress.onDurable();
  }

  async #syncSegment(segment: Segment): Promise<void> {
    if (segment.removed) return;
    const kept = segment.unsyncedLease;
    segment.unsyncedLease = undefined;
    const mode = segment.unwritten === undefined ? 'read' : 'write';
    const lease = kept ?? (await this.#context.resources.files.acquire(segment.path, mode));
    try {
      if (lease.mode !== 'read') await this.#writeRest(segment, lease);
      await lease.file.sync();
    } finally {
      lease.release();
    }
  }
}
