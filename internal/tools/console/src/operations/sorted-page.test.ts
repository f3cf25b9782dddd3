import { expect, it } from 'vitest';
import { sortedPage } from './sorted-page.ts';

const sizes: Readonly<Record<string, number | null>> = { a: 7, b: null, c: 9, d: 7, e: null };

function readAll(rankOf: (name: string) => string | number | null, descending: boolean): readonly string[] {
  const found: string[] = [];
  for (let after: string | undefined; ;) {
    const { page, next } = sortedPage(Object.keys(sizes), (name) => name, rankOf, { after, limit: 2, descending });
    found.push(...page);
    if (next === null) return found;
    after = next;
  }
}

it('sorts a list by a value and reads it page by page, unknown values last', () => {
  expect(readAll((name) => sizes[name] ?? null, true).join('')).toBe('cadbe');
  expect(readAll((name) => sizes[name] ?? null, false).join('')).toBe('adcbe');
  expect(readAll((name) => name, true).join('')).toBe('edcba');
});

it('continues behind a name that is gone', () => {
  const names = ['a', 'c', 'e'];
  const page = (descending: boolean) =>
    sortedPage(
      names,
      (name) => name,
      (name) => name,
      { after: 'd', limit: 5, descending },
    ).page;
  expect([page(false), page(true)]).toEqual([['e'], ['c', 'a']]);
});
