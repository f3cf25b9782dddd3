import {
  assert,
  checkArgument,
  checkFields,
  type DiskFile,
  fallbackTo,
  is,
  reportIfProgrammingError,
  type SerialQueue,
  toError,
} from '@streambus/runtime';
import { backgroundSyncBytes, type LogSyncer } from '../append/log-syncer.ts';
import { LogError, toLogError } from '../context/errors.ts';
import { continues, type LogContext } from '../context/log-context.ts';
import { maxSegmentBytes } from '../context/log-options.ts';
import { segmentFileName } from '../context/segment-name.ts';
import { joinAdjacent } from '../frames/adjacent-chunks.ts';
import { createFrameHeader, readFrameHeader } from '../frames/frame-format.ts';
import type { CheckpointWriter } from '../recovery/checkpoint-writer.ts';
import { Segment } from '../segment/segment.ts';
import { SegmentIndex } from '../segment/segment-index.ts';
import type { LogState } from '../state/log-state.ts';
import type { LogRewrite, RewriteRange } from './log-rewrite.ts';

export interface LogRewriterDependencies {
  readonly checkpoints: CheckpointWriter;
  readonly syncer: LogSyncer;
  /** Held by every operation that removes segments. */
  readonly turn: SerialQueue;
}

/**
 * Replaces the frames of whole segments. The new frames are written to a separate file, and the checkpoint selects
 * the old or the new one. Recovery removes the file that the checkpoint does not name.
 */
export class LogRewriter {
  readonly #context: LogContext;
  readonly #state: LogState;
  readonly #parts: LogRewriterDependencies;
  /** Segments that were replaced and are not yet removed from disk. */
  #leftovers: Segment[] = [];
  /** Rewrites that have not ended. Two of the same segment would write the same file. */
  readonly #running = new Map<RewriteRange, Promise<LogRewrite>>();

  constructor(context: LogContext, state: LogState, parts: LogRewriterDependencies) {
    this.#context = context;
    this.#state = state;
    this.#parts = parts;
  }

