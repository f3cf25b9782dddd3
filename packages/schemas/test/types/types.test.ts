import { parseSchema, type SchemaType } from '@streambus/schemas';
import { expect, it, onTestFinished, vi } from 'vitest';

const avro = {
  type: 'record',
  name: 'Order',
  namespace: 'acme',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'size', type: { type: 'enum', name: 'Size', symbols: ['S', 'M'] } },
    { name: 'parent', type: ['null', 'Order'], default: null },
    {
      name: 'pay',
      type: {
        type: 'array',
        items: [
          { type: 'record', name: 'Card', fields: [] },
          { type: 'record', name: 'string', fields: [] },
        ],
      },
    },
  ],
};
const proto = `syntax = "proto3"; package acme; import "google/protobuf/timestamp.proto";
  message Order { string id = 1; repeated Line lines = 2; Order parent = 3; google.protobuf.Timestamp at = 4; map<string, Kind> kinds = 5; }
  message Line { bytes hash = 1; optional int64 count = 2; } enum Kind { NONE = 0; }`;
const json = {
  title: 'Order',
  type: 'object',
  required: ['id'],
  properties: {
    id: { type: ['string', 'integer'] },
    'size "x"': { enum: ['S', 1, null, '*/ }'] },
    lines: { type: 'array', items: { type: 'object', properties: { count: { type: 'number' } } } },
    parent: { $ref: '#' },
  },
};

it.each<[SchemaType, string, string]>([
  [
    ...(['AVRO', JSON.stringify(avro)] as const),
    `export interface Order {
  readonly id: number | bigint;
  readonly at: string;
  readonly size: Size;
  readonly parent: null | Order;
  readonly pay: readonly ({ readonly "acme.Card": Card } | { readonly "acme.string": string2 })[];
}

export type Size = "S" | "M";

export interface Card {
}

export interface string2 {
}
`,
  ],
  [
    ...(['PROTOBUF', proto] as const),
    `export interface Order {
  readonly id: string;
  readonly lines: readonly Line[];
  readonly parent?: Order;
  readonly at?: string;
  readonly kinds: { readonly [key: string]: Kind };
}

export interface Line {
  readonly hash: Uint8Array;
  readonly count?: number | bigint;
}

export type Kind = "NONE" | number;
`,
  ],
  [
    ...(['JSON', JSON.stringify(json)] as const),
    `export type Order = OrderRecord;

export interface OrderRecord {
  readonly id: string | number | bigint;
  readonly "size \\"x\\""?: "S" | 1 | null | "*/ }";
  readonly lines?: readonly OrderRecordLinesItem[];
  readonly parent?: OrderRecord;
}

export interface OrderRecordLinesItem {
  readonly count?: number | bigint;
}
`,
  ],
])('the types of a schema in %s', (type, text, expected) => {
  expect(parseSchema(type, text).formatTypes()).toBe(expected);
});

it('a schema without a name gets one', () => {
  expect(parseSchema('AVRO', '"string"').formatTypes('Key')).toBe('export type Key = string;\n');
  expect(parseSchema('JSON', '{}').formatTypes('my key')).toBe('export type my_key = unknown;\n');
});

it.each([
  [true, 'b: string', 0],
  [false, 'b?: string', 0],
  [undefined, 'b?: string', 1],
])('with requireDefaults %s, a required JSON property with a default is %s', (requireDefaults, expected, warnings) => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const schema = parseSchema('JSON', '{"required":["b"],"properties":{"b":{"type":"string","default":""}}}');
  schema.formatTypes('Value');
  expect(warn).not.toHaveBeenCalled();
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(schema.formatTypes('Value', requireDefaults === undefined ? {} : { requireDefaults })).toContain(expected);
  expect(warn.mock.calls.filter(([message]) => String(message).includes('requireDefaults'))).toHaveLength(warnings);
});

it('a required JSON property with a default is optional, because older records may lack it', () => {
  const schema = { required: ['a', 'b'], properties: { a: { type: 'string' }, b: { type: 'string', default: '' } } };
  expect(parseSchema('JSON', JSON.stringify(schema)).formatTypes()).toContain('a: string;\n  readonly b?: string;');
});

it('plainNumbers leaves out bigint, except for integers that may be large', () => {
  const properties = {
    price: { type: 'number' },
    count: { type: 'integer', minimum: 0, maximum: 1000 },
    id: { type: 'integer', minimum: 0 },
  };
  const schema = parseSchema('JSON', JSON.stringify({ properties }));
  expect(schema.formatTypes('Order', { plainNumbers: true })).toContain(
    'price?: number;\n  readonly count?: number;\n  readonly id?: number | bigint;',
  );
  expect(schema.formatTypes('Order')).toContain('price?: number | bigint;');
});

it('formatTypes can be a callback of map', () => {
  const schema = parseSchema('JSON', '{"type":"string"}');
  expect(['Name'].map(schema.formatTypes.bind(schema))).toEqual([schema.formatTypes('Name')]);
});
