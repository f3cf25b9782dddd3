import { encodeRecordBatch } from '@streambus/kafka';
import { nodeClock } from '@streambus/runtime/node';
import { writeFrame } from '@streambus/schemas';
import { expect, it, onTestFinished } from 'vitest';
import { SchemaChecks } from '../src/schema-checks/schema-checks.ts';
import { SchemaPool } from '../src/schemas/schema-pool.ts';
import { startTestRegistry, toRequest } from './test-registry.ts';

/** A follower that knows schema 1 in `known`, and learns of `orders-value` only when it asks the leader. */
async function startLagging(known = 'other', schema = 'int') {
  const leader = await startTestRegistry();
  await leader.register(known, schema);
  const asked = Promise.withResolvers<void>();
  const log = leader.log.follower();
  const { read, endOffset } = log;
  log.read = async function* (signal) {
    for await (const chunk of read(signal)) {
      if (chunk.nextOffset > 1) await asked.promise;
      yield chunk;
    }
  };
  const { send, registry } = await startTestRegistry({ log, caller: { allows: (_, name) => name !== 'other' } });
  onTestFinished(() => asked.resolve());
  await send('GET', '/subjects');
  await leader.register('orders-value', 'int');
  log.endOffset = () => {
    asked.resolve();
    return endOffset();
  };
  const configs = new Map([['confluent.value.schema.validation', 'true']]);
  const pool = new SchemaPool(nodeClock);
  const checks = new SchemaChecks({
    store: { state: { topics: new Map([['orders', { configs }]]) } } as never,
    pool,
    findSchema: (id, context) => registry.findSchema(id, context),
    catchUp: () => registry.catchUp(),
  });
  onTestFinished(() => pool.stop());
  const produce = (id: number) =>
    checks.check(
      'orders',
      encodeRecordBatch([{ key: null, value: writeFrame(id, Uint8Array.of(0)) }], { timestamp: 0 }),
      'client',
    );
  return { send, log, produce, registry };
}

it('asks the leader before it denies access to a schema', async () => {
  const { send } = await startLagging();
  expect(await send('GET', '/schemas/ids/1')).toMatchObject({ status: 200 });
});

it('asks the leader before it takes a schema from another context', async () => {
  const { send } = await startLagging(':.staging:orders-value', 'long');
  expect((await send('GET', '/schemas/ids/1?subject=orders-value')).body).toMatchObject({ schema: '"int"' });
});

it('reports neither absence nor compatibility while it cannot reach the leader', async () => {
  const { log, registry } = await startLagging(':.staging:orders-value', 'long');
  log.endOffset = () => Promise.reject(new Error('no leader'));
  // A forwarded request does not wait for the next leader.
  const caller = { allows: () => true, isForwarded: true };
  const references = [{ name: 'a', subject: 'orders-value', version: 1 }];
  const requests = [
    toRequest('GET', '/schemas/ids/1'),
    toRequest('GET', '/schemas/ids/1?subject=orders-value'),
    toRequest('GET', '/subjects/orders-value/versions/latest'),
    toRequest('GET', '/config/orders-value'),
    toRequest('POST', '/compatibility/subjects/orders-value/versions/latest', { schema: '"string"' }),
    toRequest('POST', '/subjects/:.staging:orders-value', { schema: '"long"', references }),
  ];
  for (const request of requests)
    expect(JSON.parse((await registry.handle(request, caller)).body), request.path).toMatchObject({
      error_code: 50004,
    });
  expect(await registry.handle(toRequest('GET', '/contexts/.staging/schemas/ids/1'), caller)).toMatchObject({
    status: 200,
  });
});

it('rejects a record for good only if the leader confirms that its subject lacks the schema', async () => {
  const { log, produce } = await startLagging();
  const { endOffset } = log;
  log.endOffset = () => Promise.reject(new Error('no leader'));
  expect([await produce(1), await produce(2)]).toMatchObject(Array(2).fill({ code: 'KAFKA_STORAGE_ERROR' }));
  log.endOffset = endOffset;
  expect([await produce(1), await produce(2)]).toMatchObject([undefined, { code: 'INVALID_RECORD' }]);
});

it.each([
  ['/config', { compatibility: 'NONE' }],
  ['/mode', { mode: 'READONLY' }],
])('does not confirm DELETE %s as a new leader that has yet to read the setting', async (path, setting) => {
  const leader = await startTestRegistry();
  const isReadable = Promise.withResolvers<void>();
  const log = leader.log.follower();
  const { read, endOffset } = log;
  log.read = async function* (signal) {
    await isReadable.promise;
    yield* read(signal);
  };
  const { send, registry } = await startTestRegistry({ log });
  onTestFinished(() => isReadable.resolve());
  await send('GET', '/subjects');
  await leader.send('PUT', path, setting);
  log.isLeader = true;
  log.endOffset = () => Promise.reject(new Error('the high watermark is not known yet'));
  const { body } = await registry.handle(toRequest('DELETE', path), { allows: () => true, isForwarded: true });
  expect(JSON.parse(body)).toMatchObject({ error_code: 50004 });

  log.endOffset = endOffset;
  isReadable.resolve();
  expect(await send('DELETE', path)).toMatchObject({ status: 200 });
  expect(log.records.map(({ value }) => value === null)).toEqual([false, true]);
});

it('does not confirm a registration as a new leader that has yet to read the deletion of that version', async () => {
  const leader = await startTestRegistry();
  await leader.register('orders-value', 'int');
  const isReadable = Promise.withResolvers<void>();
  const log = leader.log.follower();
  const { read, endOffset } = log;
  log.read = async function* (signal) {
    for await (const chunk of read(signal)) {
      if (chunk.nextOffset > 1) await isReadable.promise;
      yield chunk;
    }
  };
  const { send, registry } = await startTestRegistry({ log });
  onTestFinished(() => isReadable.resolve());
  await send('GET', '/subjects');
  await leader.send('DELETE', '/subjects/orders-value');
  log.isLeader = true;
  log.endOffset = () => Promise.reject(new Error('the high watermark is not known yet'));
  const request = toRequest('POST', '/subjects/orders-value/versions', { schema: '"int"' });
  const { body } = await registry.handle(request, { allows: () => true, isForwarded: true });
  expect(JSON.parse(body)).toMatchObject({ error_code: 50004 });

  log.endOffset = endOffset;
  isReadable.resolve();
  expect((await send('POST', request.path, request.body)).body).toMatchObject({ version: 2 });
});
