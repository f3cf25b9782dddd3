import { isThenable } from '../../support/options/callbacks.ts';
import type { Content } from '../outgoing-record.ts';
import type { AnyCodec, Codec, InputOf, OutputOf } from './codec.ts';
import { describeIssues, type StandardResult, type StandardSchema } from './standard-schema.ts';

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

/**
 * JSON, checked by a schema when it is sent and when it is read.
 *
 * The value is sent unchanged. The schema's conversions and defaults apply when it is read.
 *
 * @param schema - any Standard Schema. Without one, `json<Order>()` only names the type
 */
export function json<Output = unknown, Input = Output>(schema?: StandardSchema<Input, Output>): Codec<Input, Output> {
  if (schema === undefined) return { encode: stringify, decode: (encoded) => parse(encoded) as Output };
  const { validate } = schema['~standard'];
  return {
    encode(value) {
      const result = validate(value);
      if (!isThenable(result)) return stringify(check(result) && value);
      // The caller may change the value once `send` has returned.
      const encoded = new Promise<string>((resolve) => resolve(stringify(value)));
      encoded.catch(() => {});
      return result.then(check).then(() => encoded);
    },
    decode(encoded) {
      const result = validate(parse(encoded));
      return isThenable(result) ? result.then((checked) => check(checked).value) : check(result).value;
    },
  };
}

/** Also allows null, which is a tombstone on a compacted topic. */
export function nullable<C extends AnyCodec>(codec: C): Codec<InputOf<C> | null, OutputOf<C> | null> {
  return {
    encode: (value, context) => (value === null ? null : codec.encode(value, context)),
    decode: (encoded, context) => (encoded === null ? null : codec.decode(encoded, context)),
  };
}

function check<Output>(result: StandardResult<Output>): { readonly value: Output } {
  if (result.issues === undefined) return result;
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
