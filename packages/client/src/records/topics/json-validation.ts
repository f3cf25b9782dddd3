import { isObject } from '@streambus/runtime';
import { isThenable, messageOf } from '../../support/options/callbacks.ts';
import type { StandardResult } from './standard-schema.ts';

export type Later<Result> = Result | Promise<Result>;

/** The result of a schema. If it has thrown, there is one issue without a path. */
export type Validation<Output> = StandardResult<Output> & { readonly thrown?: unknown };

/** Validates without throwing. */
export type Validate<Output> = (value: unknown) => Later<Validation<Output>>;

/** Stays synchronous if the value is not a promise. */
export function andThen<Value, Result>(value: Later<Value>, use: (value: Value) => Later<Result>): Later<Result> {
  return isThenable(value) ? Promise.resolve(value).then(use) : use(value);
}

/** A conversion that expects the original value may throw for its JSON. */
export function catching<Output>(validate: (value: unknown) => Later<StandardResult<Output>>): Validate<Output> {
  const refuse = (thrown: unknown): Validation<Output> => ({ issues: [{ message: messageOf(thrown) }], thrown });
  return (value) => {
    try {
      const result = validate(value);
      return isThenable(result) ? Promise.resolve(result).catch(refuse) : result;
    } catch (thrown) {
      return refuse(thrown);
    }
  };
}

export function memberOf(holder: unknown, key: string): unknown {
  return isObject(holder) ? (holder as Record<string, unknown>)[key] : undefined;
}

/** Whether an object is an array or a literal, of any realm. */
export function isPlain(value: object): boolean {
  if (Array.isArray(value)) return true;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** The result of a value's `toJSON`, or the value if it has none. */
export function jsonFormOf(value: unknown, key: string): unknown {
  const toJson = memberOf(value, 'toJSON');
  return typeof toJson === 'function' ? toJson.call(value, key) : value;
}
