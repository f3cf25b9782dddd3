import { checkResult, conforms, is, isObject, type Rule, toError } from '@streambus/runtime';
import { RaftNodeError } from '../errors/errors.ts';
import { encodeValue, failedTag, type IndexValue, indexValueRule, keyOfEntry } from './index-entry.ts';

/** Index functions by name. A row for which one returns `undefined` or `null` is not in that index. */
export type TableIndexes<Value> = Readonly<Record<string, (row: Value) => IndexValue | undefined | null>>;

export const rowFunctionRule: Rule = [
  (value) => conforms(value, is.function) && !(Symbol.toStringTag in (value as object)),
  'a synchronous function',
];

/** An array or a Map would pass for an object without indexes. */
export const indexesRule: Rule = [
  (value) =>
    isObject(value) &&
    !(Symbol.iterator in value) &&
    Object.values(value).every((each) => conforms(each, rowFunctionRule)),
  'an object of synchronous functions by name',
];

/** Unix time in seconds and durations are below this, and would delete their rows at once. */
const minTimeMs = Date.UTC(1973, 0);

const timeRule: Rule = [
  (value) => typeof value === 'number' && (value <= 0 || value >= minTimeMs),
  'a Unix time in milliseconds (not seconds or a duration)',
];

interface Cursor {
  readonly key: string;
  readonly value: unknown;
}

/** The definition of one index. `expiresAt` is an index too. */
export class TableIndex {
  /** For messages. */
  readonly title: string;
  readonly #select: (row: unknown) => unknown;
  readonly #rule: Rule;
  /** The entries at which pages have returned rows, and their values. */
  readonly #positions = new WeakMap<object, string>();

  /** @param name - undefined for `expiresAt` */
  constructor(table: string, name: string | undefined, select: (row: unknown) => unknown) {
    this.title = `${name === undefined ? 'expiresAt' : `index "${name}"`} of table "${table}"`;
    this.#select = select;
    this.#rule = name === undefined ? timeRule : indexValueRule;
  }

  /**
   * @param row - a copy for this call alone, because the function may change it, as `sort` does
   * @returns undefined if the row is not in the index
   * @throws RaftNodeError `RAFT_NODE_VALUE_INVALID`
   */
  entryOf(key: string, row: unknown): string | undefined {
    try {
      const value = this.#select.call(undefined, row);
      if (value === undefined || value === null) return undefined;
      // Unlike `+`, `join` returns a flat string, which V8 compares faster.
      return [encodeValue(checkResult('the function', value, this.#rule) as IndexValue), key].join('');
    } catch (cause) {
      const message = `${this.title} fails for key ${JSON.stringify(key)}: ${toError(cause).message}`;
      throw new RaftNodeError('RAFT_NODE_VALUE_INVALID', message, { cause });
    }
  }

  /** A row that cannot be decoded or indexed gets an entry too, so that no lookup overlooks it. */
  entryOrFailure(key: string, decode: () => unknown, onFailure?: (error: Error) => void): string | undefined {
    try {
      return this.entryOf(key, decode());
    } catch (thrown) {
      onFailure?.(toError(thrown));
      return failedTag + key;
    }
  }

  /** A caller may change a row before it passes it as a cursor, or build the cursor from its key and value. */
  rememberPosition(row: Cursor, entry: string): void {
    this.#positions.set(row, entry);
    if (isObject(row.value)) this.#positions.set(row.value, entry);
  }

  /** @returns where a page has returned the row, or else {@link entryOf} it */
  positionOf(cursor: Cursor): string | undefined {
    const { key, value } = cursor;
    const entry = this.#positions.get(cursor) ?? (isObject(value) ? this.#positions.get(value) : undefined);
    return entry !== undefined && keyOfEntry(entry) === key ? entry : this.entryOf(key, value);
  }

  impure(key: string): RaftNodeError {
    const problem = `has returned different results for the same value of key ${JSON.stringify(key)}`;
    const rule = 'it and the schema must depend only on the stored row';
    return new RaftNodeError('RAFT_NODE_VALUE_INVALID', `${this.title} ${problem}; ${rule}`);
  }
}
