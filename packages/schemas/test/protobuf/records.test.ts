import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { openFrame, ProtobufSchema, SchemaError } from '../../src/index.ts';

const proto3 = (text: string): ProtobufSchema => new ProtobufSchema(`syntax = "proto3"; ${text}`);

function problemOf(run: () => unknown): string | undefined {
  try {
    run();
    return undefined;
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return `${error.code}: ${error.message}`;
  }
}

describe('values', () => {
  it('keep null in a Struct and in a Value', () => {
    const schema = proto3(`import "google/protobuf/struct.proto";
      message M { google.protobuf.Struct data = 1; google.protobuf.Value one = 2; oneof o { google.protobuf.Value a = 3; int32 b = 4; } }`);
    const value = { data: { none: null }, one: null, a: null };
    expect(schema.decode(schema.encode(value))).toEqual(value);
    expect(schema.decode(schema.encode({ data: null, a: null, b: 1 }))).toEqual({ b: 1 });
  });

  it('merge the parts of a message, unless another field of its oneof comes between them', () => {
    const schema = proto3(
      'message M { Part part = 1; oneof o { Part a = 2; int32 b = 3; } } message Part { int32 x = 1; repeated int32 y = 2; }',
    );
    const join = (...values: object[]) => schema.decode(Buffer.concat(values.map((value) => schema.encode(value))));
    expect(join({ part: { x: 1, y: [1] } }, { part: { y: [2] } })).toEqual({ part: { x: 1, y: [1, 2] } });
    expect(join({ a: { x: 1 } }, { b: 1 }, { a: { y: [2] } })).toEqual({ a: { x: 0, y: [2] } });
  });

  it('follow the features of editions', () => {
    const schema = new ProtobufSchema(`edition = "2023"; message M {
      M inner = 1 [features.message_encoding = DELIMITED];
      int32 n = 2 [features.field_presence = IMPLICIT];
      repeated int32 list = 3 [features.repeated_field_encoding = EXPANDED];
    }`);
    const bytes = Uint8Array.of(11, 16, 7, 12, 24, 1, 24, 2);
    const value = { inner: { n: 7, list: [] }, n: 0, list: [1, 2] };
    expect(schema.decode(bytes)).toEqual(value);
    expect(schema.encode(value)).toEqual(bytes);
  });

  it('are plain messages if a type has only the name of a well-known one', () => {
    expect(proto3('package google.protobuf; message Timestamp { string at = 1; }').decode(new Uint8Array())).toEqual({
      at: '',
    });
  });

  it('are refused if defaults would make them huge, although the record is valid', () => {
    const fields = Array.from({ length: 200 }, (_, index) => `int32 f${index} = ${index + 1};`).join(' ');
    const schema = proto3(`message M { repeated Wide list = 1; } message Wide { ${fields} }`);
    const record = Buffer.alloc(400_000, Uint8Array.of(10, 0));
    expect(problemOf(() => schema.validate(record))).toBeUndefined();
    expect(problemOf(() => schema.decode(record))).toContain('its value more than 4200000 fields');
  });

  it('have an example and types for a long chain of messages', () => {
    const chain = Array.from({ length: 5000 }, (_, index) => `message M${index} { M${(index + 1) % 5000} next = 1; }`);
    const schema = proto3(chain.join('\n'));
    expect(schema.decode(schema.encode(schema.createExample()))).toHaveProperty('next.next');
    expect(schema.formatTypes()).toContain('interface M4999');
  });
});

