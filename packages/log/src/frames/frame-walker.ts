import type { DiskFile } from '@streambus/runtime';
import { createFrameHeader, type FrameFormat, type FrameHeader, readFrameHeader, verifyFrame } from './frame-format.ts';

export interface FrameWalk {
  readonly file: Pick<DiskFile, 'read'>;
  readonly format: FrameFormat;
  /** The position of the first frame. */
  readonly from: number;
  /** The file position that no frame may extend beyond. */
  readonly limit: number;
  /** Bytes read at once. */
  readonly windowBytes: number;
  /** Whether whole frames are read and their checksums checked. Otherwise only headers are read. */
  readonly whole: boolean;
}

/**
 * The result of {@link FrameWalker.step}: `frame` if it advanced to a frame, `end` at the limit, `bad` for invalid
 * bytes, and `fill` if {@link FrameWalker.fill} must be called first.
 */
export type FrameStep = 'frame' | 'end' | 'bad' | 'fill';

/** Iterates over the frames of a file with a reusable buffer. */
export class FrameWalker {
  /** The header of the current frame. After `bad`, the header of the invalid frame if {@link headerValid}. */
  readonly header: FrameHeader = createFrameHeader();
  /** The start of the current frame, or of the invalid bytes after `bad`. */
  position: number;
  /** Whether the bytes at {@link position} start with a plausible header. */
  headerValid = false;
  readonly #walk: FrameWalk;
  #next: number;
  #window: Uint8Array;
  #windowAt: number;
  #windowEnd: number;
  #neededBytes = 0;

  constructor(walk: FrameWalk) {
    this.#walk = walk;
    this.position = walk.from;
    this.#next = walk.from;
    this.#window = new Uint8Array(0);
    this.#windowAt = walk.from;
    this.#windowEnd = walk.from;
  }

  /** The bytes of the current frame, valid until the next step. Only with `whole`. */
  get bytes(): Uint8Array {
    const start = this.position - this.#windowAt;
    return this.#window.subarray(start, start + this.header.sizeBytes);
  }

  /** Advances to the next frame if it is in the buffer. */
  step(): FrameStep {
    const { format, limit, whole } = this.#walk;
    const position = this.#next;
    this.position = position;
    this.headerValid = false;
    if (position === limit) return 'end';
    if (limit - position < format.headerBytes) return 'bad';
    if (!this.#holds(position, format.headerBytes)) return this.#requestBytes(format.headerBytes);
    if (!readFrameHeader(format, this.#window, position - this.#windowAt, this.header)) return 'bad';
    const { sizeBytes } = this.header;
    this.headerValid = true;
    if (sizeBytes > limit - position) return 'bad';
    if (whole) {
      if (!this.#holds(position, sizeBytes)) return this.#requestBytes(sizeBytes);
      if (!verifyFrame(format, this.#window, position - this.#windowAt, sizeBytes)) return 'bad';
    }
    this.#next = position + sizeBytes;
    return 'frame';
  }

  /** Reads the next part of the file into the buffer. */
  async fill(): Promise<void> {
    const { file, limit, windowBytes } = this.#walk;
    const length = Math.min(limit - this.#next, Math.max(windowBytes, this.#neededBytes));
    if (this.#window.length < length) this.#window = new Uint8Array(length);
    const read = await file.read(this.#window.subarray(0, length), this.#next);
    this.#windowAt = this.#next;
    // The file is shorter than expected. The missing bytes read as zeros, which are not a valid frame.
    if (read < length) this.#window.fill(0, read, length);
    this.#windowEnd = this.#next + length;
  }

  #holds(position: number, count: number): boolean {
    return position >= this.#windowAt && position + count <= this.#windowEnd;
  }

  #requestBytes(count: number): FrameStep {
    this.#neededBytes = count;
    return 'fill';
  }
}

/** Advances to the next frame and reads the file as needed. */
export async function nextFrame(walker: FrameWalker): Promise<'frame' | 'end' | 'bad'> {
  for (;;) {
    const step = walker.step();
    if (step !== 'fill') return step;
    await walker.fill();
  }
}
