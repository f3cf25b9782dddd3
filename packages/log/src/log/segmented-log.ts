import {
  assertSafeCount,
  callListener,
  checkArgument,
  checkFields,
  checkResult,
  DiskError,
  type DiskLock,
  is,
  isJsonObject,
  type Rule,
  reportIfProgrammingError,
} from '@streambus/runtime';
import { LogSyncer } from '../append/log-syncer.ts';
import { LogWriter } from '../append/log-writer.ts';
import { LogError, toLogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import type { LogCounters } from '../context/log-counters.ts';
import { lockFileName } from '../context/log-files.ts';
import type { LogSettings } from '../context/log-options.ts';
import { resolveSettings } from '../context/log-options.ts';
import type { AppendedFrame, AppendFrame, UnnumberedFrame } from '../frames/append-frame.ts';
import type { FrameFormat } from '../frames/frame-format.ts';
import type { FrameView } from '../frames/frames-in.ts';
import { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import type { Recovered } from '../recovery/recover-log.ts';
import type { LogRewrite, RewriteRange } from '../rewrite/log-rewrite.ts';
import { LogRewriter } from '../rewrite/log-rewriter.ts';
import type { LogRead, ReadRequest, TimestampedFrame } from '../segment/log-read.ts';
import type { SegmentSummary } from '../segment/segment.ts';
import { SegmentList } from '../segment/segment-list.ts';
import { LogState } from '../state/log-state.ts';
import { LogTail } from '../state/log-tail.ts';
import type { OffsetWaiters } from '../state/offset-waiters.ts';
import { LogTruncator } from '../truncation/log-truncator.ts';
import type { RetainOptions } from '../truncation/retention.ts';
import { type FollowOptions, followLog, readFollowOptions } from './follow-log.ts';
import type { DestroyOptions, DiskLog, LogObserver } from './log.ts';
import { LogProgress } from './log-progress.ts';
import { LogReader } from './log-reader.ts';
import { removeLog } from './remove-log.ts';

/** Connects the parts of a log. */
export class SegmentedLog implements DiskLog {
  readonly #context: LogContext;
  readonly #observer: LogObserver;
  readonly #state: LogState;
  readonly #checkpoints: CheckpointWriter;
  readonly #progress: LogProgress;
  readonly #syncer: LogSyncer;
  readonly #writer: LogWriter;
  readonly #reader: LogReader;
  readonly #truncator: LogTruncator;
  readonly #rewriter: LogRewriter;
  /** The note in the closing mark on disk; undefined without a valid mark. */
  readonly #foundNote: string | undefined;
  #note: string | undefined;
  #closed: Promise<void> | undefined;
  #destroying = false;
  #destroyed: Promise<void> | undefined;
  /** The lock, until it is released. */
  #lock: DiskLock | undefined;
  /** Why accepted frames were lost, if neither an observer nor a waiting call has heard of it. */
  #unreported: LogError | undefined;
  /** Whether everything is synced, and nothing will be written. */
  #isSettled = false;

  constructor(context: LogContext, observer: LogObserver, recovered: Recovered) {
    this.#context = context;
    this.#observer = observer;
    this.#lock = context.lock;
    const { startOffset, endOffset, segments, saved, note } = recovered;
    this.#foundNote = note;
    this.#note = note;
    const tail = new LogTail(context.resources, context.settings.tailCacheBytes, endOffset);
    this.#state = new LogState({ segments: new SegmentList(segments), tail, startOffset, endOffset });
    this.#state.journaled = context.resources.journal?.mark();
    this.#checkpoints = new CheckpointWriter(context, this.#state, saved);
    const progress = new LogProgress(this, context, this.#state, this.#checkpoints, observer);
    this.#progress = progress;
    this.#syncer = new LogSyncer(context, this.#state, progress, (error) => this.#onFailed(error));
    const journaledLog = {
      directory: context.directory,
      syncSegments: () => this.#syncSegments(),
      needsReplay: () => this.#state.failure !== undefined && !this.#destroying,
    };
    const parts = { checkpoints: this.#checkpoints, syncer: this.#syncer, journaledLog, progress };
    this.#writer = new LogWriter(context, this.#state, parts, {
      onRejected: (error) => this.#onRejected(error),
      onFailed: (error) => this.#onFailed(error),
    });
    this.#reader = new LogReader(context, this.#state);
    this.#truncator = new LogTruncator(context, this.#state, { ...parts, writer: this.#writer }, (cause) =>
      this.#fail(cause),
    );
    this.#rewriter = new LogRewriter(context, this.#state, { ...parts, turn: this.#truncator.turn });
  }

  /** Saves the changes of recovery. If the disk is full, the old recovery point stays as long as it is valid. */
  async settleRecovery(recovered: Recovered): Promise<void> {
    const { journal } = this.#context.resources;
    const earlier = journal?.findEarlier(this.directory);
    // The checkpoint must invalidate the journal entries of an earlier log in this directory, which may hold other
    // frames at the same positions.
    const mustSave = recovered.mustSave || (earlier !== undefined && !recovered.report.isNew);
    await this.#saveRecovery({ ...recovered, mustSave });
    // The checkpoint has to allow gaps before the first one is written.
    const { saved } = recovered;
    if (this.#context.offsets === 'sparse' && saved && !saved.checkpoint.offsets) this.#checkpoints.invalidate();
    if (earlier === undefined) return;
    if (recovered.report.isNew) {
      this.#checkpoints.invalidate();
      journal?.abandon(earlier);
    } else journal?.forget(earlier);
  }

  async #saveRecovery({ saveFirst, mustSave, marks }: Recovered): Promise<void> {
    if (!saveFirst && !mustSave) return;
    // Only the names of these files matter. Empty them, because the checkpoint may need their disk space.
    for (const mark of marks) await this.#empty(mark);
    try {
      await this.#checkpoints.save();
    } catch (error) {
      if (mustSave || !(error instanceof DiskError && error.code === 'DISK_FULL')) throw error;
    }
    for (const mark of marks) await this.#context.disk.remove(mark);
  }

  get directory(): string {
    return this.#context.directory;
  }

  get folder(): string {
    return this.#context.directory;
  }

  get format(): FrameFormat {
    return this.#context.format;
  }

  get startOffset(): number {
    return this.#state.startOffset;
  }

  get endOffset(): number {
    return this.#state.endOffset;
  }

  get replicableEndOffset(): number {
    return Math.max(this.#state.writtenEndOffset, this.#state.offeredEndOffset);
  }

  get writtenEndOffset(): number {
    return this.#state.writtenEndOffset;
  }

  get durableEndOffset(): number {
    return this.#state.durableEndOffset;
  }

  get sizeBytes(): number {
    return this.#state.segments.sizeBytes;
  }

  get queuedBytes(): number {
    return this.#state.tail.waitingBytes;
  }

  get segmentCount(): number {
    return this.#state.segments.length;
  }

  get segments(): readonly SegmentSummary[] {
    return Array.from(this.#state.segments, (segment) => segment.summary());
  }

  get counters(): LogCounters {
    return this.#context.counters;
  }

  get failure(): LogError | undefined {
    return this.#state.failure;
  }

  get note(): string | undefined {
    return this.#note;
  }

  set note(text: string | undefined) {
    checkArgument('note', text, is.optional(is.string));
    this.#note = text;
  }

  append(frame: AppendFrame | UnnumberedFrame): AppendedFrame {
    checkArgument('frame', frame, is.object);
    if (this.#unreported !== undefined) this.#refuseAppend();
    const encoded = 'chunks' in frame ? frame : this.#encoded(frame);
    this.#writer.append(encoded);
    this.#note = undefined;
    return { firstOffset: encoded.firstOffset, nextOffset: encoded.nextOffset };
  }

  /** Other frames must not get the offsets of dropped ones before the owner knows. A failed log refuses them anyway. */
  #refuseAppend(): void {
    const error = this.#takeUnreported();
    if (this.#state.failure === undefined) throw error;
  }

  #takeUnreported(): LogError | undefined {
    const error = this.#unreported;
    this.#unreported = undefined;
    return error;
  }

  #encoded(frame: UnnumberedFrame): AppendFrame {
    const { format, endOffset } = this;
    if (format.encode === undefined) {
      throw new LogError('LOG_INVALID_OPTION', `the format ${format.name} encodes no payloads; append encoded frames`);
    }
    checkArgument('payload', frame.payload, is.array);
    return checkResult('format.encode', format.encode({ ...frame, firstOffset: endOffset }), encodedRule);
  }

  startWriting(): void {
    this.#progress.isStarting = true;
    this.#writer.start();
    this.#progress.isStarting = false;
  }

  whenWritten(offset: number): Promise<void> {
    return this.#when(offset, this.#state.writtenEndOffset, this.#state.writtenWaiters);
  }

  whenDurable(offset: number): Promise<void> {
    return this.#when(offset, this.#state.durableEndOffset, this.#state.durableWaiters);
  }

  async flush(): Promise<void> {
    const unreported = this.#takeUnreported();
    await this.#flush();
    if (unreported !== undefined) throw unreported;
  }

  async #flush(): Promise<void> {
    const target = this.#state.endOffset;
    await this.whenWritten(target);
    if (this.#state.failure !== undefined) throw this.#state.failure;
    if (this.#state.durableEndOffset < target) await this.#syncer.sync();
  }

  readTail(request: ReadRequest): LogRead | undefined {
    return this.#reader.readTail(request);
  }

  read(request: ReadRequest): Promise<LogRead> {
    return this.#reader.read(request);
  }

  follow(fromOffset: number, options: FollowOptions = {}): AsyncGenerator<FrameView, void, void> {
    assertSafeCount(fromOffset, 'fromOffset');
    return followLog(
      { context: this.#context, state: this.#state, reader: this },
      fromOffset,
      readFollowOptions(options),
    );
  }

  offsetForTimestamp(timestampMs: number): Promise<TimestampedFrame | undefined> {
    return this.#reader.offsetForTimestamp(timestampMs);
  }

  latestTimestamp(): Promise<TimestampedFrame | undefined> {
    return this.#reader.latestTimestamp();
  }

  retain(options: RetainOptions): Promise<number> {
    return this.#truncator.retain(options);
  }

  truncatePrefix(offset: number): Promise<void> {
    return this.#truncator.truncatePrefix(offset);
  }

  truncateSuffix(offset: number): Promise<number> {
    this.#note = undefined;
    return this.#truncator.truncateSuffix(offset);
  }

  reset(startOffset: number): Promise<void> {
    this.#note = undefined;
    return this.#truncator.reset(startOffset);
  }

  rewrite(range: RewriteRange): Promise<LogRewrite | undefined> {
    return this.#rewriter.begin(range);
  }

  async checkpoint(): Promise<void> {
    this.#requireOpen();
    try {
      await this.#checkpoints.save();
    } catch (error) {
      throw toLogError(error, `the recovery point of the log in ${this.directory} cannot be saved`);
    }
  }

  configure(settings: LogSettings): void {
    const { sync: before } = this.#context.settings;
    this.#context.settings = resolveSettings(this.#context.settings, settings);
    const { tailCacheBytes, sync } = this.#context.settings;
    this.#state.tail.resize(tailCacheBytes);
    const { endOffset, durableEndOffset } = this.#state;
    if (endOffset === durableEndOffset) return;
    // Callers wait for frames that were accepted with `acked` to become durable, and a later policy may never sync
    // them.
    if (before.kind === 'acked' || sync.kind === 'acked') this.#flushInBackground();
    else this.#syncer.schedule();
  }

  #flushInBackground(): void {
    this.#syncer.cancel();
    // This call waits in place of the owner, who still has to hear of dropped frames.
    this.#flush().catch((error: unknown) => {
      if (error instanceof LogError && this.#observer.onRejected === undefined) this.#unreported ??= error;
    });
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    if (this.#context.use !== undefined) this.#context.use.closed = this.#closed;
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async destroy(options: DestroyOptions = {}): Promise<void> {
    checkArgument('options', options, is.object);
    checkFields('destroy', options, { recursive: is.optional(is.boolean) }, this.#context.logger);
    // Only once, unless it fails: afterwards the directory may belong to another log.
    this.#destroyed ??= this.#destroy(options.recursive).catch((error: unknown) => {
      this.#destroyed = undefined;
      throw error;
    });
    return this.#destroyed;
  }

  async #destroy(recursive: boolean | undefined): Promise<void> {
    const { disk, directory, directoryState, resources } = this.#context;
    this.#state.closing = true;
    this.#state.dropWaiting(new LogError('LOG_CLOSED', `the log in ${directory} was destroyed`));
    this.#destroying = true;
    // Taken over, so that closing does not release it.
    let lock = this.#lock;
    this.#lock = undefined;
    // The files are removed even if closing the log failed.
    await this.close().catch(() => {});
    try {
      if (!directoryState.isThere) return;
      // A log that was closed before may have a new owner.
      if (this.#context.lock !== undefined && (await disk.stat(directory)) !== undefined) {
        lock ??= await disk.lock(`${directory}/${lockFileName}`);
      }
      await removeLog(disk, directory, { lock, recursive });
      for (const { path } of this.#state.segments) resources.sentEnds.delete(path);
      resources.journal?.destroyed(directory);
    } catch (error) {
      throw toLogError(error, `the log in ${directory} cannot be removed`);
    } finally {
      await lock?.release();
    }
  }

  async #close(): Promise<void> {
    this.#state.closing = true;
    this.#state.followers.wake();
    await this.#writer.drain();
    await this.#rewriter.abortAll();
    await this.#truncator.turn.run(() => this.#writer.turn.run(() => this.#finish()));
    const unreported = this.#takeUnreported();
    if (unreported !== undefined) throw unreported;
  }

  async #finish(): Promise<void> {
    try {
      if (this.#state.failure === undefined && !this.#destroying) await this.#settle();
    } finally {
      this.#syncer.stop();
      await this.#syncer.idle();
      await this.#checkpoints.idle();
      this.#rejectWaiters();
      await this.#release();
      await this.#context.claim?.release();
      this.#context.use?.end();
      const lock = this.#lock;
      this.#lock = undefined;
      await lock?.release();
    }
  }

  /** Called when the journal wants to reuse the space of this log's entries. */
  async #syncSegments(): Promise<void> {
    if (this.#destroying || this.#isSettled) return;
    if (this.#state.failure !== undefined) throw this.#state.failure;
    await this.#syncer.sync();
  }

  #rejectWaiters(): void {
    const { writtenWaiters, durableWaiters } = this.#state;
    // Avoid creating an error: its stack trace would dominate the time to close thousands of logs.
    if (writtenWaiters.isEmpty && durableWaiters.isEmpty) return;
    const error = new LogError('LOG_CLOSED', `the log in ${this.directory} was closed`);
    writtenWaiters.rejectAbove(-1, error);
    durableWaiters.rejectAbove(-1, error);
  }

  /** Prepares the next opening, so that it does not need recovery. */
  async #settle(): Promise<void> {
    await this.#syncer.sync();
    this.#isSettled = true;
    const { last } = this.#state.segments;
    if (last !== undefined && !last.index.isCheap) await last.index.spill(last);
    try {
      // The closing mark refers to the current checkpoint, so a save that is running has to finish first.
      await this.#checkpoints.idle();
      const { isInvalid, unsavedBytes } = this.#checkpoints;
      const { isOneOfMany, directoryState } = this.#context;
      if ((isInvalid && directoryState.isThere) || (!isOneOfMany && unsavedBytes > 0)) await this.#checkpoints.save();
      const markedNote = this.#checkpoints.hasSaved ? undefined : this.#foundNote;
      const isMarked = this.#checkpoints.unsavedBytes === 0 && this.#note === markedNote;
      if (!isMarked) await this.#checkpoints.markClosed(this.#note);
    } catch (cause) {
      reportIfProgrammingError(cause);
      // Nothing is lost: the next opening starts at the previous recovery point.
      this.#context.logger.warn(
        { folder: this.directory, err: cause },
        'cannot mark the log as closed cleanly: the next start scans it',
      );
    }
  }

  async #empty(path: string): Promise<void> {
    const file = await this.#context.disk.open(path, 'write');
    try {
      await file.truncate(0);
    } finally {
      await file.close();
    }
  }

  async #release(): Promise<void> {
    const segments = [...this.#state.segments];
    this.#syncer.forget(segments);
    this.#reader.clear();
    this.#state.tail.dropWaiting();
    this.#state.tail.restart(this.#state.writtenEndOffset);
    for (const segment of segments) segment.index.shrink();
    await Promise.all(segments.map(({ path }) => this.#context.resources.files.forget(path)));
  }

  #when(offset: number, reached: number, waiters: OffsetWaiters): Promise<void> {
    assertSafeCount(offset, 'offset');
    if (offset <= reached) return Promise.resolve();
    const { closing, failure, endOffset } = this.#state;
    if (failure !== undefined) {
      this.#unreported = undefined;
      return Promise.reject(failure);
    }
    if (closing) return Promise.reject(new LogError('LOG_CLOSED', `the log in ${this.directory} is closed`));
    if (offset <= endOffset) return waiters.wait(offset);
    if (this.#unreported !== undefined) return Promise.reject(this.#takeUnreported());
    const message = `offset ${offset} was not appended to the log in ${this.directory}, which ends at ${endOffset}`;
    return Promise.reject(new LogError('LOG_OFFSET_OUT_OF_RANGE', message));
  }

  /** A failure of the observer is logged, and interrupts no write or sync. */
  #notify(call: () => unknown): unknown {
    return callListener('the observer of a log', call, this.#context.logger);
  }

  #onRejected(error: LogError): void {
    if (this.#state.endOffset > this.#state.writtenEndOffset) this.#noteLoss(error);
    this.#state.dropWaiting(error);
    this.#notify(() => this.#observer.onRejected?.(this, error));
  }

  #noteLoss(error: LogError): void {
    if (this.#observer.onRejected === undefined && !this.#state.isEndAwaited) this.#unreported = error;
  }

  #fail(cause: Error): LogError {
    const message = `the log in ${this.directory} failed, and the contents of its files are unknown: ${cause.message}`;
    const error = new LogError('LOG_FAILED', message, { outcome: 'unknown', cause });
    this.#onFailed(error);
    return error;
  }

  #onFailed(error: LogError): void {
    if (this.#state.failure !== undefined) return;
    this.#state.failure = error;
    // It writes nothing more, so it may be opened again before it is closed.
    this.#context.use?.end();
    this.#context.claim?.leave();
    this.#context.logger.error({ folder: this.directory, err: error }, 'the log rejects writes until it is reopened');
    if (this.#state.endOffset > this.#state.durableEndOffset) this.#noteLoss(error);
    this.#state.dropWaiting(error);
    this.#state.durableWaiters.rejectAbove(this.#state.durableEndOffset, error);
    this.#state.followers.wake();
    this.#notify(() => this.#observer.onRejected?.(this, error));
  }

  #requireOpen(): void {
    if (this.#state.closing) throw new LogError('LOG_CLOSED', `the log in ${this.directory} is closed`);
  }
}

const encodedRule: Rule = [(value) => isJsonObject(value) && Array.isArray(value['chunks']), 'a frame with chunks'];
