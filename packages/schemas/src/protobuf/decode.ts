import { setOwn } from '../base/json.ts';
import { enterRecord } from '../base/limits.ts';
import { withPlace } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';
import { ByteReader } from '../binary/byte-reader.ts';
import { namesOf } from './enums.ts';
import { type Field, type FieldType, isImplicit, isMessage, type Message, type ProtoEnum } from './model.ts';
import { readLength, readScalar, wireTypeOf } from './scalars.ts';
import { fromMessage } from './well-known-values.ts';

/** @throws SchemaError INVALID_DATA */
export function decodeMessage(bytes: Uint8Array, message: Message): unknown {
  const input = new ByteReader(bytes);
  return withPlace(input.place, () => readMessage(input, message, bytes.length));
}

const fieldsOf = new WeakMap<Message, ReadonlyMap<number, Field>>();

function fieldsByNumber(message: Message): ReadonlyMap<number, Field> {
  let fields = fieldsOf.get(message);
  if (fields === undefined) {
    fields = new Map(message.fields.map((field) => [field.number, field]));
    fieldsOf.set(message, fields);
  }
  return fields;
}

/** @param end - the position after the message; undefined for a group, which ends with a tag */
function readMessage(input: ByteReader, message: Message, end?: number): unknown {
  enterRecord(input);
  const fields = fieldsByNumber(message);
  const values = new Map<Field, unknown>();
  while (end === undefined || input.position < end) {
    const tag = Number(input.varint());
    const [number, wireType] = [Math.floor(tag / 8), tag % 8];
    if (wireType === 4 && end === undefined) break;
    if (number === 0) refuseData('a field has the number 0');
    const field = fields.get(number);
    if (field === undefined || !readField(input, field, wireType, values)) skip(input, wireType);
  }
  if (end !== undefined && input.position !== end) refuseData(`${message.fullName} ends in the middle of a value`);
  input.depth--;
  return fromMessage(message, collect(message, values));
}

/** Builds the record in schema order, and fills in defaults for fields that are omitted when they have that value. */
function collect(message: Message, values: ReadonlyMap<Field, unknown>): Record<string, unknown> {
  const record: Record<string, unknown> = {};
  for (const field of message.fields) {
    const value = values.get(field);
    if (value !== undefined) setOwn(record, field.name, value);
    else if (field.label === 'repeated') setOwn(record, field.name, []);
    else if (field.keyType !== undefined) setOwn(record, field.name, {});
    else if (isImplicit(field)) setOwn(record, field.name, defaultOf(field.type));
  }
  return record;
}

export function defaultOf(type: FieldType): unknown {
  if (typeof type === 'object') return type.kind === 'enum' ? nameOf(type, 0) : {};
  if (type === 'string') return '';
  if (type === 'bytes') return new Uint8Array();
  return type === 'bool' ? false : 0;
}

/** @returns false if the wire type differs from the schema's; the field is then treated as unknown */
function readField(input: ByteReader, field: Field, wireType: number, values: Map<Field, unknown>): boolean {
  const expected = field.isGroup ? 3 : field.keyType === undefined ? wireTypeOf(field.type) : 2;
  const isBlock = field.label === 'repeated' && wireType === 2 && expected !== 2 && expected !== 3;
  if (wireType !== expected && !isBlock) return false;
  input.place.push(field.name);
  if (field.keyType !== undefined) readEntry(input, field, values);
  else if (isBlock) readBlock(input, field, listOf(field, values));
  else if (field.label === 'repeated') {
    const list = listOf(field, values);
    input.place.push(list.length);
    list.push(readValue(input, field));
    input.place.pop();
  } else {
    // The last field of a oneof wins.
    if (field.oneof !== undefined)
      for (const other of values.keys()) if (other.oneof === field.oneof) values.delete(other);
    values.set(field, readValue(input, field));
  }
  input.place.pop();
  return true;
}

function listOf(field: Field, values: Map<Field, unknown>): unknown[] {
  const known = values.get(field) as unknown[] | undefined;
  const list = known ?? [];
  if (known === undefined) values.set(field, list);
  return list;
}

function readBlock(input: ByteReader, field: Field, list: unknown[]): void {
  const end = endOf(input);
  while (input.position < end) list.push(readValue(input, field));
}

function readEntry(input: ByteReader, field: Field, values: Map<Field, unknown>): void {
  const map = (values.get(field) ?? {}) as Record<string, unknown>;
  values.set(field, map);
  const end = endOf(input);
  let key: unknown = defaultOf(field.keyType as FieldType);
  let value: unknown;
  while (input.position < end) {
    const tag = Number(input.varint());
    if (tag >> 3 === 1) key = readScalar(field.keyType as 'string', input);
    else if (tag >> 3 === 2) value = readValue(input, field);
    else skip(input, tag % 8);
  }
  setOwn(map, String(key), value ?? defaultOf(field.type));
}

function readValue(input: ByteReader, { type, isGroup }: Field): unknown {
  if (typeof type === 'string') return readScalar(type, input);
  if (isMessage(type)) return readMessage(input, type, isGroup ? undefined : endOf(input));
  return nameOf(type, readScalar('int32', input) as number);
}

/** Returns the name of an enum value, or the number if the schema does not define it. */
function nameOf(type: ProtoEnum, number: number): string | number {
  return namesOf(type).get(number) ?? number;
}

function endOf(input: ByteReader): number {
  const length = readLength(input);
  if (length > input.left) refuseData(`the record has ${input.length} bytes and ends in the middle of this value`);
  return input.position + length;
}

function skip(input: ByteReader, wireType: number): void {
  if (wireType === 0) input.varint();
  else if (wireType === 1) input.raw(8);
  else if (wireType === 2) input.raw(readLength(input));
  else if (wireType === 5) input.raw(4);
  else if (wireType === 3) skipGroup(input);
  else refuseData(`a field has the type ${wireType}, which Protobuf does not have`);
}

function skipGroup(input: ByteReader): void {
  for (let depth = 1; depth > 0; ) {
    const wireType = Number(input.varint()) % 8;
    if (wireType === 3) depth++;
    else if (wireType === 4) depth--;
    else skip(input, wireType);
  }
}
