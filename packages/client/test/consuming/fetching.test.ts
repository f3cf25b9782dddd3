import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { ClientError, type ClientPorts } from '../../src/index.ts';
import { Interceptor } from '../support/intercept.ts';
import { collectWarnings, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();

it('fails a table whose credentials are refused when it reconnects', async () => {
  const warnings = collectWarnings();
  const name = await real.topic();
  const interceptor = new Interceptor();
  const refusal = new ClientError('CLIENT_LOGIN', 'the broker refused authentication');
  let isRevoked = false;
  const dial: ClientPorts['dial'] = (...target) => (isRevoked ? Promise.reject(refusal) : interceptor.dial(...target));
  const errors: unknown[] = [];
  const table = await real.connect({}, { dial }).table(name, { onError: (error) => errors.push(error) });
  isRevoked = true;
  interceptor.on(apis.fetch, () => 'drop');
  await expect.poll(() => errors).toMatchObject([{ code: 'CLIENT_LOGIN' }]);
  expect(() => table.get('coffee')).toThrow('refused authentication');
  expect(warnings.join()).toContain('of a table is not compacted');
});

it('fetches again after UNKNOWN_SERVER_ERROR', async () => {
  const broker = new Interceptor().on(apis.fetch, (response) => {
    broker.off(apis.fetch);
    const responses = response.responses.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((each) => ({ ...each, errorCode: errorCodes.UNKNOWN_SERVER_ERROR })),
    }));
    return { ...response, responses };
  });
  const [name, cluster] = [await real.topic(), real.connect({}, { dial: broker.dial })];
  await cluster.send(name, { key: 'coffee', value: '3' });
  expect((await cluster.table(name)).size).toBe(1);
});

it('removes the partition of a recreated topic from its fetch session', async () => {
  // A broker responds at once while a partition of the session has an error, so fetching would be a busy loop.
  let codes: number[] = [];
  const broker = new Interceptor().on(apis.fetch, (response) => {
    const partitions = response.responses.flatMap((topic) => topic.partitions);
    if (partitions.some(({ records }) => records?.length)) codes = partitions.map(({ errorCode }) => errorCode);
    return response;
  });
  const [old, kept, cluster] = [await real.topic(), await real.topic(), real.connect({}, { dial: broker.dial })];
  const seen: string[] = [];
  const consumer = cluster.run(
    [new RegExp(old), kept],
    { group: unique('g') },
    ({ value }) => void seen.push(`${value}`),
  );
  await expect.poll(() => consumer.status().partitions.map(({ lag }) => lag)).toEqual([0, 0]);
  consumer.pause();
  await cluster.admin.deleteTopic(old);
  await cluster.admin.createTopic(old);
  await Array.fromAsync(cluster.read(old, { until: 'end' }));
  consumer.resume([{ topic: kept }]);
  for (const value of ['coffee', 'tea']) {
    await cluster.send(kept, { value });
    await expect.poll(() => seen).toContain(value);
  }
  expect(codes).toEqual([0]);
});
