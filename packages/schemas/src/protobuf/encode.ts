import type { BinaryWriter } from '@bufbuild/protobuf/wire';
import { isUint8Array } from '@streambus/runtime';
import { omitsAddedField } from '../base/added-fields.ts';
import { checkBase64, restoreObject } from '../base/base64.ts';
import { show, toFloat, toFloat32 } from '../base/json.ts';
import { enterRecord } from '../base/limits.ts';
import { entriesOf, isRecord, readField, refuseEntries } from '../base/objects.ts';
import { type Place, withPlace } from '../base/place.ts';
import { refuseData } from '../base/schema-error.ts';
import type { Scalar } from './descriptors.ts';
import { library } from './library.ts';
import { type Field, isMessage, type Message, Wire } from './model.ts';
import { acceptsNull, toMessage } from './well-known-values.ts';

interface Output {
  readonly writer: BinaryWriter;
  readonly place: Place;
  depth: number;
}

/** @throws SchemaError INVALID_DATA */
export function encodeMessage(value: unknown, message: Message): Uint8Array {
  const output: Output = { writer: new (library().BinaryWriter)(), place: [], depth: 0 };
  withPlace(output.place, () => writeMessage(message, value, output));
  return output.writer.finish();
}

function writeMessage(message: Message, given: unknown, output: Output): void {
  const value = toMessage(message, given);
  if (!isRecord(value, message.fields)) refuseData(`${show(value)} is not a valid ${message.fullName}`);
  const record = value as Readonly<Record<string, unknown>>;
  const { fields, byName } = message.layout;
  enterRecord(output);
  let oneofs: Map<string, string> | undefined;
  for (const field of fields) {
    const part = readField(record, field.name);
    if (part === undefined || (part === null && !isNullAValue(field, record, fields))) {
      if (field.label === 'required') refuseData(`the field ${field.name} is missing`);
      continue;
    }
    if (field.oneof !== undefined) {
      oneofs ??= new Map();
      const other = oneofs.get(field.oneof);
      if (other !== undefined) refuseData(`${other} and ${field.name} exclude each other`);
      oneofs.set(field.oneof, field.name);
    }
    output.place.push(field.name);
    writeField(field, part, output);
    output.place.pop();
  }
  output.depth--;
  const unknown = Object.keys(record).find(
    (name) => record[name] !== undefined && !byName.has(name) && !omitsAddedField(record, name),
  );
  if (unknown !== undefined) refuseData(`${message.fullName} has no field ${show(unknown)}`);
}

