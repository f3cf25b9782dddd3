import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand, useBroker, useDirectory } from '@streambus-testing/broker';
import { beforeAll, describe, expect, it } from 'vitest';

const source = useBroker();
const target = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } });
const directory = useDirectory();

const silent = { code: 0, stdout: '', stderr: '' };
const saying = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) });
const save = async (args: string, from = source): Promise<string> =>
  (await from.run(`consume ${args} --from-beginning --exit-on-end --json`)).stdout;

beforeAll(async () => {
  // The ids are equal in both clusters, but that of `swapped` has its fields in another order.
  for (const cluster of [source, target]) {
    for (const name of ['same', 'swapped', 'secret']) {
      const names = name === 'swapped' && cluster === target ? ['to', 'from'] : ['from', 'to'];
      const fields = names.map((field) => ({ name: field, type: 'string' }));
      const file = join(directory, `${name}.avsc`);
      writeFileSync(file, JSON.stringify({ type: 'record', name, fields }));
      await cluster.run(['schemas', 'register', `${name}-value`, file]);
      if (cluster === source) await source.run(`produce ${name} --schema ${name}-value`, '{"from":"a","to":"b"}\n');
    }
  }
});

it('accepts an id whose digest is that of the export', async () => {
  expect(await target.run('produce same --from-json --strict', await save('same --schema-digests'))).toEqual(silent);
  expect(await save('same', target)).toBe(await save('same'));
});

it('refuses another schema of the right subject, and warns if the export has no digest', async () => {
  const [lines, refused] = [await save('swapped --schema-digests'), saying(1, 'means another schema')];
  expect(await target.run('produce swapped --from-json', lines)).toMatchObject(refused);
  expect(await save('swapped', target)).toBe('');
  expect(await target.run('produce swapped --from-json --strict', await save('swapped'))).toMatchObject(
    saying(0, '[SB_IMPORT_SCHEMA_UNPROVED]'),
  );
  // The imported record now looks like an original.
  expect(await target.run('produce copy --from-json', lines)).toMatchObject(refused);
});

it('checks keys, and records that have lost their origin', async () => {
  await source.run('produce keyed --key-schema swapped-value --key {"from":"a","to":"b"}', 'v\n');
  const { key, value, schemaDigests } = JSON.parse(await save('keyed --schema-digests'));
  const load = (line: object) => target.run('produce keyed --from-json', JSON.stringify(line));
  expect(await load({ key, value, schemaDigests })).toMatchObject(saying(1, 'of a key means another schema'));
  expect(await load({ key, value })).toMatchObject(saying(0, '[SB_IMPORT_SCHEMA_UNPROVED]'));
  expect(await load({ key, value, schemaDigests: { key: 1 } })).toMatchObject(saying(1, 'as its schemaDigests'));
});

it('needs no digest within one cluster', async () => {
  expect(await source.run('produce copy --from-json --strict', await save('same'))).toEqual(silent);
});

it('fails --strict, and an export with digests, if the schema cannot be read', async () => {
  await target.run('acls add ANONYMOUS --deny all --subject secret-value');
  for (const lines of [await save('secret'), await save('secret --schema-digests')]) {
    expect(await target.run('produce secret --from-json --strict', lines)).toMatchObject(saying(1, 'grant Read'));
    expect(await target.run('produce secret --from-json', lines)).toMatchObject(
      saying(0, '[SB_IMPORT_SCHEMA_UNCHECKED]'),
    );
  }
  expect(await target.run('consume secret --last 1 -e --json --schema-digests')).toMatchObject({ code: 1, stdout: '' });
});

async function register(cluster: typeof source, subject: string, messages: string): Promise<number> {
  const file = join(directory, 'schema.proto');
  writeFileSync(file, messages);
  return JSON.parse((await cluster.run(['schemas', 'register', subject, file, '--json'])).stdout).id;
}

