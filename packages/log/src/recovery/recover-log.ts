import type { DiskFile } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { isLogFileName } from '../context/log-files.ts';
import type { ResolvedOptions } from '../context/log-options.ts';
import { deletedSuffix, parseSegmentFileName, type SegmentName, segmentFileName } from '../context/segment-name.ts';
import { replacementSuffix } from '../segment/cut-file.ts';
import { Segment, type SegmentSummary } from '../segment/segment.ts';
import { damagedAt, SegmentIndex } from '../segment/segment-index.ts';
import {
  type Checkpoint,
  type ClosingMark,
  checkpointFileName,
  closingMarkFileName,
  loadCheckpoint,
  loadClosingMark,
  type SavedCheckpoint,
} from './checkpoint.ts';
import type { RecoveryReport } from './recovery-report.ts';
import { findBadFrame, findLaterFrame, rewrite, type ScanResult, scanSegment } from './segment-scan.ts';

/** Below this size recovery saves no checkpoint: rereading the frames after another crash is cheaper. */
const maxUnsavedBytes = 1024 * 1024;

export interface Recovered {
  readonly segments: Segment[];
  readonly startOffset: number;
  readonly endOffset: number;
  readonly report: RecoveryReport;
  /** The checkpoint on disk; undefined when there is none. */
  readonly saved: SavedCheckpoint | undefined;
  /** The owner's note, if the log has not changed since it was closed. */
  readonly note: string | undefined;
  /** Whether many more frames are durable than the checkpoint says. */
  readonly saveFirst: boolean;
  /** Whether the checkpoint is wrong, so that it must be replaced before the log is used. */
  readonly mustSave: boolean;
  /** The marker files of removed segments, which can be deleted after the next checkpoint. */
  readonly marks: readonly string[];
}

interface FoundSegment extends SegmentName {
  readonly path: string;
  readonly fileBytes: number;
  /** The segment in the checkpoint. */
  readonly saved: SegmentSummary | undefined;
}

/**
 * Brings the files of a log to a consistent state: reads the frames after the recovery point, truncates a torn tail,
 * and completes removals that a crash interrupted.
 *
 * @throws LogError `LOG_DAMAGED`, with nothing changed; DiskError
 */
export async function recoverLog(context: LogContext, options: ResolvedOptions): Promise<Recovered> {
  return new Recovery(context, options).run();
}

class Recovery {
  readonly #context: LogContext;
  readonly #options: ResolvedOptions;
  readonly #segments: Segment[] = [];
  #saved: SavedCheckpoint | undefined;
  #closing: ClosingMark | undefined;
  /** The closing mark if it is valid, otherwise the checkpoint. */
  #checkpoint: Checkpoint | undefined;
  /** Segments up to this base offset were removed on purpose. */
  #deletedUpTo = -1;
  #marks: string[] = [];
  #scannedSegments = 0;
  #scannedBytes = 0;
  #clean = true;
  #truncated: RecoveryReport['truncated'];

  constructor(context: LogContext, options: ResolvedOptions) {
    this.#context = context;
    this.#options = options;
  }

  async run(): Promise<Recovered> {
    const startedMs = this.#context.clock.monotonicMs();
    const isNew = this.#options.isNew || !(await this.#context.directoryState.find());
    const names = isNew ? [] : await this.#listFiles();
    this.#checkpoint = await this.#loadCheckpoint(names);
    const found = await this.#findSegments(names);
    const { directoryState } = this.#context;
    directoryState.hasHadSegments = found.length > 0;
    directoryState.mayBeUnsynced = names.includes(checkpointFileName) && !this.#isKnownSynced(found);
    directoryState.mayHaveUnsyncedSize = directoryState.mayBeUnsynced;
    directoryState.wasFoundEmpty = !isNew && !directoryState.wasMade && names.every((name) => name.startsWith('lock'));
    const startOffset = this.#findStart(found);
    try {
      await this.#readSegments(found);
    } catch (thrown) {
      // The owner may move or replace these files before it opens the log again.
      for (const { path } of found) void this.#context.resources.files.forget(path);
      throw thrown;
    }
    return {
      segments: this.#segments,
      startOffset,
      endOffset: this.#segments.at(-1)?.endOffset ?? startOffset,
      saved: this.#saved && { ...this.#saved, bytesAfter: this.#scannedBytes },
      note: this.#clean ? this.#closing?.note : undefined,
      saveFirst: !this.#clean && !this.#isCheap,
      mustSave: this.#checkpoint?.resetting === true || this.#marks.length > 0,
      marks: this.#marks,
      // A directory that was created for the lock contained no log either.
      report: this.#report(startedMs, isNew || (this.#context.directoryState.wasMade && found.length === 0)),
    };
  }

