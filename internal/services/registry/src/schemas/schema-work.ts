import { createHash } from 'node:crypto';
import {
  AvroSchema,
  type CompatibilityLevel,
  type CompatibilityOptions,
  checkCompatibility,
  encodeFramed,
  formatRecord,
  ProtobufSchema,
  parseRecord,
  parseSchema,
  type Schema,
  type SchemaReference,
  type SchemaType,
  type VersionProblem,
} from '@streambus/schemas';

/** A schema with the texts of all that it refers to. */
export interface SchemaSource {
  readonly type: SchemaType;
  readonly text: string;
  readonly references: readonly SchemaReference[];
}

/** What a registry compares and stores of a schema. */
export interface SchemaForms {
  /** Without whitespace, comments and other spellings of the same. */
  readonly text: string;
  /** Also independent of the order of everything that has none. */
  readonly normalized: string;
  /** Equal for schemas that differ in nothing but their spelling. */
  readonly identity: string;
  readonly normalizedIdentity: string;
  /** Of Avro: equal for schemas that say the same with or without references. */
  readonly resolvedIdentity: string | undefined;
}

/** The work on schemas that takes time. All of it is data in and data out, so that it can run in a thread. */
export interface SchemaWork {
  /** @throws SchemaError */
  read(source: SchemaSource): SchemaForms;
  /** Lists why a schema cannot follow others; see `checkCompatibility`. @throws SchemaError */
  check(
    level: CompatibilityLevel,
    next: SchemaSource,
    earlier: readonly SchemaSource[],
    options?: CompatibilityOptions,
  ): readonly VersionProblem[];
  /** The schema in another form, for clients that ask for it. @throws SchemaError */
  format(source: SchemaSource, format: string): string;
  /** Encodes a record with the id of its schema; see `encodeFramed` and `parseRecord`. @throws SchemaError */
  encode(source: SchemaSource, id: number, json: string, message?: string): Uint8Array;
  /** JSON of a record that fits. @throws SchemaError */
  example(source: SchemaSource): string;
}

const parse = ({ type, text, references }: SchemaSource): Schema => parseSchema(type, text, references);
const hash = (text: string): string => createHash('sha256').update(text).digest('base64').slice(0, 22);

/** Does the work in this thread. */
export const schemaWork: SchemaWork = {
  read(source) {
    const schema = parse(source);
    const { text, normalized } = schema;
    return {
      text,
      normalized,
      identity: hash(schema.identity),
      normalizedIdentity: hash(normalized),
      resolvedIdentity: schema instanceof AvroSchema ? hash(schema.resolved) : undefined,
    };
  },
  check: (level, next, earlier, options) => checkCompatibility(level, parse(next), earlier.map(parse), options),
  format(source, format) {
    const schema = parse(source);
    if (format === 'resolved' && schema instanceof AvroSchema) return schema.resolved;
    if (format === 'serialized' && schema instanceof ProtobufSchema) return schema.serialized;
    return source.text;
  },
  encode: (source, id, json, message) =>
    encodeFramed(parse(source), id, parseRecord(json), message === undefined ? {} : { message }),
  example: (source) => formatRecord(parse(source).createExample()),
};
