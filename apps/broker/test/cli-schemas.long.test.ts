import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { makeDirectory } from './cli-process.ts';

const test = useBroker();

const run = (...args: string[]) => test.run(['schemas', ...args]);

const order = (...fields: readonly string[]) =>
  JSON.stringify({ type: 'record', name: 'Order', fields: fields.map((name) => ({ name, type: 'string' })) });

it('schemas are registered, listed, shown, kept compatible and deleted', async () => {
  using directory = makeDirectory();
  const file = (name: string, text: string): string => {
    const path = join(directory.path, name);
    writeFileSync(path, text);
    return path;
  };
  expect(await run('list')).toMatchObject({ code: 0, stdout: 'there are no schemas\n' });
  const first = file('order.avsc', `\ufeff${order('id')}\r\n`);
  expect(await run('register', 'orders-value', first)).toMatchObject({
    stdout: 'version 1 of orders-value has the id 1\n',
  });
  const place = file('place.proto', 'syntax = "proto3";\nmessage Place { string town = 1; }\n');
  await run('register', 'place.proto', place);
  const trip = file('trip.proto', 'syntax = "proto3";\nimport "p.proto";\nmessage Trip { Place to = 1; }\n');
  expect(await run('register', 'a:trip', trip, '--reference', 'p.proto=place.proto:1')).toMatchObject({ code: 0 });
  expect((await run('list')).stdout).toMatch(
    /^SUBJECT +VERSION +ID +TYPE\na:trip +1 +3 +PROTOBUF\norders-value +1 +1 +AVRO\nplace\.proto +1 +2 +PROTOBUF\n$/,
  );
  expect(JSON.parse((await run('list', 'orders', '--json')).stdout)).toEqual([
    { subject: 'orders-value', version: 1, id: 1, type: 'AVRO' },
  ]);

  const wrong = file('wrong.avsc', order('id', 'customer'));
  const refused = await run('register', 'orders-value', wrong);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringMatching(/cannot register .*: .*customer/) });
  expect(await run('level', 'orders-value')).toMatchObject({ stdout: 'backward\n' });
  expect(await run('level', 'orders-value', '--set', 'forward-transitive')).toMatchObject({
    stdout: 'forward-transitive\n',
  });
  expect(await run('level')).toMatchObject({ stdout: 'backward\n' });
  expect(await run('register', 'orders-value', wrong)).toMatchObject({ code: 0 });
  expect(JSON.parse((await run('show', 'orders-value')).stdout)).toEqual(JSON.parse(order('id', 'customer')));
  expect((await run('show', 'orders-value', '--schema-version', '1')).stdout).not.toContain('customer');

  expect(await run('delete', 'orders-value', '--schema-version', '1')).toMatchObject({ code: 0 });
  expect(await run('delete', 'orders-value', '--permanent')).toMatchObject({
    stdout: 'deleted 2 versions of orders-value\n',
  });
  expect(await run('show', 'orders-value')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('cannot show the schema of orders-value: '),
  });
  expect(await run('delete', 'place.proto')).toMatchObject({ code: 1 });
});

it('wrong options are named before anything is asked', async () => {
  expect(await run('register', 'a', '/nowhere/a.avsc')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('/nowhere/a.avsc cannot be read: it does not exist'),
  });
  expect((await run('show', 'a', '--schema-version', '0')).stderr).toContain(
    'Allowed: an integer of at least 1, or latest',
  );
  using directory = makeDirectory();
  const path = join(directory.path, 'a.avsc');
  writeFileSync(path, '"int"');
  expect((await run('register', 'a', path, '--reference', 'b=c')).stderr).toContain('NAME=SUBJECT:VERSION');
});

it('a permanent deletion of the latest version deletes no other version', async () => {
  using directory = makeDirectory();
  const path = join(directory.path, 'a.avsc');
  for (const type of ['int', 'long', 'double']) {
    writeFileSync(path, `"${type}"`);
    await run('register', 'numbers', path);
  }
  await run('delete', 'numbers', '--schema-version', '3');
  for (const version of [2, 1]) {
    const { stdout } = await run('delete', 'numbers', '--schema-version', 'latest', '--permanent', '--json');
    expect.soft(JSON.parse(stdout || '{}')).toMatchObject({ versions: [version] });
  }
  const left = await fetch(`${test.broker.registryUrl}/subjects/numbers/versions?deleted=true`);
  expect(await left.json()).toEqual([3]);
});

it('a schema is shown with its exact numbers and order, and registers as the same version', async () => {
  using directory = makeDirectory();
  const path = join(directory.path, 'a.json');
  const schema = `{
  "title": "a \\"b\\", {c}: [d]",
  "required": [],
  "properties": {
    "b": {},
    "a": {
      "enum": [
        9007199254740993,
        9223372036854775807
      ]
    }
  }
}
`;
  writeFileSync(path, schema);
  await run('register', 'exact', path, '--type', 'json');
  const { stdout } = await run('show', 'exact');
  expect.soft(stdout).toBe(schema);
  writeFileSync(path, stdout);
  expect((await run('register', 'exact', path, '--type', 'json')).stdout).toContain('version 1 of');
});

