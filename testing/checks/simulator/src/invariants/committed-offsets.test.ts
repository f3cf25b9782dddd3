import { expect, it } from 'vitest';
import { committedOffsets } from './committed-offsets.ts';

it('accepts a stored start only until the group has committed in that partition', () => {
  const invariant = committedOffsets((message) => {
    throw new Error(message);
  });
  const start = { group: 'shippers', partition: 'orders-0', offset: 0 };
  const read = (isStoredStart: boolean) => () => invariant.onCommit?.('read', { ...start, isStoredStart });
  expect(read(true)).not.toThrow();
  expect(read(false)).toThrow('has committed -1 in orders-0, and is told 0');

  invariant.onCommit?.('stored', { ...start, offset: 5, passesGaps: true });
  expect(read(true)).toThrow('has committed 5 in orders-0, and is told 0');
});
