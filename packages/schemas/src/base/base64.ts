import { isUint8Array } from '@streambus/runtime';
import { isObject, own, show } from './json.ts';
import { refuseData } from './schema-error.ts';

/**
 * `{"base64": "…"}` is the JSON form of bytes, but also a valid map or record. Only the encoder knows which of them the
 * schema has at that place, so the object is remembered for it.
 */
const sources = new WeakMap<Uint8Array, object>();

/** Returns the bytes of `{"base64": "…"}`, or undefined if the value has another form or is not valid base64. */
export function toBytes(value: object): Uint8Array | undefined {
  const text = base64Of(value);
  if (text === undefined || !isBase64(text)) return undefined;
  const bytes = new Uint8Array(Buffer.from(text, 'base64'));
  sources.set(bytes, value);
  return bytes;
}

/** Undoes {@link toBytes}, where the schema has an object. Other values stay as they are. */
export function restoreObject(value: unknown): unknown {
  return isUint8Array(value) ? (sources.get(value) ?? value) : value;
}

/** @throws SchemaError INVALID_DATA if the value has the JSON form of bytes, but is not valid base64 */
export function checkBase64(value: unknown): void {
  const text = base64Of(value);
  if (text !== undefined && !isBase64(text)) refuseData(`${show(text)} is not base64`);
}

function base64Of(value: unknown): string | undefined {
  if (!isObject(value)) return undefined;
  const text = own(value, 'base64');
  return typeof text === 'string' && Object.keys(value).length === 1 ? text : undefined;
}

/** `Buffer.from` skips what it cannot decode. */
function isBase64(text: string): boolean {
  return text.replace(/[\s=]/g, '').length % 4 !== 1 && /^[\w+/\s-]*(?:=\s*){0,2}$/.test(text);
}
