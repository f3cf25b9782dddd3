import { isDeepStrictEqual } from 'node:util';
import { defineOptions, is, isObject, warnOnce } from '@streambus/runtime';
import * as z from 'zod/mini';
import { invalid } from '../../support/errors/client-error.ts';
import { isThenable, messageOf } from '../../support/options/callbacks.ts';
import { check as checkValue, optional } from '../../support/options/schemas.ts';
import type { Content } from '../outgoing-record.ts';
import type { AnyCodec, Codec, CodecContext, InputOf, OutputOf } from './codec.ts';
import { codecRule } from './codec.ts';
import { describeIssues, type StandardResult, type StandardSchema, schemaRule } from './standard-schema.ts';

/** Raw bytes. A string is sent as UTF-8. */
export const bytes: Codec<Content, Buffer> = {
  encode: (value) => value,
  decode: (encoded) => toBuffer(present(encoded)),
};

/** A string as UTF-8. */
export const text: Codec<string> = {
  encode(value) {
    if (typeof value === 'string') return value;
    throw new TypeError(`it is ${describe(value)}; it must be a string`);
  },
  decode: (encoded) => toBuffer(present(encoded)).toString(),
};

/** The codec of a topic without codecs: bytes, a string, or null. */
export const raw: Codec<Content | null | undefined, Buffer | null> = {
  encode: (value) => value ?? null,
  decode: (encoded) => (encoded === null ? null : toBuffer(encoded)),
};

/** Options of `json`. */
export interface JsonOptions {
  /**
   * Whether to omit the fields that the schema removes. With `false`, the value is sent unchanged, for readers with
   * another schema. For a key, this decides the partition. Default: they are omitted, with one warning.
   */
  readonly strip?: boolean | undefined;
  /**
   * Whether a record's value may be the JSON text `null`, which does not delete its key. For a tombstone, use
   * `nullable(json())`. Default: it is sent, with one warning. `false` refuses it, as `strict` does.
   */
  readonly allowNull?: boolean | undefined;
  /** Refuses a value whose JSON the schema would refuse, instead of warning. Default: `strict` of `connect`. */
  readonly strict?: boolean | undefined;
}

const [isIndex] = is.integer();

const readJsonOptions = defineOptions<JsonOptions>(
  'json',
  () =>
    z.object({
      strip: optional<boolean>(is.boolean),
      allowNull: optional<boolean>(is.boolean),
      strict: optional<boolean>(is.boolean),
    }),
  invalid,
);

/**
 * JSON, checked by a schema when it is sent and when it is read. Its conversions and defaults apply when it is read.
 *
 * JSON has no dates, so reading one needs a schema such as `z.coerce.date()`. A value whose JSON the schema would refuse
 * is sent unchanged, with one warning. With `strict` or `strip: true` it is refused.
 *
 * @param schema - any Standard Schema. Without one, `json<Order>()` only names the type
 * @param options - a number is ignored, because `schemas.map(json)` passes an index
 */
export function json<Output = unknown, Input = Output>(
  schema?: StandardSchema<Input, Output>,
  options?: JsonOptions | number,
): Codec<Input, Output> {
  const own = readJsonOptions(isIndex(options) ? undefined : (options as JsonOptions | undefined));
  if (schema === undefined)
    return {
      encode(value, context) {
        if (value === null) checkNull(own, context);
        return stringify(value);
      },
      decode: (encoded) => parse(encoded) as Output,
    };
  checkValue('the schema of json', schema, schemaRule);
  const { validate } = schema['~standard'];
  return {
    encode(value, context) {
      // At once, because the caller may change the value when `send` has returned.
      const encoded = stringify(value);
      // JSON may lose what the schema would refuse, such as the entries of a Map.
      return andThen(validate(value), (result) => {
        if (value === null && result.issues !== undefined && context?.part === 'value')
          throw new TypeError(`${describeIssues(result.issues)}; ${tombstoneHint}`);
        check(result);
        if (value === null) checkNull(own, context);
        return toSent(encoded, validate, own, context);
      });
    },
    decode: (encoded) => andThen(validate(parse(encoded)), check),
  };
}

const tombstoneHint = 'to delete a key, wrap the codec in nullable()';

/** @param context - undefined if a JavaScript program calls `encode` itself */
function checkNull(options: JsonOptions, context: CodecContext | undefined): void {
  const { allowNull, strict = context?.strict } = options;
  if (allowNull === true || context?.part !== 'value') return;
  const message = `json sends null for ${context.topic} as the text null, which is not a tombstone; ${tombstoneHint}, or pass { allowNull: true } to json for the text`;
  if (strict || allowNull === false) throw new TypeError(message);
  warnOnce(`${message} (the option strict of connect or json makes this an error)`);
}

