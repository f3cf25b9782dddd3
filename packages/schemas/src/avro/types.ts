import { bodyOf, listOf, literal, mapOf, nameOf, TypeWriter, unionOf } from '../types/type-writer.ts';
import { logicalTypeOf } from './logical-types.ts';
import { type AvroType, simpleName, typeName } from './model.ts';
import { isTagged } from './unions.ts';

const primitives: Readonly<Record<string, string>> = {
  null: 'null',
  boolean: 'boolean',
  int: 'number',
  long: 'number | bigint',
  float: 'number',
  double: 'number',
  bytes: 'Uint8Array',
  fixed: 'Uint8Array',
  string: 'string',
};
const duration = '{ readonly months: number; readonly days: number; readonly milliseconds: number }';

/** Generates TypeScript declarations for the decoded values of a type. */
export function formatAvroTypes(root: AvroType, name: string): string {
  const writer = new TypeWriter();
  if (root.kind === 'record' || root.kind === 'enum') typeOf(root, writer);
  else writer.declare({}, name, 'type', () => ` = ${typeOf(root, writer)};`);
  return writer.text;
}

function typeOf(type: AvroType, writer: TypeWriter): string {
  if (type.kind === 'union') {
    const tagged = isTagged(type);
    return unionOf(
      type.branches.map((branch) => {
        const value = typeOf(branch, writer);
        return tagged && branch.kind !== 'null' ? `{ readonly ${nameOf(typeName(branch))}: ${value} }` : value;
      }),
    );
  }
  const logical = logicalTypeOf(type);
  if (logical !== undefined) return logical.shows === 'string' ? 'string' : duration;
  switch (type.kind) {
    case 'array':
      return listOf(typeOf(type.items, writer));
    case 'map':
      return mapOf(typeOf(type.values, writer));
    case 'enum':
      return writer.declare(type, simpleName(type.name), 'type', () => ` = ${unionOf(type.symbols.map(literal))};`);
    case 'record':
      return writer.declare(type, simpleName(type.name), 'interface', () =>
        bodyOf(type.fields.map((field) => ({ name: field.name, type: typeOf(field.type, writer) }))),
      );
    default:
      return primitives[type.kind] ?? 'unknown';
  }
}
