import { expect, it } from 'vitest';
import { noTables, type Tables, type Write, withWrites } from './rows.ts';

const set = (key: number, table = 't'): Write => ({ table, key: `${key}`, value: `${key}` });
const ascending = (from: number): Write[] => Array.from({ length: 40 }, (_, at) => set(from + at));
const contentOf = (tables: Tables) =>
  Array.from(tables, ([name, rows]) => [name, rows.count, rows.bytes, [...rows.scan()]]);

it.each<[string, Write[]]>([
  ['follow the last row', ascending(140)],
  ['begin at the last row', ascending(139)],
  ['repeat a key', [...ascending(140), set(179)]],
  ['include another table', [...ascending(140), set(200, 'u')]],
  ['include a deletion', [...ascending(140), { ...set(200), value: undefined }]],
])('applies writes that %s as if one by one', (_, writes) => {
  const before = withWrites(noTables, ascending(100));
  const expected = [...ascending(100), ...writes].reduce((tables, write) => withWrites(tables, [write]), noTables);
  expect(contentOf(withWrites(before, writes))).toEqual(contentOf(expected));
});
