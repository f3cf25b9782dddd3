import type { SchemaType } from '@streambus/schemas';
import type { Dice } from '../dice.ts';

/** How named types refer to each other. Each shape has made some algorithm exponential, or its stack overflow. */
interface Shape {
  readonly types: number;
  readonly fields: number;
  /** The type that a part of the type `from` refers to. */
  target(from: number): number;
}

function drawShape(dice: Dice): Shape {
  const [types, fields] = dice.pick([
    [dice.between(1, 5), dice.between(1, 5)],
    [dice.between(1, 5), dice.between(1, 5)],
    [dice.between(20, 60), 2],
    [dice.between(200, 3000), 1],
    [2, dice.between(100, 2000)],
  ] as const);
  const isChain = dice.chance(60);
  return { types, fields, target: (from) => (isChain ? Math.max(0, from - 1) : dice.below(from + 1)) };
}

const times = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));

const schemaGenerators: Readonly<Record<SchemaType, (dice: Dice) => string>> = {
  AVRO: avroSchema,
  JSON: jsonSchema,
  PROTOBUF: protobufSchema,
};

/** A schema, a slightly changed one, and an unrelated one of the same format. */
export function randomVersions(dice: Dice): { readonly type: SchemaType; readonly texts: readonly string[] } {
  const type = dice.pick<SchemaType>(['AVRO', 'JSON', 'PROTOBUF']);
  const text = schemaGenerators[type](dice);
  return { type, texts: [text, mutateText(dice, text), schemaGenerators[type](dice)] };
}

/** A schema near the registry's limit of 1 MiB, with many names or with one long string. */
export function largeSchema(dice: Dice, type: SchemaType): string {
  const isWide = dice.chance(60);
  const names = times(isWide ? dice.between(15_000, 22_000) : 1, (at) => `f${at}`);
  const doc = isWide ? '' : dice.pick(['a ', '"', 'ä', '語']).repeat(dice.between(300_000, 500_000));
  if (type === 'AVRO')
    return JSON.stringify({
      type: 'record',
      name: 'R',
      doc,
      fields: names.map((name) => ({ name, type: ['null', 'string'] })),
    });
  if (type === 'JSON')
    return JSON.stringify({
      description: doc,
      properties: Object.fromEntries(names.map((name) => [name, { type: ['null', 'string'] }])),
    });
  const fields = names.map((name, at) => `repeated string ${name} = ${20_000 + at};`);
  return `syntax = "proto3"; option java_package = ${JSON.stringify(doc)}; message M { ${fields.join(' ')} }`;
}

function avroSchema(dice: Dice): string {
  const shape = drawShape(dice);
  const leaf = (): unknown =>
    dice.pick<unknown>([
      ...['null', 'null', 'boolean', 'int', 'long', 'double', 'string', 'bytes'],
      { type: 'bytes', logicalType: 'decimal', precision: 2 ** dice.below(31), scale: 2 ** dice.below(31) },
      { type: 'fixed', name: `F${dice.below(2 ** 30)}`, size: 2 ** dice.below(31) - 1 },
      { type: 'long', logicalType: dice.pick(['timestamp-nanos', 'time-micros']) },
    ]);
  const wrappers = [
    (type: unknown) => type,
    (type: unknown) => (type === 'null' ? type : ['null', type]),
    (type: unknown) => ({ type: 'array', items: type }),
    (type: unknown) => ({ type: 'map', values: { type: 'array', items: type } }),
  ].slice(0, dice.between(1, 4));
  const hasDefaults = dice.chance(30);
  const records = times(shape.types, (index) => ({
    type: 'record',
    name: `R${index}`,
    fields: times(shape.fields, (field) => {
      const isLeaf = index === 0 || (shape.fields > 2 && dice.chance(40));
      const type = dice.pick(wrappers)(isLeaf ? leaf() : `R${shape.target(index)}`);
      const fitting = type === 'null' || Array.isArray(type) ? null : {};
      const isRecord = typeof type === 'string' && !isLeaf;
      return { name: `f${field}`, type, ...(hasDefaults && (isRecord || fitting === null) && { default: fitting }) };
    }),
  }));
  // The union defines the types, and the second field uses the last of them.
  const fields = [
    { name: 'all', type: ['null', ...records] },
    { name: 'last', type: `R${shape.types - 1}` },
  ];
  return JSON.stringify({ type: 'record', name: 'Root', fields });
}

