import { expect, it } from 'vitest';
import type { ConsumedRecord } from './record.ts';
import { filterOption } from './record-filter.ts';

const record: ConsumedRecord = {
  topic: 'orders',
  partition: 2,
  offset: 5n,
  timestamp: BigInt(new Date('2026-12-20T19:15').getTime()),
  key: Buffer.from('customer-7'),
  value: Buffer.from('{"id":202201180000000014,"total":120}'),
  headers: [[Buffer.from('source'), Buffer.from('web')]],
};

it.each([
  ['value.total > 100 and headers.source == web', true],
  ['value.id == 202201180000000014 offset == 5 partition == 2', true],
  ['value.id == 202201180000000013', false],
  ['time == 2026-12-20T19:15', true],
  ['WEB customer', true],
  ['tea', false],
  ['', true],
])('%s', (expression, isPrinted) => expect(filterOption(expression)(record)).toBe(isPrinted));

it('says where an expression is wrong', () => {
  expect(() => filterOption('valu.total > 1')).toThrow('filter, character 1: "valu.total" is not a field');
});
