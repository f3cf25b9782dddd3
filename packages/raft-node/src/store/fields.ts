import { writeUvarint } from '@streambus/runtime';
import { VarintReader } from '../bytes/varint.ts';
import type { Stored } from './rows.ts';

const maxVarintBytes = 8;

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
    const length = Buffer.byteLength(text);
    this.varint(length);
    this.#write(text, length, 'utf8');
  }

  /** The length is written plus 1, and 0 stands for no value. */
  value(value: Stored | undefined): void {
    this.varint(value === undefined ? 0 : value.length + 1);
    if (value !== undefined) this.#write(value, value.length, 'latin1');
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
