import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { encodeFramed, parseSchema, readFrame, type SchemaSource } from '../../src/index.ts';
import { fromSubject, type SubjectOptions } from '../../src/registry/index.ts';

const place = { topic: 'users', part: 'value' } as const;
const versionsPath = '/subjects/users-value/versions';

/** Starts a registry with one subject, whose ids are its version numbers. */
async function startRegistry(...sources: readonly SchemaSource[]) {
  const responses = new Map<string, object>();
  const requests: string[] = [];
  const versions: number[] = [];
  const register = ({ type, text, references }: SchemaSource, rest = {}): void => {
    const id = versions.push(versions.length + 1);
    for (const each of references) responses.set(`/subjects/${each.name}/versions/${id}`, { schema: each.text });
    const named = references.map(({ name }) => ({ name, subject: name, version: id }));
    for (const path of [`${versionsPath}/${id}`, `${versionsPath}/latest`, `/schemas/ids/${id}`])
      responses.set(path, { id, schemaType: type, schema: text, references: named, ...rest });
    responses.set(versionsPath, versions).set(`/schemas/ids/${id}/subjects`, ['users-value']);
  };
  for (const source of sources) register(source);
  const server = createServer(({ url = '' }, response) => {
    requests.push(url);
    const found = responses.get(url.replace(/\?.*/, ''));
    response.writeHead(found ? 200 : 404).end(JSON.stringify(found ?? { error_code: 40401 }));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return { registry: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, register, requests, responses };
}

const write = ({ type, text, references }: SchemaSource, id: number, value: unknown): Uint8Array =>
  encodeFramed(parseSchema(type, text, references), id, value);
const record = (name: string, ...fields: object[]): string => JSON.stringify({ type: 'record', name, fields });
const closed = (properties: object, ...required: string[]) => ({
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});
const json = (schema: object): SchemaSource => ({ type: 'JSON', text: JSON.stringify(schema), references: [] });
const avro = (text: string): SchemaSource => ({ type: 'AVRO', text, references: [] });
const proto = (text: string): SchemaSource => ({
  type: 'PROTOBUF',
  text: `syntax = "proto3"; ${text}`,
  references: [],
});

/** The versions differ only in a reference. */
const formats = {
  Avro: (name: string): SchemaSource => ({
    ...avro(record('User', { name: 'contact', type: 'Contact' })),
    references: [{ name: 'Contact', text: record('Contact', { name, type: 'string', default: '' }) }],
  }),
  Protobuf: (name: string): SchemaSource => ({
    ...proto('import "c.proto"; message User { Contact contact = 1; }'),
    references: [{ name: 'c.proto', text: proto(`message Contact { string ${name} = ${name.length}; }`).text }],
  }),
  JSON: (name: string): SchemaSource => ({
    ...json(closed({ contact: { $ref: 'c.json' } })),
    references: [{ name: 'c.json', text: json(closed({ [name]: { type: 'string' } })).text }],
  }),
};
const user = { contact: { email: 'a@example.com' } };

it.each(Object.entries(formats))(
  'keeps its %s schema, in any notation, after a later version',
  async (name, version) => {
    const { registry } = await startRegistry(version('fax'), version('email'), version('mobile'));
    const { type, text, references } = version('email');
    const schema = { type, text: ` ${text}`, references: references.map((one) => ({ ...one, text: ` ${one.text}` })) };
    const codec = fromSubject({ registry, schema });
    const bytes = await codec.encode(user, place);
    expect(bytes).toEqual(write(schema, 2, user));
    expect(await codec.decode(bytes, place)).toEqual(user);

    const later = { contact: { mobile: '1' } };
    await expect(codec.encode(later, place)).rejects.toMatchObject({ code: 'INVALID_DATA' });
    for (const topic of ['users', 'users-again']) {
      const value = await codec.decode(write(version('mobile'), 3, later), { ...place, topic });
      expect(value).toEqual({ contact: name === 'JSON' ? {} : { email: '' } });
      expect(readFrame(await codec.encode(value, place))?.id).toBe(2);
    }
  },
);

it('writes nothing until its schema is registered, and does not repeat its search meanwhile', async () => {
  const { registry, register, requests } = await startRegistry(formats.Avro('fax'));
  const codec = fromSubject({ registry, schema: formats.Avro('email') });
  for (const _ of [1, 2]) await expect(codec.encode(user, place)).rejects.toMatchObject({ code: 'INVALID_SCHEMA' });
  expect(requests.filter((path) => path === `${versionsPath}/1`)).toHaveLength(1);
  register(formats.Avro('email'));
  expect(readFrame(await codec.encode(user, place))?.id).toBe(2);
});

it('passes over later versions that it cannot fetch or parse', async () => {
  const schema = avro('"int"');
  const { registry, responses } = await startRegistry(schema, avro('{'), formats.Avro('fax'));
  responses.delete('/subjects/Contact/versions/3');
  expect(await fromSubject({ registry, schema }).encode(5, place)).toEqual(write(schema, 1, 5));
});

it('does not bypass a rule of the latest version', async () => {
  const schema = avro('"int"');
  const { registry, register } = await startRegistry(schema);
  register(avro('"long"'), { ruleSet: { domainRules: [{ name: 'hide', kind: 'TRANSFORM' }] } });
  await expect(fromSubject({ registry, schema }).encode(5, place)).rejects.toThrow('the rule "hide"');
  expect(await fromSubject({ registry, schema, ignoreRules: true }).encode(5, place)).toEqual(write(schema, 1, 5));
});

it.each<[string, SchemaSource, SchemaSource, unknown]>([
  ['no required Avro field', avro(record('U', { name: 'id', type: 'int' })), avro(record('U')), {}],
  ['another message', proto('message U {}'), proto('message Payment {}'), {}],
  ['another field type', proto('message U { int32 a = 1; }'), proto('message U { sint32 a = 1; }'), { a: 1 }],
  ['no required property', json(closed({ id: {} }, 'id')), json({}), { other: 1 }],
  ['a new option', json({ oneOf: [{ type: 'null' }, closed({ a: {} }, 'a')] }), json({}), { b: 1 }],
  ['another format', avro('"int"'), json({}), 5],
])('refuses a record with %s, which its types do not describe', async (_, schema, later, value) => {
  const { registry } = await startRegistry(schema, later);
  await expect(fromSubject({ registry, schema }).decode(write(later, 2, value), place)).rejects.toMatchObject({
    code: 'INVALID_DATA',
    message: expect.stringContaining("the program's schema cannot read this record of schema 2"),
  });
});

it.each<[string, object, unknown, unknown]>([
  ['an open object', { type: 'object' }, { a: 1 }, { a: 1 }],
  ['a missing default', closed({ a: { default: 1 } }, 'a'), {}, {}],
  ['a union', { oneOf: [closed({ a: {} }), closed({ a: {}, b: {} })] }, { a: 1, b: 2, c: 3 }, { a: 1, b: 2 }],
  [
    'unevaluated properties',
    { anyOf: [{ properties: { a: {} } }], unevaluatedProperties: false },
    { a: 1, c: 3 },
    { a: 1 },
  ],
  ['a negation', { ...closed({ a: {} }), not: closed({}) }, { a: 1, c: 3 }, { a: 1 }],
  ['a long array', { items: closed({}) }, Array(5000).fill({ c: 3 }), Array(5000).fill({})],
])('converts JSON with %s', async (_, own, value, expected) => {
  const { registry } = await startRegistry(json({}));
  expect(await fromSubject({ registry, schema: json(own) }).decode(write(json({}), 1, value), place)).toEqual(expected);
});

it.each([true, false])('warns of an id of another subject (with schema: %s)', async (isPinned) => {
  const [other, schema] = [proto('message E { string name = 1; }'), proto('message E { string payer = 1; }')];
  const { registry, responses } = await startRegistry(other, schema);
  responses.set('/schemas/ids/1/subjects', [`others-${isPinned}`]);
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await fromSubject({ registry, ...(isPinned && { schema }) }).decode(write(other, 1, {}), place);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('others-'), 'StreamBusWarning', 'SB_SCHEMA_ID_FOREIGN']]);
});

it('names the options for Avro records in a topic without a subject', async () => {
  const { registry } = await startRegistry(avro('"int"'));
  const decoding = fromSubject({ registry }).decode(write(avro('"int"'), 1, 5), { ...place, topic: 'users-again' });
  await expect(decoding).rejects.toThrow('set the option subject or schema');
});

it.each<[object, RegExp]>([
  [{ schema: null }, /schema/],
  [{ schema: '"int"' }, /schema/],
  [{ schema: avro('"Missing"') }, /Missing/],
  [{ schema: proto('message U {}'), message: 'Missing' }, /Missing/],
  [{ schema: proto('message U {}'), protobufFields: 'written' }, /protobufFields/],
])('refuses %j at the call', (options, message) => {
  expect(() => fromSubject({ registry: [], ...options } as SubjectOptions)).toThrow(message);
});
