import { toError } from '@streambus/runtime';
import protobuf from 'protobufjs/minimal.js';
import { CodecError } from './errors.ts';

/** The methods of protobufjs readers that are used here. Their own types have 64-bit numbers only as `Long`. */
interface ReaderBase {
  readonly buf: Uint8Array;
  pos: number;
  readonly len: number;
  discardUnknown: boolean;
}

const ReaderBase = protobuf.Reader as unknown as new (bytes: Uint8Array) => ReaderBase;

/**
 * Reads 64-bit fields as numbers, and refuses those above 2^53-1. It does not change the global configuration of
 * protobufjs (`util.Long`), because other code in this process may depend on it.
 */
export class NumberReader extends ReaderBase {
  constructor(bytes: Uint8Array) {
    // Views of a Buffer are Buffers. This makes the results plain arrays for every input.
    super(bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength));
    this.discardUnknown = true;
  }

  /** @throws CodecError `CODEC_NUMBER_TOO_LARGE` */
  uint64(): number {
    const first = this.#nextByte();
    if (first < 128) return first;
    let value = first - 128;
    // At most nine more bytes. Once the sum is above 2^53 it stays above it, however it is rounded.
    for (let scale = 128; scale <= 2 ** 63; scale *= 128) {
      const byte = this.#nextByte();
      if (byte < 128) return checkedNumber(value + byte * scale);
      value += (byte - 128) * scale;
    }
    throw new RangeError('a varint has more than ten bytes');
  }

  #nextByte(): number {
    const byte = this.pos < this.len ? this.buf[this.pos] : undefined;
    if (byte === undefined) throw new RangeError(`a varint ends at byte ${this.pos}`);
    this.pos += 1;
    return byte;
  }
}

function checkedNumber(value: number): number {
  if (value <= Number.MAX_SAFE_INTEGER) return value;
  throw new CodecError('CODEC_NUMBER_TOO_LARGE', `a 64-bit field is about ${value}; it must be at most 2^53-1`);
}

/** Writes 64-bit numbers directly, without splitting them into two halves, because most are small. */
class NumberWriter extends protobuf.Writer {
  override uint64(value: number): protobuf.Writer {
    return value <= 0xffffffff ? this.uint32(value) : super.uint64(value);
  }
}

/** The encoding part of a generated class. */
export interface WireEncoder<Properties> {
  encode(message: Properties, writer: protobuf.Writer): protobuf.Writer;
}

/** The decoding part of a generated class. */
export interface WireDecoder<Shape> {
  decode(reader: protobuf.Reader): Shape;
}

/**
 * Encodes a message with its generated class. Small results share a slab of {@link slabBytes}, like Node's Buffer pool,
 * because allocating separate arrays would take longer than filling them.
 *
 * @param expectedBytes - if the result is no larger, its data is not copied again
 */
export function toBytes<Properties>(type: WireEncoder<Properties>, message: Properties, expectedBytes = 0): Uint8Array {
  const neededBytes = Math.max(expectedBytes, minSlabRestBytes);
  const fits = slabWriter !== undefined && slabWriter.pos + neededBytes <= slabBytes;
  const writer = (fits && slabWriter) || freshWriter(Math.max(neededBytes, slabBytes));
  // A writer that has thrown is not used again.
  slabWriter = undefined;
  const { buf: memory, pos: start } = writer;
  type.encode(message, writer);
  if (writer.buf !== memory) return writer.buf.slice(start, writer.pos);
  if (memory.length === slabBytes) slabWriter = writer;
  return memory.subarray(start, writer.pos);
}

const slabBytes = 8192;
const minSlabRestBytes = 512;
let slabWriter: NumberWriter | undefined;

function freshWriter(sizeBytes: number): NumberWriter {
  const writer = new NumberWriter();
  writer.buf = new Uint8Array(sizeBytes);
  return writer;
}

/**
 * Decodes bytes with a generated class and converts the result. Every failure is a CodecError that
 * names what was decoded.
 */
export function fromBytes<Shape, Value>(
  what: string,
  type: WireDecoder<Shape>,
  bytes: Uint8Array,
  convert: (shape: Shape) => Value,
): Value {
  return convert(decoded(what, type, bytes));
}

function decoded<Shape>(what: string, type: WireDecoder<Shape>, bytes: Uint8Array): Shape {
  try {
    return type.decode(new NumberReader(bytes) as unknown as protobuf.Reader);
  } catch (error) {
    if (error instanceof CodecError) throw error;
    const cause = toError(error);
    throw new CodecError('CODEC_MALFORMED', `${bytes.length} bytes are not a valid ${what}: ${cause.message}`, {
      cause,
    });
  }
}
