import { checkArgument, is, type Rule } from '@streambus/runtime';
import type { ListOptions, LookupOptions, Row, StoreView } from './api.ts';
import { type Indexes, lookUp } from './lookup.ts';
import { type KeyRange, keyAfter, type RowKey, type Rows } from './rows.ts';
import { definitionOf, keyRule, type Table } from './table.ts';

/** Is told what a view has read. */
export interface ReadRecorder {
  onKey(key: RowKey): void;
  onRange(range: KeyRange): void;
}

const optionalKey = is.optional(keyRule);
const listRules = new Map<string, Rule>([
  ['prefix', optionalKey],
  ['from', optionalKey],
  ['after', optionalKey],
  ['before', optionalKey],
  ['limit', is.optional(is.limit(0))],
  ['reverse', is.optional(is.boolean)],
]);
const lookupOptions = ['index', 'equals', 'range', 'cursor'];

/**
 * Typed reads of a state. They are recorded before a value is decoded, because a failure to decode depends on them too.
 *
 * @param rows - returns the state for each call, or throws if the view must not be used now
 */
export function createView(rows: () => Rows, indexes: Indexes, recorder?: ReadRecorder): StoreView {
  return {
    get<Value>(table: Table<Value, never>, key: string): Value | undefined {
      const state = rows();
      const definition = definitionOf(table);
      checkArgument('key', key, keyRule);
      recorder?.onKey({ table: definition.name, key });
      const stored = state.get(definition.name, key);
      return stored === undefined ? undefined : definition.decode(key, stored);
    },
    list<Value>(table: Table<Value, never>, options: ListOptions & LookupOptions = {}): Row<Value>[] {
      const state = rows();
      const definition = definitionOf(table);
      checkArgument('options', options, is.object);
      if (options.index !== undefined)
        return lookUp(definition, options, state, indexes, (key) => recorder?.onKey(key));
      const range = rangeOf(definition.name, options);
      const { limit, reverse = false } = options;
      if (limit === 0) return [];
      const found: (readonly [string, string])[] = [];
      for (const row of state.scan(range, reverse)) if (found.push(row) === limit) break;
      const lastKey = found.length === limit ? found.at(-1)?.[0] : undefined;
      recorder?.onRange(lastKey === undefined ? range : endingAt(lastKey, range, reverse));
      return found.map(([key, stored]) => ({ key, value: definition.decode(key, stored) }));
    },
  };
}

/** An ignored option would select other rows than the caller means, so an unknown one is refused. */
function rangeOf(table: string, options: ListOptions): KeyRange {
  for (const [name, value] of Object.entries(options)) {
    if (lookupOptions.includes(name)) {
      if (value === undefined && name !== 'equals') continue;
      throw new TypeError(`${name} of list needs the option index`);
    }
    const rule = listRules.get(name);
    if (rule === undefined) {
      throw new TypeError(
        `list has no option ${name}; its options are ${[...listRules.keys(), ...lookupOptions].join(', ')}`,
      );
    }
    checkArgument(`${name} of list`, value, rule);
  }
  const { prefix = '', from = '', after, before } = options;
  return { table, prefix, from: after !== undefined && after >= from ? keyAfter(after) : from, before };
}

/** Rows beyond the limit do not affect the result, so changes to them must not cause a conflict. */
function endingAt(lastKey: string, range: KeyRange, reverse: boolean): KeyRange {
  return reverse ? { ...range, from: lastKey } : { ...range, before: keyAfter(lastKey) };
}
