import { expect, it } from 'vitest';
import { TransactionGuards } from './transaction-guards.ts';

it('voids the oldest guard beyond 20,000', () => {
  const guards = new TransactionGuards();
  const issued = Array.from({ length: 20_001 }, (_, producerId) => guards.issue(producerId, 0, 3));
  expect(issued.slice(0, 2).map((guard) => guards.maxFirstSequence(guard, guard))).toEqual([undefined, 3]);
});
