import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import * as z from 'zod/mini';
import { defineTable, definitionOf } from './table.ts';

it('accepts a table of another copy of the package, but not its spread', async () => {
  const copy: typeof import('./table.ts') = await import(new URL('./table.ts?copy', import.meta.url).href);
  expect(copy.defineTable).not.toBe(defineTable);
  const table = copy.defineTable({ name: 'flags' });
  expect(definitionOf(table).encode('a', true)).toBe('true');
  expect(() => definitionOf({ ...table })).toThrow('a table of defineTable');
});

it('stores objects of another realm through a schema', () => {
  const table = definitionOf(defineTable({ name: 'loose', schema: z.looseObject({}) }));
  expect(table.encode('a', runInNewContext('({ seats: [{ row: 1 }] })'))).toBe('{"seats":[{"row":1}]}');
  expect(() => table.encode('a', runInNewContext('({ seats: new Map() })'))).toThrow('an instance of Map');
});
