import { connect, replayDeadLetters } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { expect, it, onTestFinished } from 'vitest';
import { callApi } from './console-client.ts';

const { deadLetters, access } = apiRoutes;
const test = useBroker({
  config: {
    adminListen: { host: '127.0.0.1', port: 0 },
    authorizerClassName: 'StandardAuthorizer',
    superUsers: 'User:ANONYMOUS',
  },
});

/** Writes three dead letters of `source`. */
async function fail(source: string) {
  const topic = fresh('failed');
  await createTopic(test.client, topic, 1);
  const cluster = connect(test.broker.bootstrap);
  onTestFinished(() => cluster.close());
  const timeMs = Date.now();
  const headers = { '__dlq.errors.topic': source, '__dlq.errors.partition': '0', '__dlq.errors.offset': '0' };
  await cluster.sendAll(
    topic,
    ['a', 'b', 'c'].map((value) => ({ key: 'ann', value, headers, timestamp: timeMs })),
  );
  const at = (offset: number) => ({ partition: 0, offset, timeMs });
  const names = { topic };
  const record = { key: 'ann', value: 'edited', headers: [{ name: 'streambus.deduplicate', value: 'x' }] };
  return {
    cluster,
    topic,
    replay: (offset: number, more = {}, login = {}) =>
      callApi(test.broker, deadLetters.replay, {
        names,
        headers: login,
        body: { letter: at(offset), source, record, ...more },
      }),
    dismiss: (offset: number) => callApi(test.broker, deadLetters.dismiss, { names, body: { letter: at(offset) } }),
    states: async (login = {}) =>
      (await callApi(test.broker, deadLetters.states, { names, headers: login, body: { letters: [0, 1, 2].map(at) } }))
        .states,
  };
}

it('shares its receipts with the client', async () => {
  const source = fresh('orders');
  await createTopic(test.client, source, 1);
  const { cluster, topic, replay, dismiss, states } = await fail(source);
  expect(await states()).toEqual(['pending', 'pending', 'pending']);
  const outcomes = await Promise.allSettled([replay(0), replay(0)]);
  expect(outcomes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
  await dismiss(1);
  expect((await replayDeadLetters(cluster, topic, { source })).replayed).toBe(1);
  expect(await states()).toEqual(['replayed', 'dismissed', 'replayed']);
  for (const call of [() => replay(1), () => replay(2), () => dismiss(2)])
    await expect(call()).rejects.toMatchObject({ code: 'ALREADY_RESOLVED' });
  await replay(1, { again: true });
  const sent = await Array.fromAsync(cluster.read(source, { until: 'end' }));
  expect(sent.map(({ value }) => String(value))).toEqual(['edited', 'c', 'edited']);
  expect(sent.flatMap(({ headers }) => Object.keys(headers))).toEqual([]);
});

it('finds a receipt among many', async () => {
  const { cluster, topic, dismiss, states } = await fail('orders');
  const receipts = `${topic}.replayed`;
  const others = { value: JSON.stringify({ replayed: Array.from({ length: 8000 }, (_, offset) => `1-${offset}@5`) }) };
  await createTopic(test.client, receipts, 1);
  await cluster.sendAll(receipts, [others, others, others]);
  expect(await states()).toEqual(['pending', 'pending', 'pending']);
  await dismiss(1);
  await cluster.sendAll(receipts, [others, others, others]);
  for (const _ of ['scan', 'index']) expect(await states()).toEqual(['pending', 'dismissed', 'pending']);
});

it('sends nothing to a compacted or another topic, or for another record', async () => {
  const source = fresh('prices');
  await createTopic(test.client, source, 1, { 'cleanup.policy': 'compact' });
  const { replay } = await fail(source);
  await expect(replay(0)).rejects.toMatchObject({ code: 'MAY_OVERWRITE' });
  await expect(replay(0, { source: 'other' })).rejects.toMatchObject({ status: 400 });
  await expect(replay(0, { letter: { partition: 0, offset: 0, timeMs: 1 } })).rejects.toMatchObject({ status: 404 });
  expect(await replay(0, { overwrite: true })).toEqual({ partition: 0, offset: 0 });
});

it('writes no receipt for a job that its queue drops', async () => {
  const source = fresh('mails');
  const { cluster, replay, states } = await fail(source);
  await cluster.queue(source).add({}, { id: 'welcome' });
  const record = { value: '{}', headers: [{ name: 'streambus.job.id', value: 'welcome' }] };
  await expect(replay(0, { record, overwrite: true })).rejects.toMatchObject({ code: 'DUPLICATE_RESOURCE' });
  expect((await states())[0]).toBe('pending');
});

it('sends for a user without permissions on the receipts only on request', async () => {
  const source = fresh('orders');
  await createTopic(test.client, source, 1);
  const { topic, replay, states } = await fail(source);
  await callApi(test.broker, access.setPassword, { names: { user: 'ann' }, body: { password: 'secret' } });
  for (const [resourceName, operation] of [
    [topic, 'read'],
    [source, 'write'],
  ] as const)
    await callApi(test.broker, access.addRule, {
      body: { principal: 'User:ann', operation, resourceType: 'topic', resourceName },
    });
  const login = { authorization: `Basic ${btoa('ann:secret')}` };
  await expect(states(login)).rejects.toMatchObject({ status: 403 });
  await expect(replay(0, {}, login)).rejects.toMatchObject({ status: 403, code: 'RECEIPTS_UNAVAILABLE' });
  await expect(replay(0, { withoutReceipt: true }, login)).rejects.toMatchObject({
    status: 403,
    code: 'MAY_OVERWRITE',
  });
  expect(await replay(0, { withoutReceipt: true, overwrite: true }, login)).toEqual({ partition: 0, offset: 0 });
});
