import { ClusterLink } from '@streambus/client/parts';
import { apis } from '@streambus/kafka';
import { expect, it, onTestFinished, vi } from 'vitest';
import { useBroker } from './support/use-broker.ts';

const clients = useBroker();

it('resolves createTopics only when the metadata no longer has a deleted topic of that name', async () => {
  const [admin, topic] = [clients.admin(), 'recreated'];
  await admin.createTopics({ topics: [{ topic, numPartitions: 3 }] });

  // The broker's metadata lags: it is that of before the deletion, until three responses after the creation.
  let stale: unknown;
  let staleResponses = Number.POSITIVE_INFINITY;
  for (const method of ['call', 'callAnyBroker'] as const) {
    const original = ClusterLink.prototype[method];
    const spy = vi.spyOn(ClusterLink.prototype, method).mockImplementation(async function (
      this: ClusterLink,
      ...parameters: readonly unknown[]
    ) {
      const response = await Reflect.apply(original, this, parameters);
      if (parameters.includes(apis.createTopics)) staleResponses = 3;
      if (!parameters.includes(apis.metadata)) return response;
      stale ??= response;
      return staleResponses-- > 0 ? stale : response;
    });
    onTestFinished(() => spy.mockRestore());
  }
  await admin.deleteTopics({ topics: [topic] });
  expect(await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] })).toBe(true);
  const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
  expect(topics[0]?.partitions).toHaveLength(1);
});