describe('validation', () => {
  const schema =
    new ProtobufSchema(`syntax = "proto2"; import "google/protobuf/struct.proto"; import "google/protobuf/timestamp.proto";
    message M { repeated M list = 1; optional string s = 2; repeated fixed32 f = 3; map<int32, M> m = 4; repeated group G = 5 { optional M m = 1; }
      repeated sint64 n = 6; optional google.protobuf.Value v = 7; optional google.protobuf.Timestamp t = 8; }`);

  it.each([
    [[10, 0, 10, 3, 18, 1, 255], 'list[1].s: the string at byte 6 is not UTF-8'],
    [[10, 2, 18, 2, 65, 65], 'list[0].s: the enclosing value ends at byte 4'],
    [[26, 3, 0, 0, 0, 48, 1], 'f: the enclosing value ends at byte 5'],
    [[43, 52], 'g[0]: the group 6 ends, but has not begun'],
    [[43], 'g[0]: the record has 1 bytes'],
    [[48, ...Array(10).fill(128), 0], 'n[0]: the number at byte 1 has more than 64 bits'],
    [[0, 0], 'a field has the number 0'],
    [[127], 'a field has the type 7'],
    [Array(100_000).fill(123), 'more than 250 levels of nested records'],
  ])('refuses broken record %#', (bytes, problem) => {
    expect(problemOf(() => schema.validate(Uint8Array.from(bytes)))).toContain(`INVALID_DATA: ${problem}`);
  });

  it('accepts exactly the records that can be decoded', async () => {
    const inner = { s: 'é', f: [1], n: [-1, 2n ** 62n], v: { a: [null] }, t: '2027-02-28T17:30:00Z' };
    const valid = schema.encode({ list: [inner], m: { 5: inner }, g: [{ m: inner }] });
    let accepted = 0;
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(valid.length - 1), fc.nat(255)), { minLength: 1, maxLength: 3 }),
        (changes) => {
          const bytes = valid.slice();
          for (const [at, byte] of changes) bytes[at] = byte;
          const problem = problemOf(() => schema.validate(bytes));
          expect(problemOf(() => schema.decode(bytes))).toBe(problem);
          if (problem === undefined) accepted++;
        },
      ),
      { numRuns: 2000 },
    );
    expect(accepted).toBeGreaterThan(100);
  });
});

describe('message indexes after a map', () => {
  const given = proto3(
    'message Outer { map<string, string> m = 1; message A { int32 a = 1; } message B { string b = 1; } }',
  );
  const schema = new ProtobufSchema(new ProtobufSchema(given.serialized).text);

  it.each([
    ['counted', 1, [8, 7], { a: 7 }],
    ['counted', 2, [10, 1, 120], { b: 'x' }],
    ['not counted', 0, [8, 7], { a: 7 }],
    ['not counted', 1, [10, 1, 120], { b: 'x' }],
    ['not counted, as the content does not tell', 1, [], { b: '' }],
  ])('are resolved if its entry is %s: 0.%i', (_, index, bytes, value) => {
    expect(openFrame(schema, { id: 1, content: Uint8Array.of(4, 0, 2 * index, ...bytes) }).decode()).toEqual(value);
  });
});

describe('compatibility', () => {
  const codesOf = (before: string, after: string): string[] => {
    const [writer, reader] = [before, after].map(
      (body) => new ProtobufSchema(`edition = "2023"; message M { ${body} }`),
    );
    return reader?.findReadProblems(writer as ProtobufSchema).map(({ code }) => code) ?? [];
  };
  const explicitMap =
    'repeated AEntry a = 1; message AEntry { option map_entry = true; string key = 1; int32 value = 2; }';

  it.each([
    [
      'oneof x { int32 a = 1; int32 b = 2; } oneof y { int32 c = 3; }',
      'oneof x { int32 a = 1; } oneof y { int32 b = 2; int32 c = 3; }',
      ['FIELD_MOVED_TO_EXISTING_ONEOF'],
    ],
    [
      'oneof x { int32 a = 1; } int32 b = 2;',
      'oneof y { int32 a = 1; int32 b = 2; }',
      ['FIELD_MOVED_TO_EXISTING_ONEOF'],
    ],
    ['int32 a = 1; int32 b = 2;', 'oneof x { int32 a = 1; int32 b = 2; }', ['MULTIPLE_FIELDS_MOVED_TO_ONEOF']],
    ['int32 a = 1;', 'oneof x { int32 a = 1; int32 b = 2; }', []],
    ['oneof x { int32 a = 1; int32 b = 2; }', 'oneof y { int32 a = 1; }', ['ONEOF_FIELD_REMOVED']],
    ['oneof x { int32 a = 1; int32 b = 2; }', 'oneof y { int32 a = 1; int32 b = 2; }', []],
    ['M a = 1;', 'M a = 1 [features.message_encoding = DELIMITED];', ['FIELD_KIND_CHANGED']],
    ['', 'int32 a = 1 [features.field_presence = LEGACY_REQUIRED];', ['REQUIRED_FIELD_ADDED']],
    [explicitMap, 'map<string, int32> a = 1;', []],
    [explicitMap, 'map<string, string> a = 1;', ['FIELD_SCALAR_KIND_CHANGED']],
  ])('of %s with %s', (before, after, codes) => {
    expect(codesOf(before, after)).toEqual(codes);
  });
});