/** The quoted name of the field, if a value was refused because its message has no such field. */
export function unknownFieldOf({ message }: Error): string | undefined {
  return / has no field (".*)$/.exec(message)?.[1];
}

/** Null means that a field is absent, except for a `google.protobuf.Value` that no other field of its oneof excludes. */
function isNullAValue(field: Field, record: Readonly<Record<string, unknown>>, fields: readonly Field[]): boolean {
  if (field.label === 'repeated' || field.entry !== undefined || !acceptsNull(field.type)) return false;
  if (field.oneof === undefined) return true;
  const given = fields.filter(({ oneof, name }) => oneof === field.oneof && readField(record, name) !== undefined);
  const chosen = given.find(({ name }) => record[name] !== null);
  return (chosen ?? given.find(({ type, name }) => acceptsNull(type) && record[name] === null)) === field;
}

function writeField(field: Field, value: unknown, output: Output): void {
  if (field.entry !== undefined) writeMap(field, field.entry, value, output);
  else if (field.label === 'repeated') writeList(field, value, output);
  else if (field.label !== 'implicit' || !isDefault(field, value)) writeTagged(field, value, output);
}

function writeList(field: Field, value: unknown, output: Output): void {
  if (!Array.isArray(value)) refuseData(`${show(value)} is not an array`);
  if (value.length === 0) return;
  if (field.isPacked) output.writer.tag(field.number, Wire.length).fork();
  for (const [index, item] of value.entries()) {
    output.place.push(index);
    if (field.isPacked) writeValue(field, item, output);
    else writeTagged(field, item, output);
    output.place.pop();
  }
  if (field.isPacked) output.writer.join();
}

function isDefault({ type }: Field, value: unknown): boolean {
  if (typeof type === 'object') return type.kind === 'enum' && (value === 0 || type.numbers.get(value as string) === 0);
  if (type === 'string') return value === '';
  if (type === 'bytes') return isUint8Array(value) && value.length === 0;
  return type === 'bool' ? value === false : Object.is(value, 0) || value === 0n;
}

function writeMap({ number }: Field, entry: Message, value: unknown, output: Output): void {
  const entries = entriesOf(restoreObject(value)) ?? refuseEntries(value);
  const [keyField, valueField] = entry.fields as [Field, Field];
  const integerKeys = new Map<bigint, string>();
  for (const [key, item] of entries) {
    output.place.push(key);
    const parsed = parseKey(keyField.type as Scalar, key);
    if (typeof parsed === 'bigint') {
      // Decoders keep only the last entry of a key.
      const other = integerKeys.get(parsed);
      if (other !== undefined) refuseData(`the keys ${show(other)} and ${show(key)} are the same integer`);
      integerKeys.set(parsed, key);
    }
    output.writer.tag(number, Wire.length).fork();
    writeTagged(keyField, parsed, output);
    writeTagged(valueField, item, output);
    output.writer.join();
    output.place.pop();
  }
}

/** Converts a JavaScript object key, which is always a string, to the map's key type. */
function parseKey(type: Scalar, key: string): unknown {
  if (type === 'string') return key;
  if (type === 'bool')
    return key === 'true' || (key === 'false' ? false : refuseData(`the key ${show(key)} is neither true nor false`));
  return /^-?\d+$/.test(key) ? BigInt(key) : refuseData(`the key ${show(key)} is not an integer`);
}

function writeTagged(field: Field, value: unknown, output: Output): void {
  output.writer.tag(field.number, field.wireType);
  writeValue(field, value, output);
}

function writeValue({ type, wireType, number, label }: Field, value: unknown, output: Output): void {
  const { writer } = output;
  if (typeof type === 'string') writeScalar(type, value, writer);
  else if (!isMessage(type)) {
    const known = typeof value === 'string' ? type.numbers.get(value) : value;
    if (known === undefined) refuseData(`${show(value)} is not a value of ${type.fullName}`);
    writeScalar('int32', known, writer);
    // Parsers would skip the number, and reject the record for its missing field.
    if (label === 'required' && type.isClosed && !type.names.has(Number(known)))
      refuseData(`${show(value)} is not a value of ${type.fullName}`);
  } else if (wireType === Wire.startGroup) {
    writeMessage(type, value, output);
    writer.tag(number, Wire.endGroup);
  } else {
    writer.fork();
    writeMessage(type, value, output);
    writer.join();
  }
}

function writeScalar(type: Scalar, value: unknown, writer: BinaryWriter): void {
  const refuse = (expected: string): never => refuseData(`${show(value)} is ${expected}`);
  switch (type) {
    case 'string':
      if (typeof value === 'string' && !value.isWellFormed()) refuseData('the string has a lone surrogate');
      writer.string(typeof value === 'string' ? value : refuse('not a string'));
      return;
    case 'bytes':
      checkBase64(value);
      writer.bytes(isUint8Array(value) ? value : refuse('not a Uint8Array'));
      return;
    case 'bool':
      writer.bool(typeof value === 'boolean' ? value : refuse('neither true nor false'));
      return;
    case 'double':
      writer.double(toFloat(value));
      return;
    case 'float':
      writer.float(toFloat32(value));
      return;
    default:
      writer[type](checkInteger(type, value) as number);
  }
}

const integerRanges = {
  int32: [-(2 ** 31), 2 ** 31 - 1],
  uint32: [0, 2 ** 32 - 1],
  int64: [-(2n ** 63n), 2n ** 63n - 1n],
  uint64: [0, 2n ** 64n - 1n],
} as const;

/** @returns a number for 32-bit types */
function checkInteger(type: Scalar, value: unknown): number | bigint {
  if (typeof value !== 'bigint' && !Number.isInteger(value)) return refuseData(`${show(value)} is not an integer`);
  if (typeof value === 'number' && !Number.isSafeInteger(value))
    return refuseData(`${value} may have been rounded; use a bigint beyond ${Number.MAX_SAFE_INTEGER}`);
  const integer = value as number | bigint;
  const isSmall = type.endsWith('32');
  const isUnsigned = type.startsWith('uint') || type.startsWith('fixed');
  const [least, most] = isUnsigned
    ? integerRanges[isSmall ? 'uint32' : 'uint64']
    : integerRanges[isSmall ? 'int32' : 'int64'];
  if (integer < least || integer > most)
    refuseData(`${integer} does not fit into ${type}: it must be from ${least} to ${most}`);
  return isSmall ? Number(integer) : integer;
}
