import { formatRecord, parseRecord, parseSchema, type SchemaType } from '@streambus/schemas';
import { expect, it } from 'vitest';

const node = {
  type: 'record',
  name: 'Node',
  fields: [
    { name: 'next', type: ['Node', 'null'] },
    { name: 'price', type: { type: 'bytes', logicalType: 'decimal', precision: 8, scale: 2 } },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'note', type: ['null', 'string'], default: null },
    {
      name: 'pay',
      type: [
        { type: 'record', name: 'Card', fields: [] },
        { type: 'record', name: 'Cash', fields: [] },
      ],
    },
  ],
};
const proto = `syntax = "proto3"; package acme; import "google/protobuf/timestamp.proto";
  message Order {
    string id = 1; repeated Line lines = 2; Order parent = 3; google.protobuf.Timestamp at = 4; map<int32, Kind> kinds = 5;
    oneof pay { string card = 6; int64 cash = 7; }
  }
  message Line { bytes hash = 1; } enum Kind { NONE = 0; }`;
const json = {
  type: 'object',
  required: ['id', 'size'],
  additionalProperties: false,
  properties: {
    id: { type: 'string', minLength: 2 },
    size: { enum: ['S', 'M'] },
    lines: { type: 'array', minItems: 1, items: { $ref: '#/definitions/line' } },
    parent: { $ref: '#' },
    pay: { oneOf: [{ type: 'integer', minimum: 3, multipleOf: 5 }, { type: 'string' }] },
  },
  definitions: { line: { type: ['null', 'object'], properties: { count: { type: 'number', exclusiveMinimum: 0 } } } },
};

it.each<[SchemaType, string, unknown]>([
  [
    ...(['AVRO', JSON.stringify(node)] as const),
    { next: null, price: '0.00', at: '1970-01-01T00:00:00.000Z', note: null, pay: { Card: {} } },
  ],
  [
    ...(['PROTOBUF', proto] as const),
    { id: '', lines: [{ hash: { base64: '' } }], at: expect.stringMatching(/^1970/), kinds: { 1: 'NONE' }, card: '' },
  ],
  ['JSON', JSON.stringify(json), { id: '  ', size: 'S', lines: [{ count: 1 }], pay: 5 }],
])('an example of a schema in %s fits it, and has all fields', (type, text, expected) => {
  const schema = parseSchema(type, text);
  const example = formatRecord(schema.createExample());
  expect(JSON.parse(example)).toEqual(expected);
  expect(schema.encode(parseRecord(example)).length).toBeGreaterThan(0);
});

it('an example does not grow beyond all bounds', () => {
  const fields = (inner: object | string) => ['a', 'b'].map((name) => ({ name, type: name === 'a' ? inner : 'T0' }));
  let type: object | string = { type: 'record', name: 'T0', fields: [{ name: 'a', type: 'int' }] };
  for (let level = 1; level < 40; level++) {
    const name = `T${level}`;
    const twice: readonly object[] = fields(type).map((field) =>
      field.name === 'b' ? { ...field, type: `T${level - 1}` } : field,
    );
    type = { type: 'record', name, fields: twice };
  }
  expect(() => parseSchema('AVRO', JSON.stringify(type)).createExample()).toThrow('more than 10000 parts');
});