it.each([{ text: 0 }, { number: '' }, { number: false }, { flag: 0 }, { data: '' }])(
  'rejects the default value of another type: %j',
  (value) => {
    const schema = proto3('message M { string text = 1; int32 number = 2; bool flag = 3; bytes data = 4; }');
    expect(problemOf(() => schema.encode(value))).toMatch(/^INVALID_DATA/);
  },
);

describe('required fields', () => {
  const schema = new ProtobufSchema(`syntax = "proto2";
    message M {
      required int32 id = 1;
      optional Pair one = 2;
      repeated Pair many = 3;
      map<int32, Pair> byKey = 4;
      oneof choice { Pair pair = 5; int32 other = 6; }
      optional group G = 7 { required int32 c = 1; }
    }
    message Pair { required int32 a = 1; required int32 b = 2; }`);

  it.each([
    ['nothing', [], 'M.id'],
    ['another wire type', [10, 0], 'M.id'],
    ['only the required field', [8, 0], undefined],
    ['half a message', [8, 0, 18, 2, 8, 1], 'Pair.b'],
    ['a message in two parts', [8, 0, 18, 2, 8, 1, 18, 2, 16, 1], undefined],
    ['two half elements', [8, 0, 26, 2, 8, 1, 26, 2, 16, 1], 'Pair.b'],
    ['a whole map entry', [8, 0, 34, 8, 8, 1, 18, 4, 8, 1, 16, 1], undefined],
    ['a map entry without a value', [8, 0, 34, 2, 8, 1], 'Pair.a'],
    ['an empty message in a oneof', [8, 0, 48, 1, 42, 0], 'Pair.a'],
    ['a replaced message in a oneof', [8, 0, 42, 0, 48, 1], undefined],
    ['an empty group', [59, 60, 8, 0], 'M.G.c'],
    ['a group in two parts', [59, 60, 59, 8, 1, 60, 8, 0], undefined],
  ])('are validated in a record with %s, which can still be decoded', (_, bytes, missing) => {
    const record = Uint8Array.from(bytes);
    const problem = missing && `INVALID_DATA: the required field ${missing} is missing`;
    expect(problemOf(() => schema.validate(record))).toBe(problem);
    expect(problemOf(() => schema.decode(record))).toBeUndefined();
  });

  it.each([
    ['CLOSED', '0801', true],
    ['CLOSED', '08ffffffffffffffffff01', true],
    ['CLOSED', '0805', false],
    ['CLOSED', '08c802', false],
    ['CLOSED', '08010805', true],
    ['CLOSED', '08011a001001', true],
    ['CLOSED', '08011a001005', false],
    ['CLOSED', '2204080110050801', true],
    ['OPEN', '0805', true],
  ])('ignore the numbers that a closed enum does not define: %s, %s', (type, hex, isValid) => {
    const withEnum = new ProtobufSchema(`edition = "2023";
      enum E { option features.enum_type = ${type}; A = 0; B = 1; C = -1; D = 200; }
      message M {
        E e = 1 [features.field_presence = LEGACY_REQUIRED];
        oneof choice { E other = 2; M inner = 3; }
        map<int32, E> byKey = 4;
      }`);
    const problem = isValid ? undefined : 'INVALID_DATA: the required field M.e is missing';
    expect(problemOf(() => withEnum.validate(Buffer.from(hex, 'hex')))).toBe(problem);
  });

  it('are not encoded with a number that a closed enum does not define', () => {
    const withEnum = new ProtobufSchema('message M { required E e = 1; optional E f = 2; } enum E { A = 1; }');
    expect(problemOf(() => withEnum.encode({ e: 5 }))).toContain('5 is not a value of E');
    expect([...withEnum.encode({ e: 1, f: 5 })]).toEqual([8, 1, 16, 5]);
  });

  it('are validated after many other fields', () => {
    const others = Array.from({ length: 32 }, (_, index) => `optional int32 f${index} = ${index + 2};`);
    const wide = new ProtobufSchema(`message M { ${others.join(' ')} required int32 last = 1; }`);
    expect(problemOf(() => wide.validate(Uint8Array.of(16, 1)))).toContain('M.last is missing');
    expect(problemOf(() => wide.validate(Uint8Array.of(8, 1)))).toBeUndefined();
  });
});