function jsonSchema(dice: Dice): string {
  const shape = drawShape(dice);
  const pieces = ['a', '.', '\\s', '[\\w-.]', '(a|b)', '(?=a)', '\\p{L}', '*', '+', '?', '{1,40}', '^', '$', '(a+)'];
  const leaf = (): object =>
    dice.pick<object>([
      { type: dice.pick(['string', 'integer', 'number', 'null', 'object', 'array']) },
      { pattern: `a${dice.list(6, () => dice.pick(pieces)).join('')}` },
      { enum: dice.list(20, () => dice.pick<unknown>([dice.below(9), [dice.below(9)], { f0: dice.below(9) }, 'a'])) },
      { multipleOf: dice.pick([0.01, 7, 5e-324, 1e308]), minimum: dice.int32() },
      { uniqueItems: true, minItems: dice.below(3) },
      { format: 'email', minLength: dice.below(2 ** dice.below(31)) },
    ]);
  const byName = (parts: readonly object[]) => Object.fromEntries(parts.map((part, at) => [`f${at}`, part]));
  const all: readonly ((parts: readonly object[]) => object)[] = [
    ...['anyOf', 'oneOf', 'allOf', 'prefixItems'].map((keyword) => (parts: readonly object[]) => ({
      [keyword]: parts,
    })),
    ...['properties', 'patternProperties', 'dependentSchemas'].map((keyword) => (parts: readonly object[]) => ({
      [keyword]: byName(parts),
    })),
    (parts) => ({ properties: byName(parts), required: Object.keys(byName(parts)), type: 'object' }),
    ...['not if then', 'items contains', 'unevaluatedItems unevaluatedProperties additionalProperties'].map(
      (keywords) => (parts: readonly object[]) =>
        Object.fromEntries(keywords.split(' ').map((keyword) => [keyword, dice.pick(parts)])),
    ),
  ];
  const combiners = times(dice.between(1, 4), () => dice.pick(all));
  const definitions = times(shape.types, (index) => {
    const part = (): object =>
      (index === 0 && dice.chance(80)) || (shape.fields > 2 && dice.chance(40))
        ? leaf()
        : { $ref: `#/$defs/d${shape.target(index)}` };
    return [`d${index}`, dice.pick(combiners)(times(shape.fields, part))];
  });
  const $schema = 'https://json-schema.org/draft/2020-12/schema';
  return JSON.stringify({ $schema, $ref: `#/$defs/d${shape.types - 1}`, $defs: Object.fromEntries(definitions) });
}

function protobufSchema(dice: Dice): string {
  const shape = drawShape(dice);
  const [start, label] = dice.pick([
    ['syntax = "proto3";', ''],
    ['syntax = "proto2";', dice.pick(['optional', 'required'])],
    ['edition = "2023";', ''],
    ['edition = "2024"; option features.message_encoding = DELIMITED;', ''],
  ] as const);
  const scalars = ['int32', 'sint64', 'fixed64', 'double', 'bool', 'string', 'bytes', 'google.protobuf.Value'];
  const messages = times(shape.types, (index) => {
    const fields = times(shape.fields, (at) => {
      const type = dice.chance(index === 0 ? 80 : 20) ? dice.pick(scalars) : `M${shape.target(index)}`;
      const field = `f${at} = ${at + 1};`;
      const plain = `${label} ${type} ${field}`;
      return dice.pick([
        plain,
        plain,
        `repeated ${type} ${field}`,
        `map<string, ${type}> ${field}`,
        `oneof o${at} { ${type} ${field} }`,
      ]);
    });
    return `message M${index} { ${fields.join(' ')} }`;
  });
  return [start, 'import "google/protobuf/struct.proto";', ...messages.reverse()].join('\n');
}

/** Replaces, removes or repeats a few tokens. */
function mutateText(dice: Dice, text: string): string {
  const tokens = text.match(/"[^"]*"|\w+|\s+|./gs) ?? [];
  for (let changes = dice.between(1, 2); changes > 0; changes--) {
    const at = dice.below(tokens.length);
    const similar = times(20, () => dice.pick(tokens)).find((token) => token[0] === tokens[at]?.[0]);
    const repeated = (tokens[at] ?? '').repeat(2 ** dice.below(14));
    tokens[at] = dice.chance(70) ? (similar ?? '') : dice.pick(['', '-1', '1e999', '"__proto__"', 'null', repeated]);
  }
  return tokens.join('');
}

/** Bytes that are short, or that repeat a short part and so nest deeply. */
export function randomRecord(dice: Dice, type: SchemaType): Uint8Array {
  const count = 2 ** dice.below(14);
  if (type === 'JSON') {
    const [open, close] = dice.pick([
      ['[', ']'],
      ['{"f0":', '}'],
      ['[1,{"f1":', '}]'],
    ] as const);
    const depth = dice.chance(70) ? dice.below(4) : count;
    const value = dice.pick([
      '1',
      'null',
      '1e400',
      `"${'a'.repeat(count)}!"`,
      '7'.repeat(count),
      `[${'[],'.repeat(count)}1]`,
    ]);
    const mark = dice.chance(10) ? '\ufeff' : '';
    return Buffer.from(mark + open.repeat(depth) + value + close.repeat(depth));
  }
  const part = Buffer.from(times(dice.between(1, 4), () => dice.pick([0, 0, 1, 2, 8, 10, 11, 12, 0x7f, 0xfe, 0xff])));
  return Buffer.concat([dice.bytes(dice.below(2)), Buffer.alloc(count * part.length, part)]);
}
