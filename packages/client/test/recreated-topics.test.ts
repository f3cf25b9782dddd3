import { apis, type MetadataResponse } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Interceptor } from './support/intercept.ts';
import { useRealCluster } from './support/real-cluster.ts';

const real = useRealCluster();

it('resolves createTopic only when the metadata no longer has a deleted topic of that name', async () => {
  const [name, broker] = [await real.topic(3), new Interceptor()];
  const cluster = real.connect({}, { dial: broker.dial });
  let staleResponses = 3;
  let stale: MetadataResponse | undefined;
  broker.on(apis.metadata, (response) => {
    if (response.topics.some((each) => each.name === name)) stale ??= response;
    return stale ?? response;
  });
  await cluster.admin.deleteTopic(name);
  broker.on(apis.createTopics, (created) => {
    broker.on(apis.metadata, (response) => (staleResponses-- > 0 && stale ? stale : response));
    return created;
  });
  await cluster.admin.createTopic(name, { partitions: 1 });
  expect(staleResponses).toBeLessThan(0);
  expect(await cluster.send(name, { key: 'rum', value: 'new' })).toMatchObject({ partition: 0, offset: 0 });
  expect(await real.values(name)).toEqual(['new']);
});
