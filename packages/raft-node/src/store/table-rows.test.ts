import { sized } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { TableRows } from './table-rows.ts';

const key = fc.string({ unit: fc.constantFrom('\0', 'a', 'b', 'é', '😀', '\uffff'), maxLength: 3 });
// Lengths around those at which a length takes another character, and at which a page is split.
const value = fc.constantFrom(
  '',
  '1',
  '2',
  '\xff\x80',
  'x'.repeat(127),
  'x'.repeat(128),
  'y'.repeat(17_000),
  undefined,
  undefined,
);
const writes = fc.array(fc.tuple(key, value), { maxLength: 150, size: 'max' });

const sorted = <Value>(rows: Iterable<[string, Value]>) => [...rows].sort(([one], [other]) => (one < other ? -1 : 1));

it('does what a plain map does, and lists the changes since an earlier version', async () => {
  await fc.assert(
    fc.property(writes, writes, key, key, (first, second, from, before) => {
      const model = new Map<string, string>();
      const write = (rows: TableRows, [name, content]: [string, string | undefined]): TableRows => {
        if (content === undefined) model.delete(name);
        else model.set(name, content);
        return rows.with(name, content);
      };
      const earlier = first.reduce(write, TableRows.empty);
      const old = new Map(model);
      const rows = second.reduce(write, earlier);

      expect([...earlier.scan()]).toEqual(sorted(old));
      const inside = sorted(model).filter(([name]) => name >= from && name < before);
      expect([...rows.scan({ from, before })]).toEqual(inside);
      expect([...rows.scan({ from, before, reverse: true })]).toEqual(inside.reverse());
      const names = [...new Set([...first, ...second].map(([name]) => name))];
      expect(names.map((name) => rows.get(name))).toEqual(names.map((name) => model.get(name)));
      const changed = names.filter((name) => old.get(name) !== model.get(name));
      expect([...rows.changesSince(earlier)]).toEqual(sorted(changed.map((name) => [name, model.get(name)])));
      expect(names.reduce((left, name) => left.with(name, undefined), rows).isEmpty).toBe(true);
    }),
    { numRuns: sized(30, 100) },
  );
});

it('finds no change in the same rows on other pages, as after a restore', () => {
  const all = Array.from({ length: 200 }, (_, index) => [`${1000 + index}`, `${index}`] as const);
  const written = all.toReversed().reduce((rows, [name, content]) => rows.with(name, content), TableRows.empty);
  const restored = TableRows.empty.withAppended(all.slice(0, 77)).withAppended(all.slice(77));
  expect([...written.scan()]).toEqual(all);
  expect([...restored.with('0', 'new').changesSince(written)]).toEqual([['0', 'new']]);
});
