import { nodeClock } from '@streambus/runtime/node';
import { ProtobufSchema } from '@streambus/schemas';
import { describe, expect, it } from 'vitest';
import { createMemorySchemaLog } from '../src/index.ts';
import { startTestRegistry } from './test-registry.ts';

const proto3 = (text: string): string => `syntax = "proto3";\n${text}\n`;
const descriptorOf = (text: string): string => new ProtobufSchema(text).serialized;

/** Starts a registry whose subject has these versions, with ids from 1, exactly as they are written. */
async function startWith(...texts: string[]) {
  const log = createMemorySchemaLog(nodeClock);
  const records = texts.map((schema, index) => {
    const version = { subject: 's', version: index + 1 };
    return {
      key: Buffer.from(JSON.stringify({ keytype: 'SCHEMA', ...version, magic: 1 })),
      value: Buffer.from(JSON.stringify({ ...version, id: index + 1, schemaType: 'PROTOBUF', schema, deleted: false })),
    };
  });
  await log.append(records, 0);
  const { send } = await startTestRegistry({ log });
  const post = async (path: string, schema: string) =>
    (await send('POST', `/subjects/s${path}`, { schemaType: 'PROTOBUF', schema })).body;
  return {
    send,
    find: (schema: string, query = '') => post(query, schema),
    register: (schema: string, query = '') => post(`/versions${query}`, schema),
  };
}

const tagged = proto3(`import "confluent/meta.proto"; option java_package = "com" ".acme";
  message Person { reserved 0x10 to 536870911; string name = 1 [json_name = "name", (confluent.field_meta) = { tags: ["PII"] }]; map<string, int32> m = 2; }`);

describe('a Protobuf schema', () => {
  const unreadable = proto3('message M { string email = 1 [(confluent.field_meta).tags = "PII" deprecated = true]; }');

  it('with unreadable tags has no descriptor, but is returned and found as text', async () => {
    const { find, send } = await startWith(unreadable);
    expect(await find(unreadable)).toMatchObject({ id: 1 });
    expect((await send('GET', '/schemas/ids/1')).body).toMatchObject({ schema: unreadable });
    expect((await send('GET', '/schemas/ids/1?format=serialized')).body).toMatchObject({
      error_code: 42201,
      message: expect.stringContaining('email: a malformed option has tags'),
    });
  });

  it('keeps unreadable tags if it is imported with normalization', async () => {
    const { find, send } = await startWith(tagged);
    await send('PUT', '/mode/s?force=true', { mode: 'IMPORT' });
    await send('POST', '/subjects/s/versions?normalize=true', { id: 7, schemaType: 'PROTOBUF', schema: unreadable });
    expect(await find(unreadable, '?normalize=true')).toMatchObject({ id: 7, schema: expect.stringContaining('PII') });
  });

  it('is found by its descriptor, whatever the notation of its options', async () => {
    const { find, register } = await startWith(tagged);
    expect(await find(descriptorOf(tagged))).toMatchObject({ id: 1 });
    expect(await register(descriptorOf(tagged))).toMatchObject({ id: 1 });
    expect(await find(descriptorOf(tagged.replace('PII', 'OTHER')))).toMatchObject({ error_code: 40403 });
  });

  it("is found if its map is spelled out, as Confluent's registry stores it", async () => {
    const { find } = await startWith(
      proto3(
        'message M { repeated .M.AEntry a = 1; message AEntry { option map_entry = true; string key = 1; int32 value = 2; } }',
      ),
    );
    expect(await find(proto3('message M { map<string, int32> a = 1; }'))).toMatchObject({ id: 1 });
  });

  it('that was stored without the options of its descriptor is found until a complete version is registered', async () => {
    const { find, register, send } = await startWith(
      proto3('import "confluent/meta.proto"; message Person { string name = 1; map<string, int32> m = 2; }'),
    );
    const descriptor = descriptorOf(tagged);
    expect(await find(descriptor)).toMatchObject({ id: 1 });
    expect(await find(descriptor, '?normalize=true')).toMatchObject({ id: 1 });
    expect(await find(tagged)).toMatchObject({ error_code: 40403 });
    await send('PUT', '/mode/s', { mode: 'READONLY' });
    expect(await register(descriptor)).toMatchObject({ id: 1 });
    await send('PUT', '/mode/s', { mode: 'READWRITE' });
    expect(await register(descriptor)).toMatchObject({ id: 2 });
    expect(await find(descriptor)).toMatchObject({ id: 2 });
  });

  it('that was stored without the options of a oneof is found', async () => {
    const options =
      'import "google/protobuf/descriptor.proto"; extend google.protobuf.OneofOptions { bool needed = 1071; }';
    const { find } = await startWith(proto3(`${options} message M { oneof o { int32 a = 1; } }`));
    expect(
      await find(proto3(`${options} message M { oneof o { option (needed) = true; int32 a = 1; } }`)),
    ).toMatchObject({ id: 1 });
  });

  const defined =
    'import "google/protobuf/descriptor.proto"; extend google.protobuf.FileOptions { repeated string x = 1071; }';
  const extend = (name: string, number: number) => `extend google.protobuf.FieldOptions { bool ${name} = ${number}; }`;
  it.each([
    ['services', 'service A {}', 'service B {}'],
    ['extensions', extend('a', 1073), extend('b', 1072)],
    ['repeated options', 'option (x) = "a";', 'option (x) = "b";'],
    ['tags', 'option (confluent.file_meta).tags = "A";', 'option (confluent.file_meta).tags = "B";'],
    ['unresolved extensions', 'extend Unknown { bool a = 1; }', 'extend Unknown { bool b = 2; }'],
  ])('that was normalized by sorting its %s keeps its id', async (_, first, second) => {
    const { register } = await startWith(proto3(`${defined} ${first} ${second} message M {}`));
    const sent = proto3(`${defined} ${second} ${first} message M {}`);
    expect(await register(sent, '?normalize=true')).toMatchObject({ id: 1 });
  });

  it('that was stored with a default of bytes escaped twice is found', async () => {
    const withDefault = (literal: string) => `message M { optional bytes a = 1 [default = "${literal}"]; }`;
    const { find } = await startWith(withDefault(String.raw`\\001`));
    expect(await find(descriptorOf(withDefault(String.raw`\001`)))).toMatchObject({ id: 1 });
  });

  it('keeps its id if a later version differs only in notation', async () => {
    const texts = ['[json_name = "a"]', ''].map(
      (options) => new ProtobufSchema(proto3(`message M { string a = 1 ${options}; }`)).text,
    );
    const { register } = await startWith(...texts);
    expect(await Promise.all(texts.map((text) => register(text)))).toMatchObject([{ id: 1 }, { id: 2 }]);
  });

  it('that protoc refuses keeps its id and can be followed by a valid version, but not by an invalid one', async () => {
    const stored = proto3('message M { reserved 1; string a = 1; }');
    const { find, register } = await startWith(stored);
    expect(await find(stored)).toMatchObject({ id: 1 });
    expect(await register(stored)).toMatchObject({ id: 1 });
    const next = proto3('message M { string a = 1; } service S { rpc A (M) returns (Unknown); }');
    expect(await register(next)).toMatchObject({ error_code: 42201 });
    expect(await register(next, '?normalize=true')).toMatchObject({ error_code: 42201 });
    expect(await register(next.replace('Unknown', 'M'))).toMatchObject({ id: 2 });
  });
});

