import type { Incompatibility, Roles } from './incompatibility.ts';

/** The schema formats, named as in schema registries. */
export type SchemaType = 'AVRO' | 'JSON' | 'PROTOBUF';

/** A schema that another schema depends on: Avro types, an imported .proto file, or a `$ref` document. */
export interface SchemaReference {
  /** The name that the other schema uses: `com.acme.Place`, `acme/place.proto` or `https://acme.com/place.json`. */
  readonly name: string;
  /** The text of the schema. */
  readonly text: string;
}

export interface DecodeOptions {
  /** The schema that the record was written with, if it is not this one. */
  readonly writer?: Schema;
}

/** Selects the Protobuf message type of a record. */
export interface MessageOptions {
  /** The full name, such as `acme.Order`. Default: the first message of the file. */
  readonly message?: string;
}

export interface TypeOptions extends MessageOptions {
  /**
   * JSON Schema: whether a required property is also required in the type if it has a default. Default false, because
   * such a property can be added compatibly, so older records may lack it.
   */
  readonly requireDefaults?: boolean;
  /**
   * JSON Schema: whether a `number`, and an `integer` with a minimum and a maximum within ±2^53, have the type `number`
   * instead of `number | bigint`. An integer beyond 2^53 is still decoded as a `bigint`. Default false.
   */
  readonly plainNumbers?: boolean;
}

export interface ParseOptions {
  /** Accepts faults that other registries have stored, such as an Avro default of the wrong type, which is ignored. */
  readonly lenient?: boolean;
}

/** A parsed schema of any format. */
export interface Schema {
  readonly type: SchemaType;
  /** The full name of the Avro type or of the first Protobuf message, or the title of the JSON Schema. */
  readonly typeName: string;
  /**
   * The schema without insignificant differences: whitespace, comments and alternative spellings of a type.
   * Registries treat schemas with equal text and references as the same schema.
   */
  readonly text: string;
  /** Like `text`, but with all order-insensitive elements sorted. */
  readonly normalized: string;
  /** Like `text`, but also equal for schemas that spell type names differently, such as with or without the package. */
  readonly identity: string;
  /** Avro and Protobuf: the full names of all fields, such as `acme.Order.id`, including those of references. */
  readonly fieldNames?: readonly string[];
  /** The parts of the schema that are not enforced. A record whose validity depends on them is accepted. */
  readonly warnings?: readonly string[];
  /**
   * Lists the reasons why records written with another schema cannot be read with this one. Empty if all can be read.
   *
   * @param maxSteps - see `CompatibilityOptions`, also for `strict`
   * @throws SchemaError SCHEMA_TOO_COMPLEX if the comparison exceeds a limit
   */
  findReadProblems(writer: Schema, roles?: Roles, maxSteps?: number, strict?: boolean): Incompatibility[];
  /**
   * Avro and Protobuf: lists the values that can be read from records of another schema, but with another meaning. See
   * `CompatibilityOptions.misreads`.
   *
   * @throws SchemaError SCHEMA_TOO_COMPLEX if the comparison exceeds a limit
   */
  findMisreads?(writer: Schema, roles?: Roles, maxSteps?: number): Incompatibility[];
  /** @throws SchemaError INVALID_DATA if the bytes do not match the schema */
  decode(bytes: Uint8Array, options?: DecodeOptions): unknown;
  /**
   * Checks a record like `decode`, but faster, because it returns no value. It also checks Protobuf's `required`,
   * and rejects JSON with a byte order mark.
   *
   * @throws SchemaError INVALID_DATA
   */
  validate(bytes: Uint8Array): void;
  /**
   * Encodes a record. The fields of an Avro record or a Protobuf message are read by name, also from getters. Maps and
   * JSON objects are read from own enumerable properties, and objects such as a `Map`, which have none, are rejected.
   *
   * @throws SchemaError INVALID_DATA if the value does not match; the message has the path of the invalid part
   */
  encode(value: unknown): Uint8Array;
  /** Avro and Protobuf: converts the parts of a parsed value that are in the format's standard JSON, for `encode`. */
  fromStandardJson?(value: unknown, options?: MessageOptions): unknown;
  /**
   * Creates a value with all fields, as a template for writing a record by hand.
   *
   * @throws SchemaError if the schema allows no value, or the example would be too large
   */
  createExample(): unknown;
  /**
   * Generates TypeScript declarations for decoded records, starting with the record's own type.
   *
   * @param name - the type name to use if the schema has none
   */
  formatTypes(name?: string, options?: TypeOptions): string;
  /** The same without options, so that it can be a callback of `map`. */
  formatTypes(name?: string): string;
}
