import { expect, it } from 'vitest';
import { ChangeListeners } from './change-listeners.ts';
import { noTables } from './rows.ts';

it('calls only the listeners of the table whose prefix a key has, until they are removed', () => {
  const listeners = new ChangeListeners();
  const called: string[] = [];
  const removals = ['', 'e', 'eu', 'us', 'eu/'].map((prefix) => listeners.add('t', prefix, () => called.push(prefix)));
  for (const table of ['t', 'other']) listeners.notify({ table, key: 'eu' }, noTables);
  expect(called.splice(0)).toEqual(['', 'e', 'eu']);
  for (const remove of removals.slice(0, 3)) remove();
  listeners.notifyAll(noTables);
  expect(called).toEqual(['us', 'eu/']);
});
