import { describe, expect, it } from 'vitest';
import { AvroSchema } from '../../src/index.ts';
import { problemOf } from '../problem-of.ts';

const record = (fields: unknown, more: object = {}): AvroSchema =>
  new AvroSchema(JSON.stringify({ type: 'record', name: 'Order', fields, ...more }));
const field = (type: unknown): AvroSchema => record([{ name: 'value', type }]);

describe('values of Avro records', () => {
  it.each([
    [{ type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 }, '-123456789012345678.50'],
    [{ type: 'fixed', name: 'Price', size: 3, logicalType: 'decimal', precision: 4, scale: 4 }, '0.0001'],
    [{ type: 'int', logicalType: 'date' }, '1969-12-31'],
    [{ type: 'int', logicalType: 'time-millis' }, '23:59:59.999'],
    [{ type: 'long', logicalType: 'time-micros' }, '00:00:00.000001'],
    [{ type: 'long', logicalType: 'timestamp-millis' }, '2027-02-28T17:30:00.125Z'],
    [{ type: 'long', logicalType: 'timestamp-micros' }, '1969-12-31T23:59:59.999999Z'],
    [{ type: 'long', logicalType: 'timestamp-nanos' }, '2027-02-28T17:30:00.123456789Z'],
    [{ type: 'long', logicalType: 'local-timestamp-millis' }, '2027-02-28T17:30:00.125'],
    [{ type: 'string', logicalType: 'uuid' }, '123e4567-e89b-12d3-a456-426614174000'],
    [{ type: 'fixed', name: 'Id', size: 16, logicalType: 'uuid' }, '123e4567-e89b-12d3-a456-426614174000'],
    [
      { type: 'fixed', name: 'Term', size: 12, logicalType: 'duration' },
      { months: 1, days: 2, milliseconds: 2 ** 32 - 1 },
    ],
    // Unknown and invalid logical types are those without a meaning.
    [{ type: 'string', logicalType: 'date' }, 'tomorrow'],
    ['long', 2n ** 63n - 1n],
    ['long', -(2n ** 63n)],
    ['long', Number.MAX_SAFE_INTEGER],
    ['string', 'Zoë 東京 🚚'],
  ])('keeps %j exactly', (type, value) => {
    const schema = field(type);
    expect(schema.decode(schema.encode({ value }))).toEqual({ value });
  });

  it.each([
    ['int date', '1969-12-31', 'long timestamp-millis', '1969-12-31T00:00:00.000Z'],
    ['int date', '2027-02-28', 'long local-timestamp-nanos', '2027-02-28T00:00:00.000000000'],
    ['long timestamp-micros', '2027-02-28T17:30:00Z', 'long local-timestamp-millis', '2027-02-28T17:30:00.000000'],
    ['int time-millis', '17:30:00.125', 'long timestamp-micros', '17:30:00.125'],
    ['int date', '2027-02-28', 'int time-millis', '2027-02-28'],
  ])('keeps the meaning of the %s %s for a reader of %s', (from, value, to, expected) => {
    const schemaOf = ([type, logicalType]: string[]) => field({ type, logicalType });
    const writer = schemaOf(from.split(' '));
    expect(schemaOf(to.split(' ')).decode(writer.encode({ value }), { writer })).toEqual({ value: expected });
  });

  it('does not read a duration as a decimal', () => {
    const fixed = (logicalType: string) => field({ type: 'fixed', name: 'F', size: 12, logicalType, precision: 5 });
    const decode = () => fixed('decimal').decode(new Uint8Array(12), { writer: fixed('duration') });
    expect(decode).toThrow('value: a duration cannot be read as a decimal');
  });

  it('accepts dates and numbers for times', () => {
    const schema = field(['null', { type: 'long', logicalType: 'timestamp-micros' }]);
    const expected = { value: '2027-02-28T17:30:00.000000Z' };
    const date = new Date('2027-02-28T17:30:00Z');
    for (const value of [date, date.getTime() * 1000, '2027-02-28T19:30:00+02:00']) {
      expect(schema.decode(schema.encode({ value }))).toEqual(expected);
    }
  });

  it('names the type where branches of a union look alike', () => {
    const card = { type: 'record', name: 'shop.Card', fields: [{ name: 'number', type: 'string' }] };
    const cash = { type: 'record', name: 'shop.Cash', fields: [] };
    const schema = field(['null', card, cash]);
    for (const value of [null, { 'shop.Card': { number: '42' } }, { 'shop.Cash': {} }]) {
      expect(schema.decode(schema.encode({ value }))).toEqual({ value });
    }
    expect(schema.encode({ value: { Cash: {} } })).toEqual(schema.encode({ value: { 'shop.Cash': {} } }));
    expect(problemOf(() => schema.encode({ value: { number: '42' } }))).toMatch(/has to name its type.*shop\.Card/);
  });

  it('keeps fields and keys with names of JavaScript', () => {
    const schema = record([
      { name: '__proto__', type: { type: 'map', values: 'int' } },
      { name: 'constructor', type: 'int', default: 1 },
    ]);
    const value = JSON.parse('{"__proto__": {"__proto__": 5, "toString": 6}, "constructor": 7}') as object;
    expect(JSON.stringify(schema.decode(schema.encode(value)))).toBe(JSON.stringify(value));
    expect(JSON.stringify(schema.decode(schema.encode(JSON.parse('{"__proto__": {}}'))))).toBe(
      '{"__proto__":{},"constructor":1}',
    );
  });

  it.each([
    ['int', 1.5, 'value: 1.5 is not an integer'],
    ['int', 2 ** 31, 'value: 2147483648 does not fit into int'],
    ['long', 2 ** 60, 'value: 1152921504606847000 may have been rounded; use a bigint'],
    ['string', undefined, 'value: a missing value is not a string'],
    ['string', '\ud800', 'value: the string has a lone surrogate'],
    [{ type: 'array', items: 'int' }, [1, 'x'], 'value[1]: "x" is not an integer'],
    [{ type: 'map', values: 'int' }, { a: null }, 'value.a: null is not an integer'],
    [{ type: 'enum', name: 'E', symbols: ['A', 'B'] }, 'C', 'value: "C" is not one of A, B'],
    [
      { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 },
      '1.234',
      'value: "1.234" has 3 digits after the decimal point',
    ],
    [
      { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 },
      '123',
      'value: "123" has 5 digits; the schema allows 4',
    ],
    [
      { type: 'long', logicalType: 'timestamp-millis' },
      '2027-02-30T00:00:00Z',
      'value: "2027-02-30T00:00:00Z" is not a time',
    ],
  ])('refuses for %j the value %j', (type, value, problem) => {
    expect(problemOf(() => field(type).encode({ value }))).toContain(`INVALID_DATA: ${problem}`);
  });

  it('refuses fields that the schema does not have', () => {
    expect(problemOf(() => field('int').encode({ value: 1, valeu: 2 }))).toBe(
      'INVALID_DATA: Order has no field "valeu"',
    );
  });

  it('refuses bytes that are not such a record, with the place', () => {
    const schema = record([
      { name: 'id', type: 'string' },
      { name: 'tags', type: { type: 'array', items: 'boolean' } },
    ]);
    const bytes = schema.encode({ id: 'a', tags: [true, false] });
    expect(problemOf(() => schema.decode(bytes.subarray(0, 4)))).toContain('tags[1]: the record has 4 bytes and ends');
    expect(problemOf(() => schema.decode(Buffer.concat([bytes, bytes])))).toContain(
      '6 bytes are left after the record',
    );
    expect(problemOf(() => schema.decode(Uint8Array.of(2, 0xff, 0)))).toContain(
      'id: the string at byte 1 is not UTF-8',
    );
    expect(problemOf(() => schema.decode(Uint8Array.of(0, 2, 9)))).toContain('tags[0]: 9 is neither true nor false');
  });
});

