import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PassThrough } from 'node:stream';
import { runCommand, startCommand, useBroker } from '@streambus-testing/broker';
import { afterAll, describe, expect, it } from 'vitest';
import { makeDirectory } from './cli-process.ts';

const test = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', superUsers: 'User:ANONYMOUS' } });
const { run } = test;

const directory = makeDirectory();
afterAll(() => directory[Symbol.dispose]());

function fileWith(name: string, content: string): string {
  const path = join(directory.path, name);
  writeFileSync(path, content);
  return path;
}

const read = async (topic: string, ...args: readonly string[]): Promise<string> =>
  (await run(['consume', topic, '--from-beginning', '--exit-on-end', ...args])).stdout;

const oneWarning = (text: string) => expect.stringMatching(new RegExp(`^streambus: warning: .*${text}.*\\n$`));

describe('a warning, and an error with --strict', () => {
  it('an empty file among the inputs of produce', async () => {
    const args = ['produce', 'some', fileWith('a.jsonl', '{"id":1}\n'), fileWith('b.jsonl', '')];
    expect(await run([...args, '--strict'])).toMatchObject({ code: 1, stderr: expect.stringContaining('is empty') });
    expect(await run(args)).toMatchObject({ code: 0, stderr: oneWarning('b.jsonl is empty') });
    expect(await read('some')).toBe('{"id":1}\n');
  });

  it('an empty --command-config', async () => {
    const args = ['topics', 'list', '--command-config', fileWith('client.properties', '')];
    expect(await run(args)).toMatchObject({ code: 0, stderr: oneWarning('is empty') });
    expect(await run([...args, '--strict'])).toMatchObject({ code: 2 });
  });

  it('an empty properties file of a broker, but never an empty JSON file', async () => {
    const args = ['config', '--config', fileWith('server.properties', '')];
    const stderr = expect.stringContaining('is empty');
    expect(await run(args)).toMatchObject({ code: 0, stderr });
    expect(await run([...args, '--config-strict'])).toMatchObject({ code: 2, stderr });
    expect(await run(['config', '--config', fileWith('broker.json', '')])).toMatchObject({ code: 2, stderr });
  });

  it.each([
    ['short', 'a,b\n1\n2\n', '{"a":"1","b":""}\n{"a":"2","b":""}\n', ['--pad-rows']],
    ['header', 'a;b, c;d\n1;2,5;3\n', '{"a":"1","b, c":"2,5","d":"3"}\n', ['--separator', ';']],
    ['column', 'tags\na|b\nc|d\n', '{"tags":"a|b"}\n{"tags":"c|d"}\n', ['--separator', ',']],
  ])('the CSV file %s, unless an option settles it', async (topic, text, records, option) => {
    const args = ['produce', topic, fileWith(`${topic}.csv`, text), '--csv'];
    expect(await run([...args, '--strict'])).toMatchObject({ code: 1 });
    expect(await run(args)).toMatchObject({ code: 0, stderr: oneWarning(option[0] ?? '') });
    expect(await run([...args, ...option, '--strict'])).toMatchObject({ code: 0, stderr: '' });
    expect(await read(topic)).toBe(records.repeat(2));
  });

  it('a script that removes the ACLs of all users; a terminal is asked', async () => {
    await run('acls add shop --deny write --topic orders');
    expect(await run('acls remove --deny write --strict')).toMatchObject({ code: 2 });
    const args = ['acls', 'remove', '--deny', 'write', '--bootstrap', test.broker.bootstrap];
    const asked = startCommand(args, { isTerminal: true });
    await expect.poll(asked.stderr).toContain('Remove these ACLs?');
    asked.stdin.end('n\n');
    expect(await asked.ended).toMatchObject({ code: 1 });
    expect(await runCommand(args)).toEqual({
      code: 0,
      stdout: expect.stringContaining('User:shop'),
      stderr: expect.stringMatching(/^streambus: warning: .*--yes.* \[SB_ACL_BROAD_REMOVAL\]\nto undo/),
    });
  });

  it('cluster add for a broker that is new', async () => {
    const { code, stdout, stderr } = await run('cluster add 4 --json');
    expect([code, JSON.parse(stdout), stderr]).toMatchObject([0, { broker: 4, mayJoin: true }, oneWarning('--join')]);
    expect(await run('cluster add 4 --strict')).toMatchObject({ code: 1 });
  });

  it('a JSON document without keywords that is registered as a schema', async () => {
    const args = ['schemas', 'register', 'shared', fileWith('api.json', '{"components":{"Id":{"type":"string"}}}')];
    expect(await run([...args, '--strict'])).toMatchObject({ code: 2 });
    expect(await run(args)).toMatchObject({ code: 0, stderr: oneWarning('--type json') });
  });
});

