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

/**
 * The ways to read a path, because a dot may be part of a name. Each part has the names that begin with it, and the
 * name at index N takes N further parts: `a.b` is `[['a', 'a.b'], ['b']]`.
 */
type Path = readonly (readonly string[])[];

/** Larger JSON is scanned for the field, because parsing all of it would delay other work of the broker. */
const maxJsonBytes = 1024 * 1024;
/** Bounds the work for a long path. A name with more dots needs quotes. */
const maxPartsOfName = 16;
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
  const [[name = ''] = [], ...path] = pathOf(text);
  const [selector] = /\[(?:\*?|-\d+|\d*:\d*)\]/.exec(text.replace(/"[^"]*"/g, '')) ?? [];
  if (selector !== undefined)
    refuseFilter(`${selector} is not an index; allowed: [0], [1] and so on, or "contains" on the whole array`, at);
  const number = numbers.find((known) => known === name);
  if (number !== undefined && path.length === 0) return (record) => [record[number]];
  if (name === 'time' && path.length === 0) return ({ timeMs }) => [timeMs];
  const read = contentOf(path);
  if (name === 'key' || name === 'value') return (record) => [read(record[name])];
  if ((name === 'headers' || name === 'header') && path.length > 0) return headerOf(path);
  return refuseFilter(`${JSON.stringify(text)} is not a field; ${allowed}`, at);
}

/** Splits `headers."content type".a[0]` into `headers`, `content type`, `a` and `0`. Only unquoted parts are joined. */
function pathOf(text: string): Path {
  const parts = [...text.matchAll(/"([^"]*)"|\[(\d+)\]|([^.[\]"]+)/gu)];
  return parts.map(({ 1: quoted, 2: index, index: start }, at) => {
    const name = quoted ?? index;
    if (name !== undefined) return [name];
    const following = parts.slice(at, at + maxPartsOfName);
    const end = following.findIndex((part) => part[3] === undefined);
    return following.slice(0, end < 0 ? undefined : end).map((last) => text.slice(start, last.index + last[0].length));
  });
}

/** `headers.app.source` is both the header `app.source` and the JSON field `source` of the header `app`. */
function headerOf([names = [], ...rest]: Path): ReadField {
  const readings = names.map((name, further) => ({ name, read: contentOf(rest.slice(further)) }));
  return (record) => {
    const found = readings.flatMap(({ name, read }) => {
      const values = record.headers(name).map(read);
      return values.some((value) => value !== null) ? values : [];
    });
    return found.length === 0 ? [null] : found;
  };
}

/** Returns a function that extracts the text, or a part of its JSON. */
function contentOf(path: Path): (bytes: Buffer | null) => unknown {
  if (path.length === 0) return (bytes) => bytes?.toString() ?? null;
  const lastName = path.map(([name = '']) => name).findLast((name) => !/^(?:\d+|length)$/.test(name));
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
function extract(json: Buffer, path: Path): unknown {
  if (json.length > maxJsonBytes && mayBeJson(json)) {
    if (path.length === 0) return json.toString().trim();
    for (const [further, name] of (path[0] ?? []).entries()) {
      const member = findMember(json, name);
      const found = member === undefined ? null : extract(member, path.slice(further + 1));
      if (found !== null) return found;
    }
    return null;
  }
  const text = json.toString();
  const found = follow(JSON.parse(text), path);
  return mayBeRounded(found, text) ? follow(parseExactly(text), path) : found;
}

function withoutByteOrderMark(bytes: Buffer): Buffer {
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? bytes.subarray(3) : bytes;
}

/** A nested field comes before one with a dot in its name. */
function follow(json: unknown, path: Path, at = 0): unknown {
  const names = path[at];
  if (names === undefined) return json;
  if (typeof json !== 'object' || json === null) return null;
  for (const [further, name] of names.entries()) {
    if (!Object.hasOwn(json, name)) continue;
    const found = follow((json as Readonly<Record<string, unknown>>)[name], path, at + further + 1);
    if (found !== null) return found;
  }
  return null;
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
