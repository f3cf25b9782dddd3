import { toError } from '@streambus/runtime';
import type { Place } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Reads a record sequentially. Numbers are little-endian, as in Avro and Protobuf. */
export class ByteReader {
  /** The path of the value being read, for error messages. */
  readonly place: Place = [];
  position = 0;
  /** The current record nesting depth. */
  depth = 0;
  readonly #bytes: Uint8Array;
  #dataView: DataView | undefined;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get #view(): DataView {
    this.#dataView ??= new DataView(this.#bytes.buffer, this.#bytes.byteOffset, this.#bytes.byteLength);
    return this.#dataView;
  }

  get length(): number {
    return this.#bytes.length;
  }

  get left(): number {
    return this.#bytes.length - this.position;
  }

  byte(): number {
    return this.#bytes[this.#advance(1)] as number;
  }

  /** Returns the next bytes as a view, without copying. */
  raw(length: number): Uint8Array {
    const start = this.#advance(length);
    return this.#bytes.subarray(start, start + length);
  }

  /** Returns a copy of the next bytes. `slice()` would not copy if the input is a Buffer. */
  copy(length: number): Uint8Array {
    return new Uint8Array(this.raw(length));
  }

  text(length: number): string {
    const start = this.position;
    try {
      return decoder.decode(this.raw(length));
    } catch (error) {
      if (toError(error).name === 'TypeError') refuseData(`the string at byte ${start} is not UTF-8`);
      throw error;
    }
  }

  skip(length: number): void {
    this.#advance(length);
  }

  /** Checks a string like {@link text}, without creating it if it is ASCII. */
  skipText(length: number): void {
    const start = this.#advance(length);
    const bytes = this.#bytes;
    let bits = 0;
    for (let at = start; at < start + length; at++) bits |= bytes[at] as number;
    if (bits < 0x80) return;
    this.position = start;
    this.text(length);
  }

  /** Reads an unsigned varint of up to 64 bits. Returns a `bigint` if a `number` would lose precision. */
  varint(): number | bigint {
    const start = this.position;
    let value = 0;
    for (let factor = 1; factor <= 2 ** 42; factor *= 128) {
      const byte = this.byte();
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
    let large = BigInt(value);
    for (let shift = 49n; shift <= 63n; shift += 7n) {
      const byte = this.byte();
      large |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        if (large >= 2n ** 64n) break;
        return exact(large);
      }
    }
    return refuseData(`the number at byte ${start} has more than 64 bits`);
  }

  /** Reads a signed, zigzag-encoded varint of up to 64 bits. */
  zigzag(): number | bigint {
    const first = this.#bytes[this.position];
    if (first !== undefined && first < 0x80) {
      this.position++;
      return (first >>> 1) ^ -(first & 1);
    }
    const value = this.varint();
    if (typeof value === 'number' && value < 2 ** 31) return (value >>> 1) ^ -(value & 1);
    if (typeof value === 'number') return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
    return exact(value & 1n ? -(value >> 1n) - 1n : value >> 1n);
  }

  float(): number {
    return this.#view.getFloat32(this.#advance(4), true);
  }

  double(): number {
    return this.#view.getFloat64(this.#advance(8), true);
  }

  fixed32(): number {
    return this.#view.getUint32(this.#advance(4), true);
  }

  fixed64(): bigint {
    return this.#view.getBigUint64(this.#advance(8), true);
  }

  #advance(length: number): number {
    const start = this.position;
    if (length > this.#bytes.length - start) {
      refuseData(`the record has ${this.#bytes.length} bytes and ends in the middle of this value`);
    }
    this.position = start + length;
    return start;
  }
}

/** Converts to a `number` if that loses no precision. */
export function exact(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}