it.each([
  ['', 2],
  ['.', 0],
  ['..', 0],
])('the level of the subject "%s" is not the level of all subjects', async (subject, code) => {
  await run('level', '--set', 'backward');
  expect.soft(await run('level', subject, '--set', 'none')).toMatchObject({ code });
  expect(await run('level')).toMatchObject({ stdout: 'backward\n' });
});

it.each(['', ':.staging:'])('level and delete name the target of an alias in the context "%s"', async (context) => {
  using directory = makeDirectory();
  const path = join(directory.path, 'a.avsc');
  const [alias, target] = [`${context}former`, `${context}current`];
  writeFileSync(path, '"int"');
  await run('register', target, path);
  await fetch(`${test.broker.registryUrl}/config/${alias}`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ alias: 'current' }),
  });
  const stderr = `streambus: warning: ${alias} is an alias, so this applies to ${target} [SB_SUBJECT_ALIAS]\n`;
  expect.soft(await run('level', alias, '--set', 'full')).toEqual({ code: 0, stdout: 'full\n', stderr });
  writeFileSync(path, '"long"');
  expect.soft(await run('register', alias, path)).toMatchObject({ code: 1 });
  expect(await run('delete', alias)).toEqual({ code: 0, stdout: `deleted 1 versions of ${target}\n`, stderr });
});

it('a file is checked against a subject, at its level', async () => {
  const give = (args: string, ...fields: string[]) => test.run(`schemas ${args} -`, order(...fields));
  expect(await give('check --subject checked', 'a')).toMatchObject({ code: 1, stdout: '' });
  await give('register checked', 'a');
  await run('level', 'checked', '--set', 'none');
  await give('register checked', 'a', 'b');
  await run('level', 'checked', '--set', 'backward');
  expect(await give('check --subject checked', 'b')).toMatchObject({ code: 0 });
  expect(await give('check --subject checked --level forward', 'b')).toMatchObject({ code: 1 });
  await run('level', 'checked', '--set', 'BACKWARD_TRANSITIVE');
  expect((await give('check --subject checked', 'b')).stderr).toBe(
    'streambus: - is not compatible with version 1 of checked\n',
  );
});

it('a mode closes a subject, and a schema is shown by its id', async () => {
  const { id } = JSON.parse((await test.run('schemas register closed - --json', '"boolean"')).stdout);
  expect((await run('show', '--id', String(id))).stdout).toBe('"boolean"\n');
  expect((await run('mode', 'closed', '--set', 'readonly')).stdout).toBe('readonly\n');
  expect((await test.run('schemas register closed -', '["boolean","null"]')).code).toBe(1);
  expect((await run('mode')).stdout).toBe('readwrite\n');
});

it('a mistake in the connection is explained as by other commands', async () => {
  expect((await run('list', '--tls-ca', 'system')).stderr).toContain('does not use TLS: omit --tls-ca');
});

it('records are decoded in the context of their topic, with short floats', async () => {
  const fields = ['float', 'double'].map((type) => ({ name: type[0], type }));
  await test.run('schemas register :.stage:floats -', JSON.stringify({ type: 'record', name: 'R', fields }));
  await test.run('topics create floats --partitions 1 --config confluent.schema.validation.context.name=.stage');
  const lines = '{"f":0.1,"d":0.1}\n{"f":0.5,"d":0.10000000149011612}\n';
  await test.run('produce floats --schema :.stage:floats', lines);
  const consume = (args: string) => test.run(`consume floats --from-beginning --exit-on-end ${args}`);
  expect(await consume('--decode')).toEqual({ code: 0, stdout: lines, stderr: '' });
  expect((await consume('--filter value.f==0.1')).stderr).toContain('add --decode');
});

it('a permanent deletion that is refused changes nothing', async () => {
  await test.run('schemas register base -', order('id'));
  await run('level', 'base', '--set', 'full');
  await test.run('schemas register user - --reference Order=base:1', '{"type":"array","items":"Order"}');
  expect(await run('delete', 'user')).toMatchObject({ code: 0 });
  for (const args of [[], ['--schema-version', '1']])
    expect((await run('delete', 'base', '--permanent', ...args)).stderr).toMatch(/cannot delete .* is referenced/);
  expect(await run('show', 'base')).toMatchObject({ code: 0 });
  expect(await run('level', 'base')).toMatchObject({ stdout: 'full\n' });
});

it.each([
  ['level', 'full'],
  ['mode', 'readwrite'],
])('setting the %s of a misspelled subject warns', async (command, value) => {
  const stderr = 'streambus: warning: the subject ordres has no versions [SB_SUBJECT_UNUSED]\n';
  expect(await run(command, 'ordres', '--set', value)).toMatchObject({ code: 0, stderr });
});
