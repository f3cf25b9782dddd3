import { createHash } from 'node:crypto';
import {
  AvroSchema,
  type CompatibilityLevel,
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
import type { CheckRequest, CheckResult } from './check-messages.ts';

/** A schema with the texts of all of its references. */
export interface SchemaSource {
  readonly type: SchemaType;
  readonly text: string;
  readonly references: readonly SchemaReference[];
}

/** The forms of a schema that the registry compares and stores. */
export interface SchemaForms {
  /** The canonical text, without whitespace, comments and other differences in notation. */
  readonly text: string;
  /** Like `text`, and also independent of any order that has no meaning. */
  readonly normalized: string;
  /** What is not enforced. Only listed for a new schema. */
  readonly warnings: readonly string[];
  /** Equal for schemas that differ only in notation. */
  readonly identity: string;
  readonly normalizedIdentity: string;
  /** Avro only: equal for equivalent schemas, whether types are referenced or inlined. */
  readonly resolvedIdentity: string | undefined;
  /** Protobuf only: the `normalizedIdentity` with which earlier releases stored a schema that has repeated options. */
  readonly sortedIdentity: string | undefined;
  /** Protobuf only: the identities of the incomplete forms in which the schema may have been stored. */
  readonly reduced: readonly Pick<SchemaForms, 'identity' | 'normalizedIdentity'>[];
}

/** The expensive schema operations. They take and return plain data, so that they can run in a worker thread. */
export interface SchemaWork {
  /** @throws SchemaError */
  read(source: SchemaSource, isNew: boolean): SchemaForms;
  /** Lists why a schema is incompatible with earlier ones; see `checkCompatibility`. @throws SchemaError */
  check(level: CompatibilityLevel, next: SchemaSource, earlier: readonly SchemaSource[]): readonly VersionProblem[];
  /** The schema in another form, for clients that ask for it. @throws SchemaError */
  format(source: SchemaSource, format: string): string;
  /** Encodes a record with the id of its schema; see `encodeFramed` and `parseRecord`. @throws SchemaError */
  encode(source: SchemaSource, id: number, json: string, message?: string): Uint8Array;
  /** Generates an example record as JSON. @throws SchemaError */
  example(source: SchemaSource): string;
  /** Checks whether the records of a well-formed batch have schemas, and match them. @throws SchemaError */
  checkBatch(batch: Uint8Array, request: CheckRequest): Promise<CheckResult>;
}

const maxWarnings = 100;

const parse = ({ type, text, references }: SchemaSource): Schema =>
  parseSchema(type, text, references, { lenient: true });
const hash = (text: string): string => createHash('sha256').update(text).digest('base64').slice(0, 22);

/** Does the work in this thread. */
export const schemaWork: SchemaWork = {
  read(source, isNew) {
    const schema = parseSchema(source.type, source.text, source.references, { lenient: !isNew });
    const { text, normalized } = schema;
    const sorted = schema instanceof ProtobufSchema ? schema.normalizedWithSortedOptions : undefined;
    return {
      text,
      normalized,
      warnings: isNew ? (schema.warnings ?? []).slice(0, maxWarnings) : [],
      identity: hash(schema.identity),
      normalizedIdentity: hash(normalized),
      resolvedIdentity: schema instanceof AvroSchema ? hash(schema.resolved) : undefined,
      sortedIdentity: sorted && hash(sorted),
      reduced: (schema instanceof ProtobufSchema ? schema.reducedForms : []).map((form) => ({
        identity: hash(form.identity),
        normalizedIdentity: hash(form.normalized),
      })),
    };
  },
  check: (level, next, earlier) => checkCompatibility(level, parse(next), earlier.map(parse)),
  format(source, format) {
    const schema = parse(source);
    if (format === 'resolved' && schema instanceof AvroSchema) return schema.resolved;
    if (format === 'serialized' && schema instanceof ProtobufSchema) return schema.serialized;
    return source.text;
  },
  encode: (source, id, json, message) =>
    encodeFramed(parse(source), id, parseRecord(json), message === undefined ? {} : { message }),
  example: (source) => formatRecord(parse(source).createExample()),
  checkBatch: async (batch, request) => (await import('./record-checker.ts')).checkBatch(batch, request),
};
