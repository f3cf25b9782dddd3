import { apis, partitionOfKey } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { createSkippingClock, useRealCluster } from './support/real-cluster.ts';
import { startFake } from './support/start-fake.ts';

const real = useRealCluster();
const key = ['a', 'b', 'c', 'd'].find((each) => partitionOfKey(Buffer.from(each), 2) === 1) as string;

it('sends nothing while it is idle, and then maps the next keys to the grown topic, in order', async () => {
  const { clock, broker, cluster } = await startFake();
  await clock.until(cluster.send('orders', { key, value: 'a' }));
  const requests = broker.requests.length;
  broker.partitions.push([]);
  await clock.advance(10_001);
  expect(broker.requests).toHaveLength(requests);
  const records = [
    { key, value: 'b' },
    { partition: 1, value: 'c' },
    { key, value: 'd' },
  ];
  await clock.until(Promise.all(records.map((record) => cluster.send('orders', record))));
  expect(broker.partitions).toEqual([['a'], ['b', 'c', 'd']]);
});

it.for([
  { metadataMaxAgeMs: undefined, refreshes: 12 },
  { metadataMaxAgeMs: 60_000, refreshes: 2 },
])('refreshes $refreshes times while it sends for nearly a minute', async ({ metadataMaxAgeMs, refreshes }) => {
  const { clock, broker, cluster } = await startFake({ metadataMaxAgeMs });
  for (let second = 0; second < 58; second++) {
    await clock.until(cluster.send('orders', { key, value: 'a' }));
    await clock.advance(1000);
  }
  expect(broker.requests.filter(({ api }) => api === apis.metadata.name)).toHaveLength(refreshes);
});

it('sends with expired metadata if it cannot be refreshed', async () => {
  const { clock, broker, cluster } = await startFake();
  await clock.until(cluster.send('orders', { key, value: 'a' }));
  await clock.advance(10_001);
  broker.override(apis.metadata, () => 'drop');
  await clock.until(cluster.send('orders', { key, value: 'b' }));
  expect(broker.partitions).toEqual([['a', 'b']]);
});

it('reads a new partition without a group, once its metadata is five seconds old', async () => {
  const [name, clock, writer] = [await real.topic(), createSkippingClock(), real.connect()];
  await writer.send(name, { value: 'a' });
  const records = real.connect({}, { clock }).read(name)[Symbol.asyncIterator]();
  await records.next();
  await writer.admin.growTopic(name, 2);
  await writer.send(name, { value: 'b', partition: 1 });
  clock.skip(5000);
  expect((await records.next()).value).toMatchObject({ partition: 1, offset: 0 });
});
