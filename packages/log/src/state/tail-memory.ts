import { assert } from '@streambus/runtime';
import { type BlockPool, sharedBlockBytes } from '../resources/block-pool.ts';

/** A piece of memory for several frames of one log. */
interface Block {
  readonly bytes: Uint8Array;
  /** The position of its first byte. */
  readonly start: number;
  usedBytes: number;
}

/**
 * The bytes at the end of one log, as a queue. Positions count the stored bytes. Adjacent frames are adjacent in memory
 * too, so that they are written and copied in few pieces.
 */
export class TailMemory {
  readonly #pool: BlockPool;
  readonly #blocks: Block[] = [];
  /** The last block, unless nothing may be added to it. */
  #current: Block | undefined;
  #end = 0;

  constructor(pool: BlockPool) {
    this.#pool = pool;
  }

  /** The position of the next byte. */
  get end(): number {
    return this.#end;
  }

  /** Appends a copy of a frame. @returns views of the copy, which are valid until it is released */
  store(source: readonly Uint8Array[], sizeBytes: number): readonly Uint8Array[] {
    let chunks: Uint8Array[] | undefined;
    const end = this.#end + sizeBytes;
    for (const piece of source) {
      for (let from = 0; from < piece.length;) {
        const block = this.#blockFor(end - this.#end);
        const length = Math.min(piece.length - from, block.bytes.length - block.usedBytes);
        const chunk = block.bytes.subarray(block.usedBytes, block.usedBytes + length);
        chunk.set(length === piece.length ? piece : piece.subarray(from, from + length));
        // The first push to an empty array would reserve room for 17 elements.
        if (chunks === undefined) chunks = [chunk];
        else chunks.push(chunk);
        block.usedBytes += length;
        from += length;
        this.#end += length;
      }
    }
    return chunks ?? [];
  }

  /** Fills `target` with the bytes from a position on. */
  copy(position: number, target: Uint8Array): void {
    for (let index = this.#indexOf(position), at = 0; at < target.length; index++) {
      const block = this.#blocks[index];
      assert(block !== undefined && block.start <= position + at, 'the copied bytes are in memory');
      const from = position + at - block.start;
      const length = Math.min(block.usedBytes - from, target.length - at);
      target.set(block.bytes.subarray(from, from + length), at);
      at += length;
    }
  }

  /** Releases the bytes before a position. Without any bytes it holds no memory, as there may be thousands of idle logs. */
  releaseBefore(position: number): void {
    for (let block = this.#blocks[0]; block !== undefined; block = this.#blocks[0]) {
      if (block.start + block.usedBytes > position) return;
      this.#blocks.shift();
      this.#pool.giveBack(block.bytes);
    }
    this.#current = undefined;
  }

  /** Releases the bytes from a position on. */
  releaseFrom(position: number): void {
    if (position === this.#end) return;
    this.#end = position;
    this.#current = undefined;
    for (let block = this.#blocks.at(-1); block !== undefined; block = this.#blocks.at(-1)) {
      block.usedBytes = Math.min(block.usedBytes, position - block.start);
      if (block.usedBytes > 0) return;
      this.#blocks.pop();
      this.#pool.giveBack(block.bytes);
    }
  }

  /** The last block that starts at or before a position. */
  #indexOf(position: number): number {
    let low = 0;
    let high = this.#blocks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if ((this.#blocks[middle] as Block).start <= position) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  #blockFor(missingBytes: number): Block {
    const current = this.#current;
    if (current !== undefined && current.usedBytes < current.bytes.length) return current;
    // Blocks grow with use: there may be thousands of logs with few frames.
    const sizeBytes = Math.max(2 * (current?.bytes.length ?? 0), missingBytes);
    const bytes = sizeBytes >= sharedBlockBytes ? this.#pool.take() : new Uint8Array(sizeBytes);
    this.#current = { bytes, start: this.#end, usedBytes: 0 };
    this.#blocks.push(this.#current);
    return this.#current;
  }
}
