import { describe, expect, it } from 'vitest';
import { JsonSchema, type SchemaReference } from '../../src/index.ts';
import { problemOf } from '../problem-of.ts';

const parse = (json: unknown, references: readonly SchemaReference[] = []): JsonSchema =>
  new JsonSchema(JSON.stringify(json), references);

const problemWith = (schema: unknown, text: string): string => problemOf(() => parse(schema).decode(Buffer.from(text)));

describe('JSON Schemas', () => {
  it.each([
    [{ type: 'text' }, '"type" is "text"; it must be one of null, boolean'],
    [{ properties: { a: { minimum: 'x' } } }, 'properties.a: "minimum" is "x", not a number'],
    [{ properties: { a: { pattern: '(' } } }, 'properties.a: "(" is not a regular expression'],
    [{ items: 5 }, 'items: 5 is not a schema'],
    [{ $ref: '#/definitions/a' }, 'nothing is at the $ref "#/definitions/a"'],
    [{ $ref: 'place.json' }, 'nothing is at the $ref "place.json"; other schemas need a reference'],
  ])('%j is refused', (schema, problem) => {
    expect(problemOf(() => parse(schema))).toContain(`INVALID_SCHEMA: ${problem}`);
  });

  it.each([
    ['by its name', { $ref: 'place.json' }, { type: 'integer' }],
    [
      'by its $id',
      { $id: 'https://acme.com/order.json', $ref: 'place.json' },
      { $id: 'https://acme.com/place.json', type: 'integer' },
    ],
    ['by a part of it', { $ref: 'place.json#/definitions/a~1b' }, { definitions: { 'a/b': { type: 'integer' } } }],
    ['by an anchor', { $ref: 'place.json#here' }, { definitions: { a: { $anchor: 'here', type: 'integer' } } }],
  ])('find a reference %s', (_, schema, place) => {
    const found = parse(schema, [{ name: 'place.json', text: JSON.stringify(place) }]);
    expect(found.decode(Buffer.from('5'))).toBe(5);
    expect(problemOf(() => found.decode(Buffer.from('"x"')))).toContain('"x" is not of the type integer');
  });

  it('have the rules of their draft', () => {
    const draft4 = { $schema: 'http://json-schema.org/draft-04/schema#', minimum: 5, exclusiveMinimum: true };
    expect(problemWith(draft4, '5')).toContain('5 is not more than 5');
    const besideRef = { definitions: { any: {} }, $ref: '#/definitions/any', type: 'string' };
    expect(problemWith(besideRef, '5')).toBe('none');
    expect(problemWith({ $schema: 'https://json-schema.org/draft/2020-12/schema', ...besideRef }, '5')).toContain(
      'type string',
    );
  });

  it.each([
    [{ type: 'object', required: ['id'] }, '{}', 'the property "id" is missing'],
    [
      { properties: { lines: { items: { properties: { sku: { type: 'string' } } } } } },
      '{"lines": [{}, {"sku": 5}]}',
      'lines[1].sku: 5 is not of the type string',
    ],
    [{ properties: { a: {} }, additionalProperties: false }, '{"b": 1}', 'the property "b" is not allowed'],
    [
      { allOf: [{ properties: { a: {} } }], unevaluatedProperties: false },
      '{"a": 1, "b": 1}',
      'the property "b" is not allowed',
    ],
    [{ prefixItems: [{}], unevaluatedItems: false }, '[1, 2]', '[1]: 2 is not allowed'],
    [{ multipleOf: 0.01 }, '0.075', '0.075 is not a multiple of 0.01'],
    [{ uniqueItems: true }, '[{"a": 1, "b": 2}, {"b": 2, "a": 1}]', 'an item exists twice'],
    [
      { anyOf: [{ type: 'string' }, { properties: { a: { type: 'null' } } }] },
      '{"a": 1}',
      'a: 1 is not of the type null',
    ],
    [
      JSON.parse('{"if": {"properties": {"a": {"const": 1}}}, "then": {"required": ["b"]}}') as object,
      '{"a": 1}',
      'the property "b" is missing',
    ],
    [{}, '{"a": }', 'not JSON'],
  ])('%j refuses %s', (schema, text, problem) => {
    expect(problemWith({ $schema: 'https://json-schema.org/draft/2020-12/schema', ...schema }, text)).toContain(
      `INVALID_DATA: ${problem}`,
    );
  });

  it('accept multiples of fractions, and keep large integers', () => {
    expect(problemWith({ multipleOf: 0.01 }, '0.07')).toBe('none');
    const schema = parse({ properties: { id: { type: 'integer', maximum: 2 ** 53 } } });
    expect(schema.decode(schema.encode({ id: 9007199254740991n }))).toEqual({ id: 9007199254740991 });
    expect(parse({}).decode(Buffer.from('[9007199254740993]'))).toEqual([9007199254740993n]);
    expect(Buffer.from(parse({}).encode([9007199254740993n])).toString()).toBe('[9007199254740993]');
  });
});

