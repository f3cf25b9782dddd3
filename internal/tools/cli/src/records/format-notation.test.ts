import { expect, it } from 'vitest';
import { formatOption } from './format-notation.ts';
import type { ConsumedRecord } from './record.ts';

const record: ConsumedRecord = {
  topic: 'orders',
  partition: 2,
  offset: 12_345_678_901_234_567n,
  timestamp: 7n,

  key: Buffer.from('k'),
  value: Buffer.from('größer %k'),
  headers: [
    [Buffer.from('a'), Buffer.from('1')],
    [Buffer.from('b'), null],
  ],
};
const tombstone: ConsumedRecord = { ...record, key: null, value: null, headers: [] };

it.each([
  ['%k %o %v\\n', 'k 12345678901234567 größer %k\n', ' 12345678901234567 \n'],
  ['%t[%p] %T %K/%S %h%%\\t\\x41\\q', 'orders[2] 7 1/11 a=1,b=NULL%\tA\\q', 'orders[2] 7 -1/-1 %\tA\\q'],
  ['%R%s', '\0\0\0\x0bgrößer %k', '\ufffd\ufffd\ufffd\ufffd'],
])('writes %s', (format, text, ofTombstone) => {
  const write = formatOption(format);
  expect([write(record).toString(), write(tombstone).toString()]).toEqual([text, ofTombstone]);
});

it.each(['%x', '100%', '%constructor'])('refuses %s', (format) => {
  expect(() => formatOption(format)).toThrow('Allowed: %k %K %s %v');
});
