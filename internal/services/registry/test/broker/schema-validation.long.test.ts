import { gzipSync } from 'node:zlib';
import { parseSchema, type SchemaType } from '@streambus/schemas';
import { createTopic, errorName, fresh, produce, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker();

const order = {
  type: 'record',
  name: 'Order',
  namespace: 'acme',
  fields: [
    { name: 'id', type: 'int' },
    { name: 'lines', type: { type: 'array', items: 'string' } },
  ],
};

async function register(subject: string, schema: string, schemaType: SchemaType = 'AVRO'): Promise<number> {
  const response = await fetch(`${test.broker.registryUrl}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema, schemaType }),
  });
  const { id } = (await response.json()) as { id: number };
  expect(id).toBeGreaterThan(0);
  return id;
}

function framed(id: number, content: Uint8Array, path: readonly number[] = []): Uint8Array {
  const head = Buffer.alloc(5);
  head.writeUInt32BE(id, 1);
  return Buffer.concat([head, Uint8Array.from(path), content]);
}

const write = async (topic: string, ...values: readonly (Uint8Array | string | null)[]) => {
  const records = values.map((value) => ({ key: 'k', value }));
  const { errorCode, errorMessage, recordErrors } = await produce(test.client, { topic }, records);
  return { error: errorName(errorCode), errorMessage, records: recordErrors?.map(({ batchIndex }) => batchIndex) };
};

it('refuses records without a schema of their topic, and names the record', async () => {
  const topic = fresh('checked');
  await createTopic(test.client, topic, 1, { 'confluent.value.schema.validation': 'true' });
  const id = await register(`${topic}-value`, JSON.stringify(order));
  const other = await register(`${topic}-other`, '"long"');
  const value = framed(id, parseSchema('AVRO', JSON.stringify(order)).encode({ id: 1, lines: [] }));
  expect(await write(topic, value, null, value)).toMatchObject({ error: 'NONE' });
  expect(await write(topic, value, 'text')).toMatchObject({
    error: 'INVALID_RECORD',
    records: [1],
    errorMessage: 'record 1: the value does not begin with the id of a schema',
  });
  expect(await write(topic, framed(other, Uint8Array.of(2)))).toMatchObject({
    errorMessage: `record 0: the value has schema ${other}, which is not registered for the subject ${topic}-value`,
  });
  expect(await write(topic, framed(99_999, Uint8Array.of(2)))).toMatchObject({
    errorMessage: 'record 0: the value has schema 99999, which does not exist',
  });
});

it.each([
  { type: 'AVRO', schema: JSON.stringify(order), good: { id: 1, lines: ['a'] }, bad: Uint8Array.of(2, 9), path: [] },
  {
    type: 'JSON',
    schema: JSON.stringify({ type: 'object', properties: { id: { type: 'integer' } }, required: ['id'] }),
    good: { id: 1 },
    bad: Buffer.from('{"id":"one"}'),
    path: [],
  },
  {
    type: 'PROTOBUF',
    schema:
      'syntax = "proto3"; package acme; message Other { string id = 1; } message Order { int32 id = 1; string name = 2; }',
    // The second message of the file: one number, 1, each as a zigzag varint.
    good: { id: 1, name: 'a' },
    bad: Uint8Array.of(0x12, 0x7f),
    path: [2, 2],
  },
] as const)('decodes records of $type where the topic wants it', async ({ type, schema, good, bad, path }) => {
  const topic = fresh('decoded');
  await createTopic(test.client, topic, 1, {
    'confluent.value.schema.validation': 'true',
    'streambus.schema.validation.content': 'true',
  });
  const id = await register(`${topic}-value`, schema, type);
  const options = type === 'PROTOBUF' ? { message: 'acme.Order' } : undefined;
  const parsed = parseSchema(type, schema) as { encode(value: unknown, options?: object): Uint8Array };
  const value = framed(id, parsed.encode(good, options), path);
  expect(await write(topic, value)).toMatchObject({ error: 'NONE' });
  const response = await write(topic, value, framed(id, bad, path));
  expect(response).toMatchObject({ error: 'INVALID_RECORD', records: [1] });
  expect(response.errorMessage).toMatch(new RegExp(`^record 1: the value does not match schema ${id}: .+`));
});

it('compares compressed records with the subject that the strategy names', async () => {
  const topic = fresh('named');
  await createTopic(test.client, topic, 1, {
    'confluent.value.schema.validation': 'true',
    'confluent.value.subject.name.strategy': 'io.confluent.kafka.serializers.subject.TopicRecordNameStrategy',
  });
  const schema = parseSchema('AVRO', JSON.stringify(order));
  const id = await register(`${topic}-acme.Order`, JSON.stringify(order));
  const value = framed(id, schema.encode({ id: 1, lines: [] }));
  const codec = {
    type: 'gzip',
    compress: (bytes: Uint8Array) => gzipSync(bytes),
    decompress: (bytes: Uint8Array) => bytes,
  } as const;
  const compressed = await produce(test.client, { topic }, [{ value }], { codec });
  expect(errorName(compressed.errorCode)).toBe('NONE');
  const elsewhere = await register(`${topic}-value`, '"string"');
  expect(await write(topic, framed(elsewhere, schema.encode({ id: 1, lines: [] })))).toMatchObject({
    errorMessage: `record 0: the value has schema ${elsewhere}, which is not registered for the subject that TopicRecordNameStrategy requires: "${topic}-" followed by the full name of its record type`,
  });
});

it('looks ids up in the context that the topic names', async () => {
  const topic = fresh('staged');
  await createTopic(test.client, topic, 1, {
    'confluent.value.schema.validation': 'true',
    'streambus.schema.validation.content': 'true',
    'confluent.schema.validation.context.name': '.staging',
  });
  await register(`${topic}-value`, '"double"');
  const id = await register(`:.staging:${topic}-value`, '"boolean"');
  expect(await write(topic, framed(id, Uint8Array.of(1)))).toMatchObject({ error: 'NONE' });
  expect(await write(topic, framed(id, new Uint8Array(8)))).toMatchObject({ error: 'INVALID_RECORD' });
  expect(await write(topic, framed(id + 1, Uint8Array.of(1)))).toMatchObject({
    errorMessage: `record 0: the value has schema ${id + 1}, which does not exist in the context .staging`,
  });
});