  async begin(range: RewriteRange): Promise<LogRewrite | undefined> {
    checkArgument('range', range, is.object);
    checkFields('rewrite', range, { fromOffset: is.integer(), endOffset: is.integer() });
    const { fromOffset, endOffset } = range;
    this.#requireOpen();
    const sources = this.#state.segments.between(fromOffset, endOffset);
    const [first, last] = [sources?.[0], sources?.at(-1)];
    if (sources === undefined || first === undefined || last === undefined) return undefined;
    if (last === this.#state.segments.last) return undefined;
    for (const other of this.#running.keys()) {
      if (other.fromOffset !== fromOffset && (other.endOffset <= fromOffset || endOffset <= other.fromOffset)) continue;
      const message = `offsets ${other.fromOffset} to ${other.endOffset} of the log in ${this.#context.directory} are being rewritten; commit or abort that first`;
      throw new LogError('LOG_BUSY', message, { retriable: true });
    }
    const claimed = { fromOffset, endOffset };
    const opening = this.#open(claimed, sources, { createdMs: first.createdMs, lastAppendMs: last.lastAppendMs });
    this.#running.set(claimed, opening);
    return opening;
  }

  /** Ends all rewrites, so that none touches a file after the directory has a new owner. */
  async abortAll(): Promise<void> {
    for (const opening of [...this.#running.values()]) await (await opening.catch(fallbackTo(undefined)))?.abort();
  }

  async #open(
    range: RewriteRange,
    sources: readonly Segment[],
    times: Pick<Segment, 'createdMs' | 'lastAppendMs'>,
  ): Promise<LogRewrite> {
    const { fromOffset, endOffset } = range;
    const { cuts } = this.#state;
    const revision = 1 + Math.max(...sources.map((source) => source.revision));
    const path = `${this.#context.directory}/${segmentFileName(fromOffset, revision)}`;
    const summary = {
      baseOffset: fromOffset,
      revision,
      sizeBytes: 0,
      endOffset: fromOffset,
      maxTimestampMs: -1,
      ...times,
    };
    const segment = new Segment(path, summary, new SegmentIndex(this.#context, path, true));
    segment.sealed = true;
    try {
      await segment.index.removeFiles();
      await this.#context.disk.remove(path);
      const file = await this.#context.disk.open(path, 'create');
      return new SegmentRewrite(this.#context, {
        file,
        segment,
        endOffset,
        replace: () => this.#replace({ sources, endOffset, cuts }, segment),
        isOfLog: () => [...this.#state.segments].includes(segment),
        onEnded: () => this.#running.delete(range),
      });
    } catch (thrown) {
      this.#running.delete(range);
      throw refusal(this.#context, thrown);
    }
  }

  /** @returns false if the segments have changed in the meantime */
  #replace({ sources, endOffset, cuts }: Replaced, segment: Segment): Promise<boolean> {
    const { turn, syncer } = this.#parts;
    return turn.run(async () => {
      this.#requireOpen();
      // Sync first, because a checkpoint only includes segments up to the last synced one.
      await syncer.sync();
      const { durable, segments } = this.#state;
      const isUnchanged = cuts === this.#state.cuts && sources.every(({ removed }) => !removed);
      if (!isUnchanged || durable === undefined || durable.baseOffset < endOffset) return false;
      segments.replace(sources, segment);
      this.#state.tail.forgetBefore(endOffset);
      this.#state.revision++;
      syncer.forget(sources);
      // If they cannot be removed, their open files must not outlive the log.
      for (const source of sources) this.#closeFiles(source);
      this.#leftovers.push(...sources);
      this.#context.counters.rewrittenSegments += sources.length;
      // Until the checkpoint is saved, both versions are on disk and a crash may keep either.
      await this.#parts.checkpoints.save();
      await this.#removeLeftovers();
      return true;
    });
  }

  /** Called only after the checkpoint has stopped naming these files. If it fails, the next rewrite tries again. */
  async #removeLeftovers(): Promise<void> {
    try {
      await this.#removeFiles();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#context.logger.warn(
        { folder: this.#context.directory, err: thrown },
        'cannot delete the segments that compaction has replaced',
      );
    }
  }

  /** In ascending order: without a checkpoint, recovery decides by the first file. */
  async #removeFiles(): Promise<void> {
    const { disk, resources } = this.#context;
    for (let gone = this.#leftovers[0]; gone !== undefined; gone = this.#leftovers[0]) {
      const { path, index } = gone;
      // A running read may have opened the file again.
      this.#closeFiles(gone);
      // After a reset, a new segment may have the same name.
      const isTaken = [...this.#state.segments].some((segment) => segment.path === path);
      if (!isTaken) {
        await disk.remove(path);
        resources.sentEnds.delete(path);
        await index.removeFiles();
      }
      this.#leftovers.shift();
    }
  }

  #closeFiles({ path, index }: Segment): void {
    // Running reads continue: the file is closed after the last one.
    void this.#context.resources.files.forget(path);
    index.shrink();
  }

  #requireOpen(): void {
    const { closing, failure } = this.#state;
    if (failure !== undefined) throw failure;
    if (closing) throw new LogError('LOG_CLOSED', `the log in ${this.#context.directory} is closed`);
  }
}

/** The segments that a rewrite replaces. */
interface Replaced {
  readonly sources: readonly Segment[];
  readonly endOffset: number;
  /** {@link LogState.cuts} when the rewrite started. */
  readonly cuts: number;
}

interface SegmentRewriteDependencies {
  readonly file: DiskFile;
  readonly segment: Segment;
  readonly endOffset: number;
  /** @returns false when nothing was replaced */
  replace(): Promise<boolean>;
  /** Whether the segment is part of the log, durably or not. */
  isOfLog(): boolean;
  onEnded(): void;
}

class SegmentRewrite implements LogRewrite {
  readonly #context: LogContext;
  readonly #parts: SegmentRewriteDependencies;
  readonly #header = createFrameHeader();
  #syncedBytes = 0;
  /** Set by the first `commit` or `abort`. Afterwards the file may belong to the log or to another rewrite. */
  #ended: Promise<unknown> | undefined;

