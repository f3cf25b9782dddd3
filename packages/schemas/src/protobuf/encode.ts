import { isObject, show } from '../base/json.ts';
import { enterRecord } from '../base/limits.ts';
import { refuseData } from '../base/schema-error.ts';
import { ByteWriter, createRecordWriter } from '../binary/byte-writer.ts';
import { numbersOf } from './enums.ts';
import { type Field, isImplicit, isMessage, isPacked, type Message } from './model.ts';
import { wireTypeOf, writeScalar } from './scalars.ts';
import { toMessage } from './well-known-values.ts';

/** Creates a function that encodes records as the given message type. */
export function createMessageEncoder(message: Message): (value: unknown) => Uint8Array {
  return createRecordWriter((value, output) => writeMessage(message, value, output));
}

function writeMessage(message: Message, given: unknown, output: ByteWriter): void {
  const value = toMessage(message, given);
  if (!isObject(value) || (value as unknown) instanceof Uint8Array)
    refuseData(`${show(value)} is not a valid ${message.fullName}`);
  const record = value as Readonly<Record<string, unknown>>;
  enterRecord(output);
  const oneofs = new Map<string, string>();
  for (const field of message.fields) {
    const part = Object.hasOwn(record, field.name) ? record[field.name] : undefined;
    if (part === undefined || part === null) {
      if (field.label === 'required') refuseData(`the field ${field.name} is missing`);
      continue;
    }
    if (field.oneof !== undefined) {
      const other = oneofs.get(field.oneof);
      if (other !== undefined) refuseData(`${other} and ${field.name} exclude each other`);
      oneofs.set(field.oneof, field.name);
    }
    output.place.push(field.name);
    writeField(field, part, output);
    output.place.pop();
  }
  output.depth--;
  const names = new Set(message.fields.map(({ name }) => name));
  const unknown = Object.keys(record).find((name) => record[name] !== undefined && !names.has(name));
  if (unknown !== undefined) refuseData(`${message.fullName} has no field ${show(unknown)}`);
}

function writeField(field: Field, value: unknown, output: ByteWriter): void {
  if (field.keyType !== undefined) {
    writeMap(field, value, output);
    return;
  }
  if (field.label !== 'repeated') {
    if (!isImplicit(field) || !isDefault(field, value)) writeTagged(field, value, output);
    return;
  }
  if (!Array.isArray(value)) refuseData(`${show(value)} is not an array`);
  if (value.length === 0) return;
  const isBlock = isPacked(field);
  const target = isBlock ? createInner(output) : output;
  for (const [index, item] of value.entries()) {
    output.place.push(index);
    if (isBlock) writeValue(field, item, target);
    else writeTagged(field, item, output);
    output.place.pop();
  }
  if (isBlock) writeInner(field.number, target, output);
}

function isDefault({ type }: Field, value: unknown): boolean {
  if (typeof type === 'object')
    return type.kind === 'enum' && (value === 0 || numbersOf(type).get(value as string) === 0);
  return (
    Object.is(value, 0) ||
    value === 0n ||
    value === false ||
    value === '' ||
    (value instanceof Uint8Array && value.length === 0)
  );
}

function writeMap(field: Field, value: unknown, output: ByteWriter): void {
  if (!isObject(value) || (value as unknown) instanceof Uint8Array) refuseData(`${show(value)} is not an object`);
  for (const [key, item] of Object.entries(value)) {
    output.place.push(key);
    const entry = createInner(output);
    const keyType = field.keyType as 'string';
    entry.varint(8 + wireTypeOf(keyType));
    writeScalar(keyType, parseKey(keyType, key), entry);
    entry.varint(16 + wireTypeOf(field.type));
    writeValue(field, item, entry);
    writeInner(field.number, entry, output);
    output.place.pop();
  }
}

/** Converts a JavaScript object key, which is always a string, to the map's key type. */
function parseKey(type: string, key: string): unknown {
  if (type === 'string') return key;
  if (type === 'bool')
    return key === 'true' || (key === 'false' ? false : refuseData(`the key ${show(key)} is neither true nor false`));
  return /^-?\d+$/.test(key) ? BigInt(key) : refuseData(`the key ${show(key)} is not an integer`);
}

function writeTagged(field: Field, value: unknown, output: ByteWriter): void {
  output.varint(8 * field.number + (field.isGroup ? 3 : wireTypeOf(field.type)));
  writeValue(field, value, output);
  if (field.isGroup) output.varint(8 * field.number + 4);
}

function writeValue({ type, isGroup }: Field, value: unknown, output: ByteWriter): void {
  if (typeof type === 'string') {
    writeScalar(type, value, output);
    return;
  }
  if (!isMessage(type)) {
    const number = typeof value === 'string' ? numbersOf(type).get(value) : value;
    if (number === undefined) refuseData(`${show(value)} is not a value of ${type.fullName}`);
    writeScalar('int32', number, output);
    return;
  }
  if (isGroup) {
    writeMessage(type, value, output);
    return;
  }
  const inner = createInner(output);
  writeMessage(type, value, inner);
  output.varint(inner.length);
  output.raw(inner.finish());
}

/**
 * Creates a writer for length-delimited content. It shares the path, so errors give the location in the whole
 * record.
 */
function createInner(output: ByteWriter): ByteWriter {
  const inner = new ByteWriter(output.place);
  inner.depth = output.depth;
  return inner;
}

function writeInner(number: number, inner: ByteWriter, output: ByteWriter): void {
  output.varint(8 * number + 2);
  output.varint(inner.length);
  output.raw(inner.finish());
}
