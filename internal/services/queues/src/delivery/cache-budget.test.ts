import { expect, it } from 'vitest';
import { CacheBudget } from './cache-budget.ts';

it('evicts the oldest entries, whichever cache has them', () => {
  const budget = new CacheBudget(100);
  const evicted: string[] = [];
  for (const name of ['a', 'b', 'c', 'd']) budget.add({ sizeBytes: 40, onEvicted: () => evicted.push(name) });
  expect([evicted, budget.usedBytes]).toEqual([['a', 'b'], 80]);
});