describe('records of another version', () => {
  const writer = record([
    { name: 'id', type: 'int' },
    { name: 'total', type: { type: 'bytes', logicalType: 'decimal', precision: 8, scale: 2 } },
    { name: 'state', type: { type: 'enum', name: 'State', symbols: ['OPEN', 'LOST'] } },
    { name: 'gone', type: 'string' },
  ]);
  const bytes = writer.encode({ id: 7, total: '12.50', state: 'LOST', gone: 'x' });

  it('are read with the defaults, aliases and wider types of the reader', () => {
    const reader = record([
      { name: 'note', type: ['null', 'string'], default: 'none' },
      { name: 'number', type: 'double', aliases: ['id'] },
      { name: 'copy', type: ['null', 'long'], aliases: ['id'] },
      { name: 'state', type: { type: 'enum', name: 'State', symbols: ['OPEN', 'UNKNOWN'], default: 'UNKNOWN' } },
    ]);
    expect(reader.decode(bytes, { writer })).toEqual({ note: 'none', number: 7, copy: 7, state: 'UNKNOWN' });
  });

  it('keep the amount of a decimal when its scale changes', () => {
    const reader = record([{ name: 'total', type: { type: 'bytes', logicalType: 'decimal', precision: 8, scale: 4 } }]);
    expect(reader.decode(bytes, { writer })).toEqual({ total: '12.50' });
  });

  it('fail with the field that cannot be read', () => {
    const reader = record([{ name: 'id', type: 'string' }]);
    expect(problemOf(() => reader.decode(bytes, { writer }))).toBe(
      'INVALID_DATA: id: a value of the type int cannot be read as string',
    );
    const stricter = record([{ name: 'added', type: 'int' }]);
    expect(problemOf(() => stricter.decode(bytes, { writer }))).toContain('added: the record does not have the field');
  });
});

it.each([
  [{ type: 'string', logicalType: 'uuid' }, 'the logical type "uuid" of string'],
  [{ type: 'int', logicalType: 'time-millis' }, 'the logical type "time-millis" of int'],
  [{ type: 'int', logicalType: 'timestamp-millis' }, 'the logical type "timestamp-millis" of int'],
  [{ type: 'bytes', logicalType: 'decimal', precision: 4 }, 'the precision of a decimal'],
  [{ type: 'long', logicalType: 'timestamp-millis' }, undefined],
])('reports what is not enforced of %j', (type, what) => {
  expect(field(['null', type]).warnings).toEqual(what === undefined ? [] : [`Order.value: ${what} is not enforced`]);
});

