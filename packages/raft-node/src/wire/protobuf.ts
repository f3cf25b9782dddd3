import { StreamBusError, uvarintBytes, writeUvarint } from '@streambus/runtime';
import { VarintReader } from '../bytes/varint.ts';

/** These are codes of `@streambus/codec`, which encodes the same messages. */
type WireErrorCode = 'CODEC_MALFORMED' | 'CODEC_VALUE_INVALID' | 'CODEC_NOT_ENCODABLE';

/** Bytes are not a valid message, or a value does not fit its field. */
export class WireError extends StreamBusError<WireErrorCode> {
  static override readonly classId: string = '@streambus/raft-node/WireError';
  override readonly name = 'WireError';

  constructor(code: WireErrorCode, message: string) {
    super(code, message);
  }
}

const wireTypes = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 } as const;

/** Collects the fields of a protobuf message. Their data is copied only once, by {@link FieldWriter.finish}. */
export class FieldWriter {
  /** A number stands for its varint. */
  readonly #parts: (number | Uint8Array)[] = [];
  #sizeBytes = 0;

  /** @throws WireError */
  number(field: number, value: number): this {
    if (!Number.isSafeInteger(value) || value < 0)
      throw new WireError('CODEC_NOT_ENCODABLE', `field ${field} is ${value}; it must be an integer from 0 to 2^53-1`);
    this.#varint(field * 8 + wireTypes.varint);
    this.#varint(value);
    return this;
  }

  /** Writes nothing for empty bytes. */
  bytes(field: number, value: Uint8Array): this {
    if (value.length === 0) return this;
    this.#varint(field * 8 + wireTypes.bytes);
    this.#varint(value.length);
    this.#parts.push(value);
    this.#sizeBytes += value.length;
    return this;
  }

  message<Value>(field: number, value: Value, write: (writer: FieldWriter, value: Value) => unknown): this {
    this.#varint(field * 8 + wireTypes.bytes);
    const lengthAt = this.#parts.push(0) - 1;
    const before = this.#sizeBytes;
    write(this, value);
    const length = this.#sizeBytes - before;
    this.#parts[lengthAt] = length;
    this.#sizeBytes += uvarintBytes(length);
    return this;
  }

  finish(allocate = (length: number): Uint8Array => new Uint8Array(length)): Uint8Array {
    const bytes = allocate(this.#sizeBytes);
    let position = 0;
    for (const part of this.#parts) {
      if (typeof part === 'number') position = writeUvarint(bytes, position, part);
      else {
        bytes.set(part, position);
        position += part.length;
      }
    }
    return bytes;
  }

  #varint(value: number): void {
    this.#parts.push(value);
    this.#sizeBytes += uvarintBytes(value);
  }
}

/** Reads the fields of a protobuf message one by one. A caller ignores the fields that it does not know. */
export class FieldReader {
  /** The number of the current field. */
  field = 0;
  readonly #reader: VarintReader;
  #value: number | Uint8Array = 0;

  constructor(bytes: Uint8Array) {
    // Views of a Buffer are Buffers. This makes the results plain arrays for every input.
    const isPlain = bytes.constructor === Uint8Array;
    this.#reader = new VarintReader(isPlain ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
  }

  /** Moves to the next field. @returns false at the end @throws WireError */
  next(): boolean {
    const reader = this.#reader;
    if (reader.atEnd) return false;
    const tag = reader.varint();
    const wireType = tag % 8;
    this.field = (tag - wireType) / 8;
    if (wireType === wireTypes.varint) this.#value = reader.varint();
    else if (wireType === wireTypes.bytes) this.#value = reader.take(reader.varint());
    else if (wireType === wireTypes.fixed64) this.#value = reader.take(8);
    else if (wireType === wireTypes.fixed32) this.#value = reader.take(4);
    else throw this.#malformed(`has the wire type ${wireType}`);
    if (reader.broken || this.field === 0) throw this.#malformed('is incomplete or invalid');
    return true;
  }

  get number(): number {
    if (typeof this.#value !== 'number') throw this.#malformed('is not a number');
    return this.#value;
  }

  /** The value of a repeated field, packed or not. */
  get numbers(): number[] {
    if (typeof this.#value === 'number') return [this.#value];
    const packed = new VarintReader(this.#value);
    const numbers: number[] = [];
    while (!packed.atEnd) numbers.push(packed.varint());
    if (packed.broken) throw this.#malformed('has an invalid number');
    return numbers;
  }

  /** A view of the input. */
  get bytes(): Uint8Array {
    if (typeof this.#value === 'number') throw this.#malformed('is a number');
    return this.#value;
  }

  /** The value of an enum field. @throws WireError */
  oneOf<Member extends number>(members: ReadonlySet<Member>, what: string): Member {
    const value = this.number as Member;
    if (members.has(value)) return value;
    throw new WireError('CODEC_VALUE_INVALID', `${what} is ${value}; it must be one of ${[...members].join(', ')}`);
  }

  #malformed(problem: string): WireError {
    const { length } = this.#reader.bytes;
    return new WireError('CODEC_MALFORMED', `${length} bytes are not a valid message: field ${this.field} ${problem}`);
  }
}
