import {
  assert,
  type Deferred,
  DiskError,
  defer,
  fallbackTo,
  reportIfProgrammingError,
  toError,
} from '@streambus/runtime';
import { LogError, toLogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { joinAdjacent, leadingBytes } from '../frames/adjacent-chunks.ts';
import type { AppendFrame } from '../frames/append-frame.ts';
import { createFrameHeader, readFrameHeader } from '../frames/frame-format.ts';
import type { JournaledLog } from '../journal/journaled-log.ts';
import type { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import type { FileLease } from '../resources/file-pool.ts';
import type { Segment } from '../segment/segment.ts';
import type { LogState } from '../state/log-state.ts';
import { ActiveSegment, maxRelativeOffset, type WriteTarget } from './active-segment.ts';
import type { LogSyncer } from './log-syncer.ts';
import { Mutex } from './mutex.ts';

export interface LogWriterDependencies {
  readonly syncer: LogSyncer;
  readonly checkpoints: CheckpointWriter;
  /** This log's interface to the journal. */
  readonly journaledLog: JournaledLog;
}

export interface LogWriterEvents {
  /** See `LogObserver.wantsUnsyncedFrames`. */
  wantsUnsyncedFrames(): boolean;
  /** `writtenEndOffset` has increased, and `durableEndOffset` has not. */
  onWritten(): void;
  /** The queued frames were dropped; the log continues. */
  onRejected(error: LogError): void;
  /** A write failed, so the contents of the disk are unknown. */
  onFailed(error: LogError): void;
}

/** The write of the first `count` queued frames. */
interface BatchWrite extends WriteTarget {
  readonly chunks: readonly Uint8Array[];
  readonly sizeBytes: number;
  readonly count: number;
  readonly startedMs: number;
  /** Whether all earlier frames were durable when the write began. */
  readonly followsDurable: boolean;
  /** Whether the frames count as written. */
  isCommitted: boolean;
  /** Set if the journal could not write to the segment. */
  failure: Error | undefined;
}

/**
 * Queues frames and writes them. All frames that arrive during one turn of the event loop, or during the previous
 * write, are written with one vectored write.
 */
export class LogWriter {
  /** Held during each write, and by every operation that changes segments at the end of the log. */
  readonly turn: Mutex = new Mutex();
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #active: ActiveSegment;
  readonly #syncer: LogSyncer;
  readonly #checkpoints: CheckpointWriter;
  readonly #journaledLog: JournaledLog;
  readonly #events: LogWriterEvents;
  readonly #header = createFrameHeader();
  /** `scheduled`: frames are queued, and are written at the end of this turn. */
  #phase: 'idle' | 'scheduled' | 'writing' = 'idle';
  /** Set while a caller waits for the queue to become empty. */
  #drained: Deferred<void> | undefined;

  constructor(context: LogContext, state: LogState, parts: LogWriterDependencies, events: LogWriterEvents) {
    this.#context = context;
    this.#state = state;
    this.#active = new ActiveSegment(context, state, parts.syncer, parts.checkpoints);
    this.#syncer = parts.syncer;
    this.#checkpoints = parts.checkpoints;
    this.#journaledLog = parts.journaledLog;
    this.#events = events;
  }

  append(frame: AppendFrame): void {
    const { firstOffset, nextOffset, chunks } = frame;
    let sizeBytes = 0;
    for (const chunk of chunks) sizeBytes += chunk.length;
    this.#admit(sizeBytes);
    this.#requireStamped(frame, sizeBytes);
    const { endOffset, tail } = this.#state;
    const follows = this.#context.offsets === 'dense' ? firstOffset === endOffset : firstOffset >= endOffset;
    if (!follows) {
      this.#context.counters.refusedAppends++;
      const message = `a frame at offset ${firstOffset} does not follow a log that ends at ${endOffset}`;
      throw new LogError('LOG_WRONG_OFFSET', message);
    }
    assert(
      nextOffset > firstOffset && nextOffset - firstOffset <= maxRelativeOffset,
      () => `a frame from offset ${firstOffset} to ${nextOffset}`,
    );
    assert(Number.isSafeInteger(nextOffset), () => `offset ${nextOffset} is above 2^53-1`);
    tail.push(frame, sizeBytes);
    this.#state.endOffset = nextOffset;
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
    void this.#writeAll();
  }

  /** Resolves when the queue is empty. */
  async drain(): Promise<void> {
    while (this.#phase !== 'idle') {
      this.#drained ??= defer();
      await this.#drained.promise;
    }
  }

  /** Closes the last segment for further frames. Called while {@link turn} is held. */
  seal(segment: Segment): Promise<void> {
    return this.#active.seal(segment);
  }

  /** See {@link ActiveSegment.syncInherited}. The caller holds the turn. */
  syncInherited(): Promise<void> {
    return this.#active.syncInherited();
  }

  get #isSyncedByWrite(): boolean {
    return this.#context.settings.sync.kind === 'acked';
  }

  #admit(sizeBytes: number): void {
    const { tail, failure, closing, suspensions } = this.#state;
    const { settings, folder, counters } = this.#context;
    const busy = tail.waitingBytes > 0 && tail.waitingBytes + sizeBytes > settings.maxQueuedBytes;
    if (failure === undefined && !closing && suspensions === 0 && !busy && sizeBytes <= settings.maxFrameBytes) return;
    counters.refusedAppends++;
    if (closing) throw new LogError('LOG_CLOSED', `the log in ${folder} is closed`);
    if (failure !== undefined) throw new LogError('LOG_FAILED', failure.message, { cause: failure });
    if (sizeBytes > settings.maxFrameBytes) {
      const message = `the frame has ${sizeBytes} bytes; maxFrameBytes allows ${settings.maxFrameBytes}`;
      throw new LogError('LOG_FRAME_TOO_LARGE', message);
    }
    if (suspensions > 0) {
      throw new LogError('LOG_BUSY', `the log in ${folder} is being truncated`, { retriable: true });
    }
    const message = `${tail.waitingBytes} bytes are waiting to be written in ${folder}, so ${sizeBytes} more do not fit; maxQueuedBytes is ${settings.maxQueuedBytes}`;
    throw new LogError('LOG_QUEUE_FULL', message, { retriable: true });
  }

  /** Checks now that the header matches the caller's offsets. Otherwise only the next recovery would notice. */
  #requireStamped({ chunks, firstOffset, nextOffset, maxTimestampMs }: AppendFrame, sizeBytes: number): void {
    const { format } = this.#context;
    const first = chunks[0];
    if (first === undefined || first.length < format.headerBytes) {
      assert(
        sizeBytes >= format.headerBytes,
        () => `a frame of ${sizeBytes} bytes; a header has ${format.headerBytes}`,
      );
      return;
    }
    const header = this.#header;
    const stamped =
      readFrameHeader(format, first, 0, header) &&
      header.sizeBytes === sizeBytes &&
      header.firstOffset === firstOffset &&
      header.nextOffset === nextOffset &&
      header.maxTimestampMs === maxTimestampMs;
    assert(stamped, () => `the frame at offset ${firstOffset} has another header: ${JSON.stringify(header)}`);
  }

  /** This runs for every produce request if there are many partitions, so it awaits only what takes time. */
  async #writeAll(): Promise<void> {
    while (this.#state.tail.waitingFrames > 0) {
      const busy = this.turn.lock();
      if (busy !== undefined) await busy;
      let write: BatchWrite | undefined;
      try {
        try {
          write = this.#beginWrite(this.#active.reuse() ?? (await this.#active.prepare()));
          if (write === undefined) continue;
          this.#endWrite(write, await this.#writeToDisk(write));
        } catch (thrown) {
          write?.lease.release();
          await this.#recover(toError(thrown), write);
          continue;
        }
        write.lease.release();
        if (!this.#isSyncedByWrite || this.#state.isDurable) this.#syncer.schedule();
        else if (!(await this.#syncNow())) continue;
        if (write.segment.index.wantsSpill) await write.segment.index.spill(write.segment);
        this.#saveCheckpointWhenDue();
      } finally {
        this.turn.unlock();
      }
    }
    this.#phase = 'idle';
    this.#drained?.resolve();
    this.#drained = undefined;
  }

  /** Takes the queued frames that fit into the segment. @returns undefined if there are none */
  #beginWrite(target: WriteTarget | undefined): BatchWrite | undefined {
    if (target === undefined) return undefined;
    const { segment, lease, isSyncedByWrite } = target;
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
      return undefined;
    }
    tail.beginWrite(count);
    const startedMs = this.#context.clock.monotonicMs();
    return {
      segment,
      lease,
      isSyncedByWrite,
      chunks: joinAdjacent(chunks),
      sizeBytes,
      count,
      startedMs,
      followsDurable: this.#state.isDurable,
      isCommitted: false,
      failure: undefined,
    };
  }

  /** @returns whether the bytes are durable, in the segment or in the journal */
  #writeToDisk(write: BatchWrite): Promise<boolean> {
    const { segment, lease, chunks, sizeBytes } = write;
    if (lease.mode !== 'write' || !write.isSyncedByWrite) return this.#writeAlone(write);
    const isAwaited = this.#events.wantsUnsyncedFrames();
    const journaled = this.#context.resources.journal?.append(this.#journaledLog, {
      file: lease.file,
      baseOffset: segment.baseOffset,
      position: segment.sizeBytes,
      obsoleteUpTo: this.#state.journaled?.upTo ?? 0,
      chunks,
      sizeBytes,
      isAwaited,
      onWritten: (failure) => {
        write.failure = failure;
        if (failure !== undefined) return;
        this.#keepUntilSynced(segment, lease);
        if (!isAwaited) return;
        this.#commit(write);
        this.#events.onWritten();
      },
    });
    return journaled ?? this.#writeAlone(write);
  }

  async #writeAlone({ segment, lease, chunks, isSyncedByWrite }: BatchWrite): Promise<boolean> {
    const { journal } = this.#context.resources;
    // A write may block the event loop on a hung disk only if the sync policy acknowledges before the sync.
    const writing = lease.file.write(chunks, segment.sizeBytes, !isSyncedByWrite);
    await (journal !== undefined && lease.mode === 'durable' ? journal.observe(writing) : writing);
    return lease.mode === 'durable';
  }

  #endWrite(write: BatchWrite, isDurable: boolean): void {
    const { segment, lease, sizeBytes, startedMs, failure, followsDurable } = write;
    if (failure !== undefined) throw failure;
    if (!write.isCommitted) this.#commit(write);
    if (lease.mode === 'durable' && this.#syncer.isIdle) this.#syncer.noteSynced(startedMs);
    else if (isDurable && followsDurable) this.#syncer.noteDurable(startedMs, sizeBytes);
    else this.#noteUnsynced(segment, lease);
  }

  #noteUnsynced(segment: Segment, lease: FileLease): void {
    this.#keepUntilSynced(segment, lease);
    this.#events.onWritten();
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
  }

  #isSendable(chunks: readonly Uint8Array[]): boolean {
    const { format } = this.#context;
    return format.isSendable?.(leadingBytes(chunks, format.headerBytes), 0) === true;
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
    const isDue = this.#checkpoints.unsavedBytes >= this.#context.settings.checkpointBytes || orderChanged || isUnnamed;
    if (isDue) this.#checkpoints.saveInBackground();
  }

  /**
   * @param write - undefined when the failure came before the write, so that nothing has to be undone
   */
  async #recover(cause: Error, write: WriteTarget | undefined): Promise<void> {
    if (!(cause instanceof DiskError || cause instanceof LogError)) throw cause;
    this.#state.tail.abortWrite();
    if (this.#state.failure !== undefined) {
      this.#state.dropWaiting(this.#state.failure);
      return;
    }
    const { folder } = this.#context;
    try {
      if (cause.code !== 'DISK_FULL' && cause.code !== 'DISK_TOO_MANY_FILES') throw cause;
      if (write !== undefined) await this.#active.cutBack(write);
      this.#reject(toLogError(cause, `the log in ${folder} cannot be written`, { outcome: 'rejected' }));
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      const error = toError(thrown);
      const message = `a write to the log in ${folder} failed; frames from offset ${this.#state.writtenEndOffset} on may be missing: ${error.message}`;
      this.#events.onFailed(new LogError('LOG_FAILED', message, { outcome: 'unknown', cause: error }));
    }
  }

  #reject(error: Error): void {
    assert(error instanceof LogError, 'only a refusal of the disk rejects what waits');
    this.#state.dropWaiting(error);
    this.#events.onRejected(error);
  }
}
