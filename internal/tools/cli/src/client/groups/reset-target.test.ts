import { expect, it } from 'vitest';
import { parseOffsets } from './reset-target.ts';

it.each([
  'orders,0,1\norders,1,1234\n',
  'orders,0,1\rorders,1,1234\r',
  'orders,0,1\r\r\norders,1,1234\r\r\n',
  'orders 0 1\n  orders   1  1234 \n',
  'orders;0;1\norders;1;1234',
  'orders\t0\t1\t\n\t\t\norders\t1\t1234\t',
  'orders,\t0,\t1\norders, 1, 1234',
  '"orders","0","1",""\n,,,\norders,1,1234,',
  'orders,0E+00,1E+00\norders,1,1.234E+03',
  '"a,b",orders,0,1\nother,orders,0,9\na,b,orders,1,1234',
])('reads the offsets in %j', (text) => {
  const offsets = new Map([
    ['orders-0', 1],
    ['orders-1', 1234],
  ]);
  expect(parseOffsets(text, 'a,b', 'f')).toEqual({ kind: 'listed', offsets, source: 'f' });
});

it.each([
  ['orders,1,1.23457E+11', 'has the offset 1.23457E+11, whose last digits are missing'],
  ['orders;1;1.234', 'has "1.234" instead of the offset'],
  ['orders,1,"1,234"', 'has "1,234" instead of the offset'],
  ['orders,1,9007199254740993', 'has "9007199254740993" instead of the offset'],
  ['orders,,1', 'has "" instead of the partition'],
  ['orders 1 1 234', 'lacks the topic, the partition or the offset'],
  ['orders,1,', 'lacks the topic, the partition or the offset'],
  ['"orders,1,1', 'ends within quotes'],
])('refuses %j', (line, problem) => {
  expect(() => parseOffsets(`orders,0,1\r\n${line}`, 'g', 'f')).toThrow(`in line 2, which ${problem}; allowed: `);
});

it.each(['other,orders,0,9', '[{"group":"other","partitions":[]}]'])('names the other group in %s', (text) => {
  expect(() => parseOffsets(text, 'g', 'f')).toThrow('no offsets of "g"; to copy those of "other", add --from-group');
});
