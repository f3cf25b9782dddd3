import protobuf from 'protobufjs';
import { describe, expect, it } from 'vitest';
import { ProtobufSchema } from '../../src/index.ts';
import { problemOf } from '../problem-of.ts';

const everyType = `
  syntax = "proto3";
  package acme;
  import "google/protobuf/timestamp.proto";
  message All {
    double d = 1; float f = 2; int32 i32 = 3; int64 i64 = 4; uint32 u32 = 5; uint64 u64 = 6; sint32 s32 = 7; sint64 s64 = 8;
    fixed32 f32 = 9; fixed64 f64 = 10; sfixed32 sf32 = 11; sfixed64 sf64 = 12; bool b = 13; string s = 14; bytes y = 15;
    repeated sint64 packed = 16;
    repeated int32 loose = 17 [packed = false];
    repeated Line lines = 18;
    map<string, Line> by_name = 19;
    map<int32, bool> flags = 20;
    State state = 21;
    optional int32 given = 22;
    oneof payment { string card = 23; Line voucher = 24; }
    message Line { string sku = 1; State state = 2; }
    enum State { OPEN = 0; PAID = 1; }
  }`;

const values = {
  d: 0.1,
  f: 0.5,
  i32: -5,
  i64: -(2n ** 63n),
  u32: 2 ** 32 - 1,
  u64: 2n ** 64n - 1n,
  s32: -(2 ** 31),
  s64: 2n ** 63n - 1n,
  f32: 2 ** 32 - 1,
  f64: 2n ** 64n - 1n,
  sf32: -1,
  sf64: -1,
  b: true,
  s: 'Zoë 東京 🚚',
  y: Uint8Array.of(0, 255),
  packed: [0, -1, 2 ** 40],
  loose: [1, -2],
  lines: [
    { sku: '', state: 'OPEN' },
    { sku: 'a', state: 'PAID' },
  ],
  by_name: { x: { sku: 'b', state: 'OPEN' } },
  flags: { '-1': true, '5': false },
  state: 'PAID',
  given: 0,
  voucher: { sku: 'c', state: 'OPEN' },
};

describe('Protobuf records', () => {
  const schema = new ProtobufSchema(everyType);

  it('keep values of every type', () => {
    expect(schema.decode(schema.encode(values))).toEqual(values);
  });

  it('are those of another library', () => {
    const { root } = protobuf.parse(everyType.replace(/import.*/, ''), { keepCase: true });
    const type = root.lookupType('acme.All');
    // That library rounds integers above 2^53.
    const small = { ...values, i64: -5, u64: 2 ** 52, s64: -(2 ** 51), f64: 5 };
    const written = type.encode(type.fromObject(small)).finish();
    expect(schema.decode(written)).toEqual(small);
    expect(schema.decode(type.encode(type.decode(schema.encode(small))).finish())).toEqual(small);
  });

  it('have defaults only where the schema cannot tell them from absence', () => {
    const empty = schema.decode(new Uint8Array()) as object;
    expect(empty).toMatchObject({ i32: 0, s: '', b: false, state: 'OPEN', lines: [], flags: {} });
    expect(Object.keys(empty)).not.toEqual(expect.arrayContaining(['given']));
    expect(schema.encode(empty)).toHaveLength(0);
  });

  it('have well-known types in the form of JavaScript', () => {
    const event = new ProtobufSchema(`syntax = "proto3";
      import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto"; import "google/protobuf/struct.proto";
      message Event { google.protobuf.Timestamp at = 1; google.protobuf.Int64Value count = 2; google.protobuf.Struct data = 3; }`);
    const value = { at: '1969-12-31T23:59:59.999999999Z', count: 0, data: { a: [1, 'x', null, true, { b: {} }] } };
    expect(event.decode(event.encode(value))).toEqual(value);
  });

  it.each([
    [{ lines: [{ sku: 5 }] }, 'lines[0].sku: 5 is not a string'],
    [{ i32: 2 ** 31 }, 'i32: 2147483648 does not fit into int32'],
    [{ state: 'LOST' }, 'state: "LOST" is not a value of acme.All.State'],
    [{ card: 'x', voucher: {} }, 'card and voucher exclude each other'],
    [{ lins: [] }, 'acme.All has no field "lins"'],
  ])('%j is refused', (value, problem) => {
    expect(problemOf(() => schema.encode(value))).toContain(`INVALID_DATA: ${problem}`);
  });

  it('are refused if they are broken, and bounded in depth', () => {
    expect(problemOf(() => schema.decode(Uint8Array.of(0x72, 5, 65)))).toContain('s: the record has 3 bytes and ends');
    const node = new ProtobufSchema(
      'syntax = "proto2"; message N { optional group Next = 1 { optional N n = 1; } optional N n = 2; }',
    );
    expect(node.decode(Uint8Array.of(11, 10, 0, 12))).toEqual({ next: { n: {} } });
    let nested = new Uint8Array();
    for (let depth = 0; depth < 300; depth++) {
      const length = nested.length;
      nested = Uint8Array.of(18, ...(length < 128 ? [length] : [(length % 128) + 128, length >> 7]), ...nested);
    }
    expect(problemOf(() => node.decode(nested))).toContain('more than 250 levels of nested records');
  });
});

