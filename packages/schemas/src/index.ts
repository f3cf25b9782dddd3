/**
 * Schemas of records: parse, normalize, check compatibility, decode and encode.
 *
 * @packageDocumentation
 */
export { AvroSchema } from './avro/avro-schema.ts';
export type { Incompatibility, Roles } from './base/incompatibility.ts';
export type {
  DecodeOptions,
  MessageOptions,
  ParseOptions,
  Schema,
  SchemaReference,
  SchemaType,
  TypeOptions,
} from './base/schema.ts';
export { SchemaError, type SchemaErrorCode } from './base/schema-error.ts';
export {
  type CompatibilityLevel,
  type CompatibilityOptions,
  checkCompatibility,
  compatibilityLevels,
  type VersionProblem,
} from './compatibility.ts';
export { JsonSchema } from './json-schema/json-schema.ts';
export { parseSchema } from './parse-schema.ts';
export { ParsedSchemas, type SchemaSource } from './parsed-schemas.ts';
export { ProtobufSchema } from './protobuf/protobuf-schema.ts';
export { readFrame, readPlace, type SchemaFrame, type SchemaId, writeFrame } from './records/frame.ts';
export { encodeFramed, type FramedRecord, openFrame, type TypeCheck } from './records/framed-record.ts';
export { formatRecord, parseRecord } from './records/json-text.ts';
export { assertNoWriteTransforms, type RuleSet } from './records/write-rules.ts';
