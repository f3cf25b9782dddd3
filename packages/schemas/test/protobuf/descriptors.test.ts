import { create, createFileRegistry, fromBinary, toBinary } from '@bufbuild/protobuf';
import { BinaryReader } from '@bufbuild/protobuf/wire';
import { FileDescriptorProtoSchema, file_google_protobuf_descriptor } from '@bufbuild/protobuf/wkt';
import { describe, expect, it } from 'vitest';
import { ProtobufSchema } from '../../src/index.ts';
import { invalidFiles, validFiles } from './files.ts';

const descriptorOf = (schema: ProtobufSchema) =>
  fromBinary(FileDescriptorProtoSchema, Buffer.from(schema.serialized, 'base64'));
const stored = (text: string): ProtobufSchema => new ProtobufSchema(text, [], { lenient: true });

describe('a file that protoc refuses', () => {
  it.each(invalidFiles)('is refused, and still opens if it is stored: %s', (text, problem) => {
    expect(() => new ProtobufSchema(text)).toThrow(problem);
    const schema = stored(text);
    expect(stored(schema.text).identity).toBe(schema.identity);
    expect(schema.decode(new Uint8Array())).toBeTypeOf('object');
    expect(descriptorOf(schema).messageType.length).toBeGreaterThan(0);
  });

  it('can be imported', () => {
    const references = [{ name: 'old.proto', text: 'syntax = "proto3"; message Old { reserved 1; int32 n = 1; }' }];
    const schema = new ProtobufSchema('syntax = "proto3"; import "old.proto"; message M { Old old = 1; }', references);
    expect(schema.decode(Uint8Array.of(10, 2, 8, 5))).toEqual({ old: { n: 5 } });
  });
});

describe('a descriptor', () => {
  it.each(validFiles)('and the text of a file are the same schema: %s', (text) => {
    const schema = new ProtobufSchema(text);
    for (const form of [schema.text, schema.serialized, new ProtobufSchema(schema.serialized).text]) {
      const again = new ProtobufSchema(form);
      expect(again.identity).toBe(schema.identity);
      expect(descriptorOf(again).messageType[0]?.nestedType).toEqual(descriptorOf(schema).messageType[0]?.nestedType);
    }
    expect(stored(schema.normalized).normalized).toBe(schema.normalized);
  });

  it('that protoc wrote is the same after it was stored as text', () => {
    const { proto } = file_google_protobuf_descriptor;
    const given = new ProtobufSchema(Buffer.from(toBinary(FileDescriptorProtoSchema, proto)).toString('base64'));
    const served = descriptorOf(new ProtobufSchema(given.text));
    expect(served.options).toEqual(proto.options);
    expect(served.enumType).toEqual(proto.enumType);
    const fieldsOf = (file: typeof proto) =>
      file.messageType.flatMap(({ field }) =>
        field.map(({ name, defaultValue, options }) => [
          name,
          defaultValue,
          options?.deprecated ?? false,
          options?.targets ?? [],
        ]),
      );
    expect(fieldsOf(served)).toEqual(fieldsOf(proto));
  });

  it.each([
    ['with its import', 'import "confluent/meta.proto";', false],
    ['in a stored schema without its import', '', true],
  ])("has Confluent's tags %s", (_, imports, lenient) => {
    const text = `syntax = "proto3"; ${imports} message M { string name = 1 [(confluent.field_meta).tags = "PII"]; }`;
    const [field] = descriptorOf(new ProtobufSchema(text, [], { lenient })).messageType[0]?.field ?? [];
    expect(field?.options?.$unknown).toEqual([{ no: 1088, wireType: 2, data: expect.anything() }]);
    expect([...(field?.options?.$unknown?.[0]?.data ?? [])]).toEqual([5, 26, 3, ...Buffer.from('PII')]);
  });

  it('is the same without the options that protoc keeps out of generated code', () => {
    const identityOf = (value: string): string =>
      new ProtobufSchema(`import "google/protobuf/descriptor.proto"; option (note) = { ${value} };
        message Note { optional int32 kept = 1; optional int32 draft = 2 [retention = RETENTION_SOURCE]; }
        extend google.protobuf.FileOptions { optional Note note = 50000; }`).identity;
    expect(identityOf('kept: 1 draft: 2')).toBe(identityOf('kept: 1'));
  });

  it('gets the naming style back that protoc has removed from it', () => {
    const file = create(FileDescriptorProtoSchema, { syntax: 'editions', edition: 1001, messageType: [{ name: 'm' }] });
    const { text } = new ProtobufSchema(Buffer.from(toBinary(FileDescriptorProtoSchema, file)).toString('base64'));
    expect(new ProtobufSchema(text).text).toContain('option features.enforce_naming_style = STYLE_LEGACY;');
  });

  it('differs if an option does', () => {
    const identityOf = (tag: string): string =>
      new ProtobufSchema(
        `syntax = "proto3"; import "confluent/meta.proto"; message M { string a = 1 [(confluent.field_meta) = { tags: ${tag} }]; }`,
      ).identity;
    expect(identityOf('"A"')).toBe(identityOf("['\\x41']"));
    expect(identityOf('"A"')).not.toBe(identityOf('"B"'));
  });

  it('cannot add statements to the text by a name', () => {
    const file = create(FileDescriptorProtoSchema, { messageType: [{ name: 'A {} message B' }] });
    const base64 = Buffer.from(toBinary(FileDescriptorProtoSchema, file)).toString('base64');
    expect(() => new ProtobufSchema(base64)).toThrow('"A {} message B" is not a valid name');
  });

  it('is accepted by the library that the serializer for Node uses', () => {
    const proto = descriptorOf(
      new ProtobufSchema('syntax = "proto3"; message M { map<string, M> a = 1; optional int32 b = 2; }'),
    );
    const fields = createFileRegistry(proto, () => undefined).getMessage('M')?.fields;
    expect(fields).toMatchObject([{ fieldKind: 'map' }, { presence: 1, oneof: undefined }]);
  });
});

