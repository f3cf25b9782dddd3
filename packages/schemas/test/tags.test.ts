import { expect, it } from 'vitest';
import { parseSchema } from '../src/index.ts';

it.each([
  [{ 'confluent:tags': 'PII' }, 'must be an array of strings'],
  [{ 'confluent:tags': [['PII']] }, 'must be an array of strings'],
  [{ 'confluent:tag': ['PII'] }, 'may mean "confluent:tags"'],
  [{ 'confluent.tags': ['PII'] }, 'may mean "confluent:tags"'],
  [{ 'confluent:tags': ['PII'] }, undefined],
])('checks the tags %j', (tags, problem) => {
  const expected = problem === undefined ? [] : [expect.stringMatching(`email: .*${problem}`)];
  const avro = { type: 'record', name: 'R', fields: [{ name: 'email', type: 'string', ...tags }] };
  expect(parseSchema('AVRO', JSON.stringify(avro)).warnings).toEqual(expected);
  expect(parseSchema('JSON', JSON.stringify({ properties: { email: tags } })).warnings).toEqual(expected);
});

const tags = { 'confluent:tags': ['PII'] };
const address = { type: 'record', name: 'Address', fields: [{ name: 'street', type: 'string' }] };

it.each([
  { type: { ...address, ...tags } },
  { type: address, ...tags },
  { type: ['null', { type: 'array', items: { type: 'map', values: address } }], ...tags },
])('warns that the fields of an Avro record do not inherit tags: %j', (field) => {
  const avro = { type: 'record', name: 'R', fields: [{ name: 'home', ...field }] };
  expect(parseSchema('AVRO', JSON.stringify(avro)).warnings).toEqual([
    'R.home: "confluent:tags" on a record instead of its fields is not enforced',
  ]);
});

it('warns that the properties of a JSON object do not inherit tags', () => {
  const home = { type: ['object', 'null'], properties: { street: { type: 'string' } }, ...tags };
  expect(parseSchema('JSON', JSON.stringify({ properties: { home } })).warnings).toEqual([
    'properties.home: "confluent:tags" on an object instead of its properties is not enforced',
  ]);
});

it('lists the fields of nested and referenced messages', () => {
  const text = 'syntax = "proto3"; package a; import "b.proto"; message M { message N { B b = 1; } }';
  const references = [{ name: 'b.proto', text: 'syntax = "proto3"; message B { string e_mail = 1; }' }];
  expect(parseSchema('PROTOBUF', text, references).fieldNames).toEqual(expect.arrayContaining(['a.M.N.b', 'B.e_mail']));
});
