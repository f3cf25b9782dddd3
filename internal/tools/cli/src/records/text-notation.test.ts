import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ConsumedRecord } from './record.ts';
import { createTextReader, createTextWriter, type TextNotation, type TextPart, valuesOnly } from './text-notation.ts';

const notation = (parts: readonly TextPart[], more: Partial<TextNotation> = {}): TextNotation => ({
  ...valuesOnly,
  parts: new Set(parts),
  ...more,
});

const record: ConsumedRecord = {
  topic: 'orders',
  partition: 3,
  offset: 12n,
  timestamp: 1_700_000_000_000n,
  key: Buffer.from('k'),
  value: Buffer.from('v'),
  headers: [
    [Buffer.from('h1'), Buffer.from('v1')],
    [Buffer.from('h2'), null],
  ],
};

it('writes the lines of kafka-console-consumer', () => {
  const all = notation(['timestamp', 'partition', 'offset', 'headers', 'key', 'value'], { nullText: 'null' });
  const write = createTextWriter(all, '\n');
  expect(String(write(record))).toBe('CreateTime:1700000000000\tPartition:3\tOffset:12\th1:v1,h2:null\tk\tv\n');
  expect(String(write({ ...record, isAppendTime: true, key: null, value: null, headers: [] }))).toBe(
    'LogAppendTime:1700000000000\tPartition:3\tOffset:12\tNO_HEADERS\tnull\tnull\n',
  );
});

it('reads what it has written, as long as no part has a separator in it', async () => {
  const both = notation(['headers', 'key', 'value'], { nullText: '-' });
  const [read, write] = [createTextReader(both), createTextWriter(both, '')];
  const word = fc.stringMatching(/^[a-zü]{1,5}$/).map((text) => Buffer.from(text));
  const maybe = fc.option(word);
  await fc.assert(
    fc.property(maybe, maybe, fc.array(fc.tuple(word, maybe)), (key, value, headers) => {
      expect(read(write({ ...record, key, value, headers }))).toEqual({ key, value, headers });
    }),
  );
});

it('reads lines that lack a part only when told to', () => {
  const line = Buffer.from('no key');
  expect(() => createTextReader(notation(['key', 'value']))(line)).toThrow('has no key separator "\\t"');
  const lenient = createTextReader(notation(['key', 'value'], { isLenient: true }));
  expect(lenient(line)).toEqual({ key: null, value: line, headers: [] });
});

it('takes a separator after the last header, and a header without a value only when told to', () => {
  const headersIn = (line: string, isLenient: boolean) =>
    createTextReader(notation(['headers', 'value'], { isLenient }))(Buffer.from(line)).headers;
  expect(headersIn('h1:v1,\tv', false)).toEqual(record.headers.slice(0, 1));
  expect(headersIn('h1:v1,h2\tv', true)).toEqual(record.headers);
  expect(() => headersIn('h1:v1,h2\tv', false)).toThrow('has "h2" among its headers');
});