describe('imports', () => {
  it.each(
    [
      ...[
        'CalendarPeriod',
        'Color',
        'Date',
        'Decimal',
        'Expr',
        'Fraction',
        'Interval',
        'Money',
        'Month',
        'PhoneNumber',
      ],
      ...['PostalAddress', 'Quaternion', 'LocalizedText'],
    ]
      .map((name) => [`google/type/${name.replace(/\B[A-Z]/g, '_$&').toLowerCase()}`, `google.type.${name}`])
      .concat(
        ['DateTime', 'DayOfWeek', 'LatLng', 'TimeOfDay'].map((name) => [
          `google/type/${name.toLowerCase()}`,
          `google.type.${name}`,
        ]),
        ['Any', 'Api', 'Duration', 'Empty', 'Struct', 'Timestamp', 'Type'].map((name) => [
          `google/protobuf/${name.toLowerCase()}`,
          `google.protobuf.${name}`,
        ]),
        [
          ['google/protobuf/descriptor', 'google.protobuf.FileDescriptorProto'],
          ['google/protobuf/field_mask', 'google.protobuf.FieldMask'],
          ['google/protobuf/source_context', 'google.protobuf.SourceContext'],
          ['google/protobuf/wrappers', 'google.protobuf.BoolValue'],
          ['confluent/meta', 'confluent.Meta'],
          ['confluent/type/decimal', 'confluent.type.Decimal'],
          ['confluent/type/variant', 'confluent.type.Variant'],
        ],
      ),
  )('need no reference for %s.proto', (path, type) => {
    const schema = new ProtobufSchema(`syntax = "proto3"; import "${path}.proto"; message M { ${type} part = 1; }`);
    const example = schema.createExample();
    expect(example).toHaveProperty('part');
    expect(schema.decode(schema.encode(example))).toMatchObject(example as object);
  });

  it('cannot use a type that is local to its file', () => {
    const references = [{ name: 'a.proto', text: 'edition = "2024"; message A { message Inner {} }' }];
    expect(
      () => new ProtobufSchema('edition = "2024"; import "a.proto"; message M { A.Inner a = 1; }', references),
    ).toThrow('M.a: A.Inner is local to its file');
  });

  it('may form long chains with many paths', () => {
    const references = Array.from({ length: 3000 }, (_, index) => ({
      name: `${index}.proto`,
      text: `syntax = "proto3"; ${index < 2 ? '' : `import "${index - 1}.proto"; import "${index - 2}.proto";`} message M${index} {}`,
    }));
    expect(
      new ProtobufSchema('syntax = "proto3"; import "2999.proto"; message M { M2999 m = 1; }', references).typeName,
    ).toBe('M');
  });
});

