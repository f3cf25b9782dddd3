import type { DescriptorProto, FieldDescriptorProto, FileDescriptorProto } from '@bufbuild/protobuf/wkt';
import { show } from '../base/json.ts';
import { SchemaError } from '../base/schema-error.ts';

/**
 * Receives a violation of one of protoc's rules. It throws for a new schema. For a stored one it returns, and the
 * caller continues with whatever is usable.
 */
export type Report = (place: string, problem: string) => void;

/** The values of `FieldDescriptorProto.Type`, by their names in .proto files. */
export const Type = {
  double: 1,
  float: 2,
  int64: 3,
  uint64: 4,
  int32: 5,
  fixed64: 6,
  fixed32: 7,
  bool: 8,
  string: 9,
  group: 10,
  message: 11,
  bytes: 12,
  uint32: 13,
  enum: 14,
  sfixed32: 15,
  sfixed64: 16,
  sint32: 17,
  sint64: 18,
} as const;

export type Scalar = Exclude<keyof typeof Type, 'group' | 'message' | 'enum'>;

export const Label = { optional: 1, required: 2, repeated: 3 } as const;
export const Visibility = { local: 1, export: 2 } as const;
export const Edition = { proto2: 998, proto3: 999, '2023': 1000, '2024': 1001 } as const;
/** The values of `FeatureSet.FieldPresence`. */
export const Presence = { explicit: 1, implicit: 2, required: 3 } as const;

export const maxFieldNumber: number = 2 ** 29 - 1;
export const maxInt32: number = 2 ** 31 - 1;

export function isScalar(name: string): name is Scalar {
  return Object.hasOwn(Type, name) && name !== 'group' && name !== 'message' && name !== 'enum';
}

const scalarNames: ReadonlyMap<number, Scalar> = new Map(
  Object.entries(Type).flatMap(([name, number]) => (isScalar(name) ? [[number, name] as const] : [])),
);

/** Returns undefined for messages, groups and enums, which have a type name. */
export function scalarOf({ type, typeName }: FieldDescriptorProto): Scalar | undefined {
  return typeName === '' ? scalarNames.get(type) : undefined;
}

export function editionOf({ syntax, edition }: FileDescriptorProto): number {
  if (syntax === 'editions') return edition;
  return syntax === 'proto3' ? Edition.proto3 : Edition.proto2;
}

/** Whether a singular field of a descriptor is set. The library keeps default values in the prototype. */
export function has<T extends object>(descriptor: T, field: keyof T): boolean {
  return Object.hasOwn(descriptor, field) && descriptor[field] !== undefined;
}

/** Each definition has a copy of the name of its scope, so a long name would multiply the size of a file. */
const maxNameLength = 1024;

/** @throws SchemaError SCHEMA_TOO_COMPLEX */
export function qualify(scope: string, name: string): string {
  if (scope.length > maxNameLength)
    throw new SchemaError('SCHEMA_TOO_COMPLEX', `the name ${show(scope)} has more than ${maxNameLength} characters`);
  return scope === '' ? name : `${scope}.${name}`;
}

export function parentOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf('.')));
}

export function defaultJsonName(name: string): string {
  return name.replace(/_+(.?)/g, (_all, next: string) => next.toUpperCase());
}

/** The name of the message that holds a key and a value of a map field. */
export function entryName(field: string): string {
  return `${defaultJsonName(`_${field}`)}Entry`;
}

/** Yields all messages of a file with their full names, each before those nested in it. */
export function* allMessages(file: FileDescriptorProto): Generator<readonly [DescriptorProto, string]> {
  const open = file.messageType.map((message) => [message, qualify(file.package, message.name)] as const);
  for (const next of open) {
    yield next;
    for (const inner of next[0].nestedType) open.push([inner, qualify(next[1], inner.name)]);
  }
}

/** The name of a scalar type of the library's descriptors. */
export function scalarNamed(type: number): Scalar {
  return scalarNames.get(type) as Scalar;
}
