import { expect, it } from 'vitest';
import { boundaryOf } from './statements.ts';

it.each([
  ['COMMIT;', 'transaction'],
  [{ text: "/* it's traced */ -- twice\n end" }, 'transaction'],
  ["select '--', e'\\''; rollback; select ''", 'transaction'],
  ['savepoint "a"', 'savepoint'],
  ['rollback work to a', 'savepoint'],
  ["select '; commit', case when true then 1\nend", undefined],
  ['do $$ begin perform 1; end $$', undefined],
  [{ name: 'prepared' }, undefined],
])('the boundary of %j is %s', (query, boundary) => {
  expect(boundaryOf(query)).toBe(boundary);
});
