import { messageOf } from '../options/callbacks.ts';
import { isObject } from '../options/option-rules.ts';

/** The broker keeps no more of a failure. */
const maxBytes = 8192;
const maxNameLength = 100;

/** Encodes what a handler threw for the broker. Long texts are cut, so that the result stays valid JSON. */
export function encodeFailure(thrown: unknown): string {
  const name = (textOf(thrown, 'name') || 'Error').slice(0, maxNameLength);
  const message = typeof thrown === 'string' ? thrown : textOf(thrown, 'message') || messageOf(thrown);
  const stack = textOf(thrown, 'stack');
  for (let length = maxBytes / 2; ; length >>>= 1) {
    const encoded = JSON.stringify({ name, message: message.slice(0, length >>> 1), stack: stack.slice(0, length) });
    if (Buffer.byteLength(encoded) <= maxBytes) return encoded;
  }
}

function textOf(thrown: unknown, field: string): string {
  try {
    const value: unknown = isObject(thrown) ? Reflect.get(thrown, field) : undefined;
    return typeof value === 'string' ? value : '';
  } catch {
    // A getter of the application has thrown.
    return '';
  }
}
