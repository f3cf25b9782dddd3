// Serves Protobuf schemas that earlier releases stored without some parts, or with sorted options.

import type { DescriptorProto, FileDescriptorProto, UninterpretedOption } from '@bufbuild/protobuf/wkt';
import { allMessages, defaultJsonName, has, Type } from './descriptors.ts';
import { compareText, formatProto } from './format.ts';
import { library } from './library.ts';
import { parseDefault } from './literals.ts';
import { findOptions, formatOptionName } from './options.ts';
import { parseProto } from './parse.ts';

/** The value DELIMITED of `FeatureSet.MessageEncoding`. */
const delimited = 2;

/** Earlier releases dropped parts of a schema when they stored it. Its serializer must still find that version. */
export function reducedFormsOf(whole: FileDescriptorProto, isFromDescriptor: boolean): FileDescriptorProto[] {
  const hasOneofOptions = [...allMessages(whole)].some(([{ oneofDecl }]) => oneofDecl.some(({ options }) => options));
  return [...(hasOneofOptions ? [withoutOneofOptions(whole)] : []), ...(isFromDescriptor ? [outlineOf(whole)] : [])];
}

/**
 * Earlier releases normalized a file by sorting its option statements, which reorders the values of repeated options.
 *
 * @returns the file with sorted statements, or undefined if no option is repeated
 */
export function sortOptionStatements(source: string): string | undefined {
  const file = parseProto(source, () => {});
  const textOf = (option: UninterpretedOption): string => `${formatOptionName(option)} = ${option.aggregateValue};`;
  const lists = findOptions(file)
    .filter(({ target }) => target === 'File' || target === 'Message' || target === 'Enum')
    .map(({ options }) => options.uninterpretedOption)
    .filter((list) => new Set(list.map(({ name }) => name.at(-1)?.namePart.split('.').at(-1))).size < list.length);
  for (const list of lists) list.sort((one, other) => compareText(textOf(one), textOf(other)));
  return lists.length === 0 ? undefined : formatProto(file);
}

/** What was stored of a .proto text. */
function withoutOneofOptions(whole: FileDescriptorProto): FileDescriptorProto {
  const file = library().clone(library().FileDescriptorProtoSchema, whole);
  for (const [{ oneofDecl }] of allMessages(file)) for (const oneof of oneofDecl) oneof.options = undefined;
  return file;
}

/** What was stored of a descriptor: no services, extensions, reserved ranges or JSON names, and few options. */
function outlineOf(whole: FileDescriptorProto): FileDescriptorProto {
  const types = library();
  const file = withoutOneofOptions(whole);
  const reduce = (outer: FileDescriptorProto | DescriptorProto): void => {
    outer.extension = [];
    for (const one of outer.enumType) {
      const options = one.options?.allowAlias ? types.create(types.EnumOptionsSchema, { allowAlias: true }) : undefined;
      Object.assign(one, { options, reservedRange: [], reservedName: [], visibility: 0 });
      for (const value of one.value) value.options = undefined;
    }
  };
  // A version without this feature would misread the records, so it stays.
  const encodingOf = ({ messageEncoding = 0 } = {}) =>
    messageEncoding === delimited ? { features: { messageEncoding } } : {};
  file.options = types.create(types.FileOptionsSchema, encodingOf(file.options?.features));
  file.service = [];
  file.optionDependency = [];
  reduce(file);
  for (const [message] of allMessages(file)) {
    reduce(message);
    const options = message.options?.mapEntry ? message.options : undefined;
    Object.assign(message, { options, reservedRange: [], reservedName: [], extensionRange: [], visibility: 0 });
    for (const field of message.field) {
      const kept = types.create(types.FieldOptionsSchema, encodingOf(field.options?.features));
      for (const name of ['packed', 'deprecated'] as const)
        if (field.options !== undefined && has(field.options, name)) kept[name] = field.options[name];
      Object.assign(field, { options: kept, jsonName: defaultJsonName(field.name) });
      // Defaults of bytes were escaped a second time.
      if (field.type === Type.bytes && has(field, 'defaultValue'))
        field.defaultValue = parseDefault('bytes', JSON.stringify(field.defaultValue)) ?? field.defaultValue;
    }
  }
  return file;
}
