// Serves clusters below metadata level 14, whose brokers cannot parse every schema.

import { isJsonObject } from '@streambus/runtime';
import type { Schema, SchemaReference } from '@streambus/schemas';
import { shorten } from '../base/shorten.ts';

/** The files that all releases have built in. */
const olderBuiltIn =
  /^google\/protobuf\/(?:any|descriptor|duration|empty|field_mask|struct|timestamp|wrappers)\.proto$/;

/** The Avro aliases that all releases accept: a valid name in any namespace. */
const olderAlias = /(?:^|\.)[A-Za-z_]\w*$/;

/** The keywords of JSON Schema whose values are data. */
const dataKeywords = new Set(['const', 'enum', 'default', 'examples']);
/** The keywords whose values map names to schemas. */
const mapKeywords = new Set([
  'properties',
  'patternProperties',
  'definitions',
  '$defs',
  'dependencies',
  'dependentSchemas',
]);

/**
 * Finds a feature of a schema that brokers below metadata level 14 cannot parse.
 *
 * @param hasFault - whether it can only be parsed leniently
 */
export function findLevel14Feature(
  schema: Schema,
  identity: string,
  references: readonly SchemaReference[],
  hasFault: boolean,
): string | undefined {
  if (schema.type === 'PROTOBUF') return findInProtobuf(identity, references);
  if (schema.type === 'JSON') return findInJsonSchema(JSON.parse(identity));
  if (hasFault) return 'an invalid name or default';
  return /"(?:NaN|-?Infinity|aliases)"/.test(identity) ? findInAvro(JSON.parse(identity)) : undefined;
}

function findInAvro(root: unknown): string | undefined {
  const open = [root];
  for (const part of open) {
    if (typeof part !== 'object' || part === null) continue;
    for (const inner of Object.values(part)) open.push(inner);
    if (!isJsonObject(part)) continue;
    const aliases = 'name' in part && 'type' in part && Array.isArray(part['aliases']) ? part['aliases'] : [];
    const alias = aliases.find((one) => typeof one === 'string' && !olderAlias.test(one));
    if (alias !== undefined) return `the alias ${shorten(JSON.stringify(alias))}`;
    if (typeof part['default'] !== 'string' || !/^(?:NaN|-?Infinity)$/.test(part['default'])) continue;
    const kinds = [part['type']].flat().map((type) => (isJsonObject(type) ? type['type'] : type));
    if (!kinds.includes('string') && (kinds.includes('float') || kinds.includes('double')))
      return `the default "${part['default']}"`;
  }
  return undefined;
}

/** Older brokers accept only the patterns that JavaScript compiles with the flag `u`. */
function findInJsonSchema(root: unknown): string | undefined {
  const open = [root];
  for (const schema of open) {
    if (!isJsonObject(schema)) continue;
    const { pattern, patternProperties } = schema;
    const patterns = [pattern, ...(isJsonObject(patternProperties) ? Object.keys(patternProperties) : [])];
    const foreign = patterns.find((source) => typeof source === 'string' && !isUnicodePattern(source));
    if (foreign !== undefined) return `the pattern ${shorten(JSON.stringify(foreign))}`;
    for (const [keyword, value] of Object.entries(schema)) {
      if (dataKeywords.has(keyword)) continue;
      for (const inner of mapKeywords.has(keyword) && isJsonObject(value) ? Object.values(value) : [value].flat())
        open.push(inner);
    }
  }
  return undefined;
}

function isUnicodePattern(source: string): boolean {
  try {
    new RegExp(source, 'u');
    return true;
  } catch {
    return false;
  }
}

/** @param identity - the canonical text, which has each import on a line of its own */
function findInProtobuf(identity: string, references: readonly SchemaReference[]): string | undefined {
  if (identity.startsWith('edition = "2024"')) return 'edition 2024';
  const referenced = new Set(references.map(({ name }) => name));
  for (const [, path = ''] of identity.matchAll(/^import (?:\w+ )?"((?:google|confluent)\/[\w/.]+)";$/gm))
    if (!referenced.has(path) && !olderBuiltIn.test(path)) return `the import "${path}" without a reference`;
  return undefined;
}
