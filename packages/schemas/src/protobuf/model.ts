import type { DescEnum, DescField, DescMessage } from '@bufbuild/protobuf';
import type { AddedField } from '../base/added-fields.ts';
import { Presence, type Scalar, scalarNamed } from './descriptors.ts';

/*
 * What records need of the library's descriptors, in a form that is the same for all kinds of fields and quick to look
 * up. The fields of a message are read when they are first needed, so a long chain of types needs no recursion.
 */

/** The scalar types, with their encodings. */
export const scalars = {
  double: 'double',
  float: 'float',
  int32: 'varint',
  int64: 'varint',
  uint32: 'varint',
  uint64: 'varint',
  bool: 'varint',
  sint32: 'zigzag',
  sint64: 'zigzag',
  fixed32: 'fixed32',
  sfixed32: 'fixed32',
  fixed64: 'fixed64',
  sfixed64: 'fixed64',
  string: 'bytes',
  bytes: 'bytes',
} as const;

export const Wire = { varint: 0, fixed64: 1, length: 2, startGroup: 3, endGroup: 4, fixed32: 5 } as const;
export type WireType = (typeof Wire)[keyof typeof Wire];

const wireTypes = { varint: 0, zigzag: 0, fixed64: 1, double: 1, bytes: 2, fixed32: 5, float: 5 } as const;

export type FieldType = Scalar | Message | ProtoEnum;

export interface Field {
  readonly name: string;
  readonly jsonName: string;
  readonly number: number;
  /** The position in its message. */
  readonly index: number;
  /** A map has no label. A field with implicit presence cannot tell its default value from its absence. */
  readonly label: '' | 'implicit' | 'required' | 'repeated';
  /** The type of the value, also for a map. */
  readonly type: FieldType;
  readonly keyType: Scalar | undefined;
  /** The key and the value of a map, as a message. */
  readonly entry: Message | undefined;
  readonly oneof: string | undefined;
  /** The wire type of one value, or of one entry of a map. */
  readonly wireType: WireType;
  readonly isPacked: boolean;
  /** In a message that is merged from two versions: set if only the writer has it. */
  readonly added?: AddedField;
}

export interface ProtoEnum {
  readonly kind: 'enum';
  readonly name: string;
  readonly fullName: string;
  readonly numbers: ReadonlyMap<string, number>;
  /** If several names share a number, the first one wins. */
  readonly names: ReadonlyMap<number, string>;
  /** Whether parsers treat a number that it does not define as an unknown field, as in proto2. */
  readonly isClosed: boolean;
}

interface Layout {
  readonly fields: readonly Field[];
  /** The fields that a decoded value has even if the record omits them. */
  readonly filled: readonly Field[];
  readonly required: readonly Field[];
  /** The {@link bitOf} of all required fields, or -1 if one has none. */
  readonly requiredBits: number;
  readonly byName: ReadonlyMap<string, Field>;
  readonly byJsonName: ReadonlyMap<string, Field>;
  readonly byNumber: ReadonlyMap<number, Field>;
  /** The fields with small numbers, for a faster lookup. */
  readonly first: readonly (Field | undefined)[];
}

export class Message {
  readonly kind = 'message';
  readonly name: string;
  readonly fullName: string;
  /** Whether the file declares it with `option map_entry = true`. */
  readonly isMapEntry: boolean;
  readonly #readFields: () => Field[];
  #layout: Layout | undefined;

  constructor(fullName: string, readFields: () => Field[], isMapEntry = false) {
    this.name = fullName.slice(fullName.lastIndexOf('.') + 1);
    this.fullName = fullName;
    this.isMapEntry = isMapEntry;
    this.#readFields = readFields;
  }

  get layout(): Layout {
    this.#layout ??= layoutOf(this.#readFields());
    return this.#layout;
  }

  get fields(): readonly Field[] {
    return this.layout.fields;
  }
}

