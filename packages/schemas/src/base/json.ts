import { isJsonObject, isUint8Array, parseExactly } from '@streambus/runtime';
import { refuseData, SchemaError, type SchemaErrorCode } from './schema-error.ts';

/** A parsed JSON value. Integers that a `number` would round are `bigint`. */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;

export interface JsonObject {
  readonly [key: string]: Json;
}

/** The nesting limit for arrays and objects: two levels for each nested type, plus a margin for other content. */
const maxJsonDepth = 1000;

/** Converting an integer takes time quadratic in its length. */
const maxDigits = 1000;

/** @param code - the error code to throw @throws SchemaError with the position of a syntax error */
export function parseJson(text: string, code: SchemaErrorCode = 'INVALID_SCHEMA'): Json {
  // Lossless number parsing is several times slower, so use it only if the text may contain a large integer.
  const mayBeLarge = hasSixteenDigits(text);
  const mayExceed = text.length > maxDigits && (mayBeLarge || count(text, '[') + count(text, '{') > maxJsonDepth);
  const excess = mayExceed ? findExcess(text) : undefined;
  if (excess !== undefined) throw new SchemaError(code === 'INVALID_SCHEMA' ? 'SCHEMA_TOO_COMPLEX' : code, excess);
  try {
    return (mayBeLarge ? parseExactly(text) : JSON.parse(text)) as Json;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new SchemaError(code, `not JSON: ${describeSyntaxError(text, error)}`);
  }
}

/** Like `/\d{16}/`, but reads only every sixteenth character of most texts. */
function hasSixteenDigits(text: string): boolean {
  for (let start = 0; start + 16 <= text.length;) {
    let at = start + 15;
    while (at >= start && (text.charCodeAt(at) - 0x30) >>> 0 < 10) at--;
    if (at < start) return true;
    start = at + 1;
  }
  return false;
}

function count(text: string, character: string): number {
  let found = 0;
  for (let at = text.indexOf(character); at >= 0; at = text.indexOf(character, at + 1)) found++;
  return found;
}

/** Checks the limits without recursion. The code that walks JSON values is recursive and could overflow the stack. */
function findExcess(text: string): string | undefined {
  let depth = 0;
  let digits = 0;
  let isText = false;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    digits = !isText && code >= 0x30 && code <= 0x39 ? digits + 1 : 0;
    if (code === 0x22) isText = !isText;
    else if (isText) {
      if (code === 0x5c) at++;
    } else if (code === 0x5b || code === 0x7b) depth++;
    else if (code === 0x5d || code === 0x7d) depth--;
    if (depth > maxJsonDepth) return `more than ${maxJsonDepth} levels of nested arrays and objects`;
    if (digits > maxDigits) return `a number has more than ${maxDigits} digits`;
  }
  return undefined;
}

/** For some errors V8 quotes several lines of the text instead of giving a position. */
function describeSyntaxError(text: string, { message }: SyntaxError): string {
  const [, token, excerpt] =
    /^(Unexpected token .+?), (?:\.\.\.)?"(.*)"(?:\.\.\.)? is not valid JSON$/s.exec(message) ?? [];
  if (token === undefined || excerpt === undefined || !text.includes('\n')) return message;
  // A cut excerpt has ten characters before the token.
  const at =
    text.indexOf(excerpt) + (message.includes(', ..."') ? 10 : Math.max(0, excerpt.indexOf(token.at(-2) ?? '')));
  return `${token} in line ${count(text.slice(0, at), '\n') + 1}`;
}

/** Whether a value is an object other than an array or null. */
export function isObject(value: unknown): value is JsonObject {
  return isJsonObject(value);
}

/** Whether a result of `parseRecord` is an object, and not bytes or a number with all its digits. */
export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return isObject(value) && !isUint8Array(value) && exactDigitsOf(value) === undefined;
}

export function mapValues(object: object, change: (value: unknown, key: string) => unknown): Record<string, unknown> {
  const changed: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(object)) setOwn(changed, key, change(value, key));
  return changed;
}

/** The digits of a number that `parseRecord` has kept as it was written; undefined for any other value. */
export function exactDigitsOf(value: unknown): string | undefined {
  const isRaw =
    typeof value === 'object' && (JSON as unknown as { isRawJSON(value: unknown): boolean }).isRawJSON(value);
  return isRaw ? (value as { readonly rawJSON: string }).rawJSON : undefined;
}

/** JSON has no such numbers, so they are written as strings. */
export const nonFinite: ReadonlySet<unknown> = new Set(['NaN', 'Infinity', '-Infinity']);

/** Converts a value for a `float` or `double`, also from the forms that `parseRecord` returns. */
export function toFloat(value: unknown): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'bigint' || nonFinite.has(value)) return Number(value);
  return Number(exactDigitsOf(value) ?? refuseData(`${show(value)} is not a number`));
}

/** Like {@link toFloat}, rounded to 32 bits. */
export function toFloat32(value: unknown): number {
  const exact = toFloat(value);
  const rounded = Math.fround(exact);
  if (Number.isFinite(exact) && !Number.isFinite(rounded)) refuseData(`${show(value)} does not fit into a float`);
  return rounded;
}

/** Their content is not in their properties, so they would be encoded as empty objects. */
export const opaqueClasses: readonly (abstract new (...parts: never[]) => object)[] = [Map, Set, Date, Promise];

/** Reads an own property, ignoring inherited ones such as `constructor`. */
export function own<T>(object: { readonly [key: string]: T }, key: string): T | undefined {
  return Object.hasOwn(object, key) ? object[key] : undefined;
}

/** Sets an own property. Plain assignment to `__proto__` would replace the prototype instead. */
export function setOwn(object: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__')
    Object.defineProperty(object, key, { value, enumerable: true, writable: true, configurable: true });
  else object[key] = value;
}

/** Returns a copy with the keys of all objects sorted. */
export function sortKeys(value: Json): Json {
  if (Array.isArray(value)) return (value as readonly Json[]).map(sortKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value as JsonObject).sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries.map(([key, item]) => [key, sortKeys(item)]));
}

/** Formats a value for an error message, on one line and truncated. */
export function show(value: unknown): string {
  const text = typeof value === 'bigint' ? String(value) : (exactDigitsOf(value) ?? showObject(value));
  return text.length > 60 ? `${text.slice(0, 57)}...` : text;
}

function showObject(value: unknown): string {
  if (value === undefined) return 'a missing value';
  if (isUint8Array(value)) return `${value.length} bytes`;
  if (Array.isArray(value)) return value.length === 0 ? '[]' : `an array of ${value.length}`;
  const opaque = opaqueClasses.find((type) => value instanceof type);
  if (opaque !== undefined) return `a ${opaque.name}`;
  if (isObject(value)) {
    const type = Object.getPrototypeOf(value)?.constructor?.name;
    if (typeof type === 'string' && type !== '' && type !== 'Object') return `an instance of ${type}`;
    const keys = Object.keys(value);
    return keys.length === 0 ? '{}' : `an object with ${keys.slice(0, 3).join(', ')}${keys.length > 3 ? ', ...' : ''}`;
  }
  return typeof value === 'string' ? JSON.stringify(value.slice(0, 60)) : String(value);
}
