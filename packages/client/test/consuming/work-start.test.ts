import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, isExternal, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

// Apache Kafka opens a share partition only for a fetch that asks for records.
it.skipIf(isExternal).each([false, true])(
  'fixes the start of a new group before it is ready (paused: %s)',
  async (isPaused) => {
    const [name, cluster] = [await real.topic(2), real.connect()];
    const options = { group: unique('g'), from: 'end' } as const;
    const seen: string[] = [];
    const work = () => cluster.work(name, options, ({ value }) => seen.push(`${value}`));
    await cluster.send(name, { value: 'old' });
    const first = work();
    if (isPaused) first.pause();
    await first.ready;
    await first.close();
    for (const partition of [0, 1]) await cluster.send(name, { partition, value: 'new' });
    work();
    await expect.poll(() => seen).toEqual(['new', 'new']);
  },
);

it.skipIf(isExternal)('is not ready while a partition cannot be read', async () => {
  collectWarnings();
  let fetches = 0;
  const { dial } = new Interceptor().on(apis.shareFetch, (response) => {
    if (++fetches > 1) return response;
    const responses = response.responses.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) => ({ ...each, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER })),
    }));
    return { ...response, responses };
  });
  const worker = real.connect({}, { dial }).work(await real.topic(), { group: unique('g'), from: 'end' }, () => {});
  worker.pause();
  await worker.ready;
  expect(fetches).toBe(2);
});

it('does not create a deleted topic again', async () => {
  const [warnings, name, { admin }] = [collectWarnings(), await real.topic(), real.connect()];
  const seen: string[] = [];
  real.connect().work(name, { group: unique('g') }, ({ value }) => seen.push(`${value}`));
  await real.connect().send(name, { value: 'old' });
  await expect.poll(() => seen).toEqual(['old']);
  await admin.deleteTopic(name);
  await expect.poll(() => warnings.join()).toContain(`there is no topic ${name}`);
  await admin.createTopic(name, { partitions: 2 });
});
