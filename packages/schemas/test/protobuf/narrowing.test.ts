import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { ProtobufSchema } from '../../src/index.ts';

const parse = (type: string) => new ProtobufSchema(`syntax = "proto3"; message M { ${type} a = 1; }`);

it('reports exactly the accepted changes of an integer type that alter a value', () => {
  const types = ['int', 'uint', 'sint', 'fixed', 'sfixed'].flatMap((name) =>
    [32n, 64n].map((bits) => ({
      schema: parse(`${name}${bits}`),
      a: /^[uf]/.test(name) ? 2n ** bits - 1n : -(2n ** (bits - 1n)),
    })),
  );
  for (const { schema: writer, a } of types) {
    const bytes = writer.encode({ a });
    for (const { schema: reader } of types.filter(({ schema }) => schema.findReadProblems(writer).length === 0)) {
      const isKept = isDeepStrictEqual(reader.decode(bytes), writer.decode(bytes));
      expect(reader.findMisreads(writer), writer.text + reader.text).toHaveLength(isKept ? 0 : 1);
    }
  }
});

it.each([
  ['int32', 'bool'],
  ['bytes', 'string'],
  ['repeated string', 'string'],
])('reports %s to %s, but not the reverse', (wide, narrow) => {
  expect(parse(narrow).findMisreads(parse(wide))).toMatchObject([{ code: 'FIELD_RANGE_CHANGED' }]);
  expect(parse(wide).findMisreads(parse(narrow))).toEqual([]);
});

it('detects the fields that decoding omits, but not an explicit default', () => {
  expect(parse('M').hasUnknownFields(Uint8Array.of(10, 2, 80, 42))).toBe(true);
  expect(parse('int32').hasUnknownFields(Uint8Array.of(8, 0))).toBe(false);
});