  /** A closing mark stays valid when a later process adds a segment, but it proves nothing about that one. */
  #isKnownSynced(found: readonly FoundSegment[]): boolean {
    if (this.#closing === undefined || this.#closing.unsynced === true) return false;
    return found.every(({ saved }) => saved !== undefined);
  }

  /**
   * Whether the checkpoint on disk is good enough. Saving takes two syncs, and an owner of thousands of logs may have
   * to recover all of them.
   */
  get #isCheap(): boolean {
    const named = this.#saved?.checkpoint.segments.at(-1)?.baseOffset;
    const isComplete = named !== undefined && named === this.#segments.at(-1)?.baseOffset;
    const isShort = this.#truncated === undefined && this.#scannedBytes <= maxUnsavedBytes;
    return this.#context.isOneOfMany && isComplete && isShort;
  }

  #report(startedMs: number, isNew: boolean): RecoveryReport {
    const truncated = this.#truncated;
    return {
      isNew,
      clean: this.#clean,
      segments: this.#segments.length,
      scannedSegments: this.#scannedSegments,
      scannedBytes: this.#scannedBytes,
      durationMs: this.#context.clock.monotonicMs() - startedMs,
      ...(truncated && { truncated }),
    };
  }

  async #listFiles(): Promise<readonly string[]> {
    const { disk, directory } = this.#context;
    const names = (await disk.list(directory)).filter(({ kind }) => kind === 'file').map(({ name }) => name);
    for (const name of names) {
      if (name.endsWith(replacementSuffix) && isLogFileName(name)) await disk.remove(`${directory}/${name}`);
    }
    return names;
  }

  async #loadCheckpoint(names: readonly string[]): Promise<Checkpoint | undefined> {
    const { disk, directory, format } = this.#context;
    if (!names.includes(checkpointFileName)) return undefined;
    this.#saved = await loadCheckpoint(disk, `${directory}/${checkpointFileName}`);
    if (this.#saved === undefined) return undefined;
    const { checkpoint, checksum } = this.#saved;
    if (checkpoint.format !== format.name) {
      const message = `the log in ${directory} has the format ${checkpoint.format}; it cannot be opened as ${format.name}`;
      throw new LogError('LOG_INVALID_OPTION', message);
    }
    if (checkpoint.offsets === 'sparse' && this.#context.offsets === 'dense') {
      const message = `the log in ${directory} may have gaps between its offsets; open it with offsets: 'sparse'`;
      throw new LogError('LOG_INVALID_OPTION', message);
    }
    if (names.includes(closingMarkFileName)) {
      const path = `${directory}/${closingMarkFileName}`;
      this.#closing = await loadClosingMark(disk, path, checksum);
      // An outdated mark would become valid again if a truncation restored the checkpoint that it refers to.
      if (this.#closing === undefined) await disk.remove(path);
    }
    return this.#closing?.checkpoint ?? checkpoint;
  }

  /** Finds the files of the current segments, and removes files of segments that were already removed from the log. */
  async #findSegments(names: readonly string[]): Promise<FoundSegment[]> {
    const { directory } = this.#context;
    for (const name of names.filter((candidate) => candidate.endsWith(deletedSuffix))) {
      const deleted = parseSegmentFileName(name.slice(0, -deletedSuffix.length));
      if (deleted === undefined) continue;
      this.#marks.push(`${directory}/${name}`);
      this.#deletedUpTo = Math.max(this.#deletedUpTo, deleted.baseOffset);
    }
    const files = names.map(parseSegmentFileName).filter((file) => file !== undefined);
    const wasRemoved = this.#removalTest();
    await this.#removeFiles(files.filter(wasRemoved).map((file) => this.#pathOf(file)));
    const isOfLog = this.#revisionTest(files);
    const remaining = files.filter((file) => !wasRemoved(file));
    const found = await this.#matchCheckpoint(remaining.filter(isOfLog));
    // Remove leftovers only now: if a checkpointed segment is missing, another revision may be the only copy.
    await this.#removeFiles(remaining.filter((file) => !isOfLog(file)).map((file) => this.#pathOf(file)));
    return found;
  }

  #removalTest(): (file: SegmentName) => boolean {
    const checkpoint = this.#checkpoint;
    if (checkpoint?.resetting === true) return () => true;
    const first = checkpoint?.segments[0]?.baseOffset ?? checkpoint?.startOffset ?? 0;
    return ({ baseOffset }) => baseOffset < first || baseOffset <= this.#deletedUpTo;
  }

  /**
   * Distinguishes segments from leftovers of a rewrite. The checkpoint names the valid revisions; later segments have
   * never been rewritten.
   */
  #revisionTest(files: readonly SegmentName[]): (file: SegmentName) => boolean {
    if (this.#checkpoint === undefined) {
      // Replaced segments are removed in order, so they are complete as long as the first file exists.
      const first = new Map(files.toSorted((a, b) => b.revision - a.revision).map((file) => [file.baseOffset, file]));
      return (file) => first.get(file.baseOffset) === file;
    }
    const { segments } = this.#checkpoint;
    const saved = new Map(segments.map(({ baseOffset, revision = 0 }) => [baseOffset, revision]));
    const savedUpTo = segments.at(-1)?.baseOffset ?? -1;
    return ({ baseOffset, revision }) =>
      revision === (saved.get(baseOffset) ?? (baseOffset > savedUpTo ? 0 : undefined));
  }

  #pathOf({ baseOffset, revision }: SegmentName): string {
    return `${this.#context.directory}/${segmentFileName(baseOffset, revision)}`;
  }

  async #matchCheckpoint(files: readonly SegmentName[]): Promise<FoundSegment[]> {
    const { disk } = this.#context;
    const saved = new Map(this.#savedSegments().map((summary) => [summary.baseOffset, summary]));
    const found: FoundSegment[] = [];
    for (const file of files) {
      const { baseOffset, revision } = file;
      const path = this.#pathOf(file);
      const fileBytes = (await disk.stat(path))?.sizeBytes ?? 0;
      found.push({ baseOffset, revision, path, fileBytes, saved: saved.get(baseOffset) });
      saved.delete(baseOffset);
    }
    for (const { baseOffset, revision = 0 } of saved.values()) {
      throw damagedAt(this.#pathOf({ baseOffset, revision }), 0, 'the file is missing');
    }
    return found;
  }

  #savedSegments(): readonly SegmentSummary[] {
    return (this.#checkpoint?.segments ?? []).filter(({ baseOffset }) => baseOffset > this.#deletedUpTo);
  }

  #findStart(found: readonly FoundSegment[]): number {
    const first = found[0]?.baseOffset;
    const checkpoint = this.#checkpoint;
    if (checkpoint === undefined) return first ?? this.#options.initialOffset;
    const { startOffset, segments } = checkpoint;
    if (this.#deletedUpTo >= 0) return Math.max(startOffset, first ?? segments.at(-1)?.endOffset ?? 0);
    if (this.#context.offsets === 'dense' && first !== undefined && first > startOffset) {
      throw damagedAt(`${this.#context.directory}/${segmentFileName(startOffset)}`, 0, 'the file is missing');
    }
    return startOffset;
  }

  async #readSegments(found: readonly FoundSegment[]): Promise<void> {
    for (const [index, file] of found.entries()) {
      const later = found.slice(index + 1);
      if (!this.#follows(file, found[index - 1])) {
        await this.#dropUnordered([file, ...later]);
        return;
      }
      await this.#readSegment(file, later);
      if (this.#truncated !== undefined) return;
      if (later.length > 0) (this.#segments.at(-1) as Segment).sealed = true;
    }
  }

  /** Whether a segment starts where the previous one ends. A gap is damage unless a loss of power explains it. */
  #follows(file: FoundSegment, before: FoundSegment | undefined): boolean {
    const last = this.#segments.at(-1);
    if (last === undefined || before === undefined) return true;
    const { baseOffset } = file;
    if (this.#context.offsets === 'dense' ? baseOffset === last.endOffset : baseOffset >= last.endOffset) return true;
    if (!this.#mayBeUnordered || file.saved !== undefined) {
      const why = `the next segment begins at offset ${baseOffset}, and the frames before it end at ${last.endOffset}`;
      throw damagedAt(before.path, before.fileBytes, why);
    }
    return false;
  }

  async #readSegment(file: FoundSegment, later: readonly FoundSegment[]): Promise<void> {
    const { saved, fileBytes, path } = file;
    const durableBytes = saved?.sizeBytes ?? 0;
    if (fileBytes < durableBytes) {
      throw damagedAt(path, fileBytes, `the file ends there; expected ${durableBytes} bytes`);
    }
    const isSealed = saved !== undefined && saved !== this.#savedSegments().at(-1);
    if (isSealed && fileBytes > durableBytes) {
      throw damagedAt(path, durableBytes, 'the segment ended there, but more bytes follow');
    }
    const from = this.#options.verify === 'all' ? 0 : durableBytes;
    const segment = this.#createSegment(file, from);
    if (fileBytes > from) await this.#scan(segment, file, from, later);
    this.#segments.push(segment);
  }

  #createSegment({ baseOffset, revision, path, saved }: FoundSegment, from: number): Segment {
    const nowMs = this.#context.clock.wallTimeMs();
    const { createdMs = nowMs, lastAppendMs = nowMs } = saved ?? {};
    const times = { maxTimestampMs: -1, createdMs, lastAppendMs };
    const empty = { baseOffset, revision, sizeBytes: 0, endOffset: baseOffset, ...times };
    const summary = from > 0 && saved !== undefined ? saved : empty;
    return new Segment(path, summary, new SegmentIndex(this.#context, path, false));
  }

  async #scan(segment: Segment, found: FoundSegment, from: number, later: readonly FoundSegment[]): Promise<void> {
    const { fileBytes, saved } = found;
    const durableBytes = saved?.sizeBytes ?? 0;
    const file = await this.#context.disk.open(segment.path, 'write');
    try {
      await this.#restartIndex(segment, file, from, durableBytes);
      const result = await scanSegment(this.#context, segment, file, from, fileBytes);
      this.#scannedSegments++;
      this.#scannedBytes += fileBytes - from;
      if (result.bad !== undefined) await this.#cutTail(segment, file, { found, later, result, durableBytes });
      if (fileBytes === durableBytes) return;
      this.#clean = false;
      segment.lastAppendMs = this.#context.clock.wallTimeMs();
      await rewrite(file, durableBytes, segment.sizeBytes);
      await file.sync();
    } finally {
      await file.close();
    }
    if (segment.index.wantsSpill || later.length > 0) await segment.index.spill(segment);
  }

  /**
   * Rebuilding an index reads only headers and notices damage late. The error has to name the position where the
   * damage starts.
   */
  async #restartIndex(segment: Segment, file: DiskFile, from: number, durableBytes: number): Promise<void> {
    try {
      await segment.index.restart(segment, from);
    } catch (thrown) {
      if (!(thrown instanceof LogError) || thrown.code !== 'LOG_DAMAGED') throw thrown;
      const badFrame = await findBadFrame(this.#context, segment, file, durableBytes);
      if (badFrame !== undefined) throw damagedAt(segment.path, badFrame);
      // The frame has been repaired.
      await segment.index.restart(segment, from);
    }
  }

  async #cutTail(segment: Segment, file: DiskFile, tail: BadTail): Promise<void> {
    const { found, later, result, durableBytes } = tail;
    const { path, fileBytes } = found;
    const { position } = result;
    if (position < durableBytes) throw damagedAt(path, position);
    // Whatever tore the tail may have damaged earlier frames too. Check the durable part only in this case, because
    // only here does recovery discard data.
    const badFrame = await findBadFrame(this.#context, segment, file, durableBytes);
    if (badFrame !== undefined) throw damagedAt(path, badFrame);
    const followedBy = await this.#whatFollows(segment, file, tail);
    if (followedBy !== undefined && !this.#mayBeUnordered) {
      throw damagedAt(path, position, `no valid frame starts there, and ${followedBy}`);
    }
    await this.#removeFiles(later.map((gone) => gone.path));
    await file.truncate(position);
    const reason = followedBy === undefined ? (result.bad ?? 'garbage') : 'unordered';
    this.#noteTruncated(
      path,
      position,
      later.reduce((total, gone) => total + gone.fileBytes, fileBytes - position),
      reason,
      segment.endOffset,
    );
  }

  /** Describes any data after the invalid bytes that proves them to be damage rather than a torn tail. */
  async #whatFollows(segment: Segment, file: DiskFile, { found, later, result }: BadTail): Promise<string | undefined> {
    const next = later[0];
    if (next !== undefined) return `${next.path} follows`;
    const { position } = result;
    const frame = await findLaterFrame(this.#context, file, position, found.fileBytes, segment.endOffset);
    if (frame === 'too-costly') return 'it cannot be told whether valid ones follow';
    return frame === undefined ? undefined : `a valid one follows at byte ${frame}`;
  }

  /** Removes the files after a gap that a loss of power explains. */
  async #dropUnordered(files: readonly FoundSegment[]): Promise<void> {
    const last = this.#segments.at(-1) as Segment;
    last.sealed = false;
    this.#clean = false;
    await this.#removeFiles(files.map((file) => file.path));
    const bytes = files.reduce((total, { fileBytes }) => total + fileBytes, 0);
    this.#noteTruncated(last.path, last.sizeBytes, bytes, 'unordered', last.endOffset);
  }

  #noteTruncated(
    file: string,
    position: number,
    bytes: number,
    reason: NonNullable<RecoveryReport['truncated']>['reason'],
    endOffset: number,
  ): void {
    this.#truncated = { file, position, bytes, reason, endOffset };
    this.#context.logger.warn({ ...this.#truncated }, 'truncated the incomplete end of the log during recovery');
  }

  /** Removes segment files, the last one first, so that a crash leaves no gap. */
  async #removeFiles(paths: readonly string[]): Promise<void> {
    if (paths.length === 0) return;
    const { disk, directory } = this.#context;
    for (const path of [...paths].reverse()) {
      await disk.remove(path);
      await new SegmentIndex(this.#context, path, false).removeFiles();
    }
    await disk.syncDirectory(directory);
  }

  /** Whether writes after the recovery point may have reached the disk in another order. */
  get #mayBeUnordered(): boolean {
    return !(this.#checkpoint?.syncedInOrder ?? this.#options.settings.sync.kind === 'acked');
  }
}

/** The position where the valid frames of a file end too early. */
interface BadTail {
  readonly found: FoundSegment;
  readonly later: readonly FoundSegment[];
  readonly result: ScanResult;
  readonly durableBytes: number;
}
