import { CodecError } from './errors.ts';

/** An encoded field of a message. */
export interface WireField {
  readonly number: number;
  /** The whole field, with tag and length. */
  readonly whole: Uint8Array;
  /** The value of a length-delimited field, such as a message or a string. */
  readonly content: Uint8Array | undefined;
}

const wireTypes = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 } as const;
const maxVarintBytes = 10;
const maxLength = 2 ** 31 - 1;

/**
 * Splits an encoded message into its fields. The bytes may arrive in pieces of any size. Each field is returned as soon
 * as it is complete, and only an incomplete one is kept.
 */
export class FieldCutter {
  readonly #what: string;
  #begun: Uint8Array[] = [];
  #begunBytes = 0;
  /** Number of bytes that the incomplete field needs at least. */
  #wantedBytes = 0;
  #takenBytes = 0;

  /** @param what - the name of the message, for errors */
  constructor(what: string) {
    this.#what = what;
  }

  /**
   * Adds the next bytes and returns the complete fields. They are views of the bytes, or of a copy.
   *
   * @throws CodecError `CODEC_MALFORMED`
   */
  *add(piece: Uint8Array): Generator<WireField, undefined, undefined> {
    if (this.#begunBytes + piece.length < this.#wantedBytes) {
      this.#keep(piece);
      return;
    }
    const bytes = this.#withBegun(piece);
    for (let position = 0; position < bytes.length;) {
      const field = this.#fieldAt(bytes, position);
      if (typeof field === 'number') {
        this.#wantedBytes = field;
        this.#keep(bytes.subarray(position));
        return;
      }
      position += field.whole.length;
      this.#takenBytes += field.whole.length;
      yield field;
    }
  }

  /** Call this after the last bytes. @throws CodecError `CODEC_MALFORMED` if a field is incomplete */
  end(): void {
    if (this.#begunBytes > 0) throw this.#malformed(`it ends ${this.#begunBytes} bytes after a field has begun`);
  }

  /** Copies the piece, because the caller may reuse its memory. `slice` would not copy a Buffer. */
  #keep(piece: Uint8Array): void {
    this.#begun.push(new Uint8Array(piece));
    this.#begunBytes += piece.length;
  }

  #withBegun(piece: Uint8Array): Uint8Array {
    if (this.#begunBytes === 0) return piece;
    const bytes = new Uint8Array(this.#begunBytes + piece.length);
    let position = 0;
    for (const part of [...this.#begun, piece]) {
      bytes.set(part, position);
      position += part.length;
    }
    this.#begun = [];
    this.#begunBytes = 0;
    this.#wantedBytes = 0;
    return bytes;
  }

  /** @returns the field, or the number of bytes that it needs at least if it is incomplete */
  #fieldAt(bytes: Uint8Array, start: number): WireField | number {
    const available = bytes.length - start;
    const tag = this.#varintAt(bytes, start);
    if (tag === undefined) return available + 1;
    const number = Math.floor(tag.value / 8);
    if (number === 0 || tag.value > 0xffff_ffff) throw this.#malformed(`there is a field ${number}`);
    const extent = this.#extentAt(bytes, tag.end, tag.value % 8);
    if (extent === undefined) return available + 1;
    if (extent.end - start > available) return extent.end - start;
    const whole = bytes.subarray(start, extent.end);
    return {
      number,
      whole,
      content: extent.begin === undefined ? undefined : bytes.subarray(extent.begin, extent.end),
    };
  }

  /** The end of a field's value, and its start if it has a length; undefined if the bytes are incomplete. */
  #extentAt(
    bytes: Uint8Array,
    position: number,
    wireType: number,
  ): { readonly begin: number | undefined; readonly end: number } | undefined {
    switch (wireType) {
      case wireTypes.varint: {
        const varint = this.#varintAt(bytes, position);
        return varint && { begin: undefined, end: varint.end };
      }
      case wireTypes.fixed64:
        return { begin: undefined, end: position + 8 };
      case wireTypes.fixed32:
        return { begin: undefined, end: position + 4 };
      case wireTypes.lengthDelimited: {
        const length = this.#varintAt(bytes, position);
        if (length === undefined) return undefined;
        if (length.value > maxLength) throw this.#malformed(`a field has ${length.value} bytes`);
        return { begin: length.end, end: length.end + length.value };
      }
      default:
        throw this.#malformed(`a field has the wire type ${wireType}`);
    }
  }

  #varintAt(bytes: Uint8Array, start: number): { readonly value: number; readonly end: number } | undefined {
    let value = 0;
    let scale = 1;
    for (let at = start; at < start + maxVarintBytes; at++) {
      const byte = bytes[at];
      if (byte === undefined) return undefined;
      value += (byte % 128) * scale;
      if (byte < 128) return { value, end: at + 1 };
      scale *= 128;
    }
    throw this.#malformed('a varint has more than ten bytes');
  }

  #malformed(why: string): CodecError {
    return new CodecError('CODEC_MALFORMED', `no ${this.#what} from byte ${this.#takenBytes} on: ${why}`);
  }
}
