import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory, useBroker } from '@streambus-testing/broker';
import { afterAll, beforeAll, expect, it } from 'vitest';

const source = useBroker();
const target = useBroker({ config: { authorizerClassName: 'StandardAuthorizer', allowEveryoneIfNoAclFound: true } });
const directory = makeDirectory();
afterAll(() => directory[Symbol.dispose]());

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
      const file = join(directory.path, 'schema.avsc');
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
