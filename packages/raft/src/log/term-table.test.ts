import { expect, it } from 'vitest';
import { logIndex as at, term } from '../types/identifiers.ts';
import { TermTable } from './term-table.ts';

it('a term table has one row for each term, and forgets whole rows', () => {
  const table = new TermTable(at(1), term(1));
  for (const [offset, of] of [3, 3, 3, 4].entries()) table.extend(at(2 + offset), term(of));
  table.forgetBelow(at(4));
  expect([1, 2, 4, 5].map((index) => table.termAt(at(index)))).toEqual([undefined, 3, 3, 4]);
});