describe('Protobuf schemas', () => {
  it.each([
    ['syntax = "proto3"; message A {', 'line 1: a type is expected, not the end'],
    ['syntax = "proto3";\nmessage A {\n  string id;\n}', 'line 3: = is expected, not ;'],
    ['syntax = "proto3"; message A { text id = 1; }', 'A.id: unknown type text'],
    ['syntax = "proto3"; message A { string a = 1; string b = 1; }', 'line 1: A has two fields with the number 1'],
    ['syntax = "proto3"; message A { string a = 19000; }', 'line 1: a has the number 19000; it must be from'],
    ['syntax = "proto3"; import "b.proto";', 'the import "b.proto" needs a reference with this name'],
    ['syntax = "proto3"; /* ', 'a comment is not closed'],
  ])('%s is refused', (text, problem) => {
    expect(problemOf(() => new ProtobufSchema(text))).toContain(`INVALID_SCHEMA: ${problem}`);
  });

  it('have the same text however they are written, which is that schema again', () => {
    const schema = new ProtobufSchema(`syntax="proto2";package a.b; // Orders
      option (mine) = { id: "x;y" n: 1 }; import public "google/protobuf/descriptor.proto";
      extend google.protobuf.FieldOptions { optional string owner = 50000; }
      extend google.protobuf.FileOptions { optional Order mine = 50000; }
      service Orders { rpc Place (Order) returns (stream Order) { option deprecated = true; } }
      message Order { reserved 5, 7 to 9; required string id=1[deprecated=true,(owner)="x"]; oneof o { int32 n = 2; }
      optional group G = 3 { optional Inner i = 1; } message Inner {} extensions 100 to max; enum E { A = -1; B = 0x10; } }`);
    expect(new ProtobufSchema(schema.text).text).toBe(schema.text);
    expect(() => protobuf.parse(schema.text)).not.toThrow();
    expect(schema.text).toContain('required string id = 1 [deprecated = true, (owner) = "x"];');
  });

  it('are parsed in linear time and bounded depth', () => {
    expect(problemOf(() => new ProtobufSchema(`syntax = "proto3"; ${'message A {'.repeat(50_000)}`))).toContain(
      'SCHEMA_TOO_COMPLEX',
    );
    expect(problemOf(() => new ProtobufSchema(`message ${'A'.repeat(1025)} { optional int32 a = 1; }`))).toContain(
      'more than 1024 characters',
    );
    const fields = Array.from(
      { length: 20_000 },
      (_, index) => `string f${index} = ${index + 1 + (index >= 18_999 ? 1000 : 0)};`,
    );
    const wide = new ProtobufSchema(`syntax = "proto3"; message A { ${fields.join('\n')} }`);
    expect(wide.findReadProblems(wide)).toEqual([]);
  });
});

it.each([
  ['optional int32', 'repeated int32', ['FIELD_NUMERIC_LABEL_CHANGED']],
  ['optional int32', 'required int32', ['REQUIRED_FIELD_ADDED']],
  ['optional string', 'required string', ['REQUIRED_FIELD_ADDED']],
  ['required int32', 'optional int32', []],
  ['required int32', 'required int64', []],
  ['optional E', 'optional F', []],
])('classifies a change from %s to %s', (old, next, codes) => {
  const parse = (type: string) =>
    new ProtobufSchema(`message M { ${type} a = 1; } enum E { A = 0; } enum F { B = 0; }`);
  expect(
    parse(next)
      .findReadProblems(parse(old))
      .map(({ code }) => code),
  ).toEqual(codes);
});

it('validates a required field in an imported message', () => {
  const references = [{ name: 'a.proto', text: 'message A { required int32 n = 1; }' }];
  const schema = new ProtobufSchema('import "a.proto"; message M { optional A a = 1; }', references);
  expect(() => schema.validate(Uint8Array.of(10, 0))).toThrow('the required field A.n is missing');
});

it("has Confluent's decimal under the path of its Python client", () => {
  const text = 'import "confluent/types/decimal.proto"; message M { optional confluent.type.Decimal d = 1; }';
  expect(new ProtobufSchema(text).encode({ d: { scale: 2 } })).toEqual(Uint8Array.of(10, 2, 24, 2));
});