  constructor(context: LogContext, parts: SegmentRewriteDependencies) {
    this.#context = context;
    this.#parts = parts;
  }

  get nextOffset(): number {
    return this.#parts.segment.endOffset;
  }

  get sizeBytes(): number {
    return this.#parts.segment.sizeBytes;
  }

  async write(frames: readonly Uint8Array[]): Promise<void> {
    checkArgument('frames', frames, is.arrayOf(is.bytes));
    this.#requireRunning();
    const { file, segment } = this.#parts;
    const position = segment.sizeBytes;
    for (const frame of frames) this.#note(segment, frame);
    try {
      await file.write(joinAdjacent(frames), position);
      if (segment.sizeBytes - this.#syncedBytes >= backgroundSyncBytes) {
        this.#syncedBytes = segment.sizeBytes;
        await file.sync();
      }
    } catch (thrown) {
      // A commit would replace the segments with a file that lacks these frames.
      await this.abort();
      throw refusal(this.#context, thrown);
    }
    if (segment.index.wantsSpill) await segment.index.spill(segment);
  }

  async commit(): Promise<boolean> {
    this.#requireRunning();
    const { segment, endOffset, onEnded } = this.#parts;
    const { offsets } = this.#context;
    const isWhole = offsets === 'dense' ? segment.endOffset === endOffset : segment.endOffset <= endOffset;
    assert(isWhole, () => `${segment.path} was written to offset ${segment.endOffset}, and must end at ${endOffset}`);
    const committing = this.#commit().finally(onEnded);
    // The caller gets the error.
    this.#ended = committing.catch(() => {});
    return committing;
  }

  async abort(): Promise<void> {
    this.#ended ??= this.#discard().finally(this.#parts.onEnded);
    await this.#ended;
  }

  #requireRunning(): void {
    if (this.#ended === undefined) return;
    const message = `the rewrite into ${this.#parts.segment.path} has ended: it was committed or aborted, a write failed, or the log was closed`;
    throw new LogError('LOG_CLOSED', message);
  }

  async #commit(): Promise<boolean> {
    const { file, segment, replace } = this.#parts;
    const { disk, directory } = this.#context;
    try {
      await file.sync();
      await file.close();
      await segment.index.spill(segment);
      await disk.syncDirectory(directory);
      const isReplaced = await replace();
      if (!isReplaced) await this.#discard();
      return isReplaced;
    } catch (thrown) {
      await this.#discard();
      throw refusal(this.#context, thrown);
    }
  }

  async #discard(): Promise<void> {
    const { file, segment, isOfLog } = this.#parts;
    if (isOfLog()) return;
    segment.index.shrink();
    try {
      await file.close();
      await this.#context.disk.remove(segment.path);
      await segment.index.removeFiles();
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      this.#context.logger.warn(
        { file: segment.path, err: thrown },
        'cannot delete an obsolete segment before the next start',
      );
    }
  }

  #note(segment: Segment, frame: Uint8Array): void {
    const header = this.#header;
    const isFrame = readFrameHeader(this.#context.format, frame, 0, header) && header.sizeBytes === frame.length;
    const follows = isFrame && continues(this.#context, header.firstOffset, segment.endOffset);
    assert(follows, () => `no frame continues at offset ${segment.endOffset}: ${JSON.stringify(header)}`);
    assert(segment.sizeBytes + frame.length <= maxSegmentBytes, () => `${segment.path} has no room for another frame`);
    segment.index.note(header.firstOffset - segment.baseOffset, segment.sizeBytes, segment.maxTimestampMs);
    segment.sizeBytes += frame.length;
    segment.endOffset = header.nextOffset;
    segment.maxTimestampMs = Math.max(segment.maxTimestampMs, header.maxTimestampMs);
  }
}

function refusal({ directory }: LogContext, thrown: unknown): Error {
  return toLogError(toError(thrown), `cannot rewrite segments of the log in ${directory}`);
}
