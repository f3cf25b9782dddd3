import { describe, expect, it } from 'vitest';
import { AvroSchema } from '../../src/index.ts';
import { problemOf } from '../problem-of.ts';

const problemIn = (text: string): string => problemOf(() => new AvroSchema(text));

/** Records in a union, each with a field of the one before. */
const chain = (length: number, first: string): string =>
  JSON.stringify(
    Array.from({ length }, (_, index) => ({
      type: 'record',
      name: `R${index}`,
      fields: [{ name: 'next', type: index === 0 ? first : `R${index - 1}` }],
    })),
  );

describe('Avro schemas', () => {
  it.each([
    ['', 'not JSON'],
    ['{"type": "record",}', 'line 1 column 19'],
    ['null', 'null is not a type'],
    ['{"type": "record"}', 'the record needs a name'],
    ['{"type": "array"}', '"array" needs the attribute "items"'],
    ['{"type": "record", "name": "A", "fields": [{"name": "b", "type": "strin"}]}', 'A.b: unknown type "strin"'],
    [
      '{"type": "record", "name": "A", "fields": [{"name": "b", "type": "int", "default": "x"}]}',
      'A.b: the default "x" does not fit',
    ],
    [
      '{"type": "record", "name": "A", "fields": [{"name": "b", "type": "int"}, {"name": "b", "type": "int"}]}',
      'b exists twice',
    ],
    ['{"type": "enum", "name": "E", "symbols": ["A"], "default": "B"}', 'E: the default "B" is not one of its symbols'],
    ['{"type": "enum", "name": "E", "symbols": ["A"], "default": {"toString": 1}}', 'is not one of its symbols'],
    [
      '{"type": "record", "name": "A", "fields": [{"name": "b", "type": "int", "order": {"toString": 1}}]}',
      '"order" is',
    ],
    ['["int", "int"]', 'the union has int twice'],
  ])('%s is refused', (text, problem) => {
    expect(problemIn(text)).toMatch(/^INVALID_SCHEMA: /);
    expect(problemIn(text)).toContain(problem);
  });

  const shoe = (field: object) => JSON.stringify({ type: 'record', name: 'Shoe', fields: [{ ...field, type: 'int' }] });

  it('may have names in any script if lenient', () => {
    const text = shoe({ name: 'größe' });
    expect(problemIn(text)).toContain('is not allowed');
    expect(new AvroSchema(text, [], { lenient: true }).decode(Uint8Array.of(84))).toEqual({ größe: 42 });
  });

  it.each([[['null', 'string']], [{ type: 'string' }], ['string']])('warn of tags on the type %j', (type) => {
    const tags = { 'confluent:tags': ['PII'] };
    const warningsOf = (field: object) =>
      new AvroSchema(JSON.stringify({ type: 'record', name: 'Shoe', fields: [{ name: 'owner', ...field }] })).warnings;
    expect(warningsOf({ type: { type, ...tags } })).toEqual([
      'Shoe.owner: "confluent:tags" on a type instead of its field is not enforced',
    ]);
    expect(warningsOf({ type, ...tags })).toEqual([]);
  });

  it('may refer to one schema under several names, but not to two definitions of a type', () => {
    const text = chain(2, 'int');
    const parse = (other: string) =>
      new AvroSchema('["R0", "R1"]', [
        { name: 'R0', text },
        { name: 'R1', text: other },
      ]);
    expect(parse(text).decode(Uint8Array.of(2, 10))).toEqual({ R1: { next: { next: 5 } } });
    expect(() => parse(chain(2, 'long'))).toThrow('R0 is defined twice');
  });

  it.each([
    [{ type: 'enum', symbols: ['EUR'] }, { symbols: ['USD'] }],
    [
      { type: 'fixed', size: 1 },
      { logicalType: 'decimal', precision: 2 },
    ],
  ])('may repeat an equal definition of %j if it is stored', (definition, change) => {
    const parse = (difference: object, lenient: boolean) => {
      const references = Object.entries({ A: {}, B: difference }).map(([name, own]) => {
        const fields = [{ name: 'unit', type: { name: 'Unit', ...definition, ...own } }];
        return { name, text: JSON.stringify({ type: 'record', name, fields }) };
      });
      return new AvroSchema('["A", "B"]', references, { lenient });
    };
    const schema = parse({ doc: 'A copy' }, true);
    expect(new AvroSchema(schema.resolved).decode(Uint8Array.of(2, 0))).toHaveProperty('B.unit');
    expect(() => parse(change, true)).toThrow('Unit is defined twice');
    expect(() => parse({}, false)).toThrow('Unit is defined twice');
  });

  it('may have any string as an alias', () => {
    const writer = new AvroSchema(shoe({ name: 'größe' }), [], { lenient: true });
    const reader = new AvroSchema(shoe({ name: 'size', aliases: ['shoe-size', 'größe'] }));
    expect(reader.decode(Uint8Array.of(84), { writer })).toEqual({ size: 42 });
    expect(problemIn(shoe({ name: 'size', aliases: [1] }))).toContain('1 is not a name');
  });

  it('keep an alias without a namespace in their text', () => {
    const old = new AvroSchema('{"type":"record","name":"Old","fields":[]}');
    const { text } = new AvroSchema('{"type":"record","name":"acme.New","aliases":[".Old"],"fields":[]}');
    expect(new AvroSchema(text).findReadProblems(old)).toEqual([]);
  });

  it('keep large numbers', () => {
    const text = '{"type":"record","name":"A","fields":[{"name":"b","type":"long","default":9223372036854775807}]}';
    expect(new AvroSchema(text).text).toBe(text);
    expect(
      new AvroSchema(text).decode(new Uint8Array(), {
        writer: new AvroSchema('{"type":"record","name":"A","fields":[]}'),
      }),
    ).toEqual({
      b: 2n ** 63n - 1n,
    });
  });

  it('use the types of references, and can contain them', () => {
    const place = '{"type":"record","name":"com.acme.Place","fields":[{"name":"city","type":"string"}]}';
    const order = '{"type":"record","name":"com.acme.Order","fields":[{"name":"to","type":"com.acme.Place"}]}';
    const schema = new AvroSchema(order, [{ name: 'com.acme.Place', text: place }]);
    expect(schema.text).toContain('"type":"Place"');
    expect(new AvroSchema(schema.resolved).decode(schema.encode({ to: { city: 'Basel' } }))).toEqual({
      to: { city: 'Basel' },
    });
    expect(problemIn(order)).toContain('com.acme.Order.to: unknown type "com.acme.Place"');
  });

  // The numbers are those of Avro's share/test/data/schema-tests.txt.
  it.each([
    ['"null"', 7195948357588979594n],
    ['{"type": "boolean"}', -6970731678124411036n],
    ['{"type": "fixed", "name": "foo", "size": 15}', 1756455273707447556n],
  ])('%s has the fingerprint of the specification', (text, fingerprint) => {
    expect(BigInt.asIntN(64, new AvroSchema(text).fingerprint)).toBe(fingerprint);
  });

  it('report an unreadable record that was first tried as a branch of a union', () => {
    const record = (name: string, types: object) => ({
      type: 'record',
      name,
      fields: Object.entries(types).map(([field, type]) => ({ name: field, type })),
    });
    const order = (types: object) => new AvroSchema(JSON.stringify(record('Order', types)));
    const [v1, v2] = [record('v1.Address', { zip: 'int' }), record('v2.Address', { zip: 'string' })];
    const writer = order({ shipping: record('v0.Address', { zip: 'int' }), billing: 'v0.Address' });
    const reader = order({ shipping: [v2, v1], billing: 'v2.Address' });
    expect(reader.findReadProblems(writer)).toMatchObject([{ code: 'TYPE_MISMATCH', path: 'billing' }]);
  });
});

