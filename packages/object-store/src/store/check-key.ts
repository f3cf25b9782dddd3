import { showValue } from '@streambus/runtime';
import { invalidArgument } from './errors.ts';

const maxKeyBytes = 1024;
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is refused.
const forbidden = /[\u0000-\u001f\u007f]|^$|^\/|\/\/|(^|\/)\.{1,2}(\/|$)|\/$/;

export function isKey(key: string): boolean {
  return !forbidden.test(key) && key.isWellFormed() && Buffer.byteLength(key) <= maxKeyBytes;
}

/** Refuses keys that some stores change or refuse. @throws ObjectStoreError `STORE_INVALID` */
export function checkKey(key: string): void {
  if (typeof key !== 'string') throw invalidArgument(`the key is ${showValue(key)}; it must be a string`);
  if (isKey(key)) return;
  const rule = `1 to ${maxKeyBytes} bytes, names separated by single slashes, none of them "." or "..", no control characters`;
  throw invalidArgument(`the key ${JSON.stringify(key)} is not allowed: ${rule}`);
}
