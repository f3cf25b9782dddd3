import { DiskError, type DiskFile, fallbackTo } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import { segmentFileName } from '../context/segment-name.ts';
import type { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import type { FileLease } from '../resources/file-pool.ts';
import { Segment } from '../segment/segment.ts';
import { SegmentIndex } from '../segment/segment-index.ts';
import type { LogState } from '../state/log-state.ts';
import type { TailFrame } from '../state/log-tail.ts';
import type { LogSyncer } from './log-syncer.ts';

/** Offsets relative to the base offset of a segment are stored in 32 bits. */
export const maxRelativeOffset: number = 2 ** 31 - 1;

export interface WriteTarget {
  readonly segment: Segment;
  readonly lease: FileLease;
  /** Whether the segment was prepared for the `acked` policy. A write keeps its policy, even if that changes. */
  readonly isSyncedByWrite: boolean;
}

/**
 * Creates, opens and seals the segment that takes the next frames. Used while the writer's turn is held.
 *
 * An operation reads the sync policy once and passes it on: its steps rely on each other, so they must not mix two.
 */
export class ActiveSegment {
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #syncer: LogSyncer;
  readonly #checkpoints: CheckpointWriter;
  /** The last segment while its file ends with a part of a rejected frame. Nothing may follow before that is cut off. */
  #torn: Segment | undefined;

  constructor(context: LogContext, state: LogState, syncer: LogSyncer, checkpoints: CheckpointWriter) {
    this.#context = context;
    this.#state = state;
    this.#syncer = syncer;
    this.#checkpoints = checkpoints;
  }

  /** The last segment, if the previous write has left it open and nothing has to precede the next one. */
  reuse(): WriteTarget | undefined {
    const { segments, tail } = this.#state;
    const segment = segments.last;
    const isSyncedByWrite = this.#readPolicy();
    if (segment === undefined || segment.sealed || this.#torn !== undefined) return undefined;
    if (segment.unsyncedLease?.mode !== this.#modeOf(segment, isSyncedByWrite)) return undefined;
    if (tail.waitingFrames === 0 || this.#mustRoll(segment, tail.waitingFrame(0))) return undefined;
    if (this.#mustSave(isSyncedByWrite) || this.#mustName(segment, isSyncedByWrite)) return undefined;
    const lease = segment.unsyncedLease.share();
    return lease && { segment, lease, isSyncedByWrite };
  }

  /** @returns undefined if the queue is empty */
  async prepare(): Promise<WriteTarget | undefined> {
    const isSyncedByWrite = this.#readPolicy();
    const { directoryState, directory, resources } = this.#context;
    if (this.#torn !== undefined) await this.#cutTorn(this.#torn, isSyncedByWrite);
    if (resources.journal?.lastKeptFrames(directory) !== undefined) await this.discardKeptEntries();
    if (this.#mustSave(isSyncedByWrite)) await this.#checkpoints.save();
    if (directoryState.mayBeUnsynced || directoryState.mayHaveUnsyncedSize) await this.syncInherited();
    // A background sync may fail during any wait, and a failure empties the queue.
    if (this.#state.tail.waitingFrames === 0) return undefined;
    const segment = await this.#writableSegment(this.#state.tail.waitingFrame(0), isSyncedByWrite);
    if (this.#mustName(segment, isSyncedByWrite)) await this.#name(segment);
    const lease = await this.#context.resources.files.acquire(segment.path, this.#modeOf(segment, isSyncedByWrite));
    return { segment, lease, isSyncedByWrite };
  }

  /** Call before the log changes. Creating the directory first fails if the missing files have come back. */
  async discardKeptEntries(): Promise<void> {
    const { directoryState, directory, resources } = this.#context;
    if (resources.journal?.lastKeptFrames(directory) === undefined) return;
    await directoryState.make();
    await resources.journal.kept.discard(directory);
  }

  /** Syncs the changes that a killed process may have left unsynced. */
  async syncInherited(): Promise<void> {
    const { directoryState } = this.#context;
    if (directoryState.mayBeUnsynced) await directoryState.sync();
    if (directoryState.mayHaveUnsyncedSize) await this.#syncSize();
  }

  async #syncSize(): Promise<void> {
    const { last } = this.#state.segments;
    if (last !== undefined) {
      // Not through the syncer, which would fail the log if no file can be opened. No other sync can be running yet.
      const lease = await this.#context.resources.files.acquire(last.path, 'write');
      await lease.file.sync().finally(() => lease.release());
    }
    this.#context.directoryState.mayHaveUnsyncedSize = false;
  }

  fits(segment: Segment, frame: TailFrame, bytesBefore: number): boolean {
    return (
      segment.sizeBytes + bytesBefore + frame.sizeBytes <= this.#context.settings.segmentBytes &&
      frame.nextOffset - segment.baseOffset <= maxRelativeOffset
    );
  }

  /** Closes the last segment for further frames. */
  seal(segment: Segment): Promise<void> {
    return this.#seal(segment, this.#readPolicy());
  }

  /** Adds an empty segment after a sealed last one, which can then be rewritten. */
  async beginEmpty(): Promise<void> {
    const { last } = this.#state.segments;
    if (last === undefined || !last.sealed || last.sizeBytes === 0) return;
    await this.syncInherited();
    await this.#name(await this.#createSegment(last.endOffset, this.#readPolicy()));
  }

  async #seal(segment: Segment, isSyncedByWrite: boolean): Promise<void> {
    if (this.#torn !== undefined) await this.#cutTorn(this.#torn, isSyncedByWrite);
    segment.sealed = true;
    this.#context.counters.rolls++;
    if (isSyncedByWrite) await this.#syncer.sync();
    else this.#syncer.syncInBackground();
    await segment.index.spill(segment);
    // With synchronous writes, the checkpoint that adds the next segment also records this one.
    if (!isSyncedByWrite) this.#checkpoints.saveInBackground();
  }

  /** Truncates what a rejected write left behind, and syncs the file so that it does not reappear after a crash. */
  cutBack({ segment, isSyncedByWrite }: WriteTarget): Promise<void> {
    return this.#cut(segment, isSyncedByWrite, (file) => this.#removeRejected(segment, file));
  }

  /**
   * A copy-on-write file system needs space even to truncate. That can wait unless a whole frame was written, because
   * recovery discards an incomplete one.
   */
  async #removeRejected(segment: Segment, file: DiskFile): Promise<void> {
    const { tail } = this.#state;
    for (;;) {
      try {
        return await file.truncate(segment.sizeBytes);
      } catch (thrown) {
        if (!(thrown instanceof DiskError && thrown.code === 'DISK_FULL')) throw thrown;
        const leftBytes = (await file.size()) - segment.sizeBytes;
        if (leftBytes <= 0) return;
        if (tail.waitingFrames > 0 && leftBytes < tail.waitingFrame(0).sizeBytes) break;
        if (!(await this.#context.resources.makeRoom?.(false).catch(fallbackTo(false)))) throw thrown;
      }
    }
    this.#torn = segment;
  }

  async #cutTorn(segment: Segment, isSyncedByWrite: boolean): Promise<void> {
    // A truncation of the log may have removed the segment.
    if (segment === this.#state.segments.last)
      await this.#cut(segment, isSyncedByWrite, (file) => file.truncate(segment.sizeBytes));
    this.#torn = undefined;
  }

  async #cut(segment: Segment, isSyncedByWrite: boolean, truncate: (file: DiskFile) => Promise<void>): Promise<void> {
    // Otherwise the truncation would extend the file over blocks that have no space.
    if (segment.unwritten?.isReserved === true) await this.#syncer.sync();
    const lease = await this.#context.resources.files.acquire(segment.path, this.#modeOf(segment, isSyncedByWrite));
    try {
      await truncate(lease.file);
      // Linux reports an error to only one of two concurrent syncs, so all go through the syncer.
      this.#syncer.noteWritten(segment);
      await this.#syncer.sync();
    } finally {
      lease.release();
    }
  }

  /**
   * Frames that are acknowledged when they are durable are written with O_DSYNC: a separate sync would be a second
   * round trip to the disk. Small writes are made durable by the journal instead.
   */
  #modeOf({ revision }: Pick<Segment, 'revision'>, isSyncedByWrite: boolean): 'durable' | 'write' {
    // Journal entries do not name a revision. A rewritten segment becomes the last one through a truncation.
    return isSyncedByWrite && (revision > 0 || !this.#usesJournal) ? 'durable' : 'write';
  }

  /** A journaled frame is durable only once all earlier frames are, so those must be durable first. */
  get #usesJournal(): boolean {
    const { isDurable, tail } = this.#state;
    return isDurable && this.#context.resources.journal?.accepts(tail.waitingBytes) === true;
  }

  #readPolicy(): boolean {
    return this.#context.settings.sync.kind === 'acked';
  }

  /**
   * Before the first unsynced write, the checkpoint must record that writes may reach the disk out of order. Otherwise
   * recovery would report a lost write as damage.
   */
  #mustSave(isSyncedByWrite: boolean): boolean {
    return this.#checkpoints.isInvalid || (!isSyncedByWrite && this.#checkpoints.savedOrder !== false);
  }

  #mustName(segment: Segment, isSyncedByWrite: boolean): boolean {
    return isSyncedByWrite && !this.#checkpoints.names(segment);
  }

  async #writableSegment(frame: TailFrame, isSyncedByWrite: boolean): Promise<Segment> {
    const last = this.#state.segments.last;
    if (last !== undefined && !last.sealed && !this.#mustRoll(last, frame)) return last;
    if (last !== undefined && !last.sealed) await this.#seal(last, isSyncedByWrite);
    return this.#createSegment(frame.firstOffset, isSyncedByWrite);
  }

  /**
   * Adds a new segment to the checkpoint before a frame in it is acknowledged. Otherwise the loss of the whole file
   * would go unnoticed. This costs one save per segment, which also makes the name of the new file durable.
   */
  async #name(segment: Segment): Promise<void> {
    await this.#syncer.sync();
    this.#state.durable = segment.summary();
    await this.#checkpoints.save();
  }

  #mustRoll(segment: Segment, frame: TailFrame): boolean {
    if (segment.sizeBytes === 0) return frame.firstOffset - segment.baseOffset > maxRelativeOffset;
    const { segmentAgeMs } = this.#context.settings;
    return !this.fits(segment, frame, 0) || this.#context.clock.wallTimeMs() - segment.createdMs >= segmentAgeMs;
  }

  async #createSegment(baseOffset: number, isSyncedByWrite: boolean): Promise<Segment> {
    const { directory, directoryState, disk, clock, resources } = this.#context;
    const path = `${directory}/${segmentFileName(baseOffset)}`;
    await directoryState.make();
    directoryState.hasHadSegments = true;
    const index = new SegmentIndex(this.#context, path, true);
    const lease = await resources.files.acquire(path, this.#modeOf({ revision: 0 }, isSyncedByWrite));
    try {
      if ((await lease.file.size()) > 0) await empty(lease.file);
      if (!isSyncedByWrite) await disk.syncDirectory(directory);
      await index.removeFiles();
    } catch (thrown) {
      // Closing the log closes only the files of its segments.
      void resources.files.forget(path);
      throw thrown;
    } finally {
      lease.release();
    }
    const nowMs = clock.wallTimeMs();
    const summary = {
      baseOffset,
      sizeBytes: 0,
      endOffset: baseOffset,
      maxTimestampMs: -1,
      createdMs: nowMs,
      lastAppendMs: nowMs,
    };
    const segment = new Segment(path, summary, index);
    this.#state.segments.add(segment);
    return segment;
  }
}

/** Syncs the new length, because the next write may become durable before it. */
async function empty(file: DiskFile): Promise<void> {
  await file.truncate(0);
  await file.sync();
}