function layoutOf(fields: readonly Field[]): Layout {
  const byNumber = new Map(fields.map((field) => [field.number, field]));
  const required = fields.filter(({ label }) => label === 'required');
  return {
    fields,
    required,
    requiredBits: required.reduce((bits, field) => bits | (bitOf(field) || -1), 0),
    filled: fields.filter(isFilled),
    byName: new Map(fields.map((field) => [field.name, field])),
    byJsonName: new Map(fields.map((field) => [field.jsonName, field])),
    byNumber,
    first: Array.from({ length: 2 * fields.length + 8 }, (_, number) => byNumber.get(number)),
  };
}

/** The first fields of a message each have a bit of a small integer, the others 0. */
export function bitOf({ index }: Field): number {
  return index < 30 ? 1 << index : 0;
}

export function isFilled({ label, entry }: Field): boolean {
  return label === 'implicit' || label === 'repeated' || entry !== undefined;
}

export function isMessage(type: FieldType): type is Message {
  return typeof type === 'object' && type.kind === 'message';
}

export function isClosedEnum(type: FieldType): type is ProtoEnum & { readonly isClosed: true } {
  return typeof type === 'object' && type.kind === 'enum' && type.isClosed;
}

/** Whether a repeated field of this type can use the packed encoding. */
export function canBePacked(type: FieldType): boolean {
  return wireTypeOf(type) !== Wire.length;
}

function wireTypeOf(type: FieldType): WireType {
  if (typeof type === 'string') return wireTypes[scalars[type]];
  return type.kind === 'enum' ? Wire.varint : Wire.length;
}

const messages = new WeakMap<DescMessage, Message>();
const enums = new WeakMap<DescEnum, ProtoEnum>();

export function messageOf(desc: DescMessage): Message {
  let message = messages.get(desc);
  if (message === undefined) {
    message = new Message(desc.typeName, () => desc.fields.map(fieldOf), desc.proto.options?.mapEntry);
    messages.set(desc, message);
  }
  return message;
}

function enumOf(desc: DescEnum): ProtoEnum {
  let known = enums.get(desc);
  if (known === undefined) {
    const numbers = new Map(desc.values.map(({ name, number }) => [name, number]));
    const names = new Map(desc.values.toReversed().map(({ name, number }) => [number, name]));
    known = { kind: 'enum', name: desc.name, fullName: desc.typeName, numbers, names, isClosed: !desc.open };
    enums.set(desc, known);
  }
  return known;
}

function typeOf(desc: DescField): FieldType {
  if (desc.message !== undefined) return messageOf(desc.message);
  return desc.enum === undefined ? scalarNamed(desc.scalar as number) : enumOf(desc.enum);
}

function labelOf({ fieldKind, presence }: DescField): Field['label'] {
  if (fieldKind === 'map') return '';
  if (fieldKind === 'list') return 'repeated';
  if (presence === Presence.required) return 'required';
  return presence === Presence.implicit ? 'implicit' : '';
}

function fieldOf(desc: DescField, index: number): Field {
  const type = typeOf(desc);
  const keyType = desc.fieldKind === 'map' ? scalarNamed(desc.mapKey) : undefined;
  const isGroup = 'delimitedEncoding' in desc && desc.delimitedEncoding;
  const valueWireType = isGroup ? Wire.startGroup : wireTypeOf(type);
  return {
    name: desc.name,
    jsonName: desc.jsonName,
    number: desc.number,
    index,
    label: labelOf(desc),
    type,
    keyType,
    entry: keyType && new Message(desc.proto.typeName.slice(1), () => [partOf(1, keyType), partOf(2, type)]),
    oneof: desc.oneof?.name,
    wireType: keyType === undefined ? valueWireType : Wire.length,
    isPacked: desc.fieldKind === 'list' && desc.packed,
  };
}

/** The key or the value in the entry of a map. */
function partOf(number: 1 | 2, type: FieldType): Field {
  const name = number === 1 ? 'key' : 'value';
  return {
    name,
    jsonName: name,
    number,
    index: number - 1,
    label: '',
    type,
    keyType: undefined,
    entry: undefined,
    oneof: undefined,
    wireType: wireTypeOf(type),
    isPacked: false,
  };
}
