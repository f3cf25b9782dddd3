import { returnMemory } from '@streambus/runtime';

/**
 * Tracks response buffers that still hold undelivered batches. All partitions of a response share its buffer. Buffers
 * are reused for later responses: V8 frees such long-lived memory only in full garbage collections, which would take a
 * quarter of the time.
 */
export class ResponseMemory {
  /** The number of batches in each buffer. */
  readonly #batches = new Map<ArrayBufferLike, number>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  hold({ buffer }: Uint8Array): void {
    const others = this.#batches.get(buffer) ?? 0;
    this.#batches.set(buffer, others + 1);
    if (others === 0) this.#bytes += buffer.byteLength;
  }

  release(bytes: Uint8Array): void {
    const { buffer } = bytes;
    const others = (this.#batches.get(buffer) ?? 1) - 1;
    if (others > 0) {
      this.#batches.set(buffer, others);
      return;
    }
    this.#batches.delete(buffer);
    this.#bytes -= buffer.byteLength;
    returnMemory([bytes]);
  }
}
