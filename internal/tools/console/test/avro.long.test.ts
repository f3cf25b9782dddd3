import { apiRoutes } from '@streambus/console';
import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { callApi } from './console-client.ts';

const test = useBroker({ config: { schemaRegistry: false, adminListen: { host: '127.0.0.1', port: 0 } } });

async function decode(schema: unknown, hex: string): Promise<unknown> {
  const body = { schema: JSON.stringify(schema), content: { base64: Buffer.from(hex, 'hex').toString('base64') } };
  return JSON.parse((await callApi(test.broker, apiRoutes.records.decodeAvro, { body })).decoded);
}

it('decodes Avro with a schema of the user, with or without a schema id', async () => {
  const record = {
    type: 'record',
    name: 'test',
    fields: [
      { name: 'a', type: 'long' },
      { name: 'b', type: 'string' },
    ],
  };
  expect(await decode(record, '3606666f6f')).toEqual({ a: 27, b: 'foo' });
  expect(await decode(record, '00000000073606666f6f')).toEqual({ a: 27, b: 'foo' });
  // This only looks as if it had an id.
  expect(await decode(record, '0006666f6f')).toEqual({ a: 0, b: 'foo' });
});

it('decodes a large value', async () => {
  const items = 50_000;
  expect(await decode({ type: 'array', items: 'int' }, `a08d06${'02'.repeat(items)}00`)).toEqual(Array(items).fill(1));
});

it.each([
  ['an invalid schema', 'strin', '00', 'strin'],
  ['content that ends too early', 'string', '0666', ''],
  ['content with bytes left over', 'long', '0202', ''],
  ['endless elements', { type: 'array', items: 'null' }, 'feffffffff0f', ''],
  ['endless nesting', { type: 'record', name: 'a', fields: [{ name: 'a', type: 'a' }] }, '', ''],
])('refuses %s', async (_name, schema, hex, message) => {
  await expect(decode(schema, hex)).rejects.toMatchObject({ status: 400, message: expect.stringContaining(message) });
});

it('fails only the request whose value does not fit into memory', async () => {
  // Each of 40,000 empty items repeats a name of 50,000 characters.
  const items = { type: 'record', name: 'a', fields: [{ name: 'n'.repeat(50_000), type: 'null' }] };
  await expect(decode({ type: 'array', items }, '80f10400')).rejects.toMatchObject({
    status: 400,
    message: expect.stringContaining('cannot decode the batch'),
  });
  expect(await decode('long', '02')).toBe(1);
});
