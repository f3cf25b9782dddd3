import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { fromSubject } from '../../src/registry/index.ts';

const place = { topic: 'orders', part: 'value' } as const;
const schema = 'syntax = "proto3"; message Order { int32 count = 1; } message Refund { int32 cents = 1; }';

async function listen(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const startRegistry = (): Promise<string> =>
  listen((_, response) => response.end(JSON.stringify({ id: 1, schemaType: 'PROTOBUF', schema })));

it('rejects a record of another message than the given one', async () => {
  const registry = await startRegistry();
  const refunds = fromSubject({ registry, message: 'Refund' });
  const record = await refunds.encode({ cents: 5 }, place);
  expect(await refunds.decode(record, place)).toEqual({ cents: 5 });
  expect(await fromSubject({ registry }).decode(record, place)).toEqual({ cents: 5 });
  await expect(fromSubject({ registry, message: 'Order' }).decode(record, place)).rejects.toMatchObject({
    code: 'INVALID_DATA',
    message: 'the record has the message Refund, not Order',
  });
});

it.each<[string, RequestListener]>([
  ['no response', () => {}],
  ['half a response', (_, response) => response.write('{')],
])('gives up on a registry that sends %s', async (_, listener) => {
  const codec = fromSubject({ registry: await listen(listener), timeoutMs: 50 });
  await expect(codec.encode({}, place)).rejects.toMatchObject({
    message: expect.stringContaining('does not respond'),
    retriable: true,
  });
});

it('asks an address last once it has failed to respond', async () => {
  let requests = 0;
  const broken = await listen(({ socket }) => {
    requests++;
    socket.destroy();
  });
  const codec = fromSubject({ registry: [broken, await startRegistry()] });
  for (const topic of ['orders', 'refunds']) await codec.encode({}, { topic, part: 'value' });
  expect(requests).toBe(1);
});

it('authenticates with the credentials in the URL, and keeps them out of errors', async () => {
  const expected = `Basic ${Buffer.from('ann:sé@cret').toString('base64')}`;
  const address = await listen(({ headers }, response) => {
    response.statusCode = headers.authorization === expected ? 200 : 401;
    response.end(JSON.stringify({ id: 1, schemaType: 'PROTOBUF', schema }));
  });
  const encode = (start: string) => fromSubject({ registry: address.replace('http://', start) }).encode({}, place);
  expect(await encode('http://ann:sé%40cret@')).toHaveLength(6);
  await expect(encode('http://ann:wrong@')).rejects.toMatchObject({
    message: `${address}/subjects/orders-value/versions/latest: status 401`,
    retriable: false,
  });
  await expect(encode('ann:wrong@')).rejects.toThrow(/^\*{3}@127\.0\.0\.1:\d+ is not a URL/);
});

it.each(['{}', 'null', '[]', '{"id":1,"schema":5}', '<html>'])(
  'does not take the response %s for a schema',
  async (body) => {
    const broken = await listen((_, response) => response.end(body));
    const record = Uint8Array.of(0, 0, 0, 0, 1, 0, 8, 5);
    await expect(fromSubject({ registry: broken }).decode(record, place)).rejects.toMatchObject({
      message: `${broken}/subjects/orders-value/versions/latest?deleted=true: the response is not a schema`,
      retriable: true,
    });
    expect(await fromSubject({ registry: [broken, await startRegistry()] }).decode(record, place)).toEqual({
      count: 5,
    });
  },
);

it('does not encode with a schema whose id is missing', async () => {
  const registry = await listen((_, response) => response.end(JSON.stringify({ schemaType: 'PROTOBUF', schema })));
  await expect(fromSubject({ registry }).encode({}, place)).rejects.toMatchObject({ retriable: true });
});

it('reports the status of a response that is not JSON', async () => {
  const registry = await listen((_, response) => response.writeHead(403).end('<html>'));
  await expect(fromSubject({ registry }).encode({}, place)).rejects.toMatchObject({
    message: expect.stringContaining('status 403, and the response is not JSON'),
    retriable: true,
  });
});

const counted = Uint8Array.of(0, 0, 0, 0, 1, 0, 8, 5);

const startProxy = (status: number): Promise<string> =>
  listen(({ url }, response) => {
    if (url?.split('?')[0] === '/schemas/ids/1') response.end(JSON.stringify({ schemaType: 'PROTOBUF', schema }));
    else response.writeHead(status).end('<html>');
  });

it.each([401, 403, 404, 405])('decodes Protobuf if a proxy refuses subjects with status %i', async (status) => {
  expect(await fromSubject({ registry: await startProxy(status) }).decode(counted, place)).toEqual({ count: 5 });
});

/** Starts a registry that has responses for some paths, and refuses the others. */
function startRefusing(status: number, body: string, schemas: Readonly<Record<string, unknown>>): Promise<string> {
  return listen(({ url = '' }, response) => {
    const found = schemas[decodeURIComponent(url)];
    if (found === undefined) response.writeHead(status).end(body);
    else response.end(JSON.stringify(found));
  });
}

const protobuf = (text: string) => ({ schemaType: 'PROTOBUF', schema: `syntax = "proto3"; ${text}` });
const inTwoContexts = {
  '/schemas/ids/1': protobuf('message User { int32 age = 1; }'),
  '/schemas/ids/1?subject=orders-value': protobuf('message Order { int32 count = 1; }'),
};

it.each([
  [403, '{"error_code":40301}'],
  [403, '<html>'],
  [404, '<html>'],
  [404, '{"message":"no route"}'],
])('lets the registry follow an alias whose lookup is refused with %i %s', async (status, body) => {
  const registry = await startRefusing(status, body, inTwoContexts);
  expect(await fromSubject({ registry }).decode(counted, place)).toEqual({ count: 5 });
});

it('does not search other contexts for a subject that does not exist', async () => {
  const registry = await startRefusing(404, '{"error_code":40401}', inTwoContexts);
  expect(await fromSubject({ registry }).decode(counted, place)).toEqual({ age: 5 });
});

it('reads references in the context of an alias whose lookup is refused', async () => {
  const schemas = {
    '/schemas/ids/1?subject=orders-value': {
      ...protobuf('import "item.proto"; message Order { Item item = 1; }'),
      references: [{ name: 'item.proto', subject: 'item', version: 1 }],
    },
    '/subjects/item/versions/1?deleted=true': protobuf('message Item { int32 age = 1; }'),
    '/subjects/:.eu:item/versions/1?deleted=true': protobuf('message Item { int32 count = 1; }'),
  };
  const decode = async (subjects: readonly string[]) => {
    const all = { ...schemas, '/schemas/ids/1/subjects?subject=orders-value&deleted=true': subjects };
    const codec = fromSubject({ registry: await startRefusing(403, '{}', all) });
    return codec.decode(Uint8Array.of(0, 0, 0, 0, 1, 0, 10, 2, 8, 5), place);
  };
  expect(await decode([':.eu:archive'])).toEqual({ item: { count: 5 } });
  await expect(decode([])).rejects.toThrow('the context of its references is unknown');
});

it('does not guess the context of an id while the subject is unavailable', async () => {
  const codec = fromSubject({ registry: await startProxy(502) });
  await expect(codec.decode(counted, place)).rejects.toMatchObject({ retriable: true });
});

it('decodes Protobuf without a place', async () => {
  const codec = fromSubject({ registry: await startRegistry() });
  expect(await codec.decode(counted, undefined as never)).toEqual({ count: 5 });
});

it.each([protobuf('message Order { int32 count = 1; }'), { schemaType: 'JSON', schema: '{}' }])(
  'decodes an Avro record after its subject has changed to $schemaType',
  async (latest) => {
    const fields = ['count', 'cents'].map((name) => ({ name, type: 'int' }));
    const registry = await startRefusing(404, '{"error_code":40401}', {
      '/schemas/ids/1': { schema: JSON.stringify({ type: 'record', name: 'Order', fields }) },
      '/subjects/orders-value/versions/latest': { id: 2, ...latest },
    });
    const record = Uint8Array.of(0, 0, 0, 0, 1, 8, 100);
    expect(await fromSubject({ registry }).decode(record, place)).toEqual({ count: 4, cents: 50 });
  },
);

it('accepts null as the references of a schema', async () => {
  const body = JSON.stringify({ id: 1, schemaType: 'PROTOBUF', schema, references: null });
  const registry = await listen((_, response) => response.end(body));
  expect(await fromSubject({ registry }).decode(counted, place)).toEqual({ count: 5 });
});

it.each([
  ['renamed and added fields', 'message Order { int32 total = 1; string note = 2; }', { total: 5, note: '' }],
  ['another first message', 'message Place {} message Order { int32 total = 1; }', { total: 5 }],
  ['a field of another type', 'message Order { sint32 total = 1; }', { count: 5 }],
  ['no such message', 'message Refund { int32 cents = 1; }', { count: 5 }],
  ['another package', 'package acme; message Order { int32 total = 1; }', { count: 5 }],
])('decodes Protobuf of the subject with a version that has %s', async (_, latest, expected) => {
  const written = protobuf('message Order { int32 count = 1; } message Unused {}');
  const registry = await startRefusing(404, '{"error_code":40401}', {
    '/subjects/orders-value/versions/latest': { id: 2, ...protobuf(latest) },
    '/schemas/ids/1': written,
    '/schemas/ids/1/subjects?subject=orders-value&deleted=true': ['orders-value'],
    '/schemas/ids/3': written,
    '/schemas/ids/3/subjects?subject=orders-value&deleted=true': ['refunds-value'],
  });
  const codec = fromSubject({ registry });
  expect(await codec.decode(counted, place)).toEqual(expected);
  // An id of another subject causes a warning.
  using _warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  expect(await codec.decode(counted.with(4, 3), place)).toEqual({ count: 5 });
});

/** Returns a registry whose subject had the version `fetched`, and a record of a later version. */
async function withLaterVersion(fetched: string, later: string, value: unknown) {
  const latest = '/subjects/orders-value/versions/latest';
  const ofProducer = await startRefusing(404, '{}', { [latest]: { id: 2, ...protobuf(later) } });
  const registry = await startRefusing(404, '{"error_code":40401}', {
    [latest]: { id: 1, ...protobuf(fetched) },
    '/schemas/ids/1': protobuf(fetched),
    '/schemas/ids/2': protobuf(later),
    '/schemas/ids/2/subjects?subject=orders-value&deleted=true': ['orders-value'],
  });
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  vi.stubEnv('STREAMBUS_UPGRADE_NOTICES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const warnings = () => warn.mock.calls.filter(([message]) => String(message).includes('protobufFields'));
  return { registry, warnings, record: await fromSubject({ registry: ofProducer }).encode(value, place) };
}

it('keeps the fields that only a later Protobuf version has, at every depth, and can send the value on', async () => {
  const fields = 'int32 count = 1; repeated Tree parts = 2; map<string, Tree> named = 3;';
  const leaf = { count: 2, parts: [], named: {} };
  const noted = { ...leaf, note: 'inner' };
  const value = { count: 1, parts: [noted], named: { a: noted }, note: 'outer' };
  const { registry, record, warnings } = await withLaterVersion(
    `message Tree { ${fields} }`,
    `message Tree { ${fields} string note = 4; }`,
    value,
  );
  const codec = fromSubject({ registry });
  const decoded = await codec.decode(record, place);
  expect(decoded).toEqual(value);
  expect(warnings()).toEqual([
    [expect.stringContaining('adds fields to values of Tree'), 'StreamBusWarning', 'SB_PROTOBUF_FIELD_ADDED'],
  ]);
  const sentOn = await codec.decode(await codec.encode(decoded, place), place);
  expect(sentOn).toEqual({ count: 1, parts: [leaf], named: { a: leaf } });
  expect(warnings()).toHaveLength(2);
  await expect(codec.encode({ note: 'new' }, place)).rejects.toThrow('has no field "note"');
});

it.each([
  ['all', { id: 1, extra: 2 }, 0],
  ['fetched', { id: 1 }, 0],
  ['written', { id: 1, extra: 2 }, 0],
  [undefined, { id: 1, extra: 2 }, 1],
] as const)('with protobufFields %s, a record with a later field is %j', async (protobufFields, expected, times) => {
  const { registry, record, warnings } = await withLaterVersion(
    'message Grown { int32 id = 1; }',
    'message Grown { int32 id = 1; int32 extra = 2; }',
    { id: 1, extra: 2 },
  );
  const codec = fromSubject({ registry, ...(protobufFields && { protobufFields }) });
  await codec.decode(record, place);
  expect(structuredClone(await codec.decode(record, place))).toEqual(expected);
  expect(warnings()).toHaveLength(times);
});

const closed = (properties: object) => ({ type: 'object', properties, additionalProperties: false });
const avroRecord = (name: string, types: object) => ({
  type: 'record',
  name,
  fields: Object.entries(types).map(([field, type]) => ({ name: field, type })),
});
const line = 'message Line { int32 count = 1; }';

// Each case adds a field of another name, because the warnings are those of the process.
it.each([
  ['the same codec', 'coupon', undefined],
  [
    'another codec of the subject',
    'carrier',
    protobuf(`message Sale { string status = 1; repeated Line lines = 2; } ${line}`),
  ],
  ['another message', 'channel', protobuf(`message Paid { repeated Line lines = 1; string status = 2; } ${line}`)],
  [
    'Avro',
    'region',
    {
      schema: JSON.stringify(
        avroRecord('Paid', { status: 'string', lines: { type: 'array', items: avroRecord('Line', { count: 'int' }) } }),
      ),
    },
  ],
  [
    'a closed JSON Schema',
    'seller',
    {
      schemaType: 'JSON',
      schema: JSON.stringify(
        closed({ status: {}, lines: { items: { anyOf: [{ type: 'null' }, closed({ count: {} })] } } }),
      ),
    },
  ],
])('sends a copy of a value with a later Protobuf field on with %s', async (_, added, target) => {
  const version = (field: string) =>
    `message Sale { string status = 1; repeated Line lines = 2; ${field} } message Line { int32 count = 1; ${field} }`;
  const { registry, record, warnings } = await withLaterVersion(version(''), version(`string ${added} = 3;`), {
    lines: [{ count: 1, [added]: 'a' }, { count: 2 }],
    [added]: 'b',
  });
  const input = fromSubject<object>({ registry, protobufFields: 'all' });
  const output =
    target === undefined
      ? input
      : fromSubject({ registry: await listen((_, response) => response.end(JSON.stringify({ id: 1, ...target }))) });
  const expected = { status: 'paid', lines: [{ count: 1 }, { count: 2 }] };
  const value = await input.decode(record, place);
  // The first call encodes a snapshot, because it has to wait for the schema.
  for (const copy of [
    { ...value, status: 'paid' },
    Object.assign(value, { status: 'paid' }),
    structuredClone(value),
    JSON.parse(JSON.stringify(value)),
  ])
    expect(await output.decode(await output.encode(copy, place), place)).toEqual(expected);
  expect(warnings()).toEqual([
    [expect.stringContaining(`"${added}"`), 'StreamBusWarning', 'SB_PROTOBUF_FIELD_OMITTED'],
  ]);
  await expect(output.encode({ ...value, status: 'paid', stauts: 'paid' }, place)).rejects.toThrow('"stauts"');
});

it('adds a later Protobuf field without marks or warnings, and still refuses other unknown fields', async () => {
  const value = { sku: 'a', shelf: 'b' };
  const { registry, record, warnings } = await withLaterVersion(
    'message Stock { string sku = 1; }',
    'message Stock { string sku = 1; string shelf = 2; }',
    value,
  );
  vi.unstubAllEnvs();
  const codec = fromSubject<object>({ registry });
  expect(Reflect.ownKeys(await codec.decode(record, place))).toEqual(['sku', 'shelf']);
  expect(warnings()).toEqual([]);
  await expect(codec.encode({ sku: 'a', shlef: 'b' }, place)).rejects.toThrow('"shlef"');
  const unrelated = fromSubject({ registry: await startRegistry() });
  await expect(unrelated.encode({ count: 1, shelf: 'c' }, place)).rejects.toThrow('"shelf"');
});

/** Returns a value with a field that its reader's version lacks. */
async function decodeAdded(type: string, name: string, value: unknown) {
  const version = (field: string) =>
    `import "google/protobuf/timestamp.proto"; message User { string id = 1; ${field} }`;
  const later = version(`${type} ${name} = 2;`);
  const { registry, record, warnings } = await withLaterVersion(version(''), later, { id: 'a', [name]: value });
  const codec = fromSubject<Record<string, unknown>>({ registry, protobufFields: 'all' });
  return { codec, record, warnings, decoded: await codec.decode(record, place) };
}

const stringFields = (names: string[], type: unknown) => Object.fromEntries(names.map((name) => [name, type]));
const targets = Object.entries({
  protobuf: (...names: string[]) =>
    protobuf(`message Pay { ${names.map((name, index) => `string ${name} = ${index + 1};`).join(' ')} }`),
  avro: (...names: string[]) => ({ schema: JSON.stringify(avroRecord('Pay', stringFields(names, 'string'))) }),
  json: (...names: string[]) => ({ schemaType: 'JSON', schema: JSON.stringify(closed(stringFields(names, {}))) }),
});

/** Returns a codec that has fetched one version of a subject, which then gets another, or an outage. */
async function outdatedCodec(fetched: object, current: object | 'outage') {
  const listener = vi.fn<RequestListener>((_, response) =>
    current === 'outage' ? response.writeHead(503).end() : response.end(JSON.stringify({ id: 2, ...current })),
  );
  listener.mockImplementationOnce((_, response) => response.end(JSON.stringify({ id: 1, ...fetched })));
  const registry = await listen(listener);
  const codec = fromSubject({ registry });
  await codec.encode({ id: 'p' }, place);
  return { registry, codec };
}

it.each(targets)('writes a decoded field that the current version of the target has: %s', async (name, version) => {
  const { decoded, warnings } = await decodeAdded('string', name, 'EUR');
  const { registry, codec } = await outdatedCodec(version('id'), version('id', name));
  expect(await fromSubject({ registry }).decode(await codec.encode(decoded, place), place)).toEqual(decoded);
  expect(warnings()).toEqual([]);
});

it.each(targets)('refuses a hand-written field that has the name of a decoded one: %s', async (_, version) => {
  await decodeAdded('string', 'currency', 'EUR');
  const { codec } = await outdatedCodec(version('id'), version('id'));
  await expect(codec.encode({ id: 'p', currency: 'JPY' }, place)).rejects.toThrow('currency');
});

it.each(targets)('sends a decoded value on if the current version is unknown or unfit: %s', async (_, version) => {
  const { decoded } = await decodeAdded('string', 'city', 'Bern');
  for (const current of ['outage', version('renamed', 'city')] as const) {
    const { codec } = await outdatedCodec(version('id'), current);
    expect(await codec.encode(decoded, place)).toEqual(await codec.encode({ id: 'a' }, place));
  }
});

it.each(targets)('sends a decoded value on that was reshaped, or changed in place: %s', async (_, version) => {
  const { decoded } = await decodeAdded('int64', 'serial', 2n ** 60n + 1n);
  const registry = await listen((_, response) => response.end(JSON.stringify({ id: 1, ...version('user') })));
  const encode = (value: unknown) => fromSubject({ registry }).encode(value, place);
  const { id, ...rest } = decoded;
  for (const value of [{ user: id, ...rest }, Object.assign(decoded, { id: undefined, user: id, serial: 0 })])
    expect(await encode(value)).toEqual(await encode({ user: id }));
});

it.each([
  ['bytes', Uint8Array.of(1, 2)],
  ['double', Number.NaN],
  ['google.protobuf.Timestamp', new Date(1000)],
  ['map<string, User>', { a: { id: 'b' } }],
])('recognizes a decoded field of the type %s in a copy', async (type, value) => {
  const { codec, decoded } = await decodeAdded(type, 'typed', value);
  for (const copy of [{ ...decoded }, structuredClone(decoded), JSON.parse(JSON.stringify(decoded))])
    expect(await codec.encode(copy, place)).toEqual(await codec.encode({ id: 'a' }, place));
});

it('sends a copy on after more values than the process remembers', async () => {
  const { codec, record, decoded } = await decodeAdded('string', 'trace', 'first');
  for (let trace = 10_000; trace < 45_000; trace++)
    await codec.decode(Buffer.concat([record.subarray(0, -5), Buffer.from(String(trace))]), place);
  expect(await codec.encode({ ...decoded }, place)).toEqual(await codec.encode({ id: 'a' }, place));
  await expect(codec.encode({ trace: 'other' }, place)).rejects.toThrow('"trace"');
});

it('encodes a field that another process has decoded with the version that has it', async () => {
  let latest = { id: 1, ...protobuf('message Box { int32 width = 1; }') };
  const listener = vi.fn<RequestListener>((_, response) => response.end(JSON.stringify(latest)));
  const codec = fromSubject({ registry: await listen(listener) });
  const plain = await codec.encode({ width: 1 }, place);
  latest = { id: 2, ...protobuf('message Box { int32 width = 1; int32 girth = 2; }') };
  const send = async () => [...(await codec.encode({ width: 1, girth: 2 }, place))];
  const records = [...(await Promise.all([send(), send()])), await send()];
  expect(records).toEqual(Array(3).fill([0, 0, 0, 0, 2, 0, 8, 1, 16, 2]));
  expect(listener).toHaveBeenCalledTimes(2);
  expect(await codec.encode({ width: 1 }, place)).toEqual(plain);
  listener.mockImplementation((_, response) => response.writeHead(503).end());
  await expect(codec.encode({ girth: 2, widht: 1 }, place)).rejects.toMatchObject({
    message: expect.stringContaining('has no field "widht"'),
    retriable: true,
  });
});

it('keeps the type of a Protobuf field whose name a later version gives to another type', async () => {
  const { registry, record, warnings } = await withLaterVersion(
    'message Retyped { string code = 1; }',
    'message Retyped { int32 code = 2; }',
    { code: 7 },
  );
  const codec = fromSubject({ registry });
  const value = await codec.decode(record, place);
  expect(value).toEqual({ code: '', 'code#2': 7 });
  expect(warnings().map(([message]) => message)).toEqual([
    expect.stringContaining('adds fields'),
    expect.stringContaining('with the names of'),
  ]);
  expect(await codec.decode(await codec.encode(value, place), place)).toEqual({ code: '' });
});

it('reads a Protobuf record in which only a field of a later version is invalid', async () => {
  const { registry, record, warnings } = await withLaterVersion(
    'message Labeled { int32 count = 1; }',
    'message Labeled { int32 count = 1; string label = 2; }',
    { count: 5, label: 'a' },
  );
  const damaged = record.with(-1, 0xff);
  expect(await fromSubject({ registry, protobufFields: 'all' }).decode(damaged, place)).toEqual({ count: 5 });
  expect(warnings()).toHaveLength(1);
  await expect(fromSubject({ registry, protobufFields: 'written' }).decode(damaged, place)).rejects.toThrow('UTF-8');
});

it.each([
  ['all', { count: 5, note: 'a', 'count#3': 7 }, 0],
  ['fetched', { count: 5, note: '' }, 0],
  ['written', { total: 5, note: 'a', count: 7 }, 0],
  [undefined, { count: 5, note: 'a', 'count#3': 7 }, 2],
] as const)('with protobufFields %s, renamed and renumbered fields are %j', async (protobufFields, expected, times) => {
  const { registry, record, warnings } = await withLaterVersion(
    'message Moved { int32 count = 1; string note = 2; }',
    'message Moved { int32 total = 1; int32 count = 3; string note = 4; }',
    { total: 5, count: 7, note: 'a' },
  );
  const value = await fromSubject({ registry, ...(protobufFields && { protobufFields }) }).decode(record, place);
  expect(value).toEqual(expected);
  expect(warnings()).toHaveLength(times);
});

const avro = { id: 1, schema: '"int"' };
const five = Uint8Array.of(0, 0, 0, 0, 1, 10);

it.each([
  ['a 401', 401, 401, {}],
  ['a 403', 403, 40301, {}],
  ['a wrong path', 404, 404, {}],
  ['a missing subject', 404, 40401, { '/schemas/ids/1': avro }],
  [
    'a missing reference',
    404,
    40402,
    { '/schemas/ids/1': { ...avro, references: [{ name: 'A', subject: 'a', version: 1 }] } },
  ],
])('does not blame the record for %s', async (_, status, code, schemas) => {
  const registry = await startRefusing(status, `{"error_code":${code}}`, schemas);
  const codec = fromSubject({ registry, unknownIdTimeoutMs: 0 });
  await expect(codec.decode(five, place)).rejects.toMatchObject({ status, retriable: true });
});

it('blames the record for an id only once it has stayed unknown', async () => {
  let failure: [number, number] = [404, 40403];
  const registry = await listen((_, response) => response.writeHead(failure[0]).end(`{"error_code":${failure[1]}}`));
  const codec = fromSubject({ registry, unknownIdTimeoutMs: 1 });
  const isRetriable = (record = five) => codec.decode(record, place).catch((error) => error.retriable);
  expect(await isRetriable()).toBe(true);
  await expect.poll(() => isRetriable()).toBe(false);
  expect(await isRetriable(Uint8Array.of(0, 0, 0, 0, 2, 10))).toBe(true);
  // An outage does not count as time in which the id was unknown.
  failure = [503, 50301];
  expect(await isRetriable()).toBe(true);
  failure = [404, 40403];
  expect(await isRetriable()).toBe(true);
});

it('asks the next registry for an id that one does not have', async () => {
  const stale = await startRefusing(404, '{"error_code":40403}', {});
  expect(await fromSubject({ registry: [stale, await startRegistry()] }).decode(counted, place)).toEqual({ count: 5 });
  const broken = await listen(({ socket }) => socket.destroy());
  const codec = fromSubject({ registry: [stale, broken], unknownIdTimeoutMs: 0 });
  await expect(codec.decode(counted, place)).rejects.toMatchObject({ status: 404, retriable: false });
});

it('decodes a later version of the subject that its Avro reader cannot read, but no other schema', async () => {
  const long = { schema: '"long"' };
  const subjectsOf = (id: number): string => `/schemas/ids/${id}/subjects?subject=orders-value&deleted=true`;
  const registry = await startRefusing(404, '{"error_code":40401}', {
    '/subjects/orders-value/versions/latest': { ...avro, id: 2 },
    '/schemas/ids/1': long,
    '/schemas/ids/3': long,
    '/schemas/ids/4': long,
    [subjectsOf(1)]: ['orders-value'],
    [subjectsOf(3)]: ['orders-value'],
    [subjectsOf(4)]: ['refunds-value'],
  });
  const codec = fromSubject({ registry });
  const decode = (id: number) => codec.decode(Uint8Array.of(0, 0, 0, 0, id, 10), place).catch(({ code }) => code);
  expect(await Promise.all([1, 3, 4].map(decode))).toEqual(['INVALID_DATA', 5, 'INVALID_DATA']);
});

class Counter {
  #count = 0;
  get count(): number {
    return this.#count;
  }
  increase(): this {
    this.#count++;
    return this;
  }
}

it('encodes at once when it has the schema', async () => {
  const codec = fromSubject({ registry: await startRegistry() });
  const counter = new Counter();
  const records = [await codec.encode(counter.increase(), place)];
  records.push(...(await Promise.all([2, 3].map(() => codec.encode(counter.increase(), place)))));
  expect(records.map((record) => record.at(-1))).toEqual([1, 2, 3]);
});

it('copies values while it waits for the schema', async () => {
  const text =
    'import "google/protobuf/timestamp.proto"; message M { repeated M parts = 1; bytes id = 2; google.protobuf.Timestamp at = 3; }';
  const registry = await listen((_, response) => response.end(JSON.stringify({ id: 1, ...protobuf(text) })));
  const codec = fromSubject({ registry });
  const part = new (class {
    id = Buffer.of(1);
    at = new Date(1000);
  })();
  const value = { parts: [part] };
  const cycle = { parts: [] as unknown[] };
  cycle.parts.push(cycle);
  const refused = [cycle, new Map(), { other: 1 }].map((one) => codec.encode(one, place).catch(({ code }) => code));
  const record = codec.encode(value, place);
  part.id.fill(2);
  part.at.setTime(2000);
  value.parts.pop();
  expect(await record).toEqual(await codec.encode({ parts: [{ id: Buffer.of(1), at: new Date(1000) }] }, place));
  expect(await Promise.all(refused)).toEqual(['INVALID_DATA', 'INVALID_DATA', 'INVALID_DATA']);
});

it('does not blame an Avro record for a latest version that cannot be parsed', async () => {
  const registry = await startRefusing(404, '{"error_code":40401}', {
    '/schemas/ids/1': avro,
    '/subjects/orders-value/versions/latest': { id: 2, schema: '"Unknown"' },
  });
  await expect(fromSubject({ registry }).decode(five, place)).rejects.toMatchObject({
    code: 'INVALID_SCHEMA',
    retriable: true,
  });
});

it('warns of a missing registry, and fails only when the codec is used', async () => {
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const codec = fromSubject({ registry: undefined as never });
  expect(warn.mock.calls).toEqual([
    [expect.stringMatching(/^registry of .* missing.* strict/), 'StreamBusWarning', 'SB_REGISTRY_MISSING'],
  ]);
  await expect(codec.encode({ count: 1 }, place)).rejects.toThrow('"registry" of fromSubject has no URL');
  expect(() => fromSubject({ registry: undefined as never, strict: true })).toThrow(
    'registry of fromSubject is missing',
  );
});
