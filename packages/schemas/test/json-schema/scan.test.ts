import { isFull } from '@streambus/runtime/seeds';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { JsonSchema } from '../../src/index.ts';
import { parseJsonSchema } from '../../src/json-schema/parse.ts';
import { passesScan } from '../../src/json-schema/scan.ts';
import { planOf } from '../../src/json-schema/scan-plan.ts';
import { problemOf } from '../problem-of.ts';
import { schemaPairs, values } from './random-schemas.ts';

function expectAgreement(schema: JsonSchema, bytes: Buffer): void {
  expect(
    problemOf(() => schema.validate(bytes)),
    bytes.toString(),
  ).toBe(problemOf(() => schema.decode(bytes)));
}

const order = {
  type: 'object',
  properties: {
    id: { type: 'integer', maximum: 100 },
    größe: { type: 'string', maxLength: 3 },
    lines: { type: 'array', minItems: 1, maxItems: 2, items: { $ref: '#/definitions/line' } },
    tags: { uniqueItems: true },
  },
  required: ['id', 'lines'],
  definitions: {
    line: {
      properties: { sku: { pattern: '^S\\d$' }, price: { type: 'number', minimum: -2000 }, n: { type: 'integer' } },
      required: ['sku'],
      additionalProperties: { type: ['null', 'boolean'] },
    },
  },
};
const records = [
  '{"id":7,"lines":[{"sku":"S1","price":-1.5e+3,"n":2.0,"x":null},{"n":0,"sku":"S\\u0032","y":true}]}',
  ' {\n"größe" : "ä\\n🚚",\t"lines":[ {"sku":"S1"} ], "tags":[1,{"a":[false]}], "\\u0069d":-12345678901234567890, "z":{}, "y":"a long text"}\r',
];

it('accepts valid records without the parser', () => {
  const plan = planOf(parseJsonSchema(order, [], false).root);
  expect(records.map((record) => passesScan(plan, Buffer.from(record)))).toEqual([true, true]);
});

it('agrees with decoding when one byte is changed, added or removed', () => {
  const schema = new JsonSchema(JSON.stringify(order));
  const bytes = [...Buffer.from('"\\,:[]{}019-+.eEu t\n\0'), 0x80, 0xc3];
  for (const record of records.map((text) => Buffer.from(text)))
    for (let at = 0; at <= record.length; at += isFull() ? 1 : 5)
      for (const added of [[], ...bytes.map((byte) => [byte])])
        for (const removed of [0, 1])
          expectAgreement(schema, Buffer.from([...record].toSpliced(at, removed, ...added)));
});

it.each([
  '{"id":1,"id":1}',
  '{"id":"a","id":1,"lines":[{"sku":"S1"}]}',
  '{"id":1,"id":"a","lines":[{"sku":"S1"}]}',
  '{"id":1,"lines":[]}',
  '{"id":1,"lines":[1,2,3]}',
  '{"id":1,"lines":[1],"tags":[1,1.0]}',
  `{"id":1,"lines":[1],"z":${'['.repeat(2000)}${']'.repeat(2000)}}`,
  `{"id":1,"lines":[1],"z":${'7'.repeat(2000)}}`,
])('agrees with decoding on repeated names and at limits: %#', (record) => {
  expectAgreement(new JsonSchema(JSON.stringify(order)), Buffer.from(record));
});

it('agrees with decoding for random schemas', async () => {
  const documents = fc.array(values, { minLength: 40, maxLength: 40 });
  await fc.assert(
    fc.property(schemaPairs, documents, ([written], list) => {
      const [plain, nested] = [written, { items: written }].map((json) => new JsonSchema(JSON.stringify(json)));
      for (const value of list) {
        expectAgreement(plain as JsonSchema, Buffer.from(JSON.stringify(value)));
        expectAgreement(nested as JsonSchema, Buffer.from(JSON.stringify([value])));
      }
    }),
    { numRuns: isFull() ? 100 : 30 },
  );
});

it('checks a long array against a choice of many constants', () => {
  const oneOf = Array.from({ length: 250 }, (_, number) => ({ const: number, title: `n${number}` }));
  const schemaOf = (options: object[]) => new JsonSchema(JSON.stringify({ items: { oneOf: options } }));
  const record = Buffer.from(JSON.stringify(Array.from({ length: 5000 }, () => 7)));
  expect(problemOf(() => schemaOf(oneOf).validate(record))).toBe('none');
  expect(problemOf(() => schemaOf(oneOf).validate(Buffer.from('[1,250]')))).toContain('[1]: 250 is not one of');
  expect(problemOf(() => schemaOf([...oneOf, { const: 7 }]).validate(record))).toContain('fits 2 schemas');
});
