import { copyMemory, is, returnMemory, takeMemory } from '@streambus/runtime';
import { Buffer } from '../bytes/buffer.ts';
import { checkOptions, checkValue } from '../codec/failures.ts';
import { KafkaError } from '../errors/kafka-error.ts';

export interface FrameCutterOptions {
  /**
   * Maximum size of a frame without the 4 bytes of its length. Default 104,857,600 (100 MiB), as Kafka's
   * `socket.request.max.bytes`.
   */
  readonly maxFrameBytes?: number;
  /**
   * Copies frames, so that the memory of a pushed chunk can be reused after the call. The caller may pass a frame
   * to `returnMemory` when it is done with it. Default false: a frame that lies within one chunk is a view of it.
   */
  readonly copies?: boolean;
  /**
   * The initial allocation for an incomplete frame; it grows only as bytes arrive. Default 4096. A larger value saves
   * copies, and suits connections to trusted servers.
   */
  readonly firstPieceBytes?: number;
}

/** Splits the bytes of a connection into frames: an int32 length, followed by that many bytes. */
export interface FrameCutter {
  /**
   * Adds bytes and returns the frames that they complete, without their lengths.
   *
   * A frame that lies within `chunk` is a view of it, unless {@link FrameCutterOptions.copies} is set; any other is a
   * copy. Small frames may share a buffer of at most 4 KiB.
   *
   * @throws KafkaError `KAFKA_FRAME_TOO_LARGE` or, for a negative length, `KAFKA_MALFORMED`. All later calls throw
   * the same error, because the start of the next frame is unknown
   */
  push(chunk: Uint8Array): Uint8Array[];
  /**
   * The free space for the next bytes of an incomplete frame; undefined between frames. Bytes that are written there
   * and then pushed as a view of it need not be copied.
   */
  room(): Uint8Array | undefined;
  /** Bytes allocated for an incomplete frame. */
  readonly pendingBytes: number;
}

const defaultFirstPieceBytes = 4096;

/**
 * The buffer grows to this multiple of the received bytes, so that most bytes are copied once, and a client cannot
 * reserve memory without sending data.
 */
const growthFactor = 4;

/** The frames of a chunk up to this size share one copy, because an allocation costs more than decoding a frame. */
const sharedCopyBytes = 4096;

const defaultMaxFrameBytes = 100 * 1024 * 1024;

/** Creates a frame cutter for one connection. */
export function createFrameCutter(options: FrameCutterOptions = {}): FrameCutter {
  const size = is.optional(is.number());
  checkOptions('createFrameCutter', options, {
    maxFrameBytes: size,
    copies: is.optional(is.boolean),
    firstPieceBytes: size,
  });
  return new Cutter(options);
}

interface PartialFrame {
  readonly length: number;
  received: number;
  bytes: Uint8Array;
}

class Cutter implements FrameCutter {
  readonly #maxFrameBytes: number;
  readonly #copies: boolean;
  readonly #firstPieceBytes: number;
  /** The bytes of the length that have arrived, as a number. */
  #prefix = 0;
  #prefixBytes = 0;
  /** The incomplete frame, once its length is known. */
  #partial: PartialFrame | undefined;
  #failure: KafkaError | undefined;

  constructor(options: FrameCutterOptions) {
    this.#maxFrameBytes = options.maxFrameBytes ?? defaultMaxFrameBytes;
    this.#copies = options.copies ?? false;
    this.#firstPieceBytes = options.firstPieceBytes ?? defaultFirstPieceBytes;
  }

  get pendingBytes(): number {
    return this.#prefixBytes + (this.#partial?.bytes.length ?? 0);
  }

  push(chunk: Uint8Array): Uint8Array[] {
    checkValue('chunk', chunk, is.bytes);
    if (this.#failure !== undefined) throw this.#failure;
    const frames: Uint8Array[] = [];
    let at = 0;
    const isShared = this.#copies && this.#partial === undefined && chunk.length <= sharedCopyBytes;
    const bytes = isShared ? copyMemory(chunk) : chunk;
    while (at < bytes.length) {
      const partial = this.#partial;
      at =
        partial === undefined
          ? this.#begin(bytes, at, frames, this.#copies && !isShared)
          : this.#fill(partial, bytes, at, frames);
    }
    return frames;
  }

  room(): Uint8Array | undefined {
    const partial = this.#partial;
    if (partial === undefined) return undefined;
    if (partial.received === partial.bytes.length) this.#grow(partial, partial.received + 1);
    return partial.bytes.subarray(partial.received);
  }

  /** Reads a length, and the frame if it is complete. */
  #begin(chunk: Uint8Array, at: number, frames: Uint8Array[], copies: boolean): number {
    let start = at;
    for (; this.#prefixBytes < 4; this.#prefixBytes++) {
      if (start === chunk.length) return start;
      this.#prefix = (this.#prefix << 8) | (chunk[start++] as number);
    }
    this.#prefixBytes = 0;
    const length = this.#prefix;
    this.#checkLength(length);
    if (length <= chunk.length - start) {
      const frame = chunk.subarray(start, start + length);
      frames.push(copies ? copied(frame) : frame);
      return start + length;
    }
    const pieceBytes = Math.max(this.#firstPieceBytes, (chunk.length - start) * growthFactor);
    this.#partial = { length, received: 0, bytes: this.#allocate(Math.min(length, pieceBytes)) };
    return start;
  }

  #fill(partial: PartialFrame, chunk: Uint8Array, at: number, frames: Uint8Array[]): number {
    const taken = Math.min(partial.length - partial.received, chunk.length - at);
    const received = partial.received + taken;
    const isInPlace = chunk.buffer === partial.bytes.buffer;
    if (!isInPlace) {
      if (received > partial.bytes.length) this.#grow(partial, received);
      partial.bytes.set(chunk.subarray(at, at + taken), partial.received);
    }
    partial.received = received;
    if (received === partial.length) {
      frames.push(partial.bytes);
      this.#partial = undefined;
    }
    return at + taken;
  }

  #grow(partial: PartialFrame, neededBytes: number): void {
    const grown = this.#allocate(Math.min(partial.length, neededBytes * growthFactor));
    grown.set(partial.bytes.subarray(0, partial.received));
    returnMemory([partial.bytes]);
    partial.bytes = grown;
  }

  #allocate(bytes: number): Uint8Array {
    return this.#copies ? takeMemory(bytes) : Buffer.allocUnsafeSlow(bytes);
  }

  #checkLength(length: number): void {
    if (length >= 0 && length <= this.#maxFrameBytes) return;
    this.#failure =
      length < 0
        ? new KafkaError('KAFKA_MALFORMED', `frame length is ${length}; it must be at least 0`)
        : new KafkaError(
            'KAFKA_FRAME_TOO_LARGE',
            `frame length is ${length}; the limit is ${this.#maxFrameBytes} bytes`,
          );
    throw this.#failure;
  }
}

function copied(frame: Uint8Array): Uint8Array {
  const copy = takeMemory(frame.length);
  copy.set(frame);
  return copy;
}
