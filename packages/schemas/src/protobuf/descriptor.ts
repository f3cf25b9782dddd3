import { type Field, isScalar, type Message, type ProtoEnum, type ProtoFile, type Scalar } from './model.ts';

/**
 * The parts of google/protobuf/descriptor.proto that determine the record format. Serializers that lack the schema
 * text send a descriptor instead.
 */
export const descriptorFile = `
  syntax = "proto2";
  message File {
    optional string name = 1; optional string package = 2; repeated string dependency = 3; repeated Message message_type = 4;
    repeated Enum enum_type = 5; repeated int32 public_dependency = 10; repeated int32 weak_dependency = 11;
    optional string syntax = 12; optional int32 edition = 14;
  }
  message Message {
    optional string name = 1; repeated Field field = 2; repeated Message nested_type = 3; repeated Enum enum_type = 4;
    optional MessageOptions options = 7; repeated Oneof oneof_decl = 8;
  }
  message MessageOptions { optional bool map_entry = 7; }
  message Oneof { optional string name = 1; }
  message Field {
    optional string name = 1; optional int32 number = 3; optional int32 label = 4; optional int32 type = 5;
    optional string type_name = 6; optional string default_value = 7; optional FieldOptions options = 8; optional int32 oneof_index = 9;
    optional string json_name = 10; optional bool proto3_optional = 17;
  }
  message FieldOptions { optional bool packed = 2; optional bool deprecated = 3; }
  message Enum { optional string name = 1; repeated EnumValue value = 2; optional EnumOptions options = 3; }
  message EnumOptions { optional bool allow_alias = 2; }
  message EnumValue { optional string name = 1; optional int32 number = 2; }`;

interface FileDescriptor {
  readonly package?: string;
  readonly dependency: readonly string[];
  readonly public_dependency: readonly number[];
  readonly weak_dependency: readonly number[];
  readonly message_type: readonly MessageDescriptor[];
  readonly enum_type: readonly EnumDescriptor[];
  readonly syntax?: string;
  readonly edition?: number;
}

interface MessageDescriptor {
  readonly name: string;
  readonly field: readonly FieldDescriptor[];
  readonly nested_type: readonly MessageDescriptor[];
  readonly enum_type: readonly EnumDescriptor[];
  readonly options?: { readonly map_entry?: boolean };
  readonly oneof_decl: readonly { readonly name: string }[];
}

interface FieldDescriptor {
  readonly name: string;
  readonly number: number;
  readonly label?: number;
  readonly type?: number;
  readonly type_name?: string;
  readonly default_value?: string;
  readonly options?: { readonly packed?: boolean; readonly deprecated?: boolean };
  readonly oneof_index?: number;
  readonly proto3_optional?: boolean;
}

interface EnumDescriptor {
  readonly name: string;
  readonly options?: { readonly allow_alias?: boolean };
  readonly value: readonly { readonly name: string; readonly number: number }[];
}

/** Field types, indexed by their descriptor number. Groups, messages and enums are identified by `type_name`. */
export const fieldTypes: readonly string[] = [
  '',
  'double',
  'float',
  'int64',
  'uint64',
  'int32',
  'fixed64',
  'fixed32',
  'bool',
  'string',
  'group',
  '',
  'bytes',
  'uint32',
  '',
  'sfixed32',
  'sfixed64',
  'sint32',
  'sint64',
];
export const fieldLabels = ['', 'optional', 'required', 'repeated'] as const;

/** The editions in order. Descriptors number them from 1000. */
export const editions: readonly string[] = ['2023', '2024'];

/** Converts a decoded descriptor to the model that parsing the .proto text would give. */
export function fileOfDescriptor(decoded: unknown): ProtoFile {
  const file = decoded as FileDescriptor;
  const scope = file.package ?? '';
  const syntax = editions[(file.edition ?? 0) - 1000] ?? file.syntax ?? 'proto2';
  const publicOnes = new Set(file.public_dependency);
  const weakOnes = new Set(file.weak_dependency);
  return {
    syntax,
    package: scope,
    imports: file.dependency.map((path, index) => ({
      path,
      kind: publicOnes.has(index) ? 'public' : weakOnes.has(index) ? 'weak' : '',
    })),
    messages: file.message_type.map((message) => toMessage(message, scope, syntax)),
    enums: file.enum_type.map((one) => toEnum(one, scope)),
    others: [],
  };
}

function toMessage(message: MessageDescriptor, scope: string, syntax: string): Message {
  const fullName = scope === '' ? message.name : `${scope}.${message.name}`;
  const entries = new Map(
    message.nested_type
      .filter(({ options }) => options?.map_entry)
      .map((entry) => [`.${fullName}.${entry.name}`, entry]),
  );
  return {
    kind: 'message',
    name: message.name,
    fullName,
    fields: message.field.map((field) => toField(field, message, entries.get(field.type_name ?? ''), syntax)),
    messages: message.nested_type
      .filter(({ options }) => !options?.map_entry)
      .map((inner) => toMessage(inner, fullName, syntax)),
    enums: message.enum_type.map((one) => toEnum(one, fullName)),
    others: [],
  };
}

function toField(
  field: FieldDescriptor,
  message: MessageDescriptor,
  entry: MessageDescriptor | undefined,
  syntax: string,
): Field {
  const value = entry?.field.find(({ number }) => number === 2) ?? field;
  const keyType = fieldTypes[entry?.field.find(({ number }) => number === 1)?.type ?? 0] ?? '';
  const typeName = fieldTypes[value.type ?? 0] || (value.type_name ?? '');
  const isGroup = field.type === 10;
  const oneof =
    field.proto3_optional || field.oneof_index === undefined ? undefined : message.oneof_decl[field.oneof_index]?.name;
  const label = fieldLabels[field.label ?? 0] ?? '';
  // Descriptors label every singular field as optional. Keep the label only where the .proto text would have it.
  const isPlain =
    entry !== undefined ||
    oneof !== undefined ||
    (syntax !== 'proto2' && label === 'optional' && !field.proto3_optional);
  return {
    name: field.name,
    number: field.number,
    label: isPlain ? '' : label,
    typeName: isGroup ? (field.type_name ?? '').replace(/^.*\./, '') : typeName,
    isGroup,
    options: formatOptions(field, typeName),
    type: 'bytes',
    syntax,
    ...(entry !== undefined && isScalar(keyType) ? { keyType: keyType as Scalar } : {}),
    ...(oneof === undefined ? {} : { oneof }),
  };
}

function formatOptions({ default_value: value, options = {} }: FieldDescriptor, typeName: string): string {
  const list = [
    ...(value === undefined
      ? []
      : [`default = ${typeName === 'string' || typeName === 'bytes' ? JSON.stringify(value) : value}`]),
    ...(['packed', 'deprecated'] as const).flatMap((name) =>
      options[name] === undefined ? [] : [`${name} = ${options[name]}`],
    ),
  ];
  return list.length === 0 ? '' : `[${list.join(', ')}]`;
}

function toEnum({ name, value, options }: EnumDescriptor, scope: string): ProtoEnum {
  const values = value.map((one) => ({ name: one.name, number: one.number, options: '' }));
  return {
    kind: 'enum',
    name,
    fullName: scope === '' ? name : `${scope}.${name}`,
    values,
    others: options?.allow_alias ? ['option allow_alias = true;'] : [],
  };
}
