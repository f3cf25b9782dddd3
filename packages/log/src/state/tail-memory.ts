import { assert } from '@streambus/runtime';
import { type BlockPool, sharedBlockBytes } from '../resources/block-pool.ts';

/** A piece of memory for several frames of one log. */
export interface TailBlock {
  readonly bytes: Uint8Array;
  usedBytes: number;
  /** Frames in memory that have bytes in this block. */
  frames: number;
}

/** The memory that holds a frame. */
export interface StoredFrame {
  readonly chunks: readonly Uint8Array[];
  readonly blocks: readonly TailBlock[];
}

/**
 * The memory for the frames at the end of one log. Adjacent frames are adjacent in memory too, so that they are written
 * in few pieces.
 */
export class TailMemory {
  readonly #pool: BlockPool;
  /** The block with room for the next frame. */
  #current: TailBlock | undefined;

  constructor(pool: BlockPool) {
    this.#pool = pool;
  }

  /** Copies a frame. It stays until {@link release}. */
  store(source: readonly Uint8Array[], sizeBytes: number): StoredFrame {
    const chunks: Uint8Array[] = [];
    const blocks: TailBlock[] = [];
    let missingBytes = sizeBytes;
    for (const piece of source) {
      for (let from = 0; from < piece.length; ) {
        const block = this.#blockFor(missingBytes);
        if (blocks.at(-1) !== block) {
          block.frames++;
          blocks.push(block);
        }
        const length = Math.min(piece.length - from, block.bytes.length - block.usedBytes);
        block.bytes.set(length === piece.length ? piece : piece.subarray(from, from + length), block.usedBytes);
        chunks.push(block.bytes.subarray(block.usedBytes, block.usedBytes + length));
        block.usedBytes += length;
        from += length;
        missingBytes -= length;
      }
    }
    return { chunks, blocks };
  }

  /** Frees the memory of a frame, which must not be read afterwards. */
  release(blocks: readonly TailBlock[]): void {
    for (const block of blocks) {
      block.frames--;
      assert(block.frames >= 0, 'a frame is released once');
      if (block.frames === 0 && block !== this.#current) this.#pool.giveBack(block.bytes);
    }
  }

  /** Frees the block for the next frame, because the log is idle. */
  clear(): void {
    const block = this.#current;
    this.#current = undefined;
    if (block?.frames === 0) this.#pool.giveBack(block.bytes);
  }

  #blockFor(missingBytes: number): TailBlock {
    const current = this.#current;
    if (current !== undefined && current.usedBytes < current.bytes.length) return current;
    this.clear();
    // Blocks grow with use: there may be thousands of logs with few frames.
    const wantedBytes = current === undefined ? missingBytes : 2 * current.bytes.length;
    const sizeBytes = Math.max(wantedBytes, missingBytes);
    const bytes = sizeBytes >= sharedBlockBytes ? this.#pool.take() : new Uint8Array(sizeBytes);
    const block = { bytes, usedBytes: 0, frames: 0 };
    this.#current = block;
    return block;
  }
}
