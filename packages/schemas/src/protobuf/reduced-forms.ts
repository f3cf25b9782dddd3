import type { DescriptorProto, FileDescriptorProto } from '@bufbuild/protobuf/wkt';
import { allMessages, defaultJsonName, has } from './descriptors.ts';
import { library } from './library.ts';

/** The value DELIMITED of `FeatureSet.MessageEncoding`. */
const delimited = 2;

/** Earlier releases dropped parts of a schema when they stored it. Its serializer must still find that version. */
export function reducedFormsOf(whole: FileDescriptorProto, isFromDescriptor: boolean): FileDescriptorProto[] {
  const hasOneofOptions = [...allMessages(whole)].some(([{ oneofDecl }]) => oneofDecl.some(({ options }) => options));
  return [...(hasOneofOptions ? [withoutOneofOptions(whole)] : []), ...(isFromDescriptor ? [outlineOf(whole)] : [])];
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
    }
  }
  return file;
}
