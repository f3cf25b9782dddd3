import { assertSafeCount, checkArgument, is, reportIfProgrammingError } from '@streambus/runtime';
import { LogError, toLogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { nothing, type SegmentReadRequest } from '../segment/frame-region.ts';
import type { LogRead, ReadRequest, TimestampedFrame } from '../segment/log-read.ts';
import type { Segment } from '../segment/segment.ts';
import { findTimestamp, latestTimestampFrom, readSegment } from '../segment/segment-reader.ts';
import { findStored } from '../segment/stored-frames.ts';
import type { LogState } from '../state/log-state.ts';
import { ReadAhead } from './read-ahead.ts';

const flag = is.optional(is.boolean);
const endOffsetRule = is.optional(is.number());
const timestampRule = is.number(Number.NEGATIVE_INFINITY);

/** Reads frames from memory or from segments, while the log is written, rolled and truncated. */
export class LogReader {
  readonly #context: LogContext;
  readonly #state: LogState;
  /** Absent until a reader continues on disk, because there may be thousands of logs. */
  #ahead: ReadAhead | undefined;

  constructor(context: LogContext, state: LogState) {
    this.#context = context;
    this.#state = state;
  }

  readTail(request: ReadRequest): LogRead | undefined {
    const { fromOffset, endOffset, maxBytes, minOneFrame } = this.#checked(request);
    const read = this.#state.tail.read(fromOffset, endOffset, maxBytes, minOneFrame);
    if (read !== undefined) this.#context.counters.tailReads++;
    return read;
  }

  async read(request: ReadRequest): Promise<LogRead> {
    for (;;) {
      const checked = this.#checked(request);
      const { fromOffset, endOffset, maxBytes, minOneFrame } = checked;
      const inMemory = this.#state.tail.read(fromOffset, endOffset, maxBytes, minOneFrame);
      if (inMemory !== undefined) {
        this.#context.counters.tailReads++;
        return inMemory;
      }
      const ahead = request.readAhead === true ? await this.#ahead?.take(checked, this.#state.revision) : undefined;
      const isContinued = ahead !== undefined || this.#isContinued(fromOffset);
      const stored = ahead === undefined && request.toSend === true ? await this.#findStored(checked) : undefined;
      const read = ahead ?? stored ?? (await this.#readDisk(checked));
      if (read === undefined) continue;
      const mayReadOn = request.readAhead === true && isContinued && read.sizeBytes > 0 && stored === undefined;
      if (mayReadOn && !(request.toSend === true && this.#isChecked(read.nextOffset))) {
        this.#readOn(checked, read.nextOffset);
      }
      return read;
    }
  }

  /** Drops what was read ahead, because the log is closed. */
  clear(): void {
    this.#ahead?.clear();
  }

  /** Whether the offset was deleted after the request was checked. A search would then find a later segment. */
  #isDeleted({ fromOffset }: SegmentReadRequest): boolean {
    return fromOffset < this.#state.startOffset;
  }

  async #findStored(request: SegmentReadRequest): Promise<LogRead | undefined> {
    if (this.#isDeleted(request)) return undefined;
    const segment = this.#state.segments.find(request.fromOffset);
    return segment && this.#whileKept(segment, () => findStored(this.#context, segment, request));
  }

  /** Whether the next frames will probably be sent from their file. */
  #isChecked(fromOffset: number): boolean {
    const segment = this.#state.segments.find(fromOffset);
    const place = segment?.index.places.find(fromOffset);
    return segment !== undefined && place !== undefined && segment.checked.endFrom(place.position) > place.position;
  }

  #isContinued(fromOffset: number): boolean {
    return this.#state.segments.find(fromOffset)?.index.places.find(fromOffset) !== undefined;
  }

  /** Starts to read ahead the frames that the reader will request next, unless they are in memory. */
  #readOn(request: SegmentReadRequest, fromOffset: number): void {
    if (fromOffset >= request.endOffset || fromOffset >= this.#state.tail.coveredFrom) return;
    const next = { ...request, fromOffset, minOneFrame: true };
    this.#ahead ??= new ReadAhead(this.#context);
    this.#ahead.start(fromOffset, this.#state.revision, request.maxBytes, () => this.#readDisk(next));
  }

  /** @returns undefined if the segment was removed before or during the read */
  async #readDisk(request: SegmentReadRequest): Promise<LogRead | undefined> {
    if (this.#isDeleted(request)) return undefined;
    const segment = this.#state.segments.find(request.fromOffset);
    if (segment === undefined) return nothing(request);
    this.#context.counters.diskReads++;
    return this.#whileKept(segment, () => readSegment(this.#context, segment, request));
  }

  async offsetForTimestamp(timestampMs: number): Promise<TimestampedFrame | undefined> {
    checkArgument('timestampMs', timestampMs, timestampRule);
    for (;;) {
      this.#requireOpen();
      const found = await this.#findTimestamp(timestampMs);
      if (found !== 'removed') return found;
    }
  }

  async latestTimestamp(): Promise<TimestampedFrame | undefined> {
    for (;;) {
      this.#requireOpen();
      const { startOffset } = this.#state;
      const latestMs = await this.#latestFrom(startOffset);
      if (latestMs === 'removed') continue;
      if (latestMs < 0) return undefined;
      const found = await this.#findTimestamp(latestMs);
      if (found !== 'removed' && found !== undefined) return found;
      if (found === undefined && startOffset === this.#state.startOffset) return undefined;
    }
  }

  async #latestFrom(startOffset: number): Promise<number | 'removed'> {
    let latestMs = -1;
    for (const segment of [...this.#state.segments]) {
      // Frames below the start offset may have the latest timestamp of their segment, and must be ignored.
      const partial = segment.baseOffset < startOffset && segment.maxTimestampMs > latestMs;
      const segmentMs = partial
        ? await this.#whileKept(segment, () => latestTimestampFrom(this.#context, segment, startOffset))
        : segment.maxTimestampMs;
      if (segmentMs === undefined) return 'removed';
      latestMs = Math.max(latestMs, segmentMs);
    }
    return latestMs;
  }

  async #findTimestamp(timestampMs: number): Promise<TimestampedFrame | 'removed' | undefined> {
    const { startOffset } = this.#state;
    for (const segment of [...this.#state.segments]) {
      if (segment.maxTimestampMs < timestampMs || segment.endOffset <= startOffset) continue;
      const fromOffset = Math.max(startOffset, segment.baseOffset);
      const looked = await this.#whileKept(segment, async () => {
        return { frame: await findTimestamp(this.#context, segment, timestampMs, fromOffset) };
      });
      if (looked === undefined) return 'removed';
      if (looked.frame !== undefined) return looked.frame;
    }
    return undefined;
  }

  /** @returns undefined if the segment was removed during the read */
  async #whileKept<T>(segment: Segment, look: () => Promise<T>): Promise<T | undefined> {
    try {
      return await look();
    } catch (error) {
      reportIfProgrammingError(error);
      if (segment.removed) return undefined;
      this.#requireOpen();
      throw toLogError(error, `${segment.path} cannot be read`, { file: segment.path, position: 0 });
    }
  }

  #checked(request: ReadRequest): SegmentReadRequest {
    this.#requireOpen();
    checkArgument('request', request, is.object);
    const { fromOffset, maxBytes, minOneFrame = true, verify = true } = request;
    const { startOffset, endOffset, writtenEndOffset } = this.#state;
    assertSafeCount(fromOffset, 'fromOffset');
    assertSafeCount(maxBytes, 'maxBytes');
    checkArgument('endOffset', request.endOffset, endOffsetRule);
    checkArgument('minOneFrame', minOneFrame, flag);
    checkArgument('verify', verify, flag);
    checkArgument('readAhead', request.readAhead, flag);
    checkArgument('toSend', request.toSend, flag);
    if (fromOffset < startOffset || fromOffset > endOffset) {
      throw new LogError(
        'LOG_OFFSET_OUT_OF_RANGE',
        `offset ${fromOffset} is not in the log in ${this.#context.directory}; it holds ${startOffset} to ${endOffset}`,
      );
    }
    const wantedEnd = request.endOffset ?? writtenEndOffset;
    return { fromOffset, maxBytes, minOneFrame, verify, endOffset: Math.min(wantedEnd, endOffset) };
  }

  #requireOpen(): void {
    if (this.#state.closing) throw new LogError('LOG_CLOSED', `the log in ${this.#context.directory} is closed`);
  }
}
