import { nodeClock } from '@streambus/runtime/node';
import { describe, expect, it } from 'vitest';
import { createMemorySchemaLog } from '../src/index.ts';
import { schemaRecord } from '../src/state/records.ts';
import { RegistryState } from '../src/state/state.ts';
import { recordWith, startTestRegistry } from './test-registry.ts';

const names = (count: number): string[] => Array.from({ length: count }, (_, index) => `field_${index}`);

describe('large and difficult schemas', () => {
  it('of almost 1 MiB are registered and found while other requests are served', async () => {
    const { register, send } = await startTestRegistry();
    const large = recordWith(...names(18_000));
    expect(JSON.stringify(large).length).toBeGreaterThan(850_000);
    const registration = register('large', large);
    await register('small', recordWith('id'));
    await registration;
    expect(await send('POST', '/subjects/large', { schema: JSON.stringify(large) })).toMatchObject({
      status: 200,
      body: { version: 1 },
    });
  });

  it('keep their id after a restart, which computes no word sum of a long one on the event loop', async () => {
    const long = recordWith(...names(1000));
    const first = await startTestRegistry();
    const id = await first.register('a', long);
    const { register } = await startTestRegistry({ log: first.log });
    expect(await register('b', long)).toBe(id);
    const state = new RegistryState();
    const schema = { id, type: 'AVRO', text: JSON.stringify(long), references: [] } as const;
    state.apply({ ...schemaRecord({ subject: 'a', version: 1, schema, isDeleted: false }), offset: 0, timestampMs: 0 });
    expect(state.context('.').unindexed.size).toBe(1);
  });

  it('get a bounded list of incompatibilities in both directions', async () => {
    const { send } = await startTestRegistry();
    const recordOf = (type: string) => {
      const fields = ['x'.repeat(5000), ...names(500)].map((name) => ({ name, type }));
      return { schema: JSON.stringify({ type: 'record', name: 'R', fields }) };
    };
    await send('PUT', '/config/a', { compatibility: 'FULL' });
    await send('POST', '/subjects/a/versions', recordOf('int'));
    const { body } = await send('POST', '/compatibility/subjects/a/versions?verbose=true', recordOf('string'));
    const { messages } = body as { messages: string[] };
    expect(messages).toHaveLength(200);
    expect(messages.filter((message) => message.includes('cannot read records of'))).toHaveLength(100);
    expect(messages[0]?.length).toBeLessThan(1200);
  });

  it('are stored unchanged, also where their text is encoded in pieces', async () => {
    const { register, send } = await startTestRegistry();
    const doc = '🚚"a'.repeat(40_000);
    const id = await register('a', { type: 'record', name: 'R', doc, fields: [] });
    const { body } = await send('GET', `/schemas/ids/${id}`);
    expect(JSON.parse((body as { schema: string }).schema).doc === doc).toBe(true);
  });

  it('above the limits are refused', async () => {
    const { send } = await startTestRegistry();
    const schema = JSON.stringify({ type: 'fixed', name: 'A', size: 1, doc: 'a'.repeat(1_048_576) });
    expect(await send('POST', '/subjects/a/versions', { schema })).toMatchObject({
      status: 422,
      body: { error_code: 42209, message: expect.stringContaining('1048576') },
    });
  });

  it('are refused if the texts of their references are too long together', async () => {
    const { send } = await startTestRegistry();
    const register = (subject: string, schema: object, count: number) => {
      const references = names(count).map((name) => ({ name, subject: 'large', version: 1 }));
      const body = { schemaType: 'JSON', schema: JSON.stringify(schema), references };
      return send('POST', `/subjects/${subject}/versions`, body);
    };
    await register('large', { title: 'a'.repeat(1_000_000) }, 0);
    expect(await register('a', {}, 16)).toMatchObject({ status: 200 });
    expect(await register('b', {}, 17)).toMatchObject({
      status: 422,
      body: { error_code: 42201, message: expect.stringContaining('16777216') },
    });
  });

  it('are compared in groups, and a problem names the right version', async () => {
    const stored = ['int', 'int', 'int', 'int', 'int', 'string', 'int'].map((type, index) => {
      const schema = { id: index + 1, type: 'AVRO', text: `"${type}"`.padEnd(1_000_000), references: [] } as const;
      return schemaRecord({ subject: 'a', version: index + 1, schema, isDeleted: false });
    });
    const { send } = await startTestRegistry({ log: createMemorySchemaLog(nodeClock, stored) });
    await send('PUT', '/config/a', { compatibility: 'BACKWARD_TRANSITIVE' });
    const { body } = await send('POST', '/compatibility/subjects/a/versions?verbose=true', { schema: '"long"' });
    expect(body).toEqual({ is_compatible: false, messages: [expect.stringContaining('records of version 6:')] });
  });

  it('may have 1,000 references, and references in a chain', async () => {
    const stored = names(1000).map((name) => ({
      key: Buffer.from(JSON.stringify({ keytype: 'SCHEMA', subject: name, version: 1, magic: 1 })),
      value: Buffer.from(
        JSON.stringify({
          subject: name,
          version: 1,
          id: 7,
          schema: JSON.stringify({ type: 'record', name, fields: [] }),
        }),
      ),
    }));
    const { send } = await startTestRegistry({ log: createMemorySchemaLog(nodeClock, stored) });
    const references = names(1000).map((name) => ({ name, subject: name, version: 1 }));
    const schema = JSON.stringify(names(1000));
    expect((await send('POST', '/subjects/all/versions', { schema, references })).status).toBe(200);
    let previous: object[] = [];
    for (const name of names(20)) {
      const fields = previous.map((one) => ({ name: 'previous', type: (one as { name: string }).name }));
      const body = { schema: JSON.stringify({ type: 'record', name: `chain_${name}`, fields }), references: previous };
      expect((await send('POST', `/subjects/chain_${name}/versions`, body)).status).toBe(200);
      previous = [{ name: `chain_${name}`, subject: `chain_${name}`, version: 1 }];
    }
  });

  it('that are made to take long get a clear response', async () => {
    const { send, register } = await startTestRegistry();
    // Every option has to be compared with every other one.
    const choice = (depth: number): object =>
      depth === 0
        ? { type: 'object' }
        : { anyOf: names(6).map((name) => ({ properties: { [name]: choice(depth - 1) } })) };
    const register_ = (subject: string, schema: object) =>
      send('POST', `/subjects/${subject}/versions`, { schemaType: 'JSON', schema: JSON.stringify(schema) });
    expect((await register_('choices', choice(4))).status).toBe(200);
    const [{ status }] = await Promise.all([
      register_('choices', { ...choice(4), title: 'new' }),
      register('other', recordWith('id')),
    ]);
    expect([200, 409, 422]).toContain(status);
    const pattern = { type: 'string', pattern: '^(a+)+$' };
    expect((await register_('patterns', pattern)).status).toBe(200);
    expect(await register_('patterns', { enum: ['a'.repeat(50), `${'a'.repeat(50)}!`] })).toMatchObject({
      status: 409,
    });
    const tree = {
      $ref: '#/definitions/node',
      definitions: { node: { properties: { next: { $ref: '#/definitions/node' } } } },
    };
    expect((await register_('trees', tree)).status).toBe(200);
    expect((await register_('trees', { ...tree, title: 'new' })).status).toBe(200);
    expect(await register_('loops', { $ref: '#' })).toMatchObject({ status: 200 });
  });
});