describe("tags in a stored file with options that only Confluent's parser accepts", () => {
  const meta = '(confluent.field_meta)';

  it.each([
    `${meta} = { doc: "tags" }, ${meta} = { tags: ["A", "B"] }`,
    `${meta} = { tags: "A" }, ${meta} = { tags: "B" }`,
    `${meta}.tags = ["A", "B"]`,
    `${meta} = { tags: ["A", "B",] }`,
    `${meta} = { tags: [A, B] }`,
    `${meta} = { params: [{ key: "scale", value: 2 }], tags: ["A", "B"] }`,
    `${meta} = { tags: ["A", "B"], unknown: { tags: "C" } }`,
    `${meta} = { doc: "\\d", tags: ["A", "B"] }`,
    `${meta}.tags = "A", ${meta}.tags = "B", ${meta}.unknown = "C"`,
    `${meta} = { tags: ["A", "B"] },`,
    `${meta} = { tags: ["A", "B"] }, (other) = [1, 2]`,
    `${meta} = { tags: ["A", "B"] }, (other) = Level.HIGH`,
    `(other) = eu-west-1, ${meta} = { tags: ["A", "B"] }, (release) = 1.2.3`,
    `${meta} = { tags: ["A", "B"] }, (retention) = 30d`,
    `(since) = 2024-01-01T10, ${meta} = { tags: ["A", "B"] }`,
    `(type) = .acme.Name, ${meta} = { tags: ["A", "B"] }, (other).max-length = 5`,
    `(owner-team) = { names: [a, b] }, ${meta} = { tags: ["A", "B"] }`,
    '( confluent.field_meta ) = { tags: ["A", "B"] }',
    'confluent.field_meta = { tags: ["A", "B"] }',
  ])('are in its descriptor: %s', (options) => {
    const text = `syntax = "proto3"; message M { string n = 1 [${options}]; }`;
    for (const form of [text, stored(text).text, stored(text).normalized])
      expect(tagsOf(stored(form))).toEqual(new Set(['A', 'B']));
  });

  it.each([
    `${meta} = { tags: [PII.EMAIL, top-secret] }`,
    `${meta}.tags = PII.EMAIL, ${meta}.tags = top-secret`,
    `${meta} = { unknown: 1, tags: ["PII" ".EMAIL", "top-secret"] }`,
  ])('keep all their parts: %s', (options) => {
    const text = `syntax = "proto3"; import "confluent/meta.proto"; message M { string n = 1 [${options}]; }`;
    expect(() => new ProtobufSchema(text)).toThrow(/option|value/);
    for (const form of [text, stored(text).text, stored(text).normalized])
      expect(tagsOf(stored(form))).toEqual(new Set(['PII.EMAIL', 'top-secret']));
  });

  it.each([
    `${meta} = { tags: [2FA, 3rd-party, 7] }`,
    `${meta} = { tags: 2FA tags: 7 tags: 3rd-party }`,
    `${meta}.tags = 2FA, ${meta}.tags = 3rd-party, ${meta}.tags = 7`,
  ])('may begin with a digit: %s', (options) => {
    const text = `syntax = "proto3"; import "confluent/meta.proto"; message M { string n = 1 [${options}]; }`;
    expect(() => new ProtobufSchema(text)).toThrow(/option|value/);
    for (const form of [text, stored(text).text, stored(text).normalized])
      expect(tagsOf(stored(form))).toEqual(new Set(['2FA', '3rd-party', '7']));
  });

  it.each([
    `${meta} = { tags: ["A"] } deprecated = true`,
    `deprecated = true ${meta}.tags = "A"`,
    `${meta} = { doc: "d" }, tags: "A"`,
    `${meta}: { tags: "A" }`,
    `${meta}.tags = +A`,
    `${meta}.tags = { name: "A" }`,
    `${meta}.tags.name = "A"`,
    `${meta} = { tags = ["A"] }`,
    `${meta} = { tags: [A B] }`,
    `${meta} = { tags: ["A", ["B"]] }`,
    `${meta} = { tags: "A", "B" }`,
    `${meta} = { tags: A/B }`,
    `${meta} = { doc: a < b, tags: "A" }`,
    '(field_meta) = { tags: ["A"] }',
  ])('prevent a descriptor if they cannot be read: %s', (options) => {
    const schema = stored(`syntax = "proto3"; message M { string email = 1 [${options}]; }`);
    for (const form of [schema, stored(schema.text)])
      expect(() => form.serialized).toThrow(/email: a malformed option has tags/);
    expect(schema.decode(schema.encode({ email: 'a' }))).toEqual({ email: 'a' });
  });

  it('prevent a descriptor if they are in a malformed option statement', () => {
    const schema = stored('syntax = "proto3"; message M { option (confluent.message_meta) { tags: "A" }; }');
    expect(() => schema.serialized).toThrow('M: a malformed option has tags');
  });

  it.each([
    `${meta} = { "tags": "A" }`,
    `${meta} = { tags: A, max-length: 5 }`,
    `${meta} = { doc: tags, tags: A; [acme.more] { n: 1 } }`,
    `${meta}.tags = "A", (openapi) = { tags = "B" }, (owner-team) = "tags"`,
  ])('are not confused with other parts: %s', (options) => {
    expect(tagsOf(stored(`syntax = "proto3"; message M { string tags = 1 [${options}]; }`))).toEqual(new Set(['A']));
  });

  function tagsOf(schema: ProtobufSchema): Set<string> {
    const parts = descriptorOf(schema).messageType[0]?.field[0]?.options?.$unknown ?? [];
    const tags = new Set<string>();
    for (const { data } of parts.filter(({ no }) => no === 1088)) {
      for (const reader = new BinaryReader(new BinaryReader(data).bytes()); reader.pos < reader.len;) {
        const [[number], value] = [reader.tag(), reader.string()];
        if (number === 3) tags.add(value);
      }
    }
    return tags;
  }
});
