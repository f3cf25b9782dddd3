import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { TableRows } from './table-rows.ts';

it('keeps no old page alive through a page of one row', () => {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  const heapBytes = (): number => {
    collect();
    return process.memoryUsage().heapUsed;
  };
  const before = heapBytes();
  let rows = TableRows.empty;
  for (let key = 10_000; key < 14_000; key++) rows = rows.with(`${key}`, 'x'.repeat(1000));
  expect(heapBytes() - before).toBeLessThan(2 * rows.bytes);
});
