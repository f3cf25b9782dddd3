import { bodyOf, listOf, literal, mapOf, TypeWriter, unionOf } from '../types/type-writer.ts';
import type { Scalar } from './descriptors.ts';
import { type Field, isMessage, type Message } from './model.ts';
import { isConverted } from './well-known-values.ts';

const scalarTypes: Readonly<Partial<Record<Scalar, string>>> = {
  bool: 'boolean',
  string: 'string',
  bytes: 'Uint8Array',
};
const wellKnown: Readonly<Record<string, string>> = {
  'google.protobuf.Timestamp': 'string',
  'google.protobuf.Struct': mapOf('unknown'),
  'google.protobuf.ListValue': listOf('unknown'),
  'google.protobuf.Value': 'unknown',
};

/** Generates TypeScript declarations for decoded records. */
export function formatMessageTypes(message: Message): string {
  const writer = new TypeWriter();
  typeOf(message, writer);
  return writer.text;
}

function typeOf(type: Field['type'], writer: TypeWriter): string {
  if (typeof type === 'string') return scalarTypes[type] ?? (type.endsWith('64') ? 'number | bigint' : 'number');
  if (!isMessage(type)) {
    // Values that the schema does not define are decoded as numbers.
    const names = [...type.numbers.keys()].map(literal);
    return writer.declare(type, type.name, 'type', () => ` = ${unionOf([...names, 'number'])};`);
  }
  // The other converted types are wrappers.
  if (isConverted(type)) return wellKnown[type.fullName] ?? typeOf((type.fields[0] as Field).type, writer);
  return writer.declare(type, type.name, 'interface', () =>
    bodyOf(type.fields.map((field) => describe(field, writer))),
  );
}

function describe(field: Field, writer: TypeWriter): { name: string; type: string; isOptional: boolean } {
  const { name, label, keyType } = field;
  const type = typeOf(field.type, writer);
  if (keyType !== undefined) return { name, type: mapOf(type), isOptional: false };
  if (label === 'repeated') return { name, type: listOf(type), isOptional: false };
  return { name, type, isOptional: label === '' };
}