describe('changes of JSON Schemas', () => {
  it('are incompatible also for a property that only one option of the writer has', () => {
    const objects = { patternProperties: { '^n_': { type: 'object' } } };
    const closed = { properties: { n_a: { type: 'null' } }, additionalProperties: false };
    const [reader, writer] = [{ anyOf: [objects] }, { anyOf: [objects, closed] }].map((schema) => parse(schema));
    expect(reader?.findReadProblems(writer as JsonSchema)).not.toEqual([]);
    expect(writer?.findReadProblems(reader as JsonSchema)).toEqual([]);
  });
});

describe('hostile JSON Schemas and documents', () => {
  it.each([
    ['a pattern that backtracks', { pattern: '^(a+)+$' }, JSON.stringify(`${'a'.repeat(50_000)}!`), 'does not match'],
    ['a schema that applies itself', { $ref: '#' }, '1', 'none'],
    ['a choice that contains itself', { anyOf: [{ $ref: '#' }, { type: 'null' }] }, '1', 'levels of nested schemas'],
    ['deep nesting', {}, '['.repeat(100_000), 'levels of nested arrays and objects'],
  ])('%s gets a response', (_, schema, text, problem) => {
    const found = problemWith({ $schema: 'https://json-schema.org/draft/2020-12/schema', ...schema }, text);
    if (problem === 'none') expect(found).toMatch(/levels of nested schemas|none/);
    else expect(found).toContain(problem);
  });

  it('are compared in linear time if a list of options gets another one', () => {
    const option = (index: number): object => ({
      type: 'object',
      properties: { kind: { const: `kind_${index}` }, [`field_${index}`]: { type: 'integer' } },
      required: ['kind'],
    });
    const choice = (count: number): JsonSchema =>
      parse({ oneOf: Array.from({ length: count }, (_, index) => option(index)) });
    expect(choice(501).findReadProblems(choice(500))).toEqual([]);
    expect(choice(500).findReadProblems(choice(501))).toHaveLength(1);
  });

  it('have a bounded number of steps', () => {
    const definitions = Object.fromEntries(
      Array.from({ length: 60 }, (_, index) => {
        const next = { $ref: `#/definitions/d${index + 1}` };
        return [`d${index}`, index === 59 ? {} : { allOf: [next, next] }];
      }),
    );
    const schema = parse({ definitions, $ref: '#/definitions/d0' });
    expect(() => schema.decode(Buffer.from('1'))).toThrow(expect.objectContaining({ code: 'SCHEMA_TOO_COMPLEX' }));
    expect(schema.findReadProblems(schema)).toEqual([]);
  });

  it.each([{ not: { enum: [[1]] } }, { not: { oneOf: [{ const: [1] }, { const: [2] }] } }, { uniqueItems: true }])(
    'count the size of a value that %j compares',
    (leaf) => {
      const twice = (index: number) => ({ allOf: Array(2).fill({ $ref: `#/definitions/d${index + 1}` }) });
      const levels = Array.from({ length: 13 }, (_, index) => [`d${index}`, index === 12 ? leaf : twice(index)]);
      const schema = parse({ definitions: Object.fromEntries(levels), $ref: '#/definitions/d0' });
      const record = Buffer.from(JSON.stringify([['a'.repeat(4000)], []]));
      expect(() => schema.decode(record)).toThrow(expect.objectContaining({ code: 'SCHEMA_TOO_COMPLEX' }));
    },
  );
});

