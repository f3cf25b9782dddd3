import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { encodeFramed, parseSchema } from '@streambus/schemas';
import { afterAll } from 'vitest';
import { misuse, reasons } from '../src/misuse.ts';

const avro = '"int"';
const json = '{ "type": "integer" }';
const proto = 'syntax = "proto3"; message Order { int32 id = 1; }';
const references = [{ name: 'other', text: '{ "type": "fixed", "name": "other", "size": 1 }' }];
const schema = parseSchema('AVRO', avro);
const framed = encodeFramed(schema, 1, 7);
const place = { topic: 'orders', part: 'value' };

const registry = createServer((_request, response) => response.end(JSON.stringify({ id: 1, schema: avro })));
await new Promise<void>((resolve) => registry.listen(0, '127.0.0.1', resolve));
afterAll(() => void registry.close());

await misuse('@streambus/schemas', {
  opaque: ['Schema'],
  examples: {
    parseSchema: () => ['AVRO', avro, references],
    AvroSchema: () => [avro, references],
    JsonSchema: () => [json],
    ProtobufSchema: () => [proto],
    'AvroSchema().validate': () => [Buffer.of(2)],
    'JsonSchema().decode': () => [Buffer.from('7')],
    'JsonSchema().validate': () => [Buffer.from('7')],
    checkCompatibility: () => ['FULL', schema, [schema]],
    readFrame: () => [framed],
    writeFrame: () => [1, Buffer.of(2)],
    'registry:fromSubject': () => [{ registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}` }],
    'registry:fromSubject().encode': () => [7, place],
    'registry:fromSubject().decode': () => [framed, place],
  },
  documented: {
    'null counts as absent, with a warning': ['registry:fromSubject(given.*: null)'],
    'a missing registry causes a warning, and fails the use of the codec': [
      'registry:fromSubject(given.registry: undefined)',
    ],
  },
  exempt: {
    [reasons.errorClass]: 'SchemaError',
    [reasons.pure]: `encodeFramed openFrame readPlace formatRecord parseRecord assertNoWriteTransforms parseSchema() ProtobufSchema()
      AvroSchema().encoder AvroSchema().findReadProblems AvroSchema().decode AvroSchema().encode AvroSchema().formatTypes
      AvroSchema().fromStandardJson AvroSchema().findMisreads
      JsonSchema().findReadProblems JsonSchema().encode JsonSchema().formatTypes JsonSchema().root`,
    [reasons.brokerPart]: 'ParsedSchemas registry:readRegistered registry:readRegisteredSource',
  },
});