describe('hostile Avro schemas and records', () => {
  it.each([
    ['deep nesting', `${'{"type":"array","items":'.repeat(100_000)}"int"${'}'.repeat(100_000)}`],
    ['a default that contains itself', '{"type":"record","name":"A","fields":[{"name":"a","type":"A","default":{}}]}'],
    [
      'defaults that double',
      JSON.stringify(
        Array.from({ length: 60 }, (_, index) => ({
          type: 'record',
          name: `R${index}`,
          fields: index === 0 ? [] : ['a', 'b'].map((name) => ({ name, type: `R${index - 1}`, default: {} })),
        })),
      ),
    ],
  ])('%s is refused', (_, text) => {
    expect(problemIn(text)).toMatch(/^SCHEMA_TOO_COMPLEX: /);
  });

  it('are compared in bounded depth, also where they are wide', () => {
    const [one, other] = [chain(5000, 'int'), chain(5000, 'string')].map((text) => new AvroSchema(text));
    expect(() => one?.findReadProblems(other as AvroSchema)).not.toThrow();
    const last = (text: string): AvroSchema => new AvroSchema('"R4999"', [{ name: 'chain', text }]);
    const compare = (): unknown => last(chain(5000, 'int')).findReadProblems(last(chain(5000, 'string')));
    expect(compare).toThrow(expect.objectContaining({ code: 'SCHEMA_TOO_COMPLEX' }));
  });

  it('cannot fill the memory with a few bytes', () => {
    const schema = new AvroSchema('{"type": "array", "items": "null"}');
    const trillionNulls = Uint8Array.of(0xfe, 0xff, 0xff, 0xff, 0xff, 0x7f, 0);
    expect(() => schema.decode(trillionNulls)).toThrow('more elements than bytes');
  });

  it('may contain themselves, but not too often', () => {
    const schema = new AvroSchema('{"type":"record","name":"N","fields":[{"name":"next","type":["null","N"]}]}');
    expect(schema.decode(Uint8Array.of(2, 2, 0))).toEqual({ next: { next: { next: null } } });
    expect(() => schema.decode(new Uint8Array(100_000).fill(2))).toThrow('more than 250 levels of nested records');
  });
});
