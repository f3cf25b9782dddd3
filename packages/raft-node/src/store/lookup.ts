import { checkArgument, conforms, is, isObject, type Rule, sortedMapRange } from '@streambus/runtime';
import type { IndexRange, ListOptions, LookupOptions, Row } from './api.ts';
import { checkOptions } from './call-options.ts';
import { lookupMarker } from './condition.ts';
import {
  type EntryRange,
  encodePrefix,
  encodeValue,
  failedEntries,
  indexValueRule,
  keyOfEntry,
  startingWith,
  validEntries,
} from './index-entry.ts';
import type { IndexedTable } from './indexed-table.ts';
import { keyAfter, type RowKey, type Rows } from './rows.ts';
import { type DefinedTable, keyRule } from './table.ts';
import type { TableIndex } from './table-index.ts';
import type { UncommittedEntries } from './uncommitted-entries.ts';

/** The indexes of a state that consists of the present committed rows and layers of writes. */
export interface Indexes {
  readonly tables: ReadonlyMap<string, IndexedTable>;
  readonly layers: readonly UncommittedEntries[];
}

type Options = ListOptions & LookupOptions;

const optionalValue = is.optional(indexValueRule);
const rangeRules = { prefix: is.optional(is.string), from: optionalValue, after: optionalValue, before: optionalValue };
const rowRule: Rule = [
  (row) => isObject(row) && conforms(Reflect.get(row, 'key'), keyRule) && 'value' in row,
  'the last row of the previous page',
];
const lookupRules = {
  index: is.string,
  equals: optionalValue,
  range: is.optional(is.object),
  cursor: is.optional(rowRule),
  limit: is.optional(is.limit(0)),
  reverse: is.optional(is.boolean),
};

/**
 * Lists rows by an index. The candidates are the rows that match in the committed state or in any uncommitted write,
 * even a superseded one. Each is read by key, so the digest decides whether the result still holds, whichever of those
 * writes commit. The leader rules out all other writes (certifier.ts).
 *
 * @throws RaftNodeError `RAFT_NODE_VALUE_INVALID` if any row of the table cannot be indexed, because it might match
 */
export function lookUp<Value>(
  definition: DefinedTable,
  options: Options,
  rows: Rows,
  indexes: Indexes,
  onKey: (key: RowKey) => void,
): Row<Value>[] {
  checkLookup(options);
  const { name } = definition;
  const [table, index] = findIndex(indexes, name, options.index ?? '');
  const selected = entriesOf(options, index);
  if (options.limit === 0) return [];
  onKey(lookupMarker(name));
  const committed = table.currentEntries(index);
  const layers = indexes.layers.map((layer) => layer.of(table.definition, index)).filter(({ size }) => size > 0);
  const found: Row<Value>[] = [];
  for (const range of [failedEntries, selected]) {
    let candidates: Iterable<readonly [string, unknown]> = committed.scan(range);
    for (const layer of layers) candidates = union(candidates, sortedMapRange(layer, range), range.reverse === true);
    for (const [candidate] of candidates) {
      const key = keyOfEntry(candidate);
      onKey({ table: name, key });
      const stored = rows.get(name, key);
      if (stored === undefined) continue;
      const entry = index.entryOf(key, table.definition.decode(key, stored));
      if (entry === candidate) {
        const row = { key, value: definition.decode<Value>(key, stored) };
        if (options.limit !== undefined) index.rememberPosition(row, entry);
        if (found.push(row) === options.limit) return found;
      } else if (entry !== undefined && stored === table.rows.get(key) && committed.get(entry) === undefined) {
        throw index.impure(key);
      }
    }
  }
  return found;
}

function checkLookup(options: Options): void {
  for (const name of Object.keys(rangeRules)) {
    if (Reflect.get(options, name) === undefined) continue;
    const remedy = `pass range: { ${name} } for values of the index, or cursor for the next page`;
    throw new TypeError(`${name} of list selects keys, and cannot be used with an index; ${remedy}`);
  }
  checkOptions('list', options, lookupRules);
  checkOptions('range', options.range, rangeRules);
  if (!('equals' in options)) return;
  // A missing value, such as an absent token of a request, must not select all rows.
  checkArgument('equals of list', options.equals, indexValueRule);
  if (options.range !== undefined) throw new TypeError('list has equals and range; it must have at most one of them');
}

function findIndex({ tables }: Indexes, tableName: string, name: string): readonly [IndexedTable, TableIndex] {
  const table = tables.get(tableName);
  const index = table?.definition.indexes.get(name);
  if (table !== undefined && index !== undefined) return [table, index];
  const names = [...(table?.definition.indexes.keys() ?? [])].join(', ');
  const remedy = names ? `its indexes are ${names}` : 'pass a definition with that index in the option tables';
  throw new TypeError(`table "${tableName}" has no index "${name}" in this store; ${remedy}`);
}

function entriesOf({ equals, range, cursor, reverse = false }: Options, index: TableIndex): EntryRange {
  const parts = [validEntries, ...(range === undefined ? [] : partsOf(range))];
  if (equals !== undefined) parts.push(startingWith(encodeValue(equals)));
  if (cursor !== undefined) {
    const entry = index.positionOf(cursor);
    if (entry === undefined) throw new TypeError(`cursor of list is not in ${index.title}; it must be ${rowRule[1]}`);
    parts.push(reverse ? { before: entry } : { from: keyAfter(entry) });
  }
  let from = '';
  let before: string | undefined;
  for (const part of parts) {
    if (part.from !== undefined && part.from > from) from = part.from;
    if (part.before !== undefined && (before === undefined || part.before < before)) before = part.before;
  }
  return { from, before, reverse };
}

function* partsOf({ prefix, from, after, before }: IndexRange): Generator<EntryRange> {
  const [first, ...others] = [prefix, from, after, before].filter((bound) => bound !== undefined);
  if (first === undefined) return;
  if (others.some((bound) => typeof bound !== typeof first))
    throw new TypeError('range of list has bounds of different types; they must have one type');
  // An open end stays within the type of the other end.
  yield startingWith(encodeValue(first).charAt(0));
  if (prefix !== undefined) yield startingWith(encodePrefix(prefix));
  if (from !== undefined) yield { from: encodeValue(from) };
  if (after !== undefined) yield { from: startingWith(encodeValue(after)).before };
  if (before !== undefined) yield { before: encodeValue(before) };
}

/** Merges two sorted sequences of entries. An entry that is in both appears once. */
function* union<Item extends readonly [entry: string, value: unknown]>(
  one: Iterable<Item>,
  other: Iterable<Item>,
  reverse: boolean,
): Iterable<Item> {
  const rest = one[Symbol.iterator]();
  let next = rest.next();
  for (const item of other) {
    for (; !next.done && (reverse ? next.value[0] >= item[0] : next.value[0] <= item[0]); next = rest.next()) {
      if (next.value[0] !== item[0]) yield next.value;
    }
    yield item;
  }
  for (; !next.done; next = rest.next()) yield next.value;
}
