import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatJsonLine, formatParsedLine, parseJsonLine } from './json-notation.ts';
import type { ConsumedRecord } from './record.ts';

const record: ConsumedRecord = {
  topic: 'orders',
  partition: 3,
  offset: 12n,
  timestamp: 1_700_000_000_000n,
  key: Buffer.from('k'),
  value: Buffer.from('ü'),
  headers: [
    [Buffer.from('h'), Buffer.from('1')],
    [Buffer.from('h'), Buffer.from([0xff])],
  ],
};

describe('a record as a line of JSON', () => {
  it('shows everything, bytes that are not text in base64, repeated headers in order', () => {
    expect(JSON.parse(formatJsonLine(record).toString())).toEqual({
      topic: 'orders',
      partition: 3,
      offset: 12,
      timestamp: 1_700_000_000_000,
      key: 'k',
      value: 'ü',
      headers: [
        { key: 'h', value: '1' },
        { key: 'h', value: { base64: '/w==' } },
      ],
    });
  });

  it('tells no value from an empty one', () => {
    const shown = (value: ConsumedRecord['value']): unknown =>
      JSON.parse(formatJsonLine({ ...record, value }).toString()).value;
    expect([shown(null), shown(Buffer.alloc(0))]).toEqual([null, '']);
  });

  it('is read back as the same record, whatever bytes and numbers it has', async () => {
    const bytes = fc.oneof(fc.uint8Array(), fc.string()).map((each) => Buffer.from(each as Uint8Array));
    const maybe = fc.option(bytes);
    const int64 = fc.bigInt({ min: 0n, max: 2n ** 63n - 1n });
    await fc.assert(
      fc.property(maybe, maybe, fc.array(fc.tuple(bytes, maybe)), int64, (key, value, headers, timestamp) => {
        const line = formatJsonLine({ topic: 't', partition: 7, offset: timestamp, key, value, headers, timestamp });
        const origin = { topic: 't', partition: 7, offset: timestamp < 2n ** 53n ? Number(timestamp) : timestamp };
        expect(parseJsonLine(line)).toEqual({ key, value, headers, timestamp, partition: 7, origin });
      }),
    );
  });
});

it('takes headers as an object too, and no more than a value', () => {
  const headers = [[Buffer.from('h'), Buffer.from('1')]];
  expect(parseJsonLine(Buffer.from('{"value":null,"headers":{"h":"1"}}'))).toEqual({ key: null, value: null, headers });
});

it.each([
  ['{"key":"k"}', 'has no value; allowed: {"key":"k","value":"v",'],
  ['{"value":{"base64":"QUJDR"}}', 'has {"base64":"QUJDR"} as its value'],
  ['{"value":"v","key":{"base64":"A=="}}', 'has {"base64":"A=="} as its key'],
  ['{"value":1}', 'has 1 as its value; allowed: a string, {"base64":"…"}, or null'],
  [
    '{"value":"v","keys":"k"}',
    'has the field "keys"; allowed: key, value, headers, partition, timestamp; did you mean key?',
  ],
  ['{"value":"v","partition":-1}', 'has -1 as its partition; allowed: an integer from 0'],
  ['{"value":"v","partition":99999999999999999999}', 'has 99999999999999999999 as its partition'],
  ['{"value":"v","timestamp":"now"}', 'has "now" as its timestamp; allowed: Unix time in milliseconds'],
  ['{"value":"v","headers":["h"]}', 'has ["h"] as its headers; allowed: [{"key":"h","value":"1"}], or {"h":"1"}'],
  ['{"value":"v","headers":[{"key":"h","Value":"1"}]}', 'has [{"key":"h","Value":"1"}] as its headers'],
  ['["v"]', 'is not a JSON object; allowed: {"key"'],
  ['plain', 'is not valid JSON ('],
])('refuses %s', (line, message) => {
  expect(() => parseJsonLine(Buffer.from(line))).toThrow(message);
});

it('writes values that are JSON as JSON, digit by digit', () => {
  const valueIn = (value: string | null): string => {
    const record = { topic: 't', partition: 0, offset: 1n, timestamp: 2n, key: Buffer.from('7'), headers: [] };
    const line = formatParsedLine({ ...record, value: value === null ? null : Buffer.from(value) }).toString();
    expect(JSON.parse(line).key).toBe('7');
    return line.slice(line.indexOf('"value":') + 8, line.indexOf(',"headers"'));
  };
  expect(valueIn('{\n "id": 202201180000000014,\r\n "total": 1.10\n}\n')).toBe(
    '{  "id": 202201180000000014,  "total": 1.10 }',
  );
  expect(valueIn('two coffees')).toBe('"two coffees"');
  expect(valueIn('{"half')).toBe('"{\\"half"');
  expect(valueIn(null)).toBe('null');
});

describe('a line with an embedded JSON value', () => {
  const lineOf = (value: string): Buffer => formatParsedLine({ ...record, value: Buffer.from(value) });

  it.each(['"on"', 'on', '"42"', 'null', ' null\n', '{"base64":"aGk="}', '"\\u00e9"', '"\\ud800"', '""', ''])(
    'restores the value %j',
    (value) => expect(parseJsonLine(lineOf(value)).value).toEqual(Buffer.from(value)),
  );

  it.each(['42', 'true', '[]', '{"a":1}'])('is refused with the value %s, and has no further field', (value) => {
    expect(() => parseJsonLine(lineOf(value))).toThrow('as "consume --json" writes');
    expect(lineOf(value).toString()).not.toContain('valueText');
  });

  it('has the value that a program has put into it', () => {
    const edited = JSON.stringify({ ...JSON.parse(lineOf('"on"').toString()), value: 'off' });
    expect(parseJsonLine(Buffer.from(edited)).value).toEqual(Buffer.from('off'));
  });
});
