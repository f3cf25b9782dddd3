import type { BinaryReader } from '@bufbuild/protobuf/wire';
import { rememberAddedField } from '../base/added-fields.ts';
import { setOwn } from '../base/json.ts';
import { maxDepth } from '../base/limits.ts';
import { refuseData } from '../base/schema-error.ts';
import { exact } from '../binary/byte-reader.ts';
import { library } from './library.ts';
import { type Field, type FieldType, isFilled, isMessage, type Message, Wire } from './model.ts';
import { validateMessage } from './validate.ts';
import { fromMessage } from './well-known-values.ts';

/** An empty message takes two bytes, and its value has all fields with a default. This limits that expansion. */
const maxFilledFields = 1_000_000;
const maxFilledFieldsPerByte = 8;

/** @throws SchemaError INVALID_DATA */
export function decodeMessage(bytes: Uint8Array, message: Message): unknown {
  return finish(createDecoder(bytes, message).read(new Draft(message), bytes.length));
}

function createDecoder(bytes: Uint8Array, message: Message): Decoder {
  // The library's reader trusts lengths and wire types, so the code below runs only on valid records.
  const { filledFields } = validateMessage(bytes, message);
  const limit = maxFilledFields + maxFilledFieldsPerByte * bytes.length;
  if (filledFields > limit) refuseData(`the record has ${bytes.length} bytes, and its value more than ${limit} fields`);
  return new Decoder(bytes);
}

/** Whether {@link decodeMessage} skips a field at any depth. @throws SchemaError INVALID_DATA */
export function skipsFields(bytes: Uint8Array, message: Message): boolean {
  const decoder = createDecoder(bytes, message);
  decoder.read(new Draft(message), bytes.length);
  return decoder.hasSkipped;
}

/** A message that is being read. A singular message may come in several parts, which are merged. */
class Draft {
  readonly message: Message;
  readonly values = new Map<Field, unknown>();
  /** The field that each oneof has. */
  oneofs: Map<string, Field> | undefined;

  constructor(message: Message) {
    this.message = message;
  }
}

class Decoder {
  hasSkipped = false;
  readonly #bytes: Buffer;
  readonly #reader: BinaryReader;

  constructor(bytes: Uint8Array) {
    this.#bytes = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#reader = new (library().BinaryReader)(bytes);
  }

  read(draft: Draft, end: number): Draft {
    const reader = this.#reader;
    const { byNumber } = draft.message.layout;
    while (reader.pos < end) {
      const tag = reader.uint32();
      const wireType = tag & 7;
      if (wireType === Wire.endGroup) break;
      const field = byNumber.get(tag >>> 3);
      if (field?.wireType === wireType) this.#readField(field, draft);
      else if (wireType === Wire.length && field?.label === 'repeated' && field.wireType !== Wire.startGroup) {
        const list = collectionOf<unknown[]>(field, draft);
        for (const blockEnd = reader.uint32() + reader.pos; reader.pos < blockEnd;) list.push(this.#readValue(field));
      } else {
        reader.skip(wireType, tag >>> 3, maxDepth);
        this.hasSkipped = true;
      }
    }
    return draft;
  }

  #readField(field: Field, draft: Draft): void {
    const { entry, oneof } = field;
    if (entry !== undefined) {
      const { values } = this.read(new Draft(entry), this.#reader.uint32() + this.#reader.pos);
      const [key, value] = entry.fields.map((part) =>
        values.has(part) ? finish(values.get(part)) : defaultOf(part.type),
      );
      setOwn(collectionOf<Record<string, unknown>>(field, draft), String(key), value);
    } else if (field.label === 'repeated') collectionOf<unknown[]>(field, draft).push(finish(this.#readValue(field)));
    else {
      if (oneof !== undefined) {
        // The last field of a oneof wins.
        draft.oneofs ??= new Map();
        const other = draft.oneofs.get(oneof);
        if (other !== undefined && other !== field) draft.values.delete(other);
        draft.oneofs.set(oneof, field);
      }
      draft.values.set(field, this.#readValue(field, draft.values.get(field)));
    }
  }

  #readValue({ type, wireType }: Field, earlier?: unknown): unknown {
    const reader = this.#reader;
    if (typeof type === 'object') {
      if (type.kind === 'enum') {
        const number = reader.int32();
        return type.names.get(number) ?? number;
      }
      const end = wireType === Wire.startGroup ? reader.len : reader.uint32() + reader.pos;
      return this.read((earlier as Draft | undefined) ?? new Draft(type), end);
    }
    if (type === 'bytes') return new Uint8Array(reader.bytes());
    if (type === 'string') {
      const length = reader.uint32();
      reader.pos += length;
      return this.#bytes.toString('utf8', reader.pos - length, reader.pos);
    }
    const value = reader[type]();
    return typeof value === 'bigint' ? exact(value) : value;
  }
}

function collectionOf<T>(field: Field, { values }: Draft): T {
  if (!values.has(field)) values.set(field, absentValue(field));
  return values.get(field) as T;
}

/** Turns a draft into a value with its fields in schema order. Other values stay as they are. */
function finish(value: unknown): unknown {
  if (!(value instanceof Draft)) return value;
  const { message, values } = value;
  let fields = message.layout.filled;
  const optional: Field[] = [];
  for (const field of values.keys()) if (!isFilled(field)) optional.push(field);
  if (optional.length > 0) fields = optional.concat(fields).sort((one, other) => one.index - other.index);
  const record: Record<string, unknown> = {};
  for (const field of fields) {
    const part = values.get(field);
    setOwn(record, field.name, part === undefined ? absentValue(field) : finish(part));
    if (field.added !== undefined) rememberAddedField(record, field.name, field.added);
  }
  return fromMessage(message, record);
}

function absentValue({ entry, label, type }: Field): unknown {
  if (entry !== undefined) return {};
  return label === 'repeated' ? [] : defaultOf(type);
}

export function defaultOf(type: FieldType): unknown {
  if (isMessage(type)) return finish(new Draft(type));
  if (typeof type === 'object') return type.names.get(0) ?? 0;
  if (type === 'string') return '';
  if (type === 'bytes') return new Uint8Array();
  return type === 'bool' ? false : 0;
}
