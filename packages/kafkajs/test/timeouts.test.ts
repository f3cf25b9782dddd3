import { connect } from '@streambus/client';
import { expect, it, onTestFinished } from 'vitest';
import { useBroker } from './support/use-broker.ts';

const clients = useBroker();

it('lets a slow handshake take connectionTimeout, even without retries', async () => {
  await clients.broker.delayResponses('ApiVersions', 1200, { clientId: 'few', times: Infinity });
  const kafka = clients.kafka({ clientId: 'few', connectionTimeout: 20_000, retry: { retries: 0 } });
  await expect(clients.producer({}, kafka)).resolves.toBeDefined();
});

it('gives up a silent handshake after connectionTimeout, however many retries are left', async () => {
  await clients.broker.delayResponses('ApiVersions', 600_000, { clientId: 'many' });
  const kafka = clients.kafka({ clientId: 'many', connectionTimeout: 1000, retry: { retries: 20 } });
  await expect(clients.producer({}, kafka)).resolves.toBeDefined();
});

it('maps keys to the partitions of a grown topic after metadataMaxAge', async () => {
  const { name: topic } = await clients.broker.topic();
  const other = connect(clients.broker.bootstrap);
  onTestFinished(() => other.close());
  const messages = Array.from({ length: 20 }, (_, key) => ({ key: `${key}`, value: 'a' }));
  const [eager, lazy] = [
    await clients.producer({ metadataMaxAge: 0 }),
    await clients.producer({ metadataMaxAge: 1e9 }),
  ];
  for (const producer of [eager, lazy]) await producer.send({ topic, messages });
  await other.admin.growTopic(topic, 2);
  expect(await lazy.send({ topic, messages })).toMatchObject([{ partition: 0 }]);
  expect(await eager.send({ topic, messages })).toMatchObject([{ partition: 0 }, { partition: 1 }]);
});
