import { inspect, types } from 'node:util';
import { isObject } from '@streambus/runtime';
import { messageOf } from '../support/options/callbacks.ts';

/** The broker keeps no more of a failure. */
const maxBytes = 8192;
const maxNameLength = 100;
const maxCauses = 8;

/** Encodes what a handler threw for the broker. Long texts are cut, so that the result stays valid JSON. */
export function encodeFailure(thrown: unknown): string {
  const name = (textOf(thrown, 'name') || 'Error').slice(0, maxNameLength);
  const causes = causesOf(thrown);
  const message = describe(thrown) || causes[0] || '';
  const causedBy = causes.map((cause) => `\nCaused by: ${cause}`).join('');
  const stack = textOf(thrown, 'stack');
  for (let length = maxBytes / 2; ; length >>>= 1) {
    const tail = causedBy.slice(0, length >>> 1);
    const cutStack = stack.slice(0, length - tail.length) + tail;
    const encoded = JSON.stringify({ name, message: message.slice(0, length >>> 1), stack: cutStack });
    if (Buffer.byteLength(encoded) <= maxBytes) return encoded;
  }
}

/** Node's network errors have their reason only in `cause`, or in the `errors` of an AggregateError. */
function causesOf(thrown: unknown): string[] {
  const found = new Set([thrown]);
  for (const error of found) {
    const errors = fieldOf(error, 'errors');
    for (const cause of [fieldOf(error, 'cause'), ...(Array.isArray(errors) ? errors : [])])
      if (cause !== undefined && found.size <= maxCauses) found.add(cause);
  }
  return [...found].slice(1).map((cause) => [textOf(cause, 'name'), describe(cause)].filter(Boolean).join(': '));
}

function describe(thrown: unknown): string {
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

function textOf(thrown: unknown, field: string): string {
  const value = fieldOf(thrown, field);
  return typeof value === 'string' ? value : '';
}

function fieldOf(thrown: unknown, field: string): unknown {
  try {
    return isObject(thrown) ? Reflect.get(thrown, field) : undefined;
  } catch {
    // A getter of the application has thrown.
    return undefined;
  }
}
