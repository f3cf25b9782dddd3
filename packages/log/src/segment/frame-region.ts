import type { LogContext } from '../context/log-context.ts';
import {
  correctFrame,
  createFrameHeader,
  type FrameFormat,
  isSendableFrame,
  readFrameHeader,
  verifyFrame,
} from '../frames/frame-format.ts';
import type { LogRead } from './log-read.ts';
import type { Segment } from './segment.ts';
import { damagedAt, type IndexLookup } from './segment-index.ts';
import { requireFrame, unfollowed } from './walk-segment.ts';

/** A read of one segment, with all defaults applied. */
export interface SegmentReadRequest {
  readonly fromOffset: number;
  readonly endOffset: number;
  readonly maxBytes: number;
  readonly minOneFrame: boolean;
  readonly verify: boolean;
}

/** A position between two frames of a segment. */
export interface WalkPlace {
  readonly position: number;
  /** The offset of the next frame. */
  readonly nextOffset: number;
}

/** The position at which to retry with a larger read, because the frame was incomplete. */
export interface ReadOn extends WalkPlace {
  readonly neededBytes: number;
}

/** A part of a segment that starts with a frame. */
export class FrameRegion {
  readonly #format: FrameFormat;
  readonly #dense: boolean;
  readonly #segment: Segment;
  readonly #lookup: IndexLookup;
  readonly #bytes: Uint8Array;
  readonly #at: number;
  #nextOffset: number;
  readonly #header = createFrameHeader();

  constructor(context: LogContext, segment: Segment, lookup: IndexLookup, bytes: Uint8Array, from: WalkPlace) {
    this.#format = context.format;
    this.#dense = context.offsets === 'dense';
    this.#segment = segment;
    this.#lookup = lookup;
    this.#bytes = bytes;
    this.#at = from.position;
    this.#nextOffset = from.nextOffset;
  }

  /** Skips to the requested frame, and returns it with the following frames as far as the request allows. */
  collect(request: SegmentReadRequest): LogRead | ReadOn {
    const header = this.#header;
    let start = 0;
    for (; this.#readHeader(start); start += header.sizeBytes) {
      if (this.#dense && header.firstOffset !== this.#nextOffset) throw this.#unfollowed(start);
      if (header.nextOffset > request.fromOffset) break;
      if (this.#at + start + header.sizeBytes > this.#segment.sizeBytes) throw this.#tooLong(start);
      this.#nextOffset = header.nextOffset;
    }
    const readOn = (neededBytes: number): ReadOn => {
      return { position: this.#at + start, nextOffset: this.#nextOffset, neededBytes };
    };
    if (start + this.#format.headerBytes > this.#bytes.length) return readOn(this.#format.headerBytes);
    const { firstOffset, sizeBytes } = header;
    const isBeyond = header.nextOffset > request.endOffset;
    if (isBeyond && !request.verify) return nothing(request);
    if (sizeBytes > request.maxBytes && !request.minOneFrame) return nothing(request);
    if (start + sizeBytes > this.#bytes.length) return readOn(sizeBytes);
    if (request.verify && !verifyFrame(this.#format, this.#bytes, start, sizeBytes)) {
      throw damagedAt(this.#segment.path, this.#at + start, 'the checksum of the frame is wrong');
    }
    if (isBeyond) return nothing(request);
    return this.#take(request, start, firstOffset);
  }

  #take(request: SegmentReadRequest, start: number, firstOffset: number): LogRead {
    const header = this.#header;
    const last = Math.min(this.#bytes.length, start + Math.max(request.maxBytes, header.sizeBytes));
    let end = start;
    let nextOffset = request.fromOffset;
    let isFollowed = true;
    let sendableFrom = start;
    while (isFollowed && end + header.sizeBytes <= last && header.nextOffset <= request.endOffset) {
      if (end > start && !this.#isRight(request, end, nextOffset)) break;
      const isSendable = request.verify && isSendableFrame(this.#format, this.#bytes, end);
      correctFrame(this.#format, this.#bytes, end);
      if (!isSendable) {
        this.#noteChecked(sendableFrom, end);
        sendableFrom = end + header.sizeBytes;
      }
      end += header.sizeBytes;
      nextOffset = header.nextOffset;
      const isInRegion = end + this.#format.headerBytes <= this.#bytes.length;
      isFollowed = isInRegion && readFrameHeader(this.#format, this.#bytes, end, header);
    }
    this.#noteChecked(sendableFrom, end);
    if (end > start) this.#notePlace(request, end, nextOffset, isFollowed);
    return { chunks: [this.#bytes.subarray(start, end)], sizeBytes: end - start, firstOffset, nextOffset };
  }

  #noteChecked(from: number, to: number): void {
    this.#segment.checked.add(this.#at + from, this.#at + to);
  }

  /** Remembers where the next read of this reader starts. */
  #notePlace({ fromOffset }: SegmentReadRequest, end: number, nextOffset: number, isFollowed: boolean): void {
    const position = this.#at + end;
    const header = isFollowed ? this.#header : undefined;
    const firstOffset = this.#dense ? nextOffset : header?.firstOffset;
    if (firstOffset === undefined) return;
    const sizeBytes = header?.firstOffset === firstOffset ? header.sizeBytes : undefined;
    this.#segment.index.places.note({ fromOffset: nextOffset, firstOffset, position, sizeBytes }, fromOffset);
  }

  /**
   * Whether a frame may be added to the result. If not, the result ends before it, and the next read reports the
   * error.
   */
  #isRight({ verify }: SegmentReadRequest, position: number, nextOffset: number): boolean {
    if (this.#dense && this.#header.firstOffset !== nextOffset) return false;
    return !verify || verifyFrame(this.#format, this.#bytes, position, this.#header.sizeBytes);
  }

  #tooLong(position: number): Error {
    return damagedAt(this.#segment.path, this.#at + position, 'the frame is longer than the segment');
  }

  #unfollowed(position: number): Error {
    return unfollowed(this.#segment, this.#at + position, this.#header, this.#nextOffset);
  }

  /** @returns false if the rest is shorter than a header */
  #readHeader(position: number): boolean {
    if (position + this.#format.headerBytes > this.#bytes.length) return false;
    const valid = readFrameHeader(this.#format, this.#bytes, position, this.#header);
    requireFrame(this.#segment, this.#lookup, this.#at + position, valid ? this.#header : undefined);
    return true;
  }
}

export function nothing({ fromOffset }: SegmentReadRequest): LogRead {
  return { chunks: [], sizeBytes: 0, firstOffset: fromOffset, nextOffset: fromOffset };
}
