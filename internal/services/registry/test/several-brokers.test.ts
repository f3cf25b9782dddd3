import { nodeClock } from '@streambus/runtime/node';
import { describe, expect, it, vi } from 'vitest';
import { createMemorySchemaLog, SchemaLogError } from '../src/index.ts';
import { recordWith, startTestRegistry, type TestRegistry } from './test-registry.ts';

/** Registries of brokers that share a log. The first one leads. */
async function startBrokers(count: number, timeoutMs?: number): Promise<TestRegistry[]> {
  const first = createMemorySchemaLog(nodeClock);
  const brokers: TestRegistry[] = [];
  const leader = () => (brokers.find(({ log }) => log.isLeader) as TestRegistry).registry;
  for (let index = 0; index < count; index++)
    brokers.push(
      await startTestRegistry({
        log: index === 0 ? first : first.follower(),
        leader,
        ...(timeoutMs === undefined ? {} : { timeoutMs }),
      }),
    );
  return brokers;
}

describe('registries of several brokers', () => {
  it('give one id to a schema that is registered everywhere at once', async () => {
    const brokers = await startBrokers(3);
    const ids = await Promise.all(
      Array.from({ length: 60 }, (_, index) =>
        (brokers[index % 3] as TestRegistry).register(`topic-${index % 7}`, recordWith('id')),
      ),
    );
    expect(new Set(ids)).toEqual(new Set([1]));
    expect((await brokers[1]?.send('GET', '/subjects/topic-3/versions'))?.body).toEqual([1]);
  });

  it('give every schema its own id, also when the leader changes and the old one does not know it', async () => {
    const brokers = await startBrokers(3);
    const [first, second] = brokers as [TestRegistry, TestRegistry];
    const register = async (index: number): Promise<number> => {
      if (index === 20) second.log.isLeader = true;
      if (index === 40) first.log.isLeader = false;
      return (brokers[index % 3] as TestRegistry).register(`topic-${index % 5}`, recordWith(`field_${index}`));
    };
    const ids = await Promise.all(Array.from({ length: 60 }, (_, index) => register(index)));
    expect([...ids].sort((one, other) => one - other)).toEqual(Array.from({ length: 60 }, (_, index) => index + 1));
  });

  it('know at once what another one has registered', async () => {
    const [leader, follower] = (await startBrokers(2)) as [TestRegistry, TestRegistry];
    for (let index = 0; index < 20; index++) {
      const id = await leader.register('orders', recordWith('id', `field_${index}`));
      expect((await follower.send('GET', `/schemas/ids/${id}/versions`)).body).toEqual([
        { subject: 'orders', version: index + 1 },
      ]);
    }
  });

  it('find the schemas of records, with all that they refer to', async () => {
    const [leader, follower] = (await startBrokers(2)) as [TestRegistry, TestRegistry];
    await leader.register('places', { type: 'record', name: 'Place', fields: [] });
    const schema = '{"type":"array","items":"Place"}';
    const references = [{ name: 'Place', subject: 'places', version: 1 }];
    const { body } = await leader.send('POST', '/subjects/routes/versions', { schema, references });
    const { id, guid } = body as { id: number; guid: string };
    const found = await follower.registry.findSchema(id);
    expect(found).toMatchObject({ id, type: 'AVRO', text: schema, subjects: ['routes'] });
    expect(found?.references).toEqual([{ name: 'Place', text: expect.stringContaining('"Place"') }]);
    expect(await follower.registry.findSchema(guid)).toEqual(found);
    expect(await follower.registry.findSchema(99)).toBeUndefined();
  });

  it('respond from memory when there is no leader, and say so for what needs one', async () => {
    const [leader, follower] = (await startBrokers(2, 200)) as [TestRegistry, TestRegistry];
    const id = await leader.register('orders', recordWith('id'));
    expect((await follower.send('GET', '/subjects')).body).toEqual(['orders']);
    const ask = vi.fn(() => Promise.reject(new Error('no leader')));
    follower.log.endOffset = ask;
    expect((await follower.send('GET', `/schemas/ids/${id}`)).status).toBe(200);
    expect(ask).not.toHaveBeenCalled();
    expect((await follower.send('GET', '/subjects/orders/versions')).body).toEqual([1]);
    expect(ask).toHaveBeenCalled();
    leader.log.isLeader = false;
    leader.log.append = () => Promise.reject(new SchemaLogError('NOT_LEADER', 'another broker leads'));
    expect((await follower.send('GET', `/schemas/ids/${id}`)).status).toBe(200);
    leader.log.isLeader = true;
    expect(await follower.send('DELETE', '/subjects/orders')).toEqual({
      status: 500,
      body: { error_code: 50004, message: expect.stringContaining('_schemas') },
    });
  });

  it('refuse requests before the log could be read', async () => {
    const log = createMemorySchemaLog(nodeClock);
    log.endOffset = () => Promise.reject(new Error('no leader'));
    const { send } = await startTestRegistry({ log, timeoutMs: 200 });
    expect(await send('GET', '/subjects')).toEqual({
      status: 500,
      body: { error_code: 50004, message: expect.stringContaining('no leader') },
    });
  });
});
