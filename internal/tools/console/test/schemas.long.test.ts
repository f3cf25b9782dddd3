import { connect } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import type { FoundRecord, RecordPage, RecordSearch } from '@streambus/console/schemas';
import { encodeFramed, parseSchema, type SchemaType } from '@streambus/schemas';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { callApi } from './console-client.ts';

const { records, subjects } = apiRoutes;
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });

const orderOf = (...fields: object[]): string =>
  JSON.stringify({
    type: 'record',
    name: 'Order',
    namespace: 'acme',
    fields: [{ name: 'id', type: 'long' }, ...fields],
  });
const lines = { name: 'lines', type: { type: 'array', items: 'string' }, default: [] };

async function register(subject: string, schema: string, schemaType: SchemaType = 'AVRO'): Promise<number> {
  const response = await fetch(`${test.broker.registryUrl}/subjects/${encodeURIComponent(subject)}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema, schemaType }),
  });
  const { id } = (await response.json()) as { id: number };
  expect(id).toBeGreaterThan(0);
  return id;
}

async function search(topic: string, filter = '') {
  const found: FoundRecord[] = [];
  let from: RecordSearch['from'] = 'oldest';
  for (;;) {
    const page: RecordPage = await callApi(test.broker, records.search, { names: { topic }, body: { filter, from } });
    found.push(...page.records);
    if (page.isAtEnd || filter === '') return found;
    from = page.next;
  }
}

it('records are shown by their schema, and found by their fields', async () => {
  const topic = fresh('orders');
  await createTopic(test.client, topic, 1);
  const id = await register(`${topic}-value`, orderOf(lines));
  const schema = parseSchema('AVRO', orderOf(lines));
  const cluster = connect(test.broker.bootstrap);
  const values = Array.from({ length: 2000 }, (_, number) =>
    encodeFramed(schema, id, { id: 2n ** 60n + BigInt(number), lines: ['coffee', `n${number}`] }),
  );
  // What only looks like a schema stays as it is.
  await Promise.all(values.map((value) => cluster.send(topic, { key: 'k', value })));
  await cluster.send(topic, { value: Uint8Array.of(0, 9, 9, 9, 9, 1) });
  await cluster.send(topic, { value: Uint8Array.of(...(values[0] as Uint8Array).subarray(0, 6)) });
  await cluster.close();
  const [first] = await search(topic);
  expect(first?.value).toMatchObject({
    decoded: '{"id":1152921504606846976,"lines":["coffee","n0"]}',
    schema: { id, type: 'AVRO', name: 'acme.Order', subject: `${topic}-value` },
  });
  const found = await search(topic, `value.id == ${2n ** 60n + 1234n}`);
  expect(found.map(({ value }) => value?.decoded)).toEqual(['{"id":1152921504606848210,"lines":["coffee","n1234"]}']);
  expect(await search(topic, 'value.lines[1] == n77')).toHaveLength(1);
  const [wrong, plain] = (
    await callApi(test.broker, records.search, { names: { topic }, body: { from: 'newest', limit: 2 } })
  ).records;
  expect(plain?.value).toEqual({ size: 6, text: '\0\t\t\t\t\x01', isCut: false });
  expect(wrong?.value).toMatchObject({ schema: { problem: expect.stringContaining('id: ') } });
});

it('a record is produced with a schema, and refused if it does not fit', async () => {
  const topic = fresh('places');
  await createTopic(test.client, topic, 1, { 'confluent.value.schema.validation': 'true' });
  const proto =
    'syntax = "proto3"; package acme; message Place { string city = 1; } message Tour { repeated Place places = 1; }';
  const subject = `${topic}-value`;
  await register(subject, proto, 'PROTOBUF');
  const names = { topic };
  const { example } = await callApi(test.broker, subjects.version, { names: { subject, version: 'latest' } });
  expect(example).toBe('{\n  "city": ""\n}');
  const value = { subject, json: '{"places": [{"city": "Ulm"}]}', message: 'acme.Tour' };
  await callApi(test.broker, records.produce, { names, body: { value } });
  expect((await search(topic, 'value.places[0].city == Ulm'))[0]?.value).toMatchObject({
    decoded: '{"places":[{"city":"Ulm"}]}',
    schema: { name: 'acme.Tour', type: 'PROTOBUF' },
  });
  for (const [json, problem] of [
    ['{"places": [{"city": 7}]}', 'places[0].city: 7 is not a string'],
    ['{', 'not JSON'],
  ] as const) {
    const refused = callApi(test.broker, records.produce, { names, body: { value: { ...value, json } } });
    await expect(refused).rejects.toMatchObject({ status: 400, message: expect.stringContaining(problem) });
  }
  const missing = callApi(test.broker, records.produce, { names, body: { value: { subject: 'none', json: '1' } } });
  await expect(missing).rejects.toMatchObject({ status: 404, message: expect.stringContaining('"none"') });
});

it('versions of a schema are listed and compared', async () => {
  const subject = `${fresh('compared')}/a b 100%+ö`;
  await register(subject, orderOf(lines));
  await register(subject, orderOf());
  await register(`:.staging:${subject}`, '"string"');
  const query = { search: subject.toUpperCase() };
  expect(await callApi(test.broker, subjects.list, { query })).toEqual({
    subjects: [
      { name: `:.staging:${subject}`, type: 'AVRO', version: 1, id: 1 },
      { name: subject, type: 'AVRO', version: 2, id: expect.any(Number) },
    ],
    total: 2,
    next: null,
    isRestricted: false,
  });
  const names = { subject };
  expect(await callApi(test.broker, subjects.describe, { names })).toEqual({
    name: subject,
    versions: [1, 2],
    compatibility: 'BACKWARD',
  });
  await fetch(`${test.broker.registryUrl}/config/${encodeURIComponent(subject)}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: '{"compatibility": "NONE"}',
  });
  await register(subject, orderOf({ name: 'note', type: 'string' }));
  const changes = await callApi(test.broker, subjects.changes, { names, query: { from: 2, to: 3 } });
  expect(changes.lines.filter(({ kind }) => kind === 'added').map(({ text }) => text.replaceAll(/\s+/g, ''))).toEqual([
    expect.stringContaining('"name":"note","type":"string"'),
  ]);
  expect(changes.problems).toEqual([
    { reader: 3, writer: 2, path: 'note', message: expect.stringContaining('default') },
  ]);
  const unknown = callApi(test.broker, subjects.changes, { names, query: { from: 2, to: 9 } });
  await expect(unknown).rejects.toMatchObject({ status: 404 });
});

