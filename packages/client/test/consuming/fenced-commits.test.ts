import { apis, errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import { Interceptor } from '../support/intercept.ts';
import { createSkippingClock, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const ignore = (): void => {};

/** Starts a static member whose first commit gets `FENCED_INSTANCE_ID`, once `respond` is called. */
async function start(method: 'run' | 'runInTransactions') {
  const [clock, broker] = [createSkippingClock(), new Interceptor()];
  const [name, group, cluster] = [await real.topic(), unique('g'), real.connect({}, { clock, dial: broker.dial })];
  const [committing, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const state = { commits: 0 };
  const fence = async <Response extends { topics: readonly { partitions: readonly object[] }[] }>(
    response: Response,
  ): Promise<Response> => {
    if (state.commits++ > 0) return response;
    committing.resolve();
    await released.promise;
    const fenced = (partition: object) => ({ ...partition, errorCode: errorCodes.FENCED_INSTANCE_ID });
    return { ...response, topics: response.topics.map((one) => ({ ...one, partitions: one.partitions.map(fenced) })) };
  };
  broker.on(apis.offsetCommit, fence).on(apis.txnOffsetCommit, fence);
  const options = { group, instanceId: 'pod-1', onError: ignore };
  const consumer =
    method === 'run' ? cluster.run(name, options, ignore) : cluster.runInTransactions(group, name, options, ignore);
  consumer.catch(ignore);
  await consumer.ready;
  await cluster.send(name, { value: 'coffee' });
  await committing.promise;
  return { clock, name, group, consumer, state, respond: released.resolve };
}

const methods = ['run', 'runInTransactions'] as const;

it.each(methods)('%s fails if a commit of its current generation is fenced', async (method) => {
  const { consumer, respond } = await start(method);
  respond();
  await expect(consumer).rejects.toMatchObject({ code: 'CLIENT_FENCED' });
});

it.each(methods)('%s continues if a commit of an earlier generation is fenced', async (method) => {
  const { clock, name, group, consumer, state, respond } = await start(method);
  await real.connect().admin.growTopic(name, 2);
  await expect.poll(clock.skipping(500, () => consumer.status().partitions.length)).toBe(2);
  respond();
  await expect.poll(() => state.commits > 1 || consumer.status().state === 'failed').toBe(true);
  expect(consumer.status().state).not.toBe('failed');
  await expect.poll(() => real.committed(group, name)).toMatchObject({ 0: 1 });
});
