import type { Shown } from './command.ts';
import { isList, isObject, type Json, valueAt } from './json.ts';

/** Fields that differ between any two brokers. */
const free = new Set(
  'errorMessage host port clusterId throttleTimeMs clientHost logDir totalBytes usableBytes rack'.split(' '),
);

interface Named {
  readonly value: Json;
  /** The field in which a number is known again. */
  readonly field: string;
}

/** What the blocks of a recording have named, by `let`. */
export class Names {
  readonly #named = new Map<string, Named>();

  /** Notes values of a response. */
  note(names: Shown['names'], response: Json): void {
    for (const { name, path } of names) {
      const value = valueAt(response, path) ?? null;
      this.#named.set(name, { value, field: path.slice(path.lastIndexOf('.') + 1) });
    }
  }

  /** The value for `$NAME` and `now` in a request. @throws Error for a name that no response had */
  resolve(leaf: Json): Json {
    if (typeof leaf !== 'string') return leaf;
    if (/^now([+-]\d+)?$/.test(leaf)) return Date.now() + Number(leaf.slice(3) || 0);
    if (!leaf.startsWith('$')) return leaf;
    const named = this.#named.get(leaf.slice(1));
    if (named === undefined) throw new Error(`no response has named ${leaf}`);
    return named.value;
  }

  /** A value as a recording has it: `$NAME` for one that was named. */
  shown(leaf: Json, field: string): Json {
    for (const [name, { value, field: namedField }] of this.#named) {
      if (leaf !== value) continue;
      if (typeof leaf === 'string' && leaf.length > 3) return `$${name}`;
      if (typeof leaf === 'number' && leaf >= 0 && field === namedField) return `$${name}`;
    }
    return leaf;
  }
}

/** A response in the form in which recordings have it. */
export function shownResponse(response: Json, { any, sorted }: Shown, names: Names): Json {
  const shown = normalized(response, '', any, names);
  return sorted.reduce(withSortedList, shown);
}

function normalized(value: Json, field: string, any: ReadonlySet<string>, names: Names): Json {
  if (isList(value)) return value.map((item) => normalized(item, '', any, names));
  if (!isObject(value)) return names.shown(value, field);
  const isFree = (name: string): boolean => any.has(name) || (free.has(name) && (name !== 'host' || 'port' in value));
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name,
      isFree(name) ? (inner === null ? null : '*') : normalized(inner, name, any, names),
    ]),
  );
}

function withSortedList(value: Json, field: string): Json {
  if (isList(value)) return value.map((item) => withSortedList(item, field));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => {
      const sorted = withSortedList(inner, field);
      return [name, name === field && isList(sorted) ? [...sorted].sort(byText) : sorted];
    }),
  );
}

function byText(one: Json, other: Json): number {
  const [a, b] = [JSON.stringify(one), JSON.stringify(other)];
  return a < b ? -1 : a > b ? 1 : 0;
}

const mostDifferences = 12;

/** Where two responses differ, a line each; none where they agree. */
export function differences(expected: Json, got: Json): string[] {
  const found: string[] = [];
  compare(expected, got, '', found);
  return found.slice(0, mostDifferences);
}

function compare(expected: Json, got: Json | undefined, path: string, found: string[]): void {
  if (got === undefined) {
    found.push(`${path}: missing`);
  } else if (expected === '*') {
    if (got === null) found.push(`${path}: is null`);
  } else if (isObject(expected) && isObject(got)) {
    for (const [name, value] of Object.entries(expected)) {
      if (name !== 'errorMessage' || !(name in got)) compare(value, got[name], `${path}.${name}`, found);
    }
    for (const name of Object.keys(got)) if (!(name in expected)) found.push(`${path}.${name}: not expected`);
  } else if (isList(expected) && isList(got) && expected.length === got.length) {
    for (const [index, value] of expected.entries()) compare(value, got[index], `${path}[${index}]`, found);
  } else if (isList(expected) || isObject(expected) || expected !== got) {
    found.push(`${path}: expected ${brief(expected)}, got ${brief(got)}`);
  }
}

function brief(value: Json): string {
  const text = JSON.stringify(value);
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
}
