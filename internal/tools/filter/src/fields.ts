import { mayBeRounded, parseExactly } from '@streambus/runtime';
import { findMember } from './large-json.ts';
import { refuseFilter, type Token } from './tokens.ts';

/** A record as filters see it. */
export interface Filterable {
  readonly partition: number;
  readonly offset: number;
  readonly timeMs: number;
  readonly size: number;
  /** Null if the record has no key. */
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  /** The values of all headers with this name. */
  headers(name: string): readonly (Buffer | null)[];
  /** All searchable strings of the record. */
  texts(): Iterable<Buffer>;
}

/** Reads something from a record: text, a number, a part of JSON. Only headers can yield several values. */
export type ReadField = (record: Filterable) => readonly unknown[];

/** Larger JSON is scanned for the field, because parsing all of it would delay other work of the broker. */
const maxJsonBytes = 1024 * 1024;
const numbers = ['partition', 'offset', 'size'] as const;
const allowed = 'allowed: key, value, headers.NAME, partition, offset, time, size; put text in quotes';

/** Whether a word begins like a field inside a key, value or header. */
export function startsLikePath(word: string): boolean {
  return /^(?:key|value|headers?)(?:\.[\p{L}\p{N}_$@"]|\[)/u.test(word);
}

/** Whether a word is such a field and nothing else, such as `value.items[0]`. */
export function isPath(word: string): boolean {
  return /^(?:key|value|headers?(?=\.))(?:\.(?:[\p{L}\p{N}_$@-]+|"[^"]*")|\[\d+\])+$/u.test(word);
}

export function isField(word: string): boolean {
  return word === 'key' || word === 'value' || word === 'time' || isNumberField(word) || startsLikePath(word);
}

export function isNumberField(word: string): boolean {
  return numbers.some((name) => name === word);
}

/** Returns what reads the field that a word names, such as `value.customer.id`. @throws FilterError */
export function fieldOf({ text, at }: Token): ReadField {
  const [name = '', ...path] = partsOf(text);
  const [selector] = /\[(?:\*?|-\d+|\d*:\d*)\]/.exec(text.replace(/"[^"]*"/g, '')) ?? [];
  if (selector !== undefined)
    refuseFilter(`${selector} is not an index; allowed: [0], [1] and so on, or "contains" on the whole array`, at);
  const number = numbers.find((known) => known === name);
  if (number !== undefined && path.length === 0) return (record) => [record[number]];
  if (name === 'time' && path.length === 0) return ({ timeMs }) => [timeMs];
  const read = contentOf(path);
  if (name === 'key' || name === 'value') return (record) => [read(record[name])];
  const [header, ...inner] = path;
  if ((name === 'headers' || name === 'header') && header !== undefined) {
    const readHeader = contentOf(inner);
    return (record) => {
      const found = record.headers(header);
      return found.length === 0 ? [null] : found.map(readHeader);
    };
  }
  return refuseFilter(`${JSON.stringify(text)} is not a field; ${allowed}`, at);
}

/** Splits `headers."content type".a[0]` into `headers`, `content type`, `a` and `0`. */
function partsOf(text: string): readonly string[] {
  return Array.from(
    text.matchAll(/"([^"]*)"|\[(\d+)\]|([^.[\]"]+)/gu),
    ([, ...parts]) => parts.find((part) => part !== undefined) ?? '',
  );
}

/** Returns a function that extracts the text, or a part of its JSON. */
function contentOf(path: readonly string[]): (bytes: Buffer | null) => unknown {
  if (path.length === 0) return (bytes) => bytes?.toString() ?? null;
  const lastName = path.findLast((name) => !/^(?:\d+|length)$/.test(name));
  return (bytes) => {
    const json = bytes && withoutByteOrderMark(bytes);
    if (json === null || !mayHave(json, lastName)) return null;
    try {
      return extract(json, path);
    } catch {
      return null;
    }
  };
}

/** @throws SyntaxError if it is not JSON */
function extract(json: Buffer, path: readonly string[]): unknown {
  const [name, ...rest] = path;
  if (json.length > maxJsonBytes && mayBeJson(json)) {
    if (name === undefined) return json.toString().trim();
    const member = findMember(json, name);
    return member === undefined ? null : extract(member, rest);
  }
  const text = json.toString();
  const found = follow(JSON.parse(text), path);
  return mayBeRounded(found, text) ? follow(parseExactly(text), path) : found;
}

function withoutByteOrderMark(bytes: Buffer): Buffer {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes;
}

function follow(json: unknown, path: readonly string[]): unknown {
  let found = json;
  for (const name of path) {
    if (typeof found !== 'object' || found === null || !Object.hasOwn(found, name)) return null;
    found = (found as Readonly<Record<string, unknown>>)[name];
  }
  return found;
}

/** Whether JSON with this name is possible. Finding that out takes a tenth of the time of `JSON.parse`. */
function mayHave(bytes: Buffer, name: string | undefined): boolean {
  const isNamed = name === undefined || bytes.includes(name) || bytes.includes('\\');
  return isNamed && mayBeJson(bytes);
}

/** Whether the first character can begin an object or a list. */
function mayBeJson(bytes: Buffer): boolean {
  for (const byte of bytes) {
    if (byte === 0x7b || byte === 0x5b) return true;
    if (byte !== 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09) return false;
  }
  return false;
}