describe('an empty CSV cell with a schema', () => {
  const avro = (type: unknown): string =>
    JSON.stringify({
      type: 'record',
      name: 'Item',
      fields: [
        { name: 'id', type: 'int' },
        { name: 'note', type },
      ],
    });

  async function send(
    topic: string,
    [name, schema]: readonly [string, string],
    options: readonly string[] = [],
    notices = '1',
  ) {
    await run(['schemas', 'register', topic, fileWith(name, schema)]);
    const rows = fileWith('items.csv', 'id,note\n1,\n2,\n');
    const environment = { STREAMBUS_BOOTSTRAP: test.broker.bootstrap, STREAMBUS_UPGRADE_NOTICES: notices };
    const { stderr } = await runCommand(['produce', topic, rows, '--csv', '--schema', topic, ...options], {
      environment,
    });
    const lines = (await read(topic, '--decode')).trim().split('\n');
    return { stderr, notes: lines.map((line) => JSON.parse(line).note) };
  }

  it('is null with an opt-in notice if it could be a string, unless --empty-cells chooses', async () => {
    const schema = ['a.avsc', avro(['null', 'string'])] as const;
    expect(await send('quiet', schema, [], '')).toEqual({ notes: [null, null], stderr: '' });
    expect(await send('unsaid', schema)).toEqual({ notes: [null, null], stderr: oneWarning('--empty-cells string') });
    expect(await send('nulls', schema, ['--empty-cells', 'null'])).toEqual({ notes: [null, null], stderr: '' });
    expect(await send('strings', schema, ['--empty-cells', 'string'])).toEqual({ notes: ['', ''], stderr: '' });
  });

  it('causes no warning if both choices give the same record', async () => {
    expect(await send('numbers', ['a.avsc', avro(['null', 'int'])])).toEqual({ notes: [null, null], stderr: '' });
    const proto = 'syntax = "proto3"; message Item { int32 id = 1; string note = 2; }';
    expect(await send('plain', ['a.proto', proto])).toMatchObject({ stderr: '' });
  });
});

it('mirror status fails without a mirror, and names --allow-none, with which it succeeds', async () => {
  const failure = { code: 1, stdout: '[]\n', stderr: expect.stringContaining('--allow-none') };
  expect(await run('mirror status --json')).toEqual(failure);
  expect(await run('mirror status --json --allow-none')).toEqual({ code: 0, stdout: '[]\n', stderr: '' });
  expect(await run('mirror status --allow-none')).toEqual({ code: 0, stdout: 'there are no mirrors\n', stderr: '' });
});

async function interrupt(topic: string, ...options: readonly string[]) {
  const command = startCommand(['produce', topic, ...options, '--bootstrap', test.broker.bootstrap]);
  command.stdin.write('one\n');
  await expect.poll(() => read(topic)).toBe('one\n');
  command.stop('SIGTERM');
  return command.ended;
}

it('produce fails if a signal comes before the end of an idle pipe', async () => {
  const stderr = expect.stringMatching(/interrupted by SIGTERM.*records sent before: 1.*--follow/);
  expect(await interrupt('paused')).toMatchObject({ code: 1, stderr });
});

it('produce --follow takes a signal as the end of its pipe', async () => {
  expect(await interrupt('endless', '--follow', '--strict')).toEqual({ code: 0, stdout: '', stderr: '' });
  expect(await run(['produce', 'endless', fileWith('app.log', 'two\n'), '--follow'])).toMatchObject({ code: 2 });
});

it('produce sends nothing of a CSV file that looks cut off, and only the complete rows of a pipe', async () => {
  const text = 'id,price,currency\n1,15,EUR\n2,24';
  const failure = { code: 1, stderr: expect.stringMatching(/line 3 .*cut off.*--pad-rows/) };
  expect(await run(['produce', 'cut', fileWith('cut.csv', text), '--csv'])).toMatchObject(failure);
  expect(await run('produce cut --csv', text)).toMatchObject(failure);
  expect(await read('cut')).toBe('{"id":"1","price":"15","currency":"EUR"}\n');
});

it('cluster replace fails for an id that the cluster does not have', async () => {
  const stderr = expect.stringContaining('no such broker');
  expect(await run('cluster replace 44 --json')).toEqual({ code: 1, stdout: '', stderr });
});

it.each([
  ['1', 1],
  ['0', 0],
  ['', 0],
])('STREAMBUS_STRICT=%j gives doubtful input the exit code %i', async (value, code) => {
  const environment = { STREAMBUS_BOOTSTRAP: test.broker.bootstrap, STREAMBUS_STRICT: value };
  expect(await runCommand(['cluster', 'add', '4'], { environment })).toMatchObject({ code });
});

it('a filter searches the operators of other languages as text, unless --strict refuses them', async () => {
  await run('produce logs', 'paid\nerror: key is null\n');
  const args = ['consume', 'logs', '--from-beginning', '--exit-on-end', '--filter', 'key is null'];
  expect(await run(args)).toEqual({
    code: 0,
    stdout: 'error: key is null\n',
    stderr: oneWarning('SB_AMBIGUOUS_FILTER'),
  });
  expect(await run([...args, '--strict'])).toMatchObject({ code: 2, stdout: '' });
});

