import type { SchemaType } from '@streambus/schemas';
import { expect, it } from 'vitest';
import { digestSchema } from './schema-digests.ts';

const digest = (type: SchemaType, text: string, reference?: string): string =>
  digestSchema({ type, text, references: reference === undefined ? [] : [{ name: 'R', text: reference }] }).digest;
const proto = (text: string): string => `syntax = "proto3"; ${text}`;
const withReferences = (name: string): readonly string[] => [
  digest('AVRO', '["null","R"]', `{"type":"enum","name":"R","symbols":["${name}"]}`),
  digest('JSON', '{"$ref":"R"}', `{"required":["${name}"]}`),
  digest('PROTOBUF', proto('import "R"; message M { R r = 1; }'), proto(`message R { int32 ${name} = 1; }`)),
];

it('keeps the digests that exports have stored', () => {
  expect(withReferences('a')).toMatchInlineSnapshot(`
    [
      "64ed7c62698e22bd7fc7de9b35663e92",
      "7bed4fad9a9b5f12326a1bf8a3a162c2",
      "11ffdc2c39bf9572186f73e9e92c326f",
    ]
  `);
});

it('covers the content of references', () => {
  expect(new Set([...withReferences('a'), ...withReferences('b')]).size).toBe(6);
});

it('covers logical types, and the order of Protobuf messages, but not the notation', () => {
  const time = (unit: string) => digest('AVRO', `{"type":"long","logicalType":"timestamp-${unit}"}`);
  expect(time('millis')).not.toBe(time('micros'));
  const file = (text: string) => digest('PROTOBUF', proto(text));
  expect(file('message A {} message B {}')).not.toBe(file('message B {} message A {}'));
  expect(file('message M { message A {} message B {} }')).not.toBe(file('message M { message B {} message A {} }'));
  expect(file('message A { bool a = 1; bool b = 2; }')).toBe(file('/* c */ message A{bool b=2;bool a=1;}'));
});
