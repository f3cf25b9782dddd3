import { nodeClock } from '@streambus/runtime/node';
import { describe, expect, it, vi } from 'vitest';
import { createMemorySchemaLog } from '../src/index.ts';
import { schemaRecord } from '../src/state/records.ts';
import { startTestRegistry, toRequest } from './test-registry.ts';

const tooLarge = { status: 422, body: { error_code: 42209 } };
const schema = '"int"';
const long = { type: 'fixed', name: 'A', size: 1, doc: 'a'.repeat(100_000) };

describe('the texts that requests hold', () => {
  it('are limited while requests wait, and leave room for short requests', async () => {
    const { send, register } = await startTestRegistry({ maxHeldCharacters: 250_000 });
    const body = JSON.stringify({ schema }).padEnd(125_000);
    const responses = [body, body, body].map(async (sent) => (await send('POST', '/subjects/a/versions', sent)).status);
    expect(await Promise.race(responses)).toBe(429);
    expect(await register('a', 'int')).toBe(1);
    expect((await Promise.all(responses)).sort()).toEqual([200, 200, 429]);
    expect(await register('b', long)).toBe(2);
  });

  it('include responses until they are written, of which one client gets half', async () => {
    const stored = { id: 1, type: 'AVRO', text: JSON.stringify(long), references: [] } as const;
    const log = createMemorySchemaLog(nodeClock, [
      schemaRecord({ subject: 'a', version: 1, schema: stored, isDeleted: false }),
    ]);
    using _now = vi.spyOn(nodeClock, 'monotonicMs').mockReturnValue(nodeClock.monotonicMs());
    const { registry } = await startTestRegistry({ log, maxHeldCharacters: 250_000 });
    const written = Promise.withResolvers<void>();
    // A forwarded request does not wait for room.
    const get = async (client: string, path: string, isForwarded = true) => {
      const delivery = { client, ended: written.promise, abort: () => {} };
      return (await registry.handle(toRequest('GET', path), { allows: () => true, isForwarded }, delivery)).status;
    };
    expect(await get('a', '/schemas/ids/1')).toBe(200);
    for (const path of ['/schemas/ids/1', '/schemas/ids/1/schema', '/subjects/a/versions/1', '/schemas'])
      expect(await get('a', path), path).toBe(429);
    expect([await get('b', '/schemas/ids/1'), await get('c', '/schemas/ids/1')]).toEqual([200, 429]);
    const waiting = get('c', '/schemas/ids/1', false);
    expect(await get('a', '/subjects')).toBe(200);
    written.resolve();
    expect(await waiting).toBe(200);
  });

  it('include a list of schemas, which is refused rather than cut', async () => {
    const { send, register } = await startTestRegistry({ maxHeldCharacters: 250_000 });
    for (const subject of ['a', 'b', 'c']) await register(subject, long);
    const refused = await send('GET', '/schemas');
    expect(refused.status).toBe(422);
    expect(refused).toMatchObject(tooLarge);
    expect((await send('GET', '/schemas?limit=2')).body).toHaveLength(2);
  });
});

describe('the body of a request', () => {
  const propertiesOf = (length: number) => Object.fromEntries(Array.from({ length }, (_, at) => [`p${at}`, '']));

  it.each([
    ['many properties', { metadata: { properties: propertiesOf(5000) } }],
    ['a long property', { metadata: { properties: { a: 'a'.repeat(2 ** 20) } } }],
    ['a long property name', { metadata: { properties: { ['a'.repeat(2 ** 20)]: 'b' } } }],
    ['many rule parameters', { ruleSet: { domainRules: [{ name: 'a', params: propertiesOf(5000) }] } }],
    ['many values in an unknown field', { unknown: Array.from({ length: 70_000 }, () => 0) }],
    ['deep nesting', { unknown: JSON.parse(`${'['.repeat(100)}${']'.repeat(100)}`) }],
  ])('is refused with %s', async (_, fields) => {
    const { send } = await startTestRegistry();
    expect(await send('POST', '/subjects/a/versions', { schema, ...fields })).toMatchObject(tooLarge);
  });

  it.each([
    ['properties', { metadata: { properties: propertiesOf(6000) } }],
    ['values than a body may have', { metadata: { tags: { a: Array.from({ length: 70_000 }, () => 'b') } } }],
    ['characters', { metadata: { properties: { a: 'a'.repeat(2 ** 20) } } }],
    ['rules', { ruleSet: { domainRules: Object.keys(propertiesOf(3000)).map((name) => ({ name })) } }],
  ])('finds and evolves a stored version with more %s', async (_, extras) => {
    const stored = { id: 7, type: 'AVRO', text: schema, references: [], ...extras } as const;
    const record = schemaRecord({ subject: 'a', version: 1, schema: stored, isDeleted: false });
    const { log, send } = await startTestRegistry({ log: createMemorySchemaLog(nodeClock, [record]) });
    expect((await send('POST', '/subjects/a', { schema, ...extras })).body).toMatchObject({ id: 7 });
    const served = (await send('GET', '/schemas/ids/7')).body as object;
    expect((await send('POST', '/subjects/a/versions', served)).body).toMatchObject({ id: 7 });
    expect(log.records).toHaveLength(1);
    const next = { ...served, schema: '"long"' };
    expect((await send('POST', '/compatibility/subjects/a/versions', next)).body).toEqual({ is_compatible: true });
    expect((await send('POST', '/subjects/a/versions', next)).body).toMatchObject({ version: 2 });
  });

  it('may import large metadata, which does not raise the limit for new versions', async () => {
    const { send } = await startTestRegistry();
    const sent = { schema, metadata: { properties: propertiesOf(6000) } };
    await send('PUT', '/mode/a', { mode: 'IMPORT' });
    expect((await send('POST', '/subjects/a/versions', { ...sent, id: 7 })).body).toMatchObject({ id: 7 });
    expect(await send('POST', '/subjects/b/versions', sent)).toMatchObject(tooLarge);
    const metadata = { tags: { a: Array.from({ length: 70_000 }, () => 'b') } };
    expect(await send('POST', '/subjects/a/versions', { schema, metadata, id: 8 })).toMatchObject(tooLarge);
  });

  it('cannot add large metadata through the settings', async () => {
    const { send } = await startTestRegistry();
    const put = (count: number) => send('PUT', '/config', { defaultMetadata: { properties: propertiesOf(count) } });
    expect((await put(4999)).status).toBe(200);
    expect((await put(5000)).status).toBe(422);
  });

  it('may have any brackets, commas and escapes in its strings', async () => {
    const { send } = await startTestRegistry();
    const metadata = { properties: { a: '\\', b: '"[,\\{'.repeat(70_000) } };
    expect((await send('POST', '/subjects/a/versions', { schema, metadata })).status).toBe(200);
  });
});