describe('schemas register', () => {
  it.each([
    ['json', '{"type":"object","required":["id"]}'],
    ['avsc', '"string"'],
    ['proto', 'syntax = "proto3"; import "place.proto"; message Order { Place to = 1; }'],
  ])('takes the schema out of the output of show --json: %s', async (subject, schema) => {
    await run(['schemas', 'register', 'place', fileWith('place.proto', 'syntax = "proto3"; message Place {}')]);
    const references = subject === 'proto' ? ['--reference', 'place.proto=place:1'] : [];
    const first = await run(['schemas', 'register', subject, fileWith(`order.${subject}`, schema), ...references]);
    const shown = fileWith('shown.json', (await run(['schemas', 'show', subject, '--json'])).stdout);
    expect(await run(['schemas', 'register', subject, shown])).toEqual({ ...first, code: 0, stderr: '' });
    expect(await run(['schemas', 'check', shown, '--subject', subject])).toMatchObject({ code: 0 });
  });

  it('refuses a document without keywords only as the successor of a real schema', async () => {
    for (const text of ['{"schema":"public"}', '{"openapi":"3.1.0"}'])
      expect(await run('schemas register documents -', text)).toMatchObject({ code: 0 });
    await run('schemas register real -', '{"type":"object"}');
    expect(await run('schemas register real -', '{"id":1}')).toMatchObject({ code: 2, stdout: '' });
    const stdout = expect.stringContaining('version 2');
    expect(await run('schemas register real - --type json', '{"id":1}')).toMatchObject({ code: 0, stdout });
  });
});

it.each([
  ['followed-line', ['--follow'], 'one\ntw', ''],
  ['followed-row', ['--follow', '--csv'], 'name\none\n"two\n', ''],
  ['waiting', [], 'one\n', 'two\n'],
  ['half-a-line', [], 'one\ntw', ''],
  ['half-a-row', ['--csv'], 'name\none\n"two\n', ''],
])('produce fails if a signal leaves input of its pipe unsent: %s', async (topic, options, before, after) => {
  const command = startCommand(['produce', topic, ...options, '--bootstrap', test.broker.bootstrap]);
  command.stdin.write(before);
  await expect.poll(() => read(topic)).toContain('one');
  command.stop('SIGTERM');
  command.stdin.end(after);
  const stderr = expect.stringContaining('interrupted by SIGTERM while reading stdin (records sent before: 1)');
  expect(await command.ended).toMatchObject({ code: 1, stderr });
  expect(await read(topic)).not.toContain('tw');
});

it('produce fails if a signal drops the records that it holds to reverse them', async () => {
  const command = startCommand(['produce', 'held', '--from-json', '--bootstrap', test.broker.bootstrap]);
  const lines = [2, 1].map((offset) => `${JSON.stringify({ partition: 0, offset, value: 'a' })}\n`);
  command.stdin.write(lines.join(''));
  await expect.poll(() => (command.stdin as PassThrough).readableLength).toBe(0);
  command.stop('SIGTERM');
  expect(await command.ended).toMatchObject({ code: 1, stderr: expect.stringContaining('records sent before: 0') });
});

it('acls add warns of a "*" that is not a wildcard, and refuses it with --strict', async () => {
  const add = 'acls add api --allow write --transactional-id';
  expect(await run(`${add} api-* --strict`)).toMatchObject({ code: 2 });
  expect(await run(`${add} api-*`)).toMatchObject({ code: 0, stderr: expect.stringContaining('--prefixed') });
  for (const name of ['*', 'api- --prefixed']) expect(await run(`${add} ${name} --strict`)).toMatchObject({ code: 0 });
});

it.each([
  ['empty', '{}', 2],
  ['annotated', '{"title":"Hello","description":"sample"}', 2],
  ['items', '{"order":1,"items":[{"sku":"a"}]}', 2],
  ['format', '{"order":1,"format":"pdf"}', 2],
  ['array', '{"title":"Tags","items":{"type":"string"}}', 0],
  ['open', '{"type":"object","owner":"shop"}', 0],
])('replaces a real schema without --type json only by another one: %s', async (subject, text, code) => {
  const register = (schema: string, ...flags: string[]) =>
    run(['schemas', 'register', subject, fileWith('schema.json', schema), ...flags]);
  await register('{"type":"object","additionalProperties":false}');
  await run(`schemas level ${subject} --set none`);
  expect(await register(text)).toMatchObject({ code });
  expect(await register(text, '--type', 'json')).toMatchObject({ code: 0 });
  expect(await register('{"type":"string"}')).toMatchObject({ code: 0 });
  expect(await register(text)).toMatchObject({ code: 0, stdout: expect.stringContaining('version 2') });
});
