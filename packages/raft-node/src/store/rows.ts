import { emptySortedMap, type SortedMap, type SortedRange } from '@streambus/runtime';
import type { PageRow } from './page.ts';
import { TableRows } from './table-rows.ts';

/** The bytes of a value as a Latin-1 string. Unlike a Uint8Array, it is immutable and has no buffer outside the heap. */
export type Stored = string;

/** The replicated state: rows by table name and key. No table is empty, so that equal states have equal snapshots. */
export type Tables = SortedMap<string, TableRows>;

export const noTables: Tables = emptySortedMap();

export interface RowKey {
  readonly table: string;
  readonly key: string;
}

export interface Write extends RowKey {
  /** Undefined deletes the row. */
  readonly value: Stored | undefined;
}

/** The keys of a table that have `prefix`, from `from`, inclusive, to `before`, exclusive. */
export interface KeyRange {
  readonly table: string;
  readonly prefix: string;
  readonly from: string;
  readonly before: string | undefined;
}

/** What a transaction has read. A range includes the absence of all keys that it did not have. */
export interface Reads {
  readonly keys: readonly RowKey[];
  readonly ranges: readonly KeyRange[];
}

/** A state that can be read. */
export interface Rows {
  get(table: string, key: string): Stored | undefined;
  scan(range: KeyRange, reverse: boolean): Iterable<readonly [key: string, value: Stored]>;
}

export function rowsOf(tables: Tables): Rows {
  return {
    get: (table, key) => tables.get(table)?.get(key),
    scan: (range, reverse) => tables.get(range.table)?.scan(boundsOf(range, reverse)) ?? [],
  };
}

/** Fewer would leave small pages behind. */
const minAppendedRows = 16;

export function withWrites(tables: Tables, writes: readonly Write[]): Tables {
  const appended = writes.length < minAppendedRows ? undefined : tryAppend(tables, writes);
  if (appended !== undefined) return appended;
  let result = tables;
  for (const { table, key, value } of writes) {
    const rows = (result.get(table) ?? TableRows.empty).with(key, value);
    result = rows.isEmpty ? result.delete(table) : result.set(table, rows);
  }
  return result;
}

/**
 * An import in key order builds each page once, instead of copying it for each row.
 *
 * @returns undefined unless the writes set ascending keys above all those of one table
 */
function tryAppend(tables: Tables, writes: readonly Write[]): Tables | undefined {
  const name = writes[0]?.table ?? '';
  const rows = tables.get(name) ?? TableRows.empty;
  const added: PageRow[] = [];
  let [last] = rows.scan({ reverse: true });
  for (const { table, key, value } of writes) {
    if (table !== name || value === undefined || (last !== undefined && key <= last[0])) return undefined;
    last = [key, value];
    added.push(last);
  }
  return tables.set(name, rows.withAppended(added));
}

export function isInRange({ table, key }: RowKey, range: KeyRange): boolean {
  const { prefix, from, before } = range;
  return table === range.table && key.startsWith(prefix) && key >= from && (before === undefined || key < before);
}

/** The lowest key above `key`. */
export function keyAfter(key: string): string {
  return `${key}\0`;
}

export function boundsOf({ prefix, from, before }: KeyRange, reverse: boolean): SortedRange<string> {
  const end = endOfPrefix(prefix);
  const isPrefixFirst = before === undefined || (end !== undefined && end < before);
  return { from: from > prefix ? from : prefix, before: isPrefixFirst ? end : before, reverse };
}

/** The lowest string above all that have this prefix; undefined if there is none. */
function endOfPrefix(prefix: string): string | undefined {
  for (let at = prefix.length - 1; at >= 0; at--) {
    const unit = prefix.charCodeAt(at);
    if (unit < 0xffff) return prefix.slice(0, at) + String.fromCharCode(unit + 1);
  }
  return undefined;
}
