import type { DescriptorProto, FieldDescriptorProto, FileDescriptorProto } from '@bufbuild/protobuf/wkt';
import { refuseSchema } from '../base/schema-error.ts';
import { allMessages, Label, qualify, type Report, Type } from './descriptors.ts';
import type { Definition, Lookup, Symbols } from './symbols.ts';

/** Replaces the type names in a file with full names. Services and extensions with unknown types are removed. */
export function linkFile(
  file: FileDescriptorProto,
  symbols: Symbols,
  visible: ReadonlySet<FileDescriptorProto>,
  report: Report,
): void {
  const find = (place: string, lookup: Omit<Lookup, 'visible'>): Definition | undefined => {
    const found = symbols.find({ ...lookup, visible }, (problem) => report(place, problem));
    if (found === undefined) report(place, `unknown type ${lookup.name}`);
    return found;
  };
  const findMessage = (place: string, name: string, scope: string): string => {
    const found = find(place, { name, scope, kinds: ['message'] });
    return found === undefined ? '' : `.${found.fullName}`;
  };
  const linkField = (field: FieldDescriptorProto, scope: string, isMap = false): boolean => {
    if (field.typeName === '') return true;
    const kinds = isMap ? (['entry'] as const) : (['message', 'enum'] as const);
    const found = find(qualify(scope, field.name), { name: field.typeName, scope, kinds });
    if (found === undefined) return false;
    field.typeName = `.${found.fullName}`;
    if (field.type !== Type.group) field.type = found.kind === 'enum' ? Type.enum : Type.message;
    return true;
  };
  const linkExtensions = (outer: FileDescriptorProto | DescriptorProto, scope: string): void => {
    outer.extension = outer.extension.filter((field) => {
      field.extendee = findMessage(qualify(scope, field.name), field.extendee, scope);
      return field.extendee !== '' && linkField(field, scope);
    });
  };

  for (const [message, scope] of allMessages(file)) {
    const entries = new Set(message.nestedType.filter(({ options }) => options?.mapEntry).map(({ name }) => name));
    for (const field of message.field) {
      const isMap = field.label === Label.repeated && entries.delete(field.typeName);
      if (!linkField(field, scope, isMap)) refuseSchema(`${scope}.${field.name}`, `unknown type ${field.typeName}`);
    }
    linkExtensions(message, scope);
  }
  linkExtensions(file, file.package);
  file.service = file.service.filter(({ name, method: methods }) => {
    const scope = qualify(file.package, name);
    return methods.every((method) => {
      method.inputType = findMessage(`${scope}.${method.name}`, method.inputType, scope);
      method.outputType = findMessage(`${scope}.${method.name}`, method.outputType, scope);
      return method.inputType !== '' && method.outputType !== '';
    });
  });
}
