import { checkArgument, is, requireBytes } from '@streambus/runtime';
import { refuseData } from '../base/schema-error.ts';

/** Identifies a record's schema by numeric id or by GUID. */
export type SchemaId = number | string;

/** A key or value in the wire format of schema registry serializers. */
export interface SchemaFrame {
  readonly id: SchemaId;
  /** The bytes after the id. For Protobuf they start with the message indexes, unless those are in `place`. */
  readonly content: Uint8Array;
  /** The Protobuf message indexes, if the schema id is in a record header. */
  readonly place?: Uint8Array;
}

const idBytes = 5;
const isId = is.integer(0, 2 ** 31 - 1);
const guidBytes = 17;

/**
 * Reads which schema a key or a value has.
 *
 * @param header - the value of the record's last header `__key_schema_id` or `__value_schema_id`, which newer
 * serializers can write
 * @returns undefined for content without a schema
 */
export function readFrame(content: Uint8Array, header?: Uint8Array | null): SchemaFrame | undefined {
  requireBytes(content, 'content');
  if (header === undefined || header === null) return readPrefix(content);
  requireBytes(header, 'header');
  const prefix = readPrefix(header);
  return prefix && { id: prefix.id, content, place: prefix.content };
}

function readPrefix(bytes: Uint8Array): SchemaFrame | undefined {
  if (bytes[0] === 0 && bytes.length >= idBytes) {
    let id = 0;
    for (let at = 1; at < idBytes; at++) id = (id << 8) | (bytes[at] as number);
    return { id, content: bytes.subarray(idBytes) };
  }
  if (bytes[0] !== 1 || bytes.length < guidBytes) return undefined;
  const digits = Buffer.from(bytes.buffer, bytes.byteOffset, guidBytes).toString('hex', 1);
  const guid = digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
  return { id: guid, content: bytes.subarray(guidBytes) };
}

/** Prefixes a record's content with the schema id. @param place - Protobuf message indexes, see {@link formatPlace} */
export function writeFrame(id: number, content: Uint8Array, place: Uint8Array = new Uint8Array()): Uint8Array {
  checkArgument('id', id, isId);
  requireBytes(content, 'content');
  requireBytes(place, 'place');
  const bytes = new Uint8Array(idBytes + place.length + content.length);
  new DataView(bytes.buffer).setInt32(1, id);
  bytes.set(place, idBytes);
  bytes.set(content, idBytes + place.length);
  return bytes;
}

/**
 * Reads the message indexes that locate a Protobuf message in its file: a count, then one index per nesting level,
 * all as zigzag varints. A count of 0 means the first message.
 */
export function readPlace(bytes: Uint8Array): { readonly numbers: readonly number[]; readonly end: number } {
  let end = 0;
  const next = (): number => {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = bytes[end++];
      if (byte === undefined) break;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return (value >>> 1) ^ -(value & 1);
    }
    return refuseData('it does not say which message of the schema it has');
  };
  const count = next();
  if (count === 0) return { numbers: [0], end };
  if (count < 0 || count > bytes.length) refuseData(`its message is ${count} levels deep`);
  return { numbers: Array.from({ length: count }, next), end };
}

export function formatPlace(numbers: readonly number[]): Uint8Array {
  if (numbers.length === 1 && numbers[0] === 0) return Uint8Array.of(0);
  const bytes: number[] = [];
  for (const number of [numbers.length, ...numbers]) {
    let left = 2 * number;
    for (; left > 0x7f; left = Math.floor(left / 128)) bytes.push((left & 0x7f) | 0x80);
    bytes.push(left);
  }
  return Uint8Array.from(bytes);
}