describe('a file with nothing but a public import', () => {
  const wrapperOf = (type: string) =>
    new ProtobufSchema('syntax = "proto3"; import public "a.proto";', [
      { name: 'a.proto', text: `syntax = "proto3"; package acme; message M { ${type} a = 1; }` },
    ]);

  it('has the messages of the imported file', () => {
    const record = openFrame(wrapperOf('string'), { id: 1, content: Uint8Array.of(0, 10, 1, 65) });
    expect([record.typeName, record.decode()]).toEqual(['acme.M', { a: 'A' }]);
  });

  it('is compared by these messages', () => {
    expect(wrapperOf('int32').findReadProblems(wrapperOf('string'))).toMatchObject([{ path: 'acme.M.a' }]);
  });

  it('can only be replaced by a file that reads these messages', () => {
    const text = 'syntax = "proto3"; package acme; import public "a.proto";';
    const wrapper = new ProtobufSchema(text, [
      { name: 'a.proto', text: 'syntax = "proto3"; package acme; message M { string a = 1; }' },
    ]);
    const problemsOf = (message: string) =>
      new ProtobufSchema(`syntax = "proto3"; package acme; ${message}`).findReadProblems(wrapper);
    expect(problemsOf('message M { string a = 1; }')).toEqual([]);
    expect(problemsOf('message M { int32 a = 1; }')).toMatchObject([{ code: 'FIELD_SCALAR_KIND_CHANGED' }]);
    expect(problemsOf('message Other {}')).toMatchObject([{ code: 'MESSAGE_REMOVED' }]);
  });
});

describe('maps and messages', () => {
  it('count the defaults of map values that the record omits', () => {
    const fields = Array.from({ length: 2000 }, (_, index) => `int32 f${index} = ${index + 1};`).join(' ');
    const schema = proto3(`message M { map<int32, Wide> entries = 1; } message Wide { ${fields} }`);
    const record = Buffer.alloc(2000, Uint8Array.of(10, 0));
    expect(problemOf(() => schema.decode(record))).toContain('its value more than 1016000 fields');
  });

  it.each([new Map([['a', 1]]), new Set([1]), new Date(0), Promise.resolve({})])('do not drop a %s', (value) => {
    const schema = proto3(`import "google/protobuf/struct.proto";
      message M { map<string, int32> a = 1; M b = 2; google.protobuf.Struct c = 3; google.protobuf.Value d = 4; }`);
    for (const name of 'abcd')
      expect(problemOf(() => schema.encode({ [name]: value }))).toContain(`a ${value.constructor.name} is not`);
  });
});