describe('a nested id of draft 4', () => {
  const draft4 = { $schema: 'http://json-schema.org/draft-04/schema#', definitions: { d: { type: 'string' } } };
  const items = { $ref: '#/definitions/d' };

  it.each([
    ['hides no definition of the document', { items: { id: 'a', items } }],
    [
      'does not replace the document',
      { id: 'http://a.test/', items: { id: 'a', items }, not: { id: 'b', allOf: [{ id: '/', type: 'null' }] } },
    ],
    ['does not replace a reference', { items: { items: { id: 'text', $ref: 'text' } } }],
    [
      'has its own definitions first',
      { definitions: { d: {} }, items: { id: 'a', definitions: draft4.definitions, items } },
    ],
  ])('%s', (_, keywords) => {
    const schema = parse({ ...draft4, ...keywords }, [{ name: 'text', text: '{"type":"string"}' }]);
    expect(schema.decode(Buffer.from('[["a"]]'))).toEqual([['a']]);
    expect(problemOf(() => schema.decode(Buffer.from('[[1]]')))).toContain('1 is not of the type string');
  });
});

it('opens the stored text of a schema with a limit beyond the range of a double', () => {
  const { text } = new JsonSchema('{"minimum":0,"maximum":1.79769313486232E+308}');
  const stored = new JsonSchema(text, [], { lenient: true });
  expect(stored.decode(Buffer.from('1e300'))).toBe(1e300);
  expect(problemOf(() => stored.decode(Buffer.from('-1')))).toContain('less than 0');
});

it.each(['1e400', '-1e400'])('does not take %s for a multiple', (text) => {
  expect(() => new JsonSchema('{"multipleOf":3}').validate(Buffer.from(text))).toThrow('not a multiple');
});

it('checks a multipleOf beyond the range of a double', () => {
  const schema = new JsonSchema('{"multipleOf":1e400}');
  expect(schema.decode(Buffer.from('0'))).toBe(0);
  expect(() => schema.decode(Buffer.from('1'))).toThrow('not a multiple');
});

it.each([
  [{ requried: ['a'] }, ['"requried", which may mean "required", is not enforced']],
  [{ maxlength: 1 }, ['"maxlength", which may mean "maxLength", is not enforced']],
  [{ additonalProperties: false }, ['"additonalProperties", which may mean "additionalProperties", is not enforced']],
  [{ 'confluent:tag': ['PII'] }, ['"confluent:tag", which may mean "confluent:tags", is not enforced']],
  [{ type: 'integer', min: 1 }, ['the unknown keyword "min" is not enforced']],
  [{ items: { tpye: 'string' } }, ['items: the unknown keyword "tpye" is not enforced']],
  [{ $ref: '#/$defs/a', regex: 'a', $defs: { a: {} } }, ['the unknown keyword "regex" is not enforced']],
  [{ title: 'a', 'x-note': 'b', 'connect.type': 'int8', properties: { requried: {} } }, []],
])('warns of unknown keywords, but not of annotations and extensions: %j', (json, warnings) => {
  expect(new JsonSchema(JSON.stringify(json)).warnings).toEqual(warnings);
});

it("does not enforce Java's intersection of character classes", () => {
  const schema = new JsonSchema('{"pattern":"^[a-z&&[^b]]$"}');
  expect(schema.warnings).toEqual([expect.stringContaining('is not enforced')]);
  expect(schema.decode(Buffer.from('"a"'))).toBe('a');
});

describe('encoding JSON', () => {
  it.each([
    [Promise.resolve({ id: 1 }), 'JSON cannot express a Promise'],
    [{ prices: new Map([['tea', 1]]) }, 'prices: JSON cannot express a Map'],
    [{ lines: [{ tags: new Set([1]) }] }, 'lines[0].tags: JSON cannot express a Set'],
    [{ total: Number.NaN }, 'total: JSON cannot express NaN'],
    [{ at: new Date(Number.NaN) }, 'at: the date is invalid'],
  ])('rejects %o, whose content would be lost', (value, problem) => {
    expect(problemOf(() => parse({}).encode(value))).toBe(`INVALID_DATA: ${problem}`);
  });

  it('uses toJSON', () => {
    const value = { at: new Date(0), tags: Object.assign(new Set([1]), { toJSON: () => [1] }) };
    expect(Buffer.from(parse({}).encode(value)).toString()).toBe('{"at":"1970-01-01T00:00:00.000Z","tags":[1]}');
  });
});