it('--map-ids keeps the version, the message and the unknown fields, whose loss --decode reports', async () => {
  const events = (more: string) =>
    `syntax = "proto3"; message Placed { string id = 1; ${more} } message Cancelled { string id = 1; }`;
  const sourceId = await register(source, 'events-value', events('int32 total = 2;'));
  await register(target, 'events-value', events('bool paid = 4;'));
  const cancelled = (id: number) => Buffer.of(0, 0, 0, 0, id, 2, 2, 10, 1, 65, 80, 0x81, 1);
  await source.run('produce events --whole', cancelled(sourceId));
  const [load, lines] = ['produce events --from-json --schema events-value', await save('events --schema-digests')];
  expect(await target.run(`${load} --map-ids`, lines)).toMatchObject(saying(1, 'not a version of events-value'));
  const targetId = await register(target, 'events-value', events('int32 total = 2;'));
  await register(target, 'events-value', events('int32 tax = 3;'));
  expect(await target.run(load, lines)).toMatchObject(saying(1, 'add --map-ids'));
  expect(await target.run(`${load} --map-ids`, await save('events'))).toMatchObject(saying(1, 'no schema digest'));
  expect(await target.run(`${load} --map-ids --strict`, lines)).toEqual(silent);
  expect(JSON.parse(await save('events', target)).value).toEqual({ base64: cancelled(targetId).toString('base64') });

  const decoded = await source.run('consume events --from-beginning -e --decode --json --strict');
  expect(decoded).toMatchObject({ code: 1, stderr: expect.stringMatching(/is a Cancelled.*unknown fields/s) });
  expect(await target.run(load, decoded.stdout)).toMatchObject(saying(1, 'the fields of Cancelled'));
  expect(await target.run(`${load} --message Cancelled`, decoded.stdout)).toEqual(silent);
  expect(await target.run(load, JSON.stringify({ topic: 'events', value: '{"id":"A","tax":0}' }))).toEqual(silent);
});

it('a deletion names the version behind latest', async () => {
  for (const field of ['', 'bool a = 1;']) await register(source, 'gone', `syntax = "proto3"; message M { ${field} }`);
  const remove = 'schemas delete gone --schema-version latest';
  expect((await source.run(remove)).stdout).toContain('(version 2)');
  expect(await source.run(`${remove} --permanent --strict`)).toMatchObject(saying(2, 'live version 1'));
  expect(await source.run('schemas show gone')).toMatchObject({ code: 0 });
});

it('a decoded copy does not move a value into the field that took over its name', async () => {
  const version = (fields: string) => register(source, 'sums-value', `syntax = "proto3"; message M { ${fields} }`);
  const load = (value: string) =>
    source.run('produce sums --from-json --schema sums-value', JSON.stringify({ topic: 'sums', value }));
  await version('int32 total = 1;');
  await version('int32 total = 1; bool paid = 3;');
  expect(await load('{"total":5}')).toEqual(silent);
  await version('int32 old_total = 1; double total = 2;');
  expect(await load('{"total":5}')).toMatchObject(saying(1, 'another number'));
  expect(await load('{"old_total":0,"total":5}')).toEqual(silent);
});

it('--decode keeps the digits of JSON numbers', async () => {
  const [file, value] = [join(directory, 'number.json'), '1234567890.123456789012345678'];
  writeFileSync(file, '{"type":"number"}');
  await source.run(['schemas', 'register', 'digits-value', file]);
  await source.run('produce digits --schema digits-value', value);
  expect(JSON.parse(await save('digits --decode'))).toMatchObject({ value });
});

describe('with authentication and ACLs', () => {
  const adminPasswordFile = join(directory, 'admin.txt');
  writeFileSync(adminPasswordFile, 'admin-secret', { mode: 0o600 });
  const listeners = [{ name: 'SASL_PLAINTEXT', host: '127.0.0.1', port: 0 }];
  const secured = useBroker({ config: { listeners, adminUser: 'admin', adminPasswordFile } });
  const as = (user: string, args: string, input = '') =>
    runCommand(args.split(' '), {
      input,
      environment: {
        STREAMBUS_BOOTSTRAP: secured.broker.bootstrap,
        STREAMBUS_USER: user,
        STREAMBUS_PASSWORD: `${user}-secret`,
      },
    });

  it('ids are verified with Write on the topic and Read on the subject', async () => {
    await as('admin', 'users add ann', 'ann-secret');
    await as('admin', 'topics create copy');
    await as('admin', `schemas register same-value ${join(directory, 'same.avsc')}`);
    await as('admin', 'acls add ann --allow write --topic copy');
    const lines = await save('same --schema-digests');
    const [load, registry] = ['produce copy --from-json --strict', `--registry http://${secured.broker.bootstrap}`];
    expect(await as('ann', load, lines)).toMatchObject(saying(1, registry));
    expect(await as('ann', `${load} ${registry}`, lines)).toMatchObject(saying(1, 'grant Read'));
    await as('admin', 'acls add ann --allow read --subject same-value');
    expect(await as('ann', `${load} ${registry}`, lines)).toEqual(silent);
    expect(await as('ann', `${load} ${registry}`, await save('same'))).toMatchObject(
      saying(0, '[SB_IMPORT_SCHEMA_UNPROVED]'),
    );
  });
});