type Later<Result> = Result | Promise<Result>;
type Validate = StandardSchema['~standard']['validate'];

function andThen<Value, Result>(value: Later<Value>, use: (value: Value) => Later<Result>): Later<Result> {
  return isThenable(value) ? Promise.resolve(value).then(use) : use(value);
}

/**
 * Checks JSON as a reader would, and omits the fields that make no difference to it.
 *
 * @param context - undefined if a JavaScript program calls `encode` itself
 */
function toSent(
  encoded: string,
  validate: Validate,
  options: JsonOptions,
  context: CodecContext | undefined,
): Later<string> {
  const { strip, strict = context?.strict } = options;
  const parsed: unknown = JSON.parse(encoded);
  return andThen(tryValidate(validate, parsed), (result) => {
    if (result.issues !== undefined) {
      // Without the schema's output, the fields that `strip` must omit are unknown.
      if (strict || strip) throw new TypeError(`readers would refuse its JSON: ${describeIssues(result.issues)}`);
      warnOnce(
        `readers with the same schema would refuse the JSON of ${nameOf(context)}, as they do a Date for z.date() (the option strict of connect or json makes this an error)`,
      );
      return encoded;
    }
    if (strip === false || !removeUnread(parsed, result.value)) return encoded;
    const shorter = stringify(parsed);
    return andThen(tryValidate(validate, JSON.parse(shorter)), (again) => {
      // A schema that renames or combines fields needs those that its output lacks.
      if (again.issues !== undefined || !isDeepStrictEqual(again.value, result.value)) return encoded;
      if (strip === undefined)
        warnOnce(
          `json(schema) omits the fields of ${nameOf(context)} that its schema lacks; pass { strip: false } to send them, or { strip: true } to omit them without this warning`,
        );
      return shorter;
    });
  });
}

/** A conversion that expects the original value may throw for its JSON. */
function tryValidate(validate: Validate, value: unknown): Later<StandardResult<unknown>> {
  const refuse = (thrown: unknown): StandardResult<unknown> => ({ issues: [{ message: messageOf(thrown) }] });
  try {
    const result = validate(value);
    return isThenable(result) ? Promise.resolve(result).catch(refuse) : result;
  } catch (thrown) {
    return refuse(thrown);
  }
}

function nameOf(context: CodecContext | undefined): string {
  return context === undefined ? 'a value' : `a ${context.part} for ${context.topic}`;
}

/** Deletes the fields of parsed JSON that a schema's output lacks. @returns whether there were any */
function removeUnread(parsed: unknown, output: unknown): boolean {
  if (!isObject(parsed) || !isObject(output) || parsed === output) return false;
  let hasRemoved = false;
  for (const name in parsed) {
    if (name in output) hasRemoved = removeUnread(Reflect.get(parsed, name), Reflect.get(output, name)) || hasRemoved;
    else if (!Array.isArray(parsed)) hasRemoved = Reflect.deleteProperty(parsed, name);
  }
  return hasRemoved;
}

/** Also allows null, which is a tombstone on a compacted topic. */
export function nullable<C extends AnyCodec>(codec: C): Codec<InputOf<C> | null, OutputOf<C> | null> {
  checkValue('the codec of nullable', codec, codecRule);
  return {
    encode: (value, context) => (value === null ? null : codec.encode(value, context)),
    decode: (encoded, context) => (encoded === null ? null : codec.decode(encoded, context)),
  };
}

function check<Output>(result: StandardResult<Output>): Output {
  if (result.issues === undefined) return result.value;
  throw new TypeError(describeIssues(result.issues));
}

function stringify(value: unknown): string {
  // JSON.stringify would turn it into `{}`.
  if (value instanceof Promise) throw new TypeError('it is a promise; await it first');
  const encoded: string | undefined = JSON.stringify(value);
  if (encoded === undefined) throw new TypeError(`it is ${describe(value)}, which JSON cannot contain`);
  return encoded;
}

function parse(encoded: Uint8Array | null): unknown {
  return JSON.parse(toBuffer(present(encoded)).toString());
}

function present(encoded: Uint8Array | null): Uint8Array {
  if (encoded !== null) return encoded;
  throw new TypeError('it is null, which the topic allows only with nullable()');
}

function toBuffer(encoded: Uint8Array): Buffer {
  if (Buffer.isBuffer(encoded)) return encoded;
  return Buffer.from(encoded.buffer, encoded.byteOffset, encoded.byteLength);
}

function describe(value: unknown): string {
  return value === null ? 'null' : typeof value;
}
