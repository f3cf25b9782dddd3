import { assert, isFileRange, isUint8Array, type SendablePiece, uvarintBytes, writeUvarint } from '@streambus/runtime';
import { Buffer } from '../bytes/buffer.ts';
import { writeInt32 } from '../bytes/integers.ts';
import type { RecordsInput } from '../schema/infer.ts';
import { invalidValue, maxStringBytes } from './failures.ts';

/** Size of the slab that small messages share. */
const slabBytes = 32 * 1024;

/** Smaller views are copied, because one more chunk in a vectored write costs more than the copy. */
export const passThroughBytes = 512;

/** Up to this length, a loop over the characters is faster than calling the native encoder. */
const shortStringChars = 16;

/**
 * Collects the chunks of one message at a time. Fields are written to a shared slab and returned as views of it,
 * which are never modified afterwards. Record bytes are passed through.
 *
 * Compiled encoders keep `bytes` and `at` in local variables and write them back around calls.
 */
export class ChunkWriter {
  bytes: Buffer = Buffer.allocUnsafeSlow(slabBytes);
  view: DataView = viewOf(this.bytes);
  /** The position of the next byte. */
  at = 0;
  /** The start of the current chunk. Positions that are kept during a call of `grow` are relative to it. */
  start = 0;
  #chunks: SendablePiece[] = [];
  #busy = false;
  #takesFiles = false;

  /** Collects one message. After an error the writer can be used for the next one. */
  collect(write: (writer: ChunkWriter) => void): Uint8Array[] {
    assert(!this.#busy, 'a message is encoded from inside the encoding of another');
    this.#busy = true;
    this.#chunks = [];
    this.at = this.start;
    try {
      write(this);
      this.#cut();
      // The cast is safe, because file ranges are rejected in this mode.
      return this.#chunks as Uint8Array[];
    } finally {
      this.#busy = false;
      this.#chunks = [];
      if (this.bytes.length > slabBytes) this.#replaceSlab(slabBytes);
    }
  }

  /** Like {@link collect}, preceded by the length of the frame (int32). */
  collectFrame(write: (writer: ChunkWriter) => void): Uint8Array[] {
    return withLength(
      this.collect((writer) => {
        writer.reserve(4);
        writer.at += 4;
        write(writer);
      }),
    );
  }

  /** Like {@link collectFrame}, with records in files passed through as well. */
  collectSendableFrame(write: (writer: ChunkWriter) => void): SendablePiece[] {
    this.#takesFiles = true;
    try {
      return this.collectFrame(write);
    } finally {
      this.#takesFiles = false;
    }
  }

  /** Like {@link collectSendableFrame}, but in steps. The writer can be used for one message only. */
  *collectFrameInSteps(write: (writer: ChunkWriter) => Generator<void, void>): Generator<void, SendablePiece[]> {
    this.#takesFiles = true;
    this.at += 4;
    yield* write(this);
    this.#cut();
    return withLength(this.#chunks);
  }

  /** Ensures that `length` bytes can be written at `at`. */
  reserve(length: number): void {
    if (this.at + length > this.bytes.length) this.grow(length);
  }

  /** Moves the current chunk to a new slab with room for `length` more bytes. */
  grow(length: number): void {
    const written = this.at - this.start;
    const old = this.bytes.subarray(this.start, this.at);
    this.#replaceSlab(Math.max(slabBytes, 2 * (written + length)));
    this.bytes.set(old, 0);
    this.at = written;
  }

  int16(value: number): void {
    this.reserve(2);
    this.view.setInt16(this.at, value);
    this.at += 2;
  }

  int32(value: number): void {
    this.reserve(4);
    this.view.setInt32(this.at, value);
    this.at += 4;
  }

  uvarint(value: number): void {
    this.reserve(5);
    this.at = writeUvarint(this.bytes, this.at, value);
  }

  /** Writes a string with an int16 length. */
  string(value: string, what: string): void {
    this.reserve(2 + 3 * value.length);
    this.at = writeString(this.bytes, this.at, value, what);
  }

  /**
   * Writes bytes without a length prefix. Small pieces are copied; large pieces and file ranges are passed through.
   *
   * @param isTagged - copies large pieces too, because {@link closeTagged} needs the whole field in the current chunk
   */
  raw(bytes: SendablePiece, isTagged = false): void {
    const isStored = isFileRange(bytes);
    if (isStored && (isTagged || !this.#takesFiles)) invalidValue('records', 'a part of a file', 'in memory');
    if (isStored || (bytes.length >= passThroughBytes && !isTagged)) {
      this.#cut();
      this.#chunks.push(bytes);
      return;
    }
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.at);
    this.at += bytes.length;
  }

  /** Writes records, as one view or several, with their length. */
  records(value: RecordsInput, flexible: boolean, what: string, isTagged = false): void {
    const length = isUint8Array(value) ? value.length : this.#listLength(value, what);
    if (flexible) this.uvarint(length + 1);
    else this.int32(length);
    if (isUint8Array(value)) this.raw(value, isTagged);
    else for (const view of value) this.raw(view, isTagged);
  }

  /** Writes the size of a tagged field, for which one byte was reserved at `sizeAt` (relative to `start`). */
  closeTagged(sizeAt: number): void {
    const place = this.start + sizeAt;
    const size = this.at - place - 1;
    const extra = uvarintBytes(size) - 1;
    if (extra > 0) {
      this.reserve(extra);
      const moved = this.start + sizeAt + 1;
      this.bytes.copyWithin(moved + extra, moved, this.at);
      this.at += extra;
    }
    writeUvarint(this.bytes, this.start + sizeAt, size);
  }

  #listLength(list: readonly SendablePiece[], what: string): number {
    if (!Array.isArray(list)) return invalidValue(what, list, 'records');
    let length = 0;
    for (const piece of list) {
      if (!(isUint8Array(piece) || isFileRange(piece))) return invalidValue(what, piece, 'records');
      length += piece.length;
    }
    return length;
  }

  #cut(): void {
    if (this.at > this.start) this.#chunks.push(this.bytes.subarray(this.start, this.at));
    this.start = this.at;
  }

  #replaceSlab(length: number): void {
    this.bytes = Buffer.allocUnsafeSlow(length);
    this.view = viewOf(this.bytes);
    this.start = 0;
    this.at = 0;
  }
}

