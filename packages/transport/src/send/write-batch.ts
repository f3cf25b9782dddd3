import { counterBytes, frameHeaderBytes, writeCounter, writeHeader, writeUint32 } from '../wire/frame.ts';

/** Small pieces are collected in buffers of this size, which serve many batches. */
const slabBytes = 65_536;

/** A longer piece is not copied: an additional piece in a vectored write costs less. */
const copyBelowBytes = 2048;

/**
 * Collects the data of one write to the socket: headers and short messages are copied into a shared buffer, long ones
 * are views. Bytes that `take` has returned are never overwritten.
 */
export class WriteBatch {
  #slab: Buffer = Buffer.allocUnsafeSlow(slabBytes);
  #used = 0;
  /** The start of the current run of short pieces in the buffer. */
  #runFrom = 0;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  #unneeded: Uint8Array[] = [];

  get bytes(): number {
    return this.#bytes;
  }

  header(kind: number, channel: number, length: number): void {
    const at = this.#reserve(frameHeaderBytes);
    writeHeader(this.#slab, at, kind, channel, length);
  }

  uint32(value: number): void {
    const at = this.#reserve(4);
    writeUint32(this.#slab, at, value);
  }

  counter(value: number): void {
    const at = this.#reserve(counterBytes);
    writeCounter(this.#slab, at, value);
  }

  append(bytes: Uint8Array): void {
    if (bytes.length > copyBelowBytes) {
      this.#endRun();
      this.#pieces.push(bytes);
      this.#bytes += bytes.length;
      return;
    }
    const at = this.#reserve(bytes.length);
    this.#slab.set(bytes, at);
  }

  /** Marks buffers that can be recycled once this batch is sent. */
  noteLast(chunks: readonly Uint8Array[]): void {
    for (const chunk of chunks) this.#unneeded.push(chunk);
  }

  /** Returns what {@link noteLast} was given for this batch. */
  takeUnneeded(): readonly Uint8Array[] {
    const unneeded = this.#unneeded;
    if (unneeded.length > 0) this.#unneeded = [];
    return unneeded;
  }

  /** Returns the pieces in order, and empties the batch. */
  take(): readonly Uint8Array[] {
    this.#endRun();
    const pieces = this.#pieces;
    this.#pieces = [];
    this.#bytes = 0;
    return pieces;
  }

  #reserve(length: number): number {
    if (this.#used + length > slabBytes) {
      this.#endRun();
      this.#slab = Buffer.allocUnsafeSlow(slabBytes);
      this.#used = 0;
      this.#runFrom = 0;
    }
    const at = this.#used;
    this.#used += length;
    this.#bytes += length;
    return at;
  }

  #endRun(): void {
    if (this.#used > this.#runFrom) this.#pieces.push(this.#slab.subarray(this.#runFrom, this.#used));
    this.#runFrom = this.#used;
  }
}