it.each([
  [{ type: 'long', logicalType: 'timestamp-millis' }, 'the logical type "timestamp-millis" outside the type'],
  [{ type: { type: ['null', 'int'], logicalType: 'date' } }, 'the logical type "date" outside the type'],
  [{ type: ['null', { type: 'int', logicalType: 'date' }], logicalType: 'date' }, undefined],
  [{ type: 'int', 'confluent:rules': [] }, '"confluent:rules"'],
  [{ type: { type: 'record', name: 'Line', fields: [], 'confluent:rules': [] } }, '"confluent:rules"'],
])('reports what is not enforced of the field %j', (json, what) => {
  const { warnings } = record([{ name: 'value', ...json }]);
  expect(warnings).toEqual(what === undefined ? [] : [`Order.value: ${what} is not enforced`]);
});

it('creates a well-formed UUID as an example', () => {
  expect(field({ type: 'string', logicalType: 'uuid' }).createExample()).toEqual({
    value: '00000000-0000-0000-0000-000000000000',
  });
});

it.each([
  [0.0000001, '0.000000100'],
  [-0.000000125, '-0.000000125'],
])('encodes the number %d as a decimal', (value, text) => {
  const schema = field({ type: 'bytes', logicalType: 'decimal', precision: 12, scale: 9 });
  expect(schema.decode(schema.encode({ value }))).toEqual({ value: text });
});

it.each(['decode', 'validate'] as const)('checks the size that a block declares in %s', (method) => {
  const schema = field({ type: 'array', items: 'int' });
  const problemWith = (size: number) => problemOf(() => schema[method](Uint8Array.of(3, 2 * size, 2, 4, 0)));
  expect(problemWith(2)).toBe('none');
  expect(problemWith(50)).toBe('INVALID_DATA: value: a block has 2 bytes, but declares 50');
});

describe('a branch of a union that cannot read all values of the writer', () => {
  const status = (...symbols: string[]): object => ({ type: 'enum', name: 'Status', symbols });
  const line = (type: object, name = 'Line'): object => ({ type: 'record', name, fields: [{ name: 'status', type }] });

  it.each<[string, (type: object) => object, (symbol: string) => unknown]>([
    ['an enum', (type) => type, (symbol) => symbol],
    ['an array', (items) => ({ type: 'array', items }), (symbol) => [symbol]],
    ['a map', (values) => ({ type: 'map', values }), (symbol) => ({ key: symbol })],
    ['a record', line, (symbol) => ({ status: symbol })],
  ])('reads the values that it has, in %s', (_, typeOf, wrap) => {
    const [reader, writer] = [field(['null', typeOf(status('OPEN'))]), field(['null', typeOf(status('OPEN', 'LOST'))])];
    const read = (symbol: string): unknown => reader.decode(writer.encode({ value: wrap(symbol) }), { writer });
    expect(read('OPEN')).toEqual({ value: wrap('OPEN') });
    expect(problemOf(() => read('LOST'))).toContain('does not have the symbol LOST');
  });

  it('is found by an alias', () => {
    const reader = field(['null', { ...line(status('OPEN'), 'Item'), aliases: ['Line'] }]);
    const writer = field(line(status('OPEN', 'LOST')));
    const value = { status: 'OPEN' };
    expect(reader.decode(writer.encode({ value }), { writer })).toEqual({ value });
  });
});

it('does not read a record as a namesake from another namespace if the union has its own type', () => {
  const event = (namespace: string, ...fields: object[]): object => ({
    type: 'record',
    name: 'Event',
    namespace,
    fields,
  });
  const status = (...symbols: string[]): object => ({
    name: 'status',
    type: { type: 'enum', name: 'Status', symbols },
  });
  const refund = event('refund', { name: 'cents', type: 'int', default: 0 });
  const reader = field([refund, event('order', status('OPEN'))]);
  const writer = field([refund, event('order', status('OPEN', 'LOST'))]);
  const value = { 'order.Event': { status: 'OPEN' } };
  expect(reader.decode(writer.encode({ value }), { writer })).toEqual({ value });
});

it.each([
  ['its name', { name: 'v1.Event' }],
  ['an alias', { name: 'Renamed', aliases: ['v1.Event'] }],
])('reports a branch that has the type by %s and cannot read it, even if a namesake could', (_, naming) => {
  const namesake = { type: 'record', name: 'v2.Event', fields: [] };
  const writer = field([namesake, { type: 'record', name: 'v1.Event', fields: [] }]);
  const reader = field([namesake, { type: 'record', ...naming, fields: [{ name: 'note', type: 'string' }] }]);
  expect(() => reader.decode(writer.encode({ value: { 'v1.Event': {} } }), { writer })).toThrow(/no default/);
  expect(reader.findReadProblems(writer)).toMatchObject([{ code: 'READER_FIELD_MISSING_DEFAULT_VALUE' }]);
});