function withLength<Piece extends SendablePiece>(chunks: Piece[]): Piece[] {
  const [first] = chunks;
  assert(isUint8Array(first), 'a frame has a first chunk, that of its length');
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, -4);
  writeInt32(first, 0, length);
  return chunks;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** Writes a string with an int16 length. Three bytes per character must be free. @returns the position after it */
export function writeString(bytes: Buffer, at: number, value: string, what: string): number {
  const length = writeText(bytes, at + 2, value, what);
  bytes[at] = length >> 8;
  bytes[at + 1] = length;
  return at + 2 + length;
}

/** Writes a string with a compact length. Three bytes per character must be free. @returns the position after it */
export function writeCompactString(bytes: Buffer, at: number, value: string, what: string): number {
  // An ASCII string has as many bytes as characters, so this guess is nearly always right.
  const guess = uvarintBytes(value.length + 1);
  const length = writeText(bytes, at + guess, value, what);
  const needed = uvarintBytes(length + 1);
  if (needed !== guess) bytes.copyWithin(at + needed, at + guess, at + guess + length);
  writeUvarint(bytes, at, length + 1);
  return at + needed + length;
}

/** Writes a string that is short and ASCII. @returns false for any other, of which it may have written the beginning */
export function writeShortAscii(bytes: Uint8Array, at: number, value: string): boolean {
  if (value.length > shortStringChars) return false;
  for (let index = 0; index < value.length; index++) {
    const code = value.charCodeAt(index);
    if (code > 127) return false;
    bytes[at + index] = code;
  }
  return true;
}

function writeText(bytes: Buffer, at: number, value: string, what: string): number {
  if (writeShortAscii(bytes, at, value)) return value.length;
  const length = bytes.write(value, at, 'utf8');
  if (length > maxStringBytes) invalidValue(`${what} length`, length, `at most ${maxStringBytes} bytes`);
  return length;
}
