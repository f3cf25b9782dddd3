import {
  assert,
  checkArgument,
  checkFields,
  type DiskFile,
  is,
  reportIfProgrammingError,
  type SerialQueue,
  toError,
} from '@streambus/runtime';
import type { LogSyncer } from '../append/log-syncer.ts';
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
    const revision = 1 + Math.max(...sources.map((source) => source.revision));
    const path = `${this.#context.directory}/${segmentFileName(fromOffset, revision)}`;
    const summary = {
      baseOffset: fromOffset,
      revision,
      sizeBytes: 0,
      endOffset: fromOffset,
      maxTimestampMs: -1,
      createdMs: first.createdMs,
      lastAppendMs: last.lastAppendMs,
    };
    const segment = new Segment(path, summary, new SegmentIndex(this.#context, path, true));
    segment.sealed = true;
    try {
      await segment.index.removeFiles();
      await this.#context.disk.remove(path);
      const file = await this.#context.disk.open(path, 'create');
      const { cuts } = this.#state;
      return new SegmentRewrite(this.#context, {
        file,
        segment,
        endOffset,
        replace: () => this.#replace({ sources, endOffset, cuts }, segment),
        isOfLog: () => [...this.#state.segments].includes(segment),
      });
    } catch (thrown) {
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
        { directory: this.#context.directory, err: thrown },
        'cannot delete the segments that compaction has replaced',
      );
    }
  }

  /** In ascending order: without a checkpoint, recovery decides by the first file. */
  async #removeFiles(): Promise<void> {
    const { disk, resources } = this.#context;
    for (let gone = this.#leftovers[0]; gone !== undefined; gone = this.#leftovers[0]) {
      const { path, index } = gone;
      // Running reads continue: the file is closed after the last one.
      void resources.files.forget(path);
      index.shrink();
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
}

class SegmentRewrite implements LogRewrite {
  readonly #context: LogContext;
  readonly #parts: SegmentRewriteDependencies;
  readonly #header = createFrameHeader();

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
    const { file, segment } = this.#parts;
    const position = segment.sizeBytes;
    for (const frame of frames) this.#note(segment, frame);
    try {
      await file.write(joinAdjacent(frames), position);
    } catch (thrown) {
      throw refusal(this.#context, thrown);
    }
    if (segment.index.wantsSpill) await segment.index.spill(segment);
  }

  async commit(): Promise<boolean> {
    const { file, segment, endOffset, replace } = this.#parts;
    const { disk, directory, offsets } = this.#context;
    const isWhole = offsets === 'dense' ? segment.endOffset === endOffset : segment.endOffset <= endOffset;
    assert(isWhole, () => `${segment.path} was written to offset ${segment.endOffset}, and must end at ${endOffset}`);
    try {
      await file.sync();
      await file.close();
      await segment.index.spill(segment);
      await disk.syncDirectory(directory);
      const isReplaced = await replace();
      if (!isReplaced) await this.abort();
      return isReplaced;
    } catch (thrown) {
      await this.abort();
      throw refusal(this.#context, thrown);
    }
  }

  async abort(): Promise<void> {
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
