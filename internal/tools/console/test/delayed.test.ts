import { connect } from '@streambus/client';
import { apiRoutes } from '@streambus/console';
import { createTopic, fresh, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';
import { callApi } from './console-client.ts';

type NamedRecord = Readonly<Record<'topic' | 'id', string>>;

const { delayed } = apiRoutes;
const test = useBroker({ config: { adminListen: { host: '127.0.0.1', port: 0 } } });

it('delayed records are listed in the console, delivered and deleted', async () => {
  const topic = fresh('mails');
  await createTopic(test.client, topic, 1, { 'streambus.delay.enable': 'true' });
  const cluster = connect(test.broker.bootstrap);
  for (const [value, delayMs] of [
    ['late', '90000000'],
    ['soon', '3600000'],
  ] as const)
    await cluster.send(topic, { key: 'ann', value, headers: { 'streambus.delay-ms': delayMs } });
  const names = { topic };
  const { records } = await callApi(test.broker, delayed.list, { names });
  expect(records).toMatchObject([
    { partition: 0, key: { text: 'ann' }, value: { text: 'soon' }, dueMs: expect.any(Number) },
    { value: { text: 'late' } },
  ]);
  const first = await callApi(test.broker, delayed.list, { names, query: { limit: 1 } });
  expect([first.records.length, first.total]).toEqual([1, 2]);
  const [soon, late] = records.map(({ id }) => ({ topic, id })) as [NamedRecord, NamedRecord];
  await callApi(test.broker, delayed.delete, { names: soon });
  await callApi(test.broker, delayed.deliver, { names: late });
  for await (const { value } of cluster.read(topic)) {
    expect(String(value)).toBe('late');
    break;
  }
  await cluster.close();
  expect(await callApi(test.broker, delayed.list, { names })).toEqual({ records: [], total: 0 });
  await expect(callApi(test.broker, delayed.deliver, { names: late })).rejects.toMatchObject({ status: 404 });
  await expect(callApi(test.broker, delayed.delete, { names: { topic, id: 'x' } })).rejects.toMatchObject({
    status: 400,
  });
});
