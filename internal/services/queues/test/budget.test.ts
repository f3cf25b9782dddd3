import { connect } from '@streambus/client';
import { createTopic, produce, useBroker } from '@streambus-testing/broker';
import { expect, it } from 'vitest';

const test = useBroker({ config: { memoryMaxBytes: 2 ** 28 } });

it('turns a topic into a queue only if its records fit into the budget for jobs', async () => {
  await using cluster = connect(test.broker.bootstrap);
  const convert = (topic: string) => cluster.admin.configure({ topic }, { 'streambus.queue.enable': 'true' });
  for (const [topic, length] of Object.entries({ large: 65_537, small: 3 })) {
    await createTopic(test.client, topic);
    const records = Array.from({ length }, () => ({ value: '1' }));
    expect(await produce(test.client, { topic }, records)).toMatchObject({ errorCode: 0 });
  }
  await expect(convert('large')).rejects.toThrow('large has up to 65537 records, and memory.max.bytes allows 65536');
  await convert('small');
  await expect.poll(() => cluster.queue('small').counts()).toMatchObject({ waiting: 3 });
});

it('holds the run of a schedule back until its queue has room', async () => {
  await using cluster = connect(test.broker.bootstrap);
  const queue = cluster.queue('full', { config: { 'streambus.queue.max.jobs': 1 } });
  const other = cluster.queue('other');
  await queue.add(0, { id: 'first' });
  for (const each of [queue, other]) await each.schedule('poll', { everyMs: 100 }, 1);
  await expect.poll(async () => (await other.counts()).waiting).toBeGreaterThan(3);
  expect(await queue.counts()).toMatchObject({ waiting: 1 });
  await queue.cancel('first');
  await expect.poll(async () => (await queue.counts()).waiting).toBeGreaterThan(0);
});
