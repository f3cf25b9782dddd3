import type { SchemaType } from '@streambus/schemas';
import { Ajv } from 'ajv';
import avro from 'avsc';
import protobuf from 'protobufjs';

/** One order in one format, with the usual library's way to check it. */
export interface Sample {
  readonly type: SchemaType;
  readonly text: string;
  readonly peer: string;
  /** @returns a function that throws for an invalid record */
  compilePeer(): (record: Buffer) => unknown;
}

export function orderWith(lineCount: number): object {
  const lines = Array.from({ length: lineCount }, (_, at) => ({
    sku: `SKU-${1000 + at}`,
    quantity: 1 + at,
    price: 9.95 + at,
  }));
  return { id: 'f3b1c2d4-5e6f-4a7b-8c9d-0e1f2a3b4c5d', customer: 'ann@example.com', state: 'PAID', gift: false, lines };
}

const states = ['NEW', 'PAID', 'SHIPPED'];
const avroRecord = (name: string, fields: object) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
});
const avroText = JSON.stringify(
  avroRecord('Order', {
    id: 'string',
    customer: 'string',
    state: { type: 'enum', name: 'State', symbols: states },
    gift: 'boolean',
    lines: { type: 'array', items: avroRecord('Line', { sku: 'string', quantity: 'int', price: 'double' }) },
  }),
);

const jsonObject = (properties: object) => ({
  type: 'object',
  properties,
  required: Object.keys(properties),
  additionalProperties: false,
});
const jsonLine = jsonObject({
  sku: { type: 'string', pattern: '^SKU-\\d+$' },
  quantity: { type: 'integer', minimum: 1 },
  price: { type: 'number' },
});
const jsonText = JSON.stringify(
  jsonObject({
    id: { type: 'string', maxLength: 64 },
    customer: { type: 'string' },
    state: { enum: states },
    gift: { type: 'boolean' },
    lines: { type: 'array', items: jsonLine },
  }),
);

const protobufText = `syntax = "proto3";
message Order { string id = 1; string customer = 2; State state = 3; bool gift = 4; repeated Line lines = 5; }
message Line { string sku = 1; int32 quantity = 2; double price = 3; }
enum State { NEW = 0; PAID = 1; SHIPPED = 2; }`;

export const samples: readonly Sample[] = [
  {
    type: 'AVRO',
    text: avroText,
    peer: 'avsc',
    compilePeer() {
      const type = avro.Type.forSchema(JSON.parse(avroText));
      return (record) => type.fromBuffer(record);
    },
  },
  {
    type: 'JSON',
    text: jsonText,
    peer: 'JSON.parse and ajv',
    compilePeer() {
      const isValid = new Ajv().compile(JSON.parse(jsonText));
      return (record) => {
        if (!isValid(JSON.parse(record.toString()))) throw new Error('ajv rejects the record');
      };
    },
  },
  {
    type: 'PROTOBUF',
    text: protobufText,
    peer: 'protobufjs',
    compilePeer() {
      const type = protobuf.parse(protobufText).root.lookupType('Order');
      return (record) => type.decode(record);
    },
  },
];
