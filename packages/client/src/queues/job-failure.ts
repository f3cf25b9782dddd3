import { causesOf, describe, textOf } from '../handlers/thrown.ts';

/** The broker keeps no more of a failure. */
const maxBytes = 8192;
const maxNameLength = 100;

/** Encodes what a handler threw for the broker. Long texts are cut, so that the result stays valid JSON. */
export function encodeFailure(thrown: unknown): string {
  const name = (textOf(thrown, 'name') || 'Error').slice(0, maxNameLength);
  const causes = causesOf(thrown).map((cause) => [textOf(cause, 'name'), describe(cause)].filter(Boolean).join(': '));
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
