import { checkArgument, is } from '@streambus/runtime';
import { AvroSchema } from './avro/avro-schema.ts';
import type { ParseOptions, Schema, SchemaReference, SchemaType } from './base/schema.ts';
import { SchemaError } from './base/schema-error.ts';
import { JsonSchema } from './json-schema/json-schema.ts';
import { ProtobufSchema } from './protobuf/protobuf-schema.ts';

type Parser = new (text: string, references: readonly SchemaReference[], options: ParseOptions) => Schema;

const parsers: Readonly<Record<SchemaType, Parser>> = { AVRO: AvroSchema, JSON: JsonSchema, PROTOBUF: ProtobufSchema };

/**
 * Parses a schema.
 *
 * @param references - the schemas that it depends on, each listed after its own dependencies
 * @throws SchemaError
 */
export function parseSchema(
  type: SchemaType,
  text: string,
  references: readonly SchemaReference[] = [],
  options: ParseOptions = {},
): Schema {
  const Parser = Object.hasOwn(parsers, type) ? parsers[type] : undefined;
  if (Parser === undefined)
    throw new SchemaError(
      'INVALID_SCHEMA',
      `unknown type of schema "${type}"; it must be one of ${Object.keys(parsers).join(', ')}`,
    );
  // Some editors begin a file with a byte-order mark.
  checkArgument('text', text, is.string);
  return new Parser(text.replace(/^\ufeff/, ''), references, options);
}
