// Describes what a handler threw, which may be any value. Nothing here throws.
import { inspect, types } from 'node:util';
import { isObject } from '@streambus/runtime';
import { messageOf } from '../support/options/callbacks.ts';

const maxCauses = 8;

/** Node's network errors have their reason only in `cause`, or in the `errors` of an AggregateError. */
export function causesOf(thrown: unknown): unknown[] {
  const found = new Set([thrown]);
  for (const error of found) {
    const errors = fieldOf(error, 'errors');
    for (const cause of [fieldOf(error, 'cause'), ...(Array.isArray(errors) ? errors : [])])
      if (cause !== undefined && found.size <= maxCauses) found.add(cause);
  }
  return [...found].slice(1);
}

export function describe(thrown: unknown): string {
  if (typeof thrown === 'string') return thrown;
  const message = textOf(thrown, 'message');
  if (message !== '') return message;
  if (!isObject(thrown) || types.isNativeError(thrown)) return messageOf(thrown);
  try {
    // Nested objects, such as the request of an HTTP client, may hold credentials.
    return inspect(thrown, { depth: 0, breakLength: Number.POSITIVE_INFINITY, customInspect: false });
  } catch {
    // A getter of the application has thrown.
    return messageOf(thrown);
  }
}

export function textOf(thrown: unknown, field: string): string {
  const value = fieldOf(thrown, field);
  return typeof value === 'string' ? value : '';
}

export function fieldOf(thrown: unknown, field: string): unknown {
  try {
    return isObject(thrown) ? Reflect.get(thrown, field) : undefined;
  } catch {
    // A getter of the application has thrown.
    return undefined;
  }
}
