/** The scalar types of .proto files, with their encodings. */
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

export type Scalar = keyof typeof scalars;

export interface ProtoFile {
  syntax: string;
  package: string;
  readonly imports: { readonly path: string; readonly kind: '' | 'public' | 'weak' }[];
  readonly messages: Message[];
  readonly enums: ProtoEnum[];
  /** The text of options, services and extensions, without whitespace and comments. They do not affect records. */
  readonly others: string[];
}

export interface Message {
  readonly kind: 'message';
  readonly name: string;
  /** The name qualified with the package and the enclosing messages. */
  readonly fullName: string;
  readonly fields: Field[];
  readonly messages: Message[];
  readonly enums: ProtoEnum[];
  readonly others: string[];
}

export interface Field {
  readonly name: string;
  readonly number: number;
  readonly label: '' | 'optional' | 'required' | 'repeated';
  /** The type name as written in the file. */
  readonly typeName: string;
  readonly isGroup: boolean;
  /** The key type of a map field; `typeName` is then the value type. */
  readonly keyType?: Scalar;
  readonly oneof?: string;
  /** The field options, including their brackets. */
  readonly options: string;
  /** The syntax or edition of the file, which determines field presence and packing. */
  readonly syntax: string;
  /** Set once all files are known. */
  type: FieldType;
}

export type FieldType = Scalar | Message | ProtoEnum;

export interface ProtoEnum {
  readonly kind: 'enum';
  readonly name: string;
  readonly fullName: string;
  readonly values: { readonly name: string; readonly number: number; readonly options: string }[];
  readonly others: string[];
}

export function isScalar(name: string): name is Scalar {
  return Object.hasOwn(scalars, name);
}

/** Whether a repeated field of this type can use the packed encoding. */
export function canBePacked(type: FieldType): boolean {
  if (typeof type === 'string') return scalars[type] !== 'bytes';
  return type.kind === 'enum';
}

export function isMessage(type: FieldType): type is Message {
  return typeof type === 'object' && type.kind === 'message';
}

/** Whether a field has implicit presence: its default value is indistinguishable from its absence. */
export function isImplicit({ label, oneof, syntax, keyType, type }: Field): boolean {
  return syntax === 'proto3' && label === '' && oneof === undefined && keyType === undefined && !isMessage(type);
}

export function isPacked({ type, options, syntax }: Field): boolean {
  const option = /\bpacked = (true|false)/.exec(options)?.[1];
  return canBePacked(type) && (option === undefined ? syntax !== 'proto2' : option === 'true');
}
