import { runInNewContext } from 'node:vm';
import protobufjs from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { parseSchema, type Schema } from '../../src/index.ts';

const avro = (type: unknown, fallback: unknown, name = 'total'): Schema =>
  parseSchema('AVRO', JSON.stringify({ type: 'record', name: 'R', fields: [{ name, type, default: fallback }] }));
const protobuf = (body: string): Schema =>
  parseSchema('PROTOBUF', `syntax = "proto3"; import "google/protobuf/struct.proto"; message R { ${body} }`);
const json = parseSchema('JSON', '{}');
const roundTrip = (schema: Schema, value: unknown): unknown => schema.decode(schema.encode(value));

class Order {
  readonly #total = 42;
  get total(): number {
    return this.#total;
  }
  get isLarge(): boolean {
    return this.#total > 100;
  }
}
class CountedOrder extends Order {
  readonly items = 3;
}
class Sealed {
  readonly #total = 42;
  getTotal(): number {
    return this.#total;
  }
}
class Data {
  readonly total = 42;
  double(): number {
    return 2 * this.total;
  }
}

const opaque = Object.entries({
  Headers: new Headers({ a: 'b' }),
  URLSearchParams: new URLSearchParams('a=b'),
  RegExp: /a/,
  ArrayBuffer: new ArrayBuffer(1),
  Float32Array: Float32Array.of(1),
  WeakMap: new WeakMap(),
  Blob: new Blob(['a']),
  'a Map of another realm': runInNewContext('new Map([["a", 1]])') as unknown,
  'an iterator': [1].values(),
  'an instance with only private fields': new Sealed(),
});

describe.each([
  ['Avro', avro('int', 0)],
  ['Protobuf', protobuf('int32 total = 1;')],
])('a record of %s', (_, schema) => {
  it.each([
    ['a getter', new Order()],
    ['a getter of a base class', new (class extends Order {})()],
    ['an inherited property', Object.create({ total: 42 })],
    ['a proxy', new Proxy({}, { get: (_target, name) => (name === 'total' ? 42 : undefined) })],
    ['a property of an instance', new Data()],
  ])('is read from %s', (_name, value) => expect(roundTrip(schema, value)).toEqual({ total: 42 }));

  it.each(opaque)('is not read from %s', (_name, value) => expect(() => schema.encode(value)).toThrow('not a valid R'));

  it('may be an empty instance', () => expect(roundTrip(schema, new (class {})())).toEqual({ total: 0 }));
});

describe.each([
  ['an Avro map', avro({ type: 'map', values: 'int' }, {})],
  ['a Protobuf map', protobuf('map<string, int32> total = 1;')],
  ['a Struct', protobuf('google.protobuf.Struct total = 1;')],
  ['a Value', protobuf('google.protobuf.Value total = 1;')],
  ['a JSON object', json],
])('%s', (_, schema) => {
  it.each([...opaque, ['an Error', new Error('a')], ['an inherited property', Object.create({ a: 1 })]])(
    'is not read from %s',
    (_name, total) => expect(() => schema.encode({ total })).toThrow(/^total[.:]/),
  );

  it('names the getter that it would lose', () => {
    expect(() => schema.encode({ total: new Order() })).toThrow('"total" of an instance of Order');
  });

  it('omits the getters of an instance that has properties, as JSON.stringify does', () => {
    expect(roundTrip(schema, { total: new CountedOrder() })).toEqual({ total: { items: 3 } });
  });

  it('is read from the properties of any other object', () => {
    for (const total of [new Data(), runInNewContext('({ total: 42 })'), { __proto__: null, total: 42 }])
      expect(roundTrip(schema, { total })).toEqual({ total: { total: 42 } });
  });
});

it('does not take the members of Object for fields', () => {
  for (const name of ['constructor', 'toString', '__proto__'])
    expect(avro('int', 1, name).encode(new (class {})())).toEqual(Uint8Array.of(2));
});

it('leaves the unset fields of a protobufjs message absent', () => {
  const text = 'syntax = "proto2"; message R { optional int32 a = 1 [default = 5]; optional int64 b = 2; }';
  const type = protobufjs.parse(text).root.lookupType('R');
  expect(parseSchema('PROTOBUF', text).encode(type.create({}))).toHaveLength(0);
});

it('reads a Value in a oneof from a getter', () => {
  const value = Object.create({ any: null });
  expect(roundTrip(protobuf('oneof o { google.protobuf.Value any = 1; int32 n = 2; }'), value)).toEqual({ any: null });
});

it('rejects a duration whose parts cannot be read', () => {
  const duration = avro({ type: 'fixed', name: 'D', size: 12, logicalType: 'duration' }, undefined);
  expect(() => duration.encode({ total: new Sealed() })).toThrow('an instance of Sealed');
});

it('writes the result of toJSON(), and checks it', () => {
  const order = Object.assign(new Order(), { toJSON: () => ({ total: 42 }) });
  expect(roundTrip(json, [order, new URL('http://localhost/'), Object('a')])).toEqual([
    { total: 42 },
    'http://localhost/',
    'a',
  ]);
  expect(() => json.encode({ toJSON: () => ({ a: new Map() }) })).toThrow('a: JSON cannot express a Map');
});

it.each([Buffer.from('a'), Symbol('a'), Object(Number.NaN)])('rejects %o in JSON', (a) => {
  expect(() => json.encode({ a })).toThrow('a: JSON cannot express');
});
