import { bodyOf, listOf, literal, mapOf, TypeWriter, unionOf } from '../types/type-writer.ts';
import type { JsonKind, JsonNode } from './model.ts';

const kindTypes: Readonly<Partial<Record<JsonKind, string>>> = {
  null: 'null',
  boolean: 'boolean',
  integer: 'number | bigint',
  number: 'number | bigint',
  string: 'string',
};

/** Generates TypeScript declarations for decoded records. Conditions and patterns are not represented. */
export function formatJsonTypes(root: JsonNode, name: string): string {
  const writer = new TypeWriter();
  writer.declare({}, name, 'type', () => ` = ${typeOf(root, `${name}Record`, writer)};`);
  return writer.text;
}

/** @param name - the interface name, if the schema describes an object */
function typeOf(node: JsonNode, name: string, writer: TypeWriter): string {
  if (node.never === true) return 'never';
  if (node.enum !== undefined) return unionOf(node.enum.map((value) => (isPlain(value) ? literal(value) : 'unknown')));
  const parts = [plainTypeOf(node, name, writer)];
  for (const options of [node.anyOf, node.oneOf])
    if (options !== undefined) parts.push(unionOf(options.map((option) => typeOf(option, name, writer))));
  for (const part of node.allOf ?? []) parts.push(typeOf(part, name, writer));
  const known = parts.filter((part) => part !== 'unknown');
  if (known.length < 2) return known[0] ?? 'unknown';
  return known.map((part) => (part.includes('|') ? `(${part})` : part)).join(' & ');
}

function plainTypeOf(node: JsonNode, name: string, writer: TypeWriter): string {
  const { types, properties, items, prefixItems } = node;
  const isObject = properties !== undefined || node.required !== undefined;
  const kinds: readonly JsonKind[] =
    types !== undefined ? [...types] : isObject ? ['object'] : items !== undefined ? ['array'] : [];
  if (kinds.length === 0) return 'unknown';
  return unionOf(
    kinds.map((kind) => {
      if (kind === 'object') return objectType(node, name, writer);
      if (kind !== 'array') return kindTypes[kind] ?? 'unknown';
      const inner = [...(prefixItems ?? []), ...(items === undefined ? [] : [items])];
      return listOf(inner.length === 0 ? 'unknown' : unionOf(inner.map((item) => typeOf(item, `${name}Item`, writer))));
    }),
  );
}

function objectType(node: JsonNode, name: string, writer: TypeWriter): string {
  const { properties = new Map<string, JsonNode>(), required = new Set<string>(), additionalProperties: others } = node;
  if (properties.size === 0 && required.size === 0) {
    return mapOf(others === undefined ? 'unknown' : typeOf(others, `${name}Value`, writer));
  }
  return writer.declare(node, name, 'interface', () => {
    const named = [...properties].map(([property, inner]) => ({
      name: property,
      type: typeOf(inner, `${name}${capitalized(property)}`, writer),
      isOptional: !required.has(property),
    }));
    const unnamed = [...required].filter((property) => !properties.has(property));
    return bodyOf([...named, ...unnamed.map((property) => ({ name: property, type: 'unknown' }))]);
  });
}

function capitalized(property: string): string {
  return property.replaceAll(/(?:^|[^A-Za-z0-9]+)([A-Za-z0-9]?)/g, (_, letter: string) => letter.toUpperCase());
}

function isPlain(value: unknown): boolean {
  return value === null || (typeof value !== 'object' && typeof value !== 'bigint');
}
