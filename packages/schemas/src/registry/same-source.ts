import { formatExactly } from '@streambus/runtime';
import { AvroSchema } from '../avro/avro-schema.ts';
import { parseJson, sortKeys } from '../base/json.ts';
import type { Schema } from '../base/schema.ts';
import { SchemaError } from '../base/schema-error.ts';
import { parseSchema } from '../parse-schema.ts';
import type { SchemaSource } from '../parsed-schemas.ts';

/** Parses a schema that a registry may have stored. @throws SchemaError */
export function parseSource({ type, text, references }: SchemaSource): Schema {
  return parseSchema(type, text, references, { lenient: true });
}

/** Creates a test for the same schema with the same references, in whatever notation a registry stores them. */
export function createSourceMatcher(own: SchemaSource): (other: SchemaSource) => boolean {
  const normalized = normalize(own);
  return (other) => {
    try {
      return other.type === own.type && normalize(other) === normalized && hasSameReferences(own, other);
    } catch (thrown) {
      if (thrown instanceof SchemaError) return false;
      throw thrown;
    }
  };
}

function normalize(source: SchemaSource): string {
  if (source.type === 'JSON') return formatExactly(sortKeys(parseJson(source.text.replace(/^\ufeff/, ''))));
  const schema = parseSource(source);
  if (!(schema instanceof AvroSchema) || source.references.length === 0) return schema.normalized;
  return normalize({ type: 'AVRO', text: schema.resolved, references: [] });
}

function hasSameReferences(one: SchemaSource, other: SchemaSource): boolean {
  // Avro's references have been inlined.
  if (one.type === 'AVRO') return true;
  const [texts, otherTexts] = [textsOf(one), textsOf(other)];
  return [...new Set([...texts.keys(), ...otherTexts.keys()])].every((name) => {
    const [text, otherText] = [texts.get(name), otherTexts.get(name)];
    // Both have been compiled, so an import that one lacks is built in or unused.
    if (text === undefined || otherText === undefined) return one.type === 'PROTOBUF';
    return text === otherText || normalizeReference(one, name, text) === normalizeReference(other, name, otherText);
  });
}

function textsOf({ references }: SchemaSource): ReadonlyMap<string, string> {
  return new Map(references.map(({ name, text }) => [name, text]));
}

function normalizeReference({ type, references }: SchemaSource, name: string, text: string): string {
  // A reference is listed after its own dependencies.
  const index = references.findLastIndex((reference) => reference.name === name);
  return normalize({ type, text, references: references.slice(0, index) });
}
