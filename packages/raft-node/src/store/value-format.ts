import { isDeepStrictEqual } from 'node:util';
import { assertJsonValue, checkResult, is, isObject, type Rule } from '@streambus/runtime';
import { asBuffer } from './fields.ts';
import type { Stored } from './rows.ts';

/** Converts the values of a table to bytes and back, synchronously. Replicas store the bytes and never call it. */
export interface TableCodec<Value, Input = Value> {
  encode(value: Input): Uint8Array;
  /** @param bytes - a copy, which may be kept */
  decode(bytes: Uint8Array): Value;
}

/** A synchronous schema of any library that follows https://standardschema.dev, such as zod, valibot or arktype. */
export interface TableSchema<Value, Input = Value> {
  readonly '~standard': {
    readonly validate: (value: unknown) => TableSchemaResult<Value> | Promise<TableSchemaResult<Value>>;
    readonly types?: { readonly input: Input; readonly output: Value } | undefined;
  };
}

export type TableSchemaResult<Value> =
  | { readonly value: Value; readonly issues?: undefined }
  | {
      readonly issues: readonly {
        readonly message: string;
        readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
      }[];
    };

export interface ValueFormat {
  encode(value: unknown): Stored;
  decode(stored: Stored): unknown;
  /** The path of a field of the stored value that reads do not return. Only a schema can hide one. */
  hiddenField?(stored: () => Stored | undefined): string | undefined;
}

/** Reads return undefined for an absent row, so no row may have that value. */
const presentRule: Rule = [(value) => value !== undefined, 'a value, synchronously'];

export function codecFormat(codec: TableCodec<unknown>): ValueFormat {
  return {
    encode(value) {
      const stored = asBuffer(checkResult('codec.encode', codec.encode(value), is.bytes)).toString('latin1');
      // A codec may encode a missing value without noticing, and one unreadable row fails every `list`.
      if (value === undefined || value === null) this.decode(stored);
      return stored;
    },
    decode(stored) {
      // Not from Node's pool, so that a codec can use the whole `buffer` of the bytes.
      const bytes = Buffer.alloc(stored.length, stored, 'latin1');
      return checkResult('codec.decode', codec.decode(bytes), presentRule);
    },
  };
}

/** ASCII is the same in UTF-8 and Latin-1, so most JSON needs no conversion. */
const nonAscii = /[\u0080-\uffff]/;

function storeJson(json: string): Stored {
  return nonAscii.test(json) ? Buffer.from(json).toString('latin1') : json;
}

function parseJson(stored: Stored): unknown {
  return JSON.parse(nonAscii.test(stored) ? Buffer.from(stored, 'latin1').toString() : stored);
}

export function jsonFormat(schema: TableSchema<unknown> | undefined): ValueFormat {
  if (schema === undefined) return { encode: (value) => storeJson(toJson(value)), decode: parseJson };
  /** Until a read has hidden a field, a write need not decode the row that it replaces. */
  let hasHidden = false;
  return {
    encode: (value) => storeJson(outputToJson(schema, value)),
    decode(stored) {
      const value = parseJson(stored);
      const output = validated(schema, value);
      hasHidden ||= missingField(value, output) !== undefined;
      return output;
    },
    hiddenField(read) {
      const stored = hasHidden ? read() : undefined;
      if (stored === undefined) return undefined;
      try {
        const value = parseJson(stored);
        return missingField(value, validated(schema, value));
      } catch {
        // No read returns this row, and overwriting it is the way to correct it.
        return undefined;
      }
    },
  };
}

/** The path of the first property of a JSON value, at any depth, that `output` lacks. */
function missingField(value: unknown, output: unknown): string | undefined {
  if (value === output || !isObject(value) || !isObject(output)) return undefined;
  for (const name of Object.keys(value)) {
    if (!(name in output)) return isPlain(output) ? name : undefined;
    const path = missingField(Reflect.get(value, name), Reflect.get(output, name));
    if (path !== undefined) return `${name}.${path}`;
  }
  return undefined;
}

function toJson(value: unknown): string {
  assertJsonValue(value);
  return JSON.stringify(value);
}

/**
 * The schema's output is stored, which fixes defaults such as a random id, and drops the fields that it strips. Reads
 * apply the schema again, so it must leave its own output unchanged.
 */
function outputToJson(schema: TableSchema<unknown>, value: unknown): string {
  const output = validated(schema, value);
  let cause: unknown;
  try {
    const json = JSON.stringify(output);
    if (isSameValue(validated(schema, JSON.parse(json)), output)) return json;
  } catch (thrown) {
    cause = thrown;
  }
  assertJsonValue(output);
  throw new TypeError('the schema changes or refuses its own output; convert values with a codec instead', { cause });
}

/** Deep equality, except for what any JSON loses: undefined properties and the sign of zero. */
function isSameValue(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length && one.every((item, at) => isSameValue(item, other[at]));
  if (!isPlain(one) || !isPlain(other)) return isDeepStrictEqual(one, other);
  return Reflect.ownKeys({ ...one, ...other }).every((key) => isSameValue(one[key], other[key]));
}

function isPlain(value: unknown): value is Readonly<Record<PropertyKey, unknown>> {
  if (!isObject(value)) return false;
  const prototype: object | null = Object.getPrototypeOf(value);
  // An object of another realm, as under Jest, has another `Object.prototype`.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

const validationRule: Rule = [isObject, 'its result synchronously'];

function validated(schema: TableSchema<unknown>, value: unknown): unknown {
  const returned = schema['~standard'].validate(value);
  const result = checkResult('the schema', returned, validationRule) as TableSchemaResult<unknown>;
  if (!result.issues) return checkResult('the schema', result.value, presentRule);
  const problems = result.issues.map(({ message, path = [] }) => {
    const names = path.map((part) => String(typeof part === 'object' ? part.key : part));
    return `${['value', ...names].join('.')}: ${message}`;
  });
  throw new TypeError(problems.join('; '));
}
