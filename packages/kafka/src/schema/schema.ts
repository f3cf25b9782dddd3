/** A range of versions: one (`3`), from one on (`3+`), or inclusive (`0-7`), as in Kafka's message definitions. */
export type VersionRange = `${number}` | `${number}+` | `${number}-${number}`;

/**
 * The types on the wire that a field may have.
 *
 * | type | bytes | in TypeScript |
 * | --- | --- | --- |
 * | `boolean` | 1; on reading anything but 0 is true | `boolean` |
 * | `int8` `int16` `int32` `int64` | 1, 2, 4, 8, big-endian | `number`; an int64 beyond ±(2^53-1) becomes the nearest one |
 * | `uint16` | 2, big-endian | `number` |
 * | `float64` | 8, big-endian, IEEE 754 | `number`, also NaN and infinities |
 * | `uuid` | 16 | its 36 characters in lower case, as `randomUuid` of `@streambus/runtime` gives |
 * | `string` | length, then UTF-8 | `string` |
 * | `bytes` | length, then bytes | `Uint8Array`, a view of what was received |
 * | `records` | as `bytes` | a view when read; one view or several when written |
 */
export type PrimitiveType =
  'boolean' | 'int8' | 'int16' | 'uint16' | 'int32' | 'int64' | 'float64' | 'uuid' | 'string' | 'bytes' | 'records';

export interface FieldBase {
  /** The versions that have the field. */
  readonly versions: VersionRange;
  /** The versions in which the field may be null. Default none. */
  readonly nullable?: VersionRange;
  /** The tag of the field in its struct (KIP-482). */
  readonly tag?: number;
  /** The versions in which the field is tagged. Required with `tag`. */
  readonly tagged?: VersionRange;
  /**
   * Makes the field optional in the type of a decoded message, although decoders set it. A field that is added to a
   * released message needs this, so that programs that build such a message by hand still compile.
   */
  readonly optional?: true;
}

/** A field with a single value. */
export interface PrimitiveField extends FieldBase {
  readonly type: PrimitiveType;
  /**
   * The value if the field is omitted or the version does not have it. Default false, 0, the zero UUID, '' or no
   * bytes.
   */
  readonly default?: boolean | number | string | null;
}

/** A field with a struct. */
export interface StructField extends FieldBase {
  readonly type: 'struct';
  /** Default: a struct of default values. Null is allowed only if the field is nullable. */
  readonly default?: null;
  readonly fields: Fields;
}

/** A field with a list. Its default is an empty list, unless set otherwise. */
export interface ArrayField extends FieldBase {
  readonly type: 'array';
  readonly default?: null;
  readonly items: PrimitiveType | Fields;
}

export type Field = PrimitiveField | StructField | ArrayField;

/** The fields of a message or struct by name, in the order of their encoding. */
export interface Fields {
  readonly [name: string]: Field;
}

/** A message that is neither request nor response, such as the metadata that a consumer sends in JoinGroup. */
export interface MessageSchema {
  readonly name: string;
  /** The versions described. */
  readonly versions: VersionRange;
  /** The versions with compact lengths and tagged fields (KIP-482). */
  readonly flexible: VersionRange | 'none';
  readonly fields: Fields;
}

/**
 * An API with its request and response.
 *
 * The TypeScript types, the codecs and the ApiVersions table are derived from it.
 */
export interface Api {
  /** The API key in the request header. */
  readonly key: number;
  /** The name in Kafka, without "Request" or "Response". */
  readonly name: string;
  /** The versions that the schema describes, which can be decoded and encoded. */
  readonly versions: VersionRange;
  /** The versions with compact lengths and tagged fields (KIP-482). */
  readonly flexible: VersionRange | 'none';
  /** The versions that a broker with record format v2 can serve. Default `versions`. */
  readonly served?: VersionRange;
  /** The versions to list in ApiVersions, if clients need more than are served. Default `served`. */
  readonly advertised?: VersionRange;
  readonly request: Fields;
  readonly response: Fields;
}
