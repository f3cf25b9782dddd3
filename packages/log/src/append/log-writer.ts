import {
  assert,
  callListener,
  type Deferred,
  DiskError,
  fallbackTo,
  reportIfProgrammingError,
  Semaphore,
  toError,
} from '@streambus/runtime';
import { LogError, toLogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { defaultCheckpointBytes } from '../context/log-options.ts';
import { joinAdjacent, leadingBytes } from '../frames/adjacent-chunks.ts';
import type { AppendFrame } from '../frames/append-frame.ts';
import { isSendableFrame } from '../frames/frame-format.ts';
import type { JournaledLog } from '../journal/journaled-log.ts';
import type { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import type { FileLease } from '../resources/file-pool.ts';
import type { Segment } from '../segment/segment.ts';
import { UnwrittenBytes } from '../segment/unwritten-bytes.ts';
import type { LogState } from '../state/log-state.ts';
import { ActiveSegment, type WriteTarget } from './active-segment.ts';
import { admitFrame } from './admit-frame.ts';
import { BatchWrite, type BatchWriteOwner } from './batch-write.ts';
import type { LogSyncer } from './log-syncer.ts';
import { WriteDelays } from './write-delays.ts';

export interface LogWriterDependencies {
  readonly syncer: LogSyncer;
  readonly checkpoints: CheckpointWriter;
  /** This log's interface to the journal. */
  readonly journaledLog: JournaledLog;
  readonly progress: WriteProgress;
}

export interface WriteProgress {
  /** See `LogObserver.wantsUnsyncedFrames`. */
  wantsUnsyncedFrames(): boolean;
  /** `offeredEndOffset` has increased. */
  onOffered(): void;
  /** `writtenEndOffset` has increased, and `durableEndOffset` has not. */
  onWritten(): void;
}

export interface LogWriterEvents {
  /** The queued frames have to be dropped; the log continues. */
  onRejected(error: LogError): void;
  /** A write failed, so the contents of the disk are unknown. */
  onFailed(error: LogError): void;
}

/**
 * Queues frames and writes them. All frames that arrive during one turn of the event loop, or during the previous
 * write, are written with one vectored write.
 */
export class LogWriter implements BatchWriteOwner {
  /** Held during each write, and by every operation that changes segments at the end of the log. */
  readonly turn: Semaphore = new Semaphore(1);
  readonly log: JournaledLog;
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #active: ActiveSegment;
  readonly #delays: WriteDelays;
  readonly #syncer: LogSyncer;
  readonly #checkpoints: CheckpointWriter;
  readonly #progress: WriteProgress;
  readonly #events: LogWriterEvents;
  #journalName: Uint8Array | undefined;
  /** `scheduled`: frames are queued, and are written at the end of this turn. */
  #phase: 'idle' | 'scheduled' | 'writing' = 'idle';
  /** Set while a caller waits for the queue to become empty. */
  #drained: Deferred<void> | undefined;

  constructor(context: LogContext, state: LogState, parts: LogWriterDependencies, events: LogWriterEvents) {
    this.#context = context;
    this.#state = state;
    this.#active = new ActiveSegment(context, state, parts.syncer, parts.checkpoints);
    this.#delays = new WriteDelays(context, parts.syncer);
    this.#syncer = parts.syncer;
    this.#checkpoints = parts.checkpoints;
    this.log = parts.journaledLog;
    this.#progress = parts.progress;
    this.#events = events;
  }

  append(frame: AppendFrame): void {
    const sizeBytes = admitFrame(this.#context, this.#state, frame);
    this.#state.tail.push(frame, sizeBytes);
    this.#state.endOffset = frame.nextOffset;
    this.#context.counters.appendedFrames++;
    this.#context.counters.appendedBytes += sizeBytes;
    if (this.#phase !== 'idle') return;
    this.#phase = 'scheduled';
    this.#context.resources.dueWrites.add(this, this.#context.clock);
  }

  /** Starts to write the queue, unless a write is running. */
  start(): void {
    if (this.#phase !== 'scheduled') return;
    this.#phase = 'writing';
    this.#writeNext();
  }

  /** Resolves when the queue is empty. */
  async drain(): Promise<void> {
    while (this.#phase !== 'idle') {
      this.#drained ??= Promise.withResolvers();
      await this.#drained.promise;
    }
  }

  /** Closes the last segment for further frames. Called while {@link turn} is held. */
  seal(segment: Segment): Promise<void> {
    return this.#active.seal(segment);
  }

  /** See {@link ActiveSegment.beginEmpty}. The caller holds the turn. */
  beginEmpty(): Promise<void> {
    return this.#active.beginEmpty();
  }

  /** See {@link ActiveSegment.syncInherited}. The caller holds the turn. */
  syncInherited(): Promise<void> {
    return this.#active.syncInherited();
  }

  /** See {@link ActiveSegment.discardKeptEntries}. The caller holds the turn. */
  discardKeptEntries(): Promise<void> {
    return this.#active.discardKeptEntries();
  }

  get #isSyncedByWrite(): boolean {
    return this.#context.settings.sync.kind === 'acked';
  }

  /**
   * Makes the next write, or ends the phase. With many partitions this runs for every produce request, so the steps
   * call each other, and only those that take time create a promise.
   */
  #writeNext(): void {
    if (this.#state.tail.waitingFrames === 0) {
      this.#phase = 'idle';
      this.#drained?.resolve();
      this.#drained = undefined;
      return;
    }
    const busy = this.turn.acquire();
    const target = busy === undefined ? this.#active.reuse() : undefined;
    if (target === undefined) void this.#prepareAndWrite(busy);
    else this.#write(target);
  }

  async #prepareAndWrite(busy: Promise<void> | undefined): Promise<void> {
    if (busy !== undefined) await busy;
    let target: WriteTarget | undefined;
    try {
      target = this.#active.reuse() ?? (await this.#active.prepare());
    } catch (thrown) {
      await this.#recover(toError(thrown), undefined);
    }
    if (target === undefined) this.#endTurn();
    else this.#write(target);
  }

  #endTurn(): void {
    this.turn.release();
    this.#writeNext();
  }

  /** Writes the queued frames that fit into the segment. */
  #write(target: WriteTarget): void {
    const { segment, lease } = target;
    const { tail } = this.#state;
    const chunks: Uint8Array[] = [];
    let sizeBytes = 0;
    let count = 0;
    for (; count < tail.waitingFrames; count++) {
      const frame = tail.waitingFrame(count);
      const first = count === 0 && segment.sizeBytes === 0;
      if (!first && !this.#active.fits(segment, frame, sizeBytes)) break;
      for (const chunk of frame.chunks) chunks.push(chunk);
      sizeBytes += frame.sizeBytes;
    }
    if (count === 0) {
      lease.release();
      this.#endTurn();
      return;
    }
    tail.beginWrite(count);
    const write = new BatchWrite(this, target, joinAdjacent(chunks), count);
    write.startedMs = this.#context.clock.monotonicMs();
    write.followsDurable = this.#state.isDurable;
    if (!this.#writeToJournal(write)) void this.#writeAlone(write);
  }

  /** @returns false if the journal does not take the write */
  #writeToJournal(write: BatchWrite): boolean {
    const { journal } = this.#context.resources;
    const { lease, sizeBytes } = write;
    if (journal === undefined || lease.mode !== 'write' || !write.isSyncedByWrite) return false;
    this.#journalName ??= journal.nameOf(this.log);
    if (this.#journalName === undefined || !journal.accepts(sizeBytes, write.startedMs)) return false;
    write.name = this.#journalName;
    write.obsoleteUpTo = this.#state.journaled?.upTo ?? 0;
    write.isAwaited = this.#progress.wantsUnsyncedFrames();
    write.isDelayed = write.followsDurable && this.#delays.admit(write, journal);
    if (!write.isDelayed) write.toSegment = write.withUnwritten();
    journal.append(write);
    if (write.isDelayed && write.isAwaited) {
      this.#state.offeredEndOffset = this.#state.tail.waitingFrame(write.count - 1).nextOffset;
      this.#progress.onOffered();
    }
    return true;
  }

  onSegmentWritten(write: BatchWrite): void {
    const { segment, lease, position } = write;
    segment.unwritten?.markWritten(position);
    this.#keepUntilSynced(segment, lease);
    if (!write.isAwaited) return;
    this.#commit(write);
    this.#progress.onWritten();
  }

  onJournaled(write: BatchWrite, isDurable: boolean): void {
    const { segment, lease, position, chunks, failure } = write;
    const { journal } = this.#context.resources;
    if (failure !== undefined) {
      void this.#failWrite(write, failure);
    } else if (!write.isDelayed) {
      this.#endWrite(write, isDurable);
    } else if (isDurable && journal !== undefined) {
      segment.unwritten ??= new UnwrittenBytes(journal.blockBytes);
      segment.unwritten.add(position, chunks);
      this.#syncer.noteWritten(segment);
      // Whatever the policy is by now, the delayed write needs the file.
      segment.unsyncedLease ??= lease.share();
      this.#syncer.writeLater(journal.segmentWriteDelayMs);
      this.#endWrite(write, true);
    } else {
      void this.#writeAlone(write);
    }
  }

  async #writeAlone(write: BatchWrite): Promise<void> {
    const { file, chunks, position } = write.withUnwritten();
    // A write may block the event loop on a hung disk only if the sync policy acknowledges before the sync.
    const attempt = (): Promise<void> => file.write(chunks, position, !write.isSyncedByWrite);
    try {
      await (write.isDelayed ? this.#context.resources.delays.write(attempt) : attempt());
    } catch (thrown) {
      return this.#failWrite(write, toError(thrown));
    }
    write.segment.unwritten?.markWritten(write.position);
    this.#endWrite(write, write.lease.mode === 'durable');
  }

  async #failWrite(write: BatchWrite, cause: Error): Promise<void> {
    write.lease.release();
    await this.#recover(cause, write);
    this.#endTurn();
  }

  /** @param isDurable - whether the bytes are durable, in the segment or in the journal */
  #endWrite(write: BatchWrite, isDurable: boolean): void {
    const { segment, lease, sizeBytes, startedMs, followsDurable } = write;
    if (segment.unwritten !== undefined) segment.unwritten.isExpecting = false;
    if (!write.isCommitted) this.#commit(write);
    if (lease.mode === 'durable' && this.#syncer.isIdle) this.#syncer.noteSynced(startedMs);
    else if (isDurable && followsDurable) this.#syncer.noteDurable(startedMs, sizeBytes);
    else this.#noteUnsynced(segment, lease);
    lease.release();
    const mustSync = this.#isSyncedByWrite && !this.#state.isDurable;
    if (!mustSync) this.#syncer.schedule();
    if (mustSync || segment.index.wantsSpill) {
      void this.#syncAndSpill(segment, mustSync);
      return;
    }
    this.#saveCheckpointWhenDue();
    this.#endTurn();
  }

  async #syncAndSpill(segment: Segment, mustSync: boolean): Promise<void> {
    try {
      if (mustSync && !(await this.#syncNow())) return;
      if (segment.index.wantsSpill) await segment.index.spill(segment);
      this.#saveCheckpointWhenDue();
    } finally {
      this.#endTurn();
    }
  }

  #noteUnsynced(segment: Segment, lease: FileLease): void {
    this.#keepUntilSynced(segment, lease);
    this.#progress.onWritten();
  }

  #keepUntilSynced(segment: Segment, lease: FileLease): void {
    this.#syncer.noteWritten(segment);
    if (this.#context.settings.sync.kind !== 'os') segment.unsyncedLease ??= lease.share();
  }

  #commit(write: BatchWrite): void {
    const { segment, count } = write;
    write.isCommitted = true;
    const { tail } = this.#state;
    for (let index = 0; index < count; index++) {
      const { chunks, firstOffset, nextOffset, sizeBytes, maxTimestampMs } = tail.waitingFrame(index);
      segment.index.note(firstOffset - segment.baseOffset, segment.sizeBytes, segment.maxTimestampMs);
      // The owner has already validated appended frames, so they can be sent from the file without another check.
      if (this.#isSendable(chunks)) segment.checked.add(segment.sizeBytes, segment.sizeBytes + sizeBytes);
      segment.sizeBytes += sizeBytes;
      segment.endOffset = nextOffset;
      if (maxTimestampMs > segment.maxTimestampMs) segment.maxTimestampMs = maxTimestampMs;
    }
    segment.lastAppendMs = this.#context.clock.wallTimeMs();
    tail.markWritten();
    this.#context.counters.writes++;
    this.#state.writtenBytes += write.sizeBytes;
    if (this.#context.settings.sync.kind !== 'acked') this.#state.unorderedBytes = this.#state.writtenBytes;
    this.#state.writtenEndOffset = segment.endOffset;
    this.#state.offeredEndOffset = 0;
  }

  #isSendable(chunks: readonly Uint8Array[]): boolean {
    const { format, logger } = this.#context;
    // The frame is written already, so a failure of the format must not interrupt this.
    const isSendable = (): boolean => isSendableFrame(format, leadingBytes(chunks, format.headerBytes), 0);
    return callListener('format.isSendable', isSendable, logger) === true;
  }

  /** @returns false if the sync failed, which the observer already knows */
  #syncNow(): Promise<boolean> {
    return this.#syncer.sync().then(() => true, fallbackTo(false));
  }

  #saveCheckpointWhenDue(): void {
    const orderChanged = this.#checkpoints.savedOrder !== this.#isSyncedByWrite;
    const { durable } = this.#state;
    // Before the first sync there is nothing to record in a checkpoint.
    const isUnnamed = durable !== undefined && !this.#checkpoints.names(durable);
    const { checkpointBytes = defaultCheckpointBytes } = this.#context.settings;
    const isDue = this.#checkpoints.unsavedBytes >= checkpointBytes || orderChanged || isUnnamed;
    if (isDue) this.#checkpoints.saveInBackground();
  }

  /**
   * @param write - undefined when the failure came before the write, so that nothing has to be undone
   */
  async #recover(cause: Error, write: BatchWrite | undefined): Promise<void> {
    if (!(cause instanceof DiskError || cause instanceof LogError)) throw cause;
    this.#state.tail.abortWrite();
    this.#state.offeredEndOffset = 0;
    if (this.#state.failure !== undefined) {
      this.#state.dropWaiting(this.#state.failure);
      return;
    }
    const { directory } = this.#context;
    try {
      if (cause.code !== 'DISK_FULL' && cause.code !== 'DISK_TOO_MANY_FILES') throw cause;
      // The journal or other replicas may have delayed frames, so different ones must not get their offsets.
      if (write?.isDelayed === true) throw cause;
      const { delays, makeRoom } = this.#context.resources;
      if (cause.code === 'DISK_FULL') delays.noteDiskFull();
      if (write !== undefined) await this.#active.cutBack(write);
      // The frames are still queued, so the next turn writes them again.
      if (cause.code === 'DISK_FULL' && makeRoom !== undefined && (await makeRoom(false).catch(fallbackTo(false))))
        return;
      const doing = `the log in ${directory} cannot be written, and dropped the frames from offset ${this.#state.writtenEndOffset} on`;
      this.#reject(toLogError(cause, doing, { outcome: 'rejected' }));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      const error = toError(thrown);
      const message = `a write to the log in ${directory} failed; frames from offset ${this.#state.writtenEndOffset} on may be missing: ${error.message}`;
      this.#events.onFailed(new LogError('LOG_FAILED', message, { outcome: 'unknown', cause: error }));
    }
  }

  #reject(error: Error): void {
    assert(error instanceof LogError, 'only a refusal of the disk rejects what waits');
    this.#events.onRejected(error);
  }
}
