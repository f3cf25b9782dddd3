import { replaceFile, reportIfProgrammingError, SerialQueue } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import type { SegmentSummary } from '../segment/segment.ts';
import type { LogState } from '../state/log-state.ts';
import {
  type Checkpoint,
  checkpointFileName,
  closingMarkFileName,
  encodeCheckpoint,
  encodeClosingMark,
  type SavedCheckpoint,
} from './checkpoint.ts';

/** Saves the checkpoint. One save runs at a time, and all callers that wait for the next one share it. */
export class CheckpointWriter {
  /** Set while `reset` removes the segments: every segment on disk is a leftover. */
  resetting = false;
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #saves = new SerialQueue();
  #savedDurableBytes = 0;
  /** Calls of {@link invalidate}, and how many of them the last save has covered. */
  #invalidations = 0;
  #coveredInvalidations = 0;
  #saved: SavedCheckpoint | undefined;
  /** The checksum of the checkpoint that was there when the log was opened. A valid closing mark refers to it. */
  #foundChecksum: string | undefined;

  /** @param saved - the checkpoint on disk; undefined if there is none */
  constructor(context: LogContext, state: LogState, saved: SavedCheckpoint | undefined) {
    this.#context = context;
    this.#state = state;
    this.#saved = saved;
    this.#savedDurableBytes = -(saved?.bytesAfter ?? 0);
    this.#foundChecksum = saved?.checksum;
  }

  /** Durable bytes that recovery would have to read after a crash now. */
  get unsavedBytes(): number {
    return this.#state.durableBytes - this.#savedDurableBytes;
  }

  /** Whether a save has to precede the next write, and the closing of the log. */
  get isInvalid(): boolean {
    return this.#coveredInvalidations < this.#invalidations;
  }

  /** Call when the checkpoint on disk may describe another log. A save that fails may still have replaced the file. */
  invalidate(): void {
    this.#invalidations++;
  }

  /** Whether the checkpoint was replaced, which invalidates the closing mark on disk. */
  get hasSaved(): boolean {
    return this.#saved?.checksum !== this.#foundChecksum;
  }

  /**
   * Whether the checkpoint on disk requires that each write is synced before the next one; undefined if there is
   * none.
   */
  get savedOrder(): boolean | undefined {
    return this.#saved?.checkpoint.syncedInOrder;
  }

  /**
   * Whether the checkpoint on disk ends with this segment. If the file is missing at the next start, recovery then
   * reports damage.
   */
  names({ baseOffset }: SegmentSummary): boolean {
    return this.#saved?.checkpoint.segments.at(-1)?.baseOffset === baseOffset;
  }

  /** Saves the state of the log at the time when the save starts, which is not before this call. */
  save(): Promise<void> {
    return this.#saves.runShared(() => this.#saveNow());
  }

  /**
   * Writes the closing mark, which holds the end of the log, after the last append. It takes one write and no sync,
   * so that thousands of logs are closed in seconds. If a loss of power destroys the mark, the next opening reads the
   * frames after the checkpoint.
   */
  async markClosed(note: string | undefined): Promise<void> {
    if (this.#saved === undefined) {
      if (this.unsavedBytes > 0) await this.save();
      return;
    }
    const { checkpoint: saved, checksum: after } = this.#saved;
    // If the next process does not sync each write, it announces that with a new checkpoint.
    const checkpoint = { ...this.#snapshot(), syncedInOrder: saved.syncedInOrder };
    const { disk, directory, directoryState } = this.#context;
    const path = `${directory}/${closingMarkFileName}`;
    const last = checkpoint.segments.at(-1);
    // The mark may reach the disk before the name of a segment that a killed process has created.
    if (directoryState.mayBeUnsynced && last !== undefined && !this.names(last)) await directoryState.sync();
    const unsynced = directoryState.mayBeUnsynced || directoryState.mayHaveUnsyncedSize;
    const mark = encodeClosingMark({
      after,
      checkpoint,
      ...(note !== undefined && { note }),
      ...(unsynced && { unsynced }),
    });
    if (disk.writeFile !== undefined) return disk.writeFile(path, mark);
    const file = await disk.open(path, 'write');
    try {
      await file.write([mark], 0);
    } finally {
      await file.close();
    }
  }

  /** Saves without waiting. If it fails, the old recovery point stays. */
  saveInBackground(): void {
    this.save().catch((error: unknown) => {
      reportIfProgrammingError(error);
      this.#context.logger.warn(
        { folder: this.#context.directory, err: error },
        'cannot save the checkpoint of the log',
      );
    });
  }

  /** Resolves when no save is running. */
  idle(): Promise<void> {
    return this.#saves.run(async () => {});
  }

  async #saveNow(): Promise<void> {
    const { durableBytes } = this.#state;
    const invalidations = this.#invalidations;
    const checkpoint = this.#snapshot();
    await this.#context.directoryState.make();
    const { bytes, checksum } = encodeCheckpoint(checkpoint);
    const { disk, directory } = this.#context;
    if (checksum === this.#foundChecksum) {
      // After a truncation the new checkpoint may equal the one found at startup. The old closing mark, which describes
      // the truncated frames, would then look valid.
      await disk.remove(`${directory}/${closingMarkFileName}`);
      this.#foundChecksum = undefined;
    }
    await replaceFile(disk, `${directory}/${checkpointFileName}`, bytes);
    this.#context.directoryState.mayBeUnsynced = false;
    this.#coveredInvalidations = invalidations;
    this.#savedDurableBytes = durableBytes;
    this.#saved = { checkpoint, checksum };
  }

  #snapshot(): Checkpoint {
    const { format, offsets, settings } = this.#context;
    const { durableBytes, unorderedBytes, journaled } = this.#state;
    return {
      format: format.name,
      ...(offsets === 'sparse' && { offsets }),
      startOffset: this.#state.startOffset,
      syncedInOrder: settings.sync.kind === 'acked' && durableBytes >= unorderedBytes,
      resetting: this.resetting,
      segments: this.resetting ? [] : this.#durableSegments(),
      ...(journaled && { journal: journaled }),
    };
  }

  #durableSegments(): SegmentSummary[] {
    const { durable, segments } = this.#state;
    if (durable === undefined) return [];
    const before = [...segments].filter((segment) => segment.baseOffset < durable.baseOffset);
    return [...before.map((segment) => segment.summary()), durable];
  }
}
