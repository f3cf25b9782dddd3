/**
 * Reads consecutive values of `writeUvarint`. After the end, or for a value above 2^53-1, {@link VarintReader.broken}
 * is set and the result is 0.
 */
export class VarintReader {
  readonly bytes: Uint8Array;
  position: number;
  /** Whether a value was missing or invalid. */
  broken = false;

  constructor(bytes: Uint8Array, position = 0) {
    this.bytes = bytes;
    this.position = position;
  }

  get atEnd(): boolean {
    return this.position >= this.bytes.length;
  }

  varint(): number {
    let value = 0;
    for (let scale = 1; scale <= Number.MAX_SAFE_INTEGER; scale *= 128) {
      const byte = this.bytes[this.position++];
      if (byte === undefined) break;
      value += (byte & 127) * scale;
      if (byte < 128) return Number.isSafeInteger(value) ? value : this.#fail();
    }
    return this.#fail();
  }

  /** A view of the next `length` bytes. */
  take(length: number): Uint8Array {
    if (length > this.bytes.length - this.position) this.#fail();
    const view = this.bytes.subarray(this.position, this.position + length);
    this.position += length;
    return view;
  }

  /** A view of all remaining bytes. */
  rest(): Uint8Array {
    return this.take(this.bytes.length - this.position);
  }

  #fail(): number {
    this.broken = true;
    return 0;
  }
}
