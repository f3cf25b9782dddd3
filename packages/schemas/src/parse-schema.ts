import { AvroSchema } from './avro/avro-schema.ts';
import type { Schema, SchemaReference, SchemaType } from './base/schema.ts';
import { SchemaError } from './base/schema-error.ts';
import { JsonSchema } from './json-schema/json-schema.ts';
import { ProtobufSchema } from './protobuf/protobuf-schema.ts';

const parsers: Readonly<Record<SchemaType, (text: string, references: readonly SchemaReference[]) => Schema>> = {
  AVRO: (text, references) => new AvroSchema(text, references),
  JSON: (text, references) => new JsonSchema(text, references),
  PROTOBUF: (text, references) => new ProtobufSchema(text, references),
};

/**
 * Parses a schema.
 *
 * @param references - the schemas that it depends on, each listed after its own dependencies
 * @throws SchemaError
 */
export function parseSchema(type: SchemaType, text: string, references: readonly SchemaReference[] = []): Schema {
  const parse = Object.hasOwn(parsers, type) ? parsers[type] : undefined;
  if (parse === undefined)
    throw new SchemaError(
      'INVALID_SCHEMA',
      `unknown type of schema "${type}"; it must be one of ${Object.keys(parsers).join(', ')}`,
    );
  // Some editors begin a file with a byte-order mark.
  return parse(text.replace(/^\ufeff/, ''), references);
}
