import { writeUvarint } from '@streambus/runtime';
import { VarintReader } from '../bytes/varint.ts';
import type { Stored } from './rows.ts';

const maxVarintBytes = 8;

/** Up to this length, a loop copies a string faster than a call into Node does. */
const maxShortLength = 32;

/** Writes the fields of the store's formats (docs/internals/formats/store.md) into a buffer that grows. */
export class FieldWriter {
  #buffer: Buffer = Buffer.allocUnsafe(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** A view of what was written, which is valid until {@link clear}. */
  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  clear(): void {
    this.#length = 0;
  }

  varint(value: number): void {
    this.#reserve(maxVarintBytes);
    this.#length = writeUvarint(this.#buffer, this.#length, value);
  }

  text(text: string): void {
    if (text.length <= maxShortLength && this.#tryShort(text, text.length, 0x7f)) return;
    const length = Buffer.byteLength(text);
    this.varint(length);
    this.#write(text, length, 'utf8');
  }

  /** The length is written plus 1, and 0 stands for no value. */
  value(value: Stored | undefined): void {
    if (value !== undefined && value.length <= maxShortLength && this.#tryShort(value, value.length + 1, 0xff)) return;
    this.varint(value === undefined ? 0 : value.length + 1);
    if (value !== undefined) this.#write(value, value.length, 'latin1');
  }

  /** Writes a length of one byte, and one byte for each character. @returns false if a character is above `maxCode` */
  #tryShort(text: string, lengthByte: number, maxCode: number): boolean {
    this.#reserve(1 + text.length);
    const buffer = this.#buffer;
    let position = this.#length;
    buffer[position++] = lengthByte;
    for (let at = 0; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code > maxCode) return false;
      buffer[position++] = code;
    }
    this.#length = position;
    return true;
  }

  #write(text: string, length: number, encoding: BufferEncoding): void {
    this.#reserve(length);
    this.#length += this.#buffer.write(text, this.#length, length, encoding);
  }

  #reserve(length: number): void {
    if (this.#length + length <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafe(Math.max(2 * this.#buffer.length, this.#length + length));
    larger.set(this.bytes);
    this.#buffer = larger;
  }
}

/** Reads what {@link FieldWriter} has written. Strings are copies, so they keep no buffer alive. */
export class FieldReader extends VarintReader {
  readonly #buffer: Buffer;

  constructor(bytes: Uint8Array, position = 0) {
    super(bytes, position);
    this.#buffer = asBuffer(bytes);
  }

  text(): string {
    return this.#read(this.varint(), 'utf8');
  }

  value(): Stored | undefined {
    const length = this.varint();
    return length === 0 ? undefined : this.#read(length - 1, 'latin1');
  }

  /** A count, and that many items. */
  array<Item>(read: () => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.varint(); left > 0 && !this.broken; left--) items.push(read());
    return items;
  }

  #read(length: number, encoding: BufferEncoding): string {
    const start = this.position;
    this.position += length;
    if (this.position > this.bytes.length) this.broken = true;
    return this.#buffer.toString(encoding, start, this.position);
  }
}

/** A view, not a copy. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
