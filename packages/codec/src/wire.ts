import { types } from 'node:util';
import { markAsUntransferable } from 'node:worker_threads';
import { showValue, toError } from '@streambus/runtime';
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
    super(inputBytes(bytes));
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

/**
 * Returns a plain array, because the views of a Buffer are Buffers. protobufjs would read other values as an empty
 * message, such as a hard state without its vote.
 *
 * @throws CodecError `CODEC_MALFORMED`
 */
export function inputBytes(input: unknown): Uint8Array {
  if (ArrayBuffer.isView(input))
    return input.constructor === Uint8Array
      ? (input as Uint8Array)
      : new Uint8Array(input.buffer, input.byteOffset, input.byteLength);
  if (types.isAnyArrayBuffer(input)) return new Uint8Array(input);
  throw new CodecError('CODEC_MALFORMED', `the input is ${showValue(input, 'secret')}; it must be a Uint8Array`);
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

  /** protobufjs would write any other value as the empty string. */
  override string(value: string): protobuf.Writer {
    if (typeof value === 'string') return super.string(value);
    throw new CodecError('CODEC_NOT_ENCODABLE', `a text field is ${showValue(value)}; it must be a string`);
  }

  /** protobufjs would write a value without a length as no bytes. It reads a string as base64. */
  override bytes(value: Uint8Array | string): protobuf.Writer {
    if (typeof value.length === 'number') return super.bytes(value);
    if (types.isAnyArrayBuffer(value)) return super.bytes(new Uint8Array(value));
    throw new CodecError('CODEC_NOT_ENCODABLE', `a field is ${showValue(value, 'secret')}; it must be a Uint8Array`);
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
  // A transfer to another thread would empty the other results in the slab.
  if (sizeBytes === slabBytes) markAsUntransferable(writer.buf.buffer);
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
    throw new CodecError('CODEC_MALFORMED', `${bytes.byteLength} bytes are not a valid ${what}: ${cause.message}`, {
      cause,
    });
  }
}
