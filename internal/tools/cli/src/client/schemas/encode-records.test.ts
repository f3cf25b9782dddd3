import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { openFrame, parseSchema, readFrame, type SchemaFrame, type SchemaType } from '@streambus/schemas';
import { expect, it, onTestFinished } from 'vitest';
import { createRecordReader } from '../../commands/produce-input.ts';
import { readEncoder } from './encode-records.ts';

/** Returns the decoded key of the last line. */
async function readKey(type: unknown, lines: string, schemaType: SchemaType = 'AVRO'): Promise<unknown> {
  const schema = JSON.stringify(type);
  const server = createServer((_, response) => response.end(JSON.stringify({ id: 1, schemaType, schema })));
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const bootstrapBrokers = [`127.0.0.1:${(server.address() as AddressInfo).port}`];
  const connection = { clientId: 'test', bootstrapBrokers, connectTimeout: 10_000, requestTimeout: 10_000 };
  const options = { keyField: 'id', keySchema: 'ids', ...(lines.startsWith('{') ? {} : { csv: true as const }) };
  const { read } = createRecordReader(options, await readEncoder(options, connection, 'cannot produce'));
  const key = lines.split('\n').map((line) => read(Buffer.from(line))?.key);
  return openFrame(parseSchema(schemaType, schema), readFrame(key.at(-1) as Buffer) as SchemaFrame).decode();
}

const pair = { type: 'record', name: 'K', fields: [{ name: 'n', type: 'int' }] };
const idRecord = (type: unknown) => ({ ...pair, fields: [{ name: 'id', type }] });

it.each([
  ['long', 'id;n\n1.000;a', 'is ambiguous'],
  ['double', 'id;n\n1.234;a', 'is ambiguous'],
  [idRecord('long'), 'id;n\n1.000;a', 'is ambiguous'],
  [idRecord(['null', 'long']), 'id,n\n,a', 'does not match'],
  [pair, 'id\n7', 'does not match'],
  [{ ...pair, fields: [{ name: 'n', type: 'int', default: 0 }] }, 'id\n7', 'does not match'],
  ['long', 'id\n1.23457E+15', 'rounded by a spreadsheet'],
  [{ type: 'int', logicalType: 'date' }, 'id\n45293', 'would be read as 2094-01-03'],
  ['long', 'id,n\n,a', 'does not match'],
  [['null', 'long'], 'id,n\n,a', 'does not match'],
  ['long', '{"id":"1.000"}', 'is ambiguous'],
  ['long', '{"id":1.00000000000000001}', 'is not an integer'],
  ['string', String.raw`{"id":"\ud800"}`, 'lone surrogate'],
])('rejects a key field that %j would alter: %j', async (type, lines, problem) => {
  await expect(readKey(type, lines)).rejects.toThrow(problem);
});

it.each([
  ['long', 'id\n007', 7],
  ['long', 'id\n9007199254740993', 9007199254740993n],
  ['double', 'id,n\n1.234,a', 1.234],
  ['string', 'id\n"""q"""', '"q"'],
  [['null', 'string'], 'id\nnull', 'null'],
  [['long', 'string'], '{"id":"7"}', '7'],
  [['long', 'string'], '{"id":7}', 7],
  ['string', String.raw`{"id":"\"q\""}`, '"q"'],
  ['string', '{"id":""}', ''],
  ['string', '{"id":7}', '7'],
  ['string', '{"id":0.12345678901234567890}', '0.12345678901234567890'],
  ['long', '{"id":"7"}', 7],
  ['long', '{"id":9007199254740993.0}', 9007199254740993n],
  [pair, '{"id":{"n":1}}', { n: 1 }],
  [idRecord('long'), 'id,n\n7,a', { id: 7 }],
  [idRecord('long'), '{"id":9007199254740993}', { id: 9007199254740993n }],
  [idRecord('string'), 'id,n\n007,a', { id: '007' }],
  [pair, 'id\n"{""n"":1}"', { n: 1 }],
])('encodes a key field as %j: %j', async (type, lines, key) => expect(await readKey(type, lines)).toEqual(key));

it('keeps a string a string for a JSON Schema that allows anything', async () => {
  expect(await readKey({}, '{"id":"[1]"}', 'JSON')).toBe('[1]');
});
