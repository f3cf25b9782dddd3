import { expect, it } from 'vitest';
import { readRegistered } from '../../src/registry/index.ts';

const record = (name: string, type: string): string =>
  JSON.stringify({ type: 'record', name, fields: [{ name: 'other', type }] });

it('a schema is read with those that it refers to, also with deleted ones, and a circle has an end', async () => {
  const responses: Readonly<Record<string, object>> = {
    '/schemas/ids/7': { schema: record('Trip', 'Place'), references: [{ name: 'Place', subject: 'a/b', version: 1 }] },
    '/subjects/a%2Fb/versions/1?deleted=true': { schema: record('Place', 'string') },
    '/schemas/ids/8': { schema: record('Hen', 'Egg'), references: [{ name: 'Egg', subject: 'eggs', version: 1 }] },
    '/subjects/eggs/versions/1?deleted=true': {
      schema: record('Egg', 'Hen'),
      references: [{ name: 'Hen', subject: 'hens', version: 1 }],
    },
    '/subjects/hens/versions/1?deleted=true': {
      schema: record('Hen', 'Egg'),
      references: [{ name: 'Egg', subject: 'eggs', version: 1 }],
    },
  };
  const ask = (path: string): Promise<unknown> => Promise.resolve(responses[path]);
  const { schema } = await readRegistered(ask, '/schemas/ids/7');
  expect(schema.decode(schema.encode({ other: { other: 'Ulm' } }))).toEqual({ other: { other: 'Ulm' } });
  await expect(readRegistered(ask, '/schemas/ids/8')).rejects.toMatchObject({ code: 'INVALID_SCHEMA' });
});

it('rejects a response that is not a schema, also for a reference', async () => {
  const response = { schema: record('Trip', 'Place'), references: [{ name: 'Place', subject: 'a', version: 1 }] };
  const ask = async (path: string): Promise<unknown> => (path === '/schemas/ids/7' ? response : {});
  for (const path of ['/schemas/ids/7', '/schemas/ids/8'])
    await expect(readRegistered(ask, path)).rejects.toThrow('the response is not a schema');
});

it('reads as many references as the registry allows', async () => {
  const read = (length: number) => {
    const references = Array.from({ length }, (_, at) => ({ name: `T${at}`, subject: `s${at}`, version: 1 }));
    return readRegistered(async (path) => ({ schema: '"int"', ...(path === '/root' && { references }) }), '/root');
  };
  expect((await read(20_000)).schema.typeName).toBe('int');
  await expect(read(20_001)).rejects.toThrow('more than 20000 references');
});