it.each([
  'message M { string a = 1 [(confluent.field_meta).tags: "PII"]; }',
  'message M { string a = 1; reserved 3, "old"; }',
])('refuses a file whose only change is the typo in %s', async (message) => {
  const file = (text: string): string => proto3(`import "confluent/meta.proto"; ${text}`);
  const schema = file(message);
  const { register, send } = await startWith(file('message M { string a = 1; }'));
  expect(await register(schema)).toMatchObject({ error_code: 42201 });
  const checked = await send('POST', '/compatibility/subjects/s/versions/latest', { schemaType: 'PROTOBUF', schema });
  expect(checked.body).toMatchObject({ error_code: 42201 });
  const normalized = await startWith(new ProtobufSchema(file('message M { string a = 1; }')).normalized);
  expect(await normalized.register(schema, '?normalize=true')).toMatchObject({ error_code: 42201 });
  // A version that was stored with the typo is still found, also in another notation.
  const stored = await startWith(schema);
  expect(await stored.register(schema.replace('string a', '/* a */ string  a'))).toMatchObject({ id: 1 });
  expect(await stored.register(schema, '?normalize=true')).toMatchObject({ id: 1 });
});

it.each([
  ['edition 2024', 'edition = "2024"; export message M {}'],
  ['the import "google/type/date.proto"', proto3('import "google/type/date.proto"; message M {}')],
])('refuses %s while older brokers may be running', async (feature, schema) => {
  let level = 12;
  const { send } = await startTestRegistry({ metadataLevel: () => level });
  const register = async (subject: string, text: string) =>
    (await send('POST', `/subjects/${subject}/versions`, { schemaType: 'PROTOBUF', schema: text })).body;
  expect(await register('a', schema)).toMatchObject({ error_code: 42205, message: expect.stringContaining(feature) });
  expect(await register('b', 'edition = "2023"; import "google/protobuf/any.proto";')).toMatchObject({ id: 1 });
  level = 14;
  expect(await register('a', schema)).toMatchObject({ id: 2 });
});

it('finds a normalized version without normalize=true', async () => {
  const { find, register } = await startWith(proto3('message M {}'));
  const schema = proto3('message M { int32 b = 2; int32 a = 1; }');
  expect(await register(schema, '?normalize=true')).toMatchObject({ id: 2 });
  expect(await find(schema)).toMatchObject({ id: 2 });
});
