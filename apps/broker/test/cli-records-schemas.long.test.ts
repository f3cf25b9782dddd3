import { connect } from '@streambus/client';
import { useBroker } from '@streambus-testing/broker';
import { describe, expect, it } from 'vitest';
import { freePort } from './cli-process.ts';

const test = useBroker();

const { run } = test;

async function register(subject: string, schema: object | string, schemaType = 'AVRO'): Promise<void> {
  const response = await fetch(`${test.broker.registryUrl}/subjects/${encodeURIComponent(subject)}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schemaType, schema: typeof schema === 'string' ? schema : JSON.stringify(schema) }),
  });
  expect(response.status).toBe(200);
}

const order = {
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'item', type: 'string' },
    { name: 'count', type: 'long', default: 1 },
  ],
};

const read = async (topic: string, ...args: readonly string[]): Promise<string> => {
  const { code, stdout, stderr } = await run(['consume', topic, '--from-beginning', '--exit-on-end', ...args]);
  expect([code, stderr]).toEqual([0, '']);
  return stdout;
};

describe('lines of JSON', () => {
  it('are encoded with the latest schema, and shown as JSON again', async () => {
    await register('orders-value', order);
    await register('orders-key', '"string"');
    const encoded = ['--schema', 'orders-value', '--key-schema', 'orders-key'];
    const lines = 'a-1:{"item":"coffee","count":9007199254740993}\n7:{"item":"tea"}\na-1:-\n';
    const sent = await run(['produce', 'orders', ...encoded, '--key-separator', ':', '--null', '-'], lines);
    expect(sent).toEqual({ code: 0, stdout: '', stderr: '' });
    const decoded = await read('orders', '--decode', '--key-separator', ':', '--null', '-');
    expect(decoded).toBe('"a-1":{"item":"coffee","count":9007199254740993}\n"7":{"item":"tea","count":1}\n"a-1":-\n');
    expect(await read('orders', '--decode', '--filter', 'value.item == tea', '--format', '%v')).toBe(
      '{"item":"tea","count":1}',
    );

    const copied = await read('orders', '--decode', '--json');
    expect(await run(['produce', 'copy', ...encoded, '--from-json'], copied)).toMatchObject({ code: 0 });
    expect(await read('copy')).toBe(await read('orders'));
  });

  it('can be another message of a Protobuf schema than the first one', async () => {
    await register(
      'p',
      'syntax = "proto3"; message Place { string city = 1; } message Trip { Place to = 1; }',
      'PROTOBUF',
    );
    await run(['produce', 'trips', '--schema', 'p', '--message', 'Trip'], '{"to":{"city":"Ulm"}}\n');
    expect(await read('trips', '--decode')).toBe('{"to":{"city":"Ulm"}}\n');
    const wrong = await run(['produce', 'trips', '--schema', 'p', '--message', 'Tour'], '{}\n');
    expect(wrong).toMatchObject({ code: 1, stderr: expect.stringContaining('Tour') });
  });

  it('that do not fit are named, and so is a subject that does not exist', async () => {
    await register('counts', '"int"');
    const wrong = await run(['produce', 'counts', '--schema', 'counts'], '1\nx\n');
    expect([wrong.code, wrong.stderr]).toEqual([
      1,
      expect.stringMatching(
        /^streambus: line 2 does not match the schema of counts: not JSON: .*\(records sent before: 1\)\n$/,
      ),
    ]);
    const missing = await run(['produce', 'counts', '--schema', 'count/s'], '1\n');
    expect(missing).toEqual({
      code: 1,
      stdout: '',
      stderr: 'streambus: cannot produce to counts: subject "count/s" does not exist\n',
    });
  });
});

it('records without a readable schema are printed as they are, with the reason', async () => {
  await register('mixed-value', '"string"');
  await run(['produce', 'mixed', '--schema', 'mixed-value'], '"fits"\n');
  await using client = connect(test.broker.bootstrap);
  await client.send('mixed', { value: 'plain' });
  await client.send('mixed', { value: Uint8Array.of(0, 0, 9, 9, 9, 1) });
  const { code, stdout, stderr } = await run(['consume', 'mixed', '--decode', '--from-beginning', '--exit-on-end']);
  expect([code, stdout]).toEqual([0, '"fits"\nplain\n\0\0\t\t\t\x01\n']);
  expect(stderr).toBe(
    'streambus: the value at offset 2 of mixed-0 is not decoded: no schema has the id 592137 [SB_NOT_DECODED]\n',
  );
});

it('the next address is asked for schemas if a broker does not respond', async () => {
  await register('found-value', '"string"');
  const bootstrap = `127.0.0.1:${await freePort()},${test.broker.bootstrap}`;
  expect(await run(['produce', 'found', '--schema', 'found-value', '--bootstrap', bootstrap], '"a"\n')).toMatchObject({
    code: 0,
  });
  const shown = await run(['schemas', 'delete', 'found-value', '--yes', '--bootstrap', bootstrap]);
  expect(shown).toMatchObject({ code: 0, stdout: 'deleted 1 versions of found-value\n' });
});

it('produce refuses a schema with an encryption rule, unless rules are ignored', async () => {
  const ruleSet = { domainRules: [{ name: 'hide', kind: 'TRANSFORM', mode: 'WRITEREAD', type: 'ENCRYPT' }] };
  await fetch(`${test.broker.registryUrl}/subjects/secrets/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: '"string"', ruleSet }),
  });
  const produce = ['produce', 'secrets', '--schema', 'secrets'];
  expect(await run(produce, '"a"\n')).toMatchObject({ code: 1, stderr: expect.stringContaining('the rule "hide"') });
  expect(await run([...produce, '--ignore-rules'], '"b"\n')).toMatchObject({ code: 0 });
  expect(await read('secrets', '--decode')).toBe('"b"\n');
});

it('consume decodes with the context of the registry URL', async () => {
  await register(':.eu:flags', '"boolean"');
  await run(['produce', 'flags', '--schema', ':.eu:flags'], 'true\n');
  expect(await read('flags', '--decode', '--registry', `${test.broker.registryUrl}/contexts/.eu`)).toBe('true\n');
});
