import { expect, it } from 'vitest';
import { keepingMore } from './retention.ts';

const defaults = { 'cleanup.policy': 'delete', 'retention.ms': '100', 'delete.retention.ms': '100' };

it.each([
  [{}, { 'retention.ms': '99' }, ['retention.ms']],
  [{}, { 'retention.ms': '-1' }, []],
  [{ 'retention.ms': '-1' }, {}, ['retention.ms']],
  [{}, { 'delete.retention.ms': '1' }, []],
  [{}, { 'cleanup.policy': 'compact,delete' }, ['cleanup.policy']],
  [{ 'cleanup.policy': 'compact' }, { 'cleanup.policy': 'compact', 'retention.ms': '1' }, []],
])('with %o in the source and %o here, finds %o', (there, here, expected) => {
  const own = new Map(Object.entries({ ...defaults, ...here }));
  const found = keepingMore(new Map(Object.entries({ ...defaults, ...there })), (name) => own.get(name));
  expect([...found.keys()]).toEqual(expected);
});
