import { editions, fieldLabels, fieldTypes } from './descriptor.ts';
import { createMessageEncoder } from './encode.ts';
import { type Field, isMessage, type Message, type ProtoEnum, type ProtoFile } from './model.ts';
import { descriptorMessage } from './read-file.ts';

let encode: ((value: unknown) => Uint8Array) | undefined;

/**
 * Encodes a file as a `FileDescriptorProto`, without the descriptors of its imports. It includes everything that
 * affects records; services, extensions and most options are omitted.
 */
export function serializeFile(file: ProtoFile): Uint8Array {
  encode ??= createMessageEncoder(descriptorMessage());
  const edition = editions.indexOf(file.syntax);
  return encode({
    name: 'default',
    ...(file.package === '' ? {} : { package: file.package }),
    dependency: file.imports.map(({ path }) => path),
    public_dependency: file.imports.flatMap(({ kind }, index) => (kind === 'public' ? [index] : [])),
    weak_dependency: file.imports.flatMap(({ kind }, index) => (kind === 'weak' ? [index] : [])),
    message_type: file.messages.map(describeMessage),
    enum_type: file.enums.map(describeEnum),
    ...(file.syntax === 'proto2' ? {} : { syntax: edition < 0 ? file.syntax : 'editions' }),
    ...(edition < 0 ? {} : { edition: firstEdition + edition }),
  });
}

const firstEdition = 1000;

function describeMessage(message: Message): object {
  const oneofs = [...new Set(message.fields.flatMap(({ oneof }) => oneof ?? []))];
  // Each proto3 optional field gets a synthetic oneof. These must follow all real oneofs.
  const optional = message.fields.filter(isOptionalInProto3).map(({ name }) => `_${name}`);
  const all = [...oneofs, ...optional];
  const maps = message.fields.filter(({ keyType }) => keyType !== undefined);
  return {
    name: message.name,
    field: message.fields.map((field) => describeField(field, message, all)),
    nested_type: [...message.messages.map(describeMessage), ...maps.map(describeEntry)],
    enum_type: message.enums.map(describeEnum),
    oneof_decl: all.map((name) => ({ name })),
  };
}

function isOptionalInProto3({ syntax, label, oneof }: Field): boolean {
  return syntax === 'proto3' && label === 'optional' && oneof === undefined;
}

function describeField(field: Field, message: Message, oneofs: readonly string[]): object {
  const { name, number, label, oneof, options, keyType } = field;
  const isOptional = isOptionalInProto3(field);
  const group = isOptional ? `_${name}` : oneof;
  const fallback = /(?:^\[|, )default = ("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^,\]]+)/.exec(options)?.[1];
  const list = ['packed', 'deprecated'].flatMap((option) => {
    const value = new RegExp(`\\b${option} = (true|false)`).exec(options)?.[1];
    return value === undefined ? [] : [[option, value === 'true'] as const];
  });
  return {
    name,
    number,
    label: keyType === undefined ? Math.max(1, fieldLabels.indexOf(label)) : fieldLabels.indexOf('repeated'),
    ...(keyType === undefined
      ? describeType(field)
      : { type: messageType, type_name: `.${message.fullName}.${entryName(field)}` }),
    json_name: /\bjson_name = "([^"]*)"/.exec(options)?.[1] ?? camelCase(name),
    ...(fallback === undefined ? {} : { default_value: fallback.replace(/^(["'])(.*)\1$/s, '$2') }),
    ...(list.length === 0 ? {} : { options: Object.fromEntries(list) }),
    ...(group === undefined ? {} : { oneof_index: oneofs.indexOf(group) }),
    ...(isOptional ? { proto3_optional: true } : {}),
  };
}

const groupType = fieldTypes.indexOf('group');
const messageType = 11;
const enumType = 14;

function describeType({ type, isGroup }: Field): object {
  if (typeof type === 'string') return { type: fieldTypes.indexOf(type) };
  const number = isGroup ? groupType : isMessage(type) ? messageType : enumType;
  return { type: number, type_name: `.${type.fullName}` };
}

/** A map is encoded as a repeated message with a key and a value. */
function describeEntry(field: Field): object {
  const optional = fieldLabels.indexOf('optional');
  return {
    name: entryName(field),
    field: [
      { name: 'key', number: 1, label: optional, type: fieldTypes.indexOf(field.keyType ?? ''), json_name: 'key' },
      { name: 'value', number: 2, label: optional, ...describeType(field), json_name: 'value' },
    ],
    options: { map_entry: true },
  };
}

function entryName({ name }: Field): string {
  const words = camelCase(name);
  return `${words.slice(0, 1).toUpperCase()}${words.slice(1)}Entry`;
}

function camelCase(name: string): string {
  return name.replace(/_+(.?)/g, (_all, next: string) => next.toUpperCase());
}

function describeEnum({ name, values, others }: ProtoEnum): object {
  const hasAliases = others.some((option) => option.startsWith('option allow_alias = true'));
  return {
    name,
    value: values.map((value) => ({ name: value.name, number: value.number })),
    ...(hasAliases ? { options: { allow_alias: true } } : {}),
  };
}