it('a record is not produced with a schema whose rule would encrypt it', async () => {
  const topic = fresh('secrets');
  await createTopic(test.client, topic, 1);
  const ruleSet = { domainRules: [{ name: 'hide', kind: 'TRANSFORM', mode: 'WRITEREAD', type: 'ENCRYPT' }] };
  await fetch(`${test.broker.registryUrl}/subjects/${topic}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: '"string"', ruleSet }),
  });
  const body = { value: { subject: topic, json: '"a"' } };
  await expect(callApi(test.broker, records.produce, { names: { topic }, body })).rejects.toMatchObject({
    status: 400,
    message: expect.stringContaining('the rule "hide"'),
  });
});

it('records are decoded in the context of their topic', async () => {
  const [bySubject, bySetting] = [fresh('subject'), fresh('setting')];
  await createTopic(test.client, bySubject, 1);
  await createTopic(test.client, bySetting, 1, { 'confluent.schema.validation.context.name': '.other' });
  await register(fresh('default'), '"long"');
  const id = await register(`:.other:${bySubject}-value`, '"boolean"');
  const cluster = connect(test.broker.bootstrap);
  const value = encodeFramed(parseSchema('AVRO', '"boolean"'), id, true);
  for (const topic of [bySubject, bySetting]) await cluster.send(topic, { value });
  await cluster.close();
  for (const topic of [bySubject, bySetting]) expect((await search(topic))[0]?.value?.decoded).toBe('true');
});

it('a schema is shown without indentation if that would multiply its size', async () => {
  const subject = fresh('nested');
  const schema = `{"const":${'['.repeat(200)}${'0,'.repeat(20_000)}0${']'.repeat(200)}}`;
  await register(subject, schema, 'JSON');
  const { text, example } = await callApi(test.broker, subjects.version, { names: { subject, version: 'latest' } });
  expect(text.length).toBe(schema.length);
  expect(example?.length ?? 0).toBeLessThan(schema.length);
});
