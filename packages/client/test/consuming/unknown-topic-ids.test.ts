import { apis } from '@streambus/kafka';
import { randomUuid } from '@streambus/runtime';
import { nodeRandom } from '@streambus/runtime/node';
import { expect, it } from 'vitest';
import { Interceptor } from '../support/intercept.ts';
import { createSkippingClock, unique, useRealCluster } from '../support/real-cluster.ts';

const real = useRealCluster();
const ignore = (): void => {};

it('takes and hands over partitions while its assignment has an unknown topic id', async () => {
  const unknown = { topicId: randomUuid(nodeRandom), partitions: [0] };
  const broker = new Interceptor().on(apis.consumerGroupHeartbeat, ({ assignment, ...response }) => ({
    ...response,
    assignment: assignment && { topicPartitions: [unknown, ...assignment.topicPartitions] },
  }));
  const [name, group] = [await real.topic(2), unique('g')];
  const first = real.connect({}, { dial: broker.dial }).run(name, { group }, ignore);
  await expect.poll(() => first.status().partitions.length).toBe(2);
  const second = real.connect().run(name, { group }, ignore);
  await expect.poll(() => [first, second].map((member) => member.status().partitions.length)).toEqual([1, 1]);
});

it('gets the partitions of a topic that its own client has deleted, once it exists again', async () => {
  const [joined, recreated] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const hold = async <Response>(response: Response): Promise<Response> => {
    joined.resolve();
    await recreated.promise;
    return response;
  };
  const broker = new Interceptor().on(apis.consumerGroupHeartbeat, hold).on(apis.joinGroup, hold);
  const clock = createSkippingClock();
  const [name, cluster] = [await real.topic(), real.connect({}, { clock, dial: broker.dial })];
  const consumer = cluster.run(name, { group: unique('g') }, ignore);
  await joined.promise;
  await cluster.admin.deleteTopic(name);
  await real.connect().admin.createTopic(name, { partitions: 2 });
  recreated.resolve();
  await expect.poll(clock.skipping(200, () => consumer.status().partitions.length)).toBe(2);
});

it('backs off while a topic id of its assignment stays unknown', async () => {
  const clock = createSkippingClock();
  const [name, group] = [await real.topic(), unique('g')];
  const unknown = { topicId: randomUuid(nodeRandom), partitions: [0] };
  let endMs = Number.POSITIVE_INFINITY;
  let heartbeats = 0;
  const broker = new Interceptor().on(apis.consumerGroupHeartbeat, ({ assignment, ...response }) => {
    if (clock.monotonicMs() < endMs) heartbeats++;
    return { ...response, assignment: assignment && { topicPartitions: [unknown, ...assignment.topicPartitions] } };
  });
  await real.connect({}, { clock, dial: broker.dial }).run(name, { group }, ignore).ready;
  heartbeats = 0;
  endMs = clock.monotonicMs() + 4000;
  await expect.poll(clock.skipping(50, () => clock.monotonicMs() >= endMs)).toBe(true);
  expect(heartbeats).toBeLessThan(15);
});
