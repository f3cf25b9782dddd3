import { describe, expect, it } from 'vitest';
import type { Filterable } from './fields.ts';
import { compileFilter } from './filter.ts';

const headers: Readonly<Record<string, readonly string[]>> = {
  source: ['web'],
  'content type': ['a "b"'],
  trace: ['{"id":7}'],
  hop: ['edge', 'core'],
};
const order = {
  id: 7,
  total: 120.5,
  paid: true,
  note: null,
  items: [{ name: 'Flat white' }, { name: 'cake' }],
  tags: ['new', 'vip'],
  'odd.name': 1,
};

const record: Filterable = {
  partition: 2,
  offset: 1234,
  timeMs: Date.parse('2026-12-20T19:15:00Z'),
  size: 300,
  key: Buffer.from('customer-7'),
  value: Buffer.from(JSON.stringify(order)),
  headers: (name) => (headers[name] ?? []).map((text) => Buffer.from(text)),
  texts: () => [Buffer.from('customer-7'), Buffer.from(JSON.stringify(order)), Buffer.from('source')],
};

describe('a filter', () => {
  it.each([
    'FLAT',
    '"flat white"',
    'flat cake',
    'customer-7 and not tea',
    'tea or coffee or cake',
    'key == customer-7',
    'key = "customer-7"',
    'key startsWith CUST and key endsWith 7',
    'value.total > 100',
    'value.total >= 120.5 and value.total <= 120.5',
    'value.paid == true',
    'value.note == null and value.missing == null and value.id != null',
    'value.items[0].name contains white',
    'value.items.1.name == cake',
    'value.tags contains vip',
    'value."odd.name" == 1',
    'headers.source == web',
    'headers."content type" == "a \\"b\\""',
    'headers.trace.id == 7',
    'headers.hop == edge and headers.hop == core',
    'headers.missing == null and headers.hop != null',
    'partition == 2 offset>=1234 size<301',
    'time >= 2026-12-20T19:15 and time < "2026-12-20 19:15:01"',
    'time > 2026-12-19',
    'time == 2026-12-20 19:15:00.000 and coffee or cake',
    'time == 2026-12-20T20:15:00+01:00',
    'time == 1797794100000',
    'not (value.total > 200 or key == x)',
  ])('matches: %s', (expression) => expect(compileFilter(expression)?.(record)).toBe(true));

  it.each([
    'tea',
    'flat tea',
    'value.total > 120.5',
    'value.total > abc',
    'value.missing > 0',
    'value.missing < 0',
    'value.constructor != null',
    'value == null',
    'headers.hop != core',
    'headers.missing != null',
    'key > 7',
    'not cake',
    'value.tags contains vi',
  ])('does not match: %s', (expression) => expect(compileFilter(expression)?.(record)).toBe(false));

  it.each([
    ['valu.total > 1', 'character 1: "valu.total" is not a field; allowed: key, value, headers.NAME'],
    ['value.total >', 'character 14: expected text, a number, true, false or null, found the end'],
    ['a and (b or c', 'character 14: expected ")", found the end'],
    ['a )', 'character 3: expected "and", "or" or the end, found ")"'],
    ['key == "abc', 'character 8: the quote is not closed'],
    ['a ! b', 'character 3: "! b" is not understood'],
    ['time > soon', 'character 8: "soon" is not a time'],
    ['and', 'character 1: expected a field or text, found "and"'],
  ])('refuses: %s', (expression, message) => expect(() => compileFilter(expression)).toThrow(message));

  it('compares large integers exactly', () => {
    const id = 202201180000000014n;
    const large = {
      ...record,
      key: Buffer.from(`${id}`),
      value: Buffer.from(`{"id":${id},"ids":[${id - 1n}, 7],"inner":{"id":${id}},"huge":1e400,"part":${id}.5}`),
    };
    const isFound = (expression: string): boolean => compileFilter(expression)?.(large) === true;
    for (const field of ['key', 'value.id', 'value.inner.id']) {
      expect([id - 1n, id, id + 1n].map((wanted) => isFound(`${field} == ${wanted}`))).toEqual([false, true, false]);
      expect([id - 1n, id, id + 1n].map((wanted) => isFound(`${field} > ${wanted}`))).toEqual([true, false, false]);
      expect([id - 1n, id, id + 1n].map((wanted) => isFound(`${field} <= ${wanted}`))).toEqual([false, true, true]);
      expect([id - 1n, id].map((wanted) => isFound(`${field} == "${wanted}"`))).toEqual([false, true]);
    }
    expect([id - 1n, id].map((wanted) => isFound(`value.ids contains ${wanted}`))).toEqual([true, false]);
    expect([id - 1n, id].map((wanted) => isFound(`value.inner contains ${wanted}`))).toEqual([false, true]);
    expect(isFound('value.id contains 0000014 and value.id > 1.5 and value.huge > 1 and value.part > 1e17')).toBe(true);
  });

  it.each([
    ['Asia/Tokyo', '2026-12-21 04:15'],
    ['America/St_Johns', '2026-12-20T15:45'],
    ['Europe/Berlin', '2026-12-20 20:15:00.000'],
    ['UTC', '2026-12-20T19:15'],
  ])('takes times without a zone as those of %s', (timeZone, time) => {
    expect(compileFilter(`time == ${time}`, { timeZone })?.(record)).toBe(true);
    expect(compileFilter(`time == 2026-12-20T19:15Z`, { timeZone })?.(record)).toBe(true);
  });

  it('knows when the clocks change, and the day of a zone', () => {
    const at = (time: string): Filterable => ({ ...record, timeMs: Date.parse(time) });
    const isFound = (expression: string, time: string): boolean =>
      compileFilter(expression, { timeZone: 'Europe/Berlin' })?.(at(time)) === true;
    expect(isFound('time == 2026-03-29T01:59', '2026-03-29T00:59Z')).toBe(true);
    expect(isFound('time == 2026-03-29T03:00', '2026-03-29T01:00Z')).toBe(true);
    expect(isFound('time == 2026-10-25T03:00', '2026-10-25T02:00Z')).toBe(true);
    expect(isFound('time == 2026-07-01', '2026-06-30T22:00Z')).toBe(true);
  });

  it('is nothing without an expression, and does not fail for bytes that are not text', () => {
    expect(compileFilter('  ')).toBeUndefined();
    const binary = { ...record, value: Buffer.from([0x7b, 0xff, 0]), key: null };
    expect(compileFilter('value.a == 1 or key == x or key contains x')?.(binary)).toBe(false);
  });

  it('bounds the work for a long expression', () => {
    expect(compileFilter(`${'('.repeat(400)}cake${')'.repeat(400)}`)?.(record)).toBe(true);
  });
});
