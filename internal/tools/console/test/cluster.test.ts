import { loadPeerWatch } from '@streambus/cluster';
import { apiRoutes } from '@streambus/console';
import { createTopic, fresh, useCluster } from '@streambus-testing/broker';
import { describe, expect, it, vi } from 'vitest';
import { callApi, waiting } from './console-client.ts';

const { cluster, topics } = apiRoutes;
const { ids, broker, client } = useCluster(3, { adminListen: { host: '127.0.0.1', port: 0 } });

describe('a cluster in the console', () => {
  it('is described by any broker, which asks the others as the user', async () => {
    const name = fresh('spread');
    await createTopic(client(1), name, 6, {}, 3);
    await vi.waitFor(async () => {
      for (const id of ids) {
        const described = await callApi(broker(id), cluster.describe);
        expect(described).toMatchObject({ offline: 0, underReplicated: 0 });
        expect(described.brokers.map((each) => [each.id, each.status])).toEqual(ids.map((each) => [each, 'active']));
        expect(ids).toContain(described.controller);
        const { partitions } = await callApi(broker(id), topics.partitions, { names: { topic: name } });
        expect(partitions.map(({ endOffset }) => endOffset)).toEqual([0, 0, 0, 0, 0, 0]);
      }
    }, waiting);
    const names = { broker: '2' };
    await callApi(broker(1), cluster.changeBrokerSettings, { names, body: { 'log.cleaner.backoff.ms': '20000' } });
    await vi.waitFor(async () => {
      const { settings } = await callApi(broker(3), cluster.brokerSettings, { names });
      const changed = settings.find((setting) => setting.name === 'log.cleaner.backoff.ms');
      expect(changed).toMatchObject({ value: '20000', source: 'broker', isReadOnly: false });
    }, waiting);
  });

  it('is not served on any listener of a broker whose metadata is stuck', async () => {
    const statusOf = async (port: number | undefined, path: string) =>
      (await fetch(`http://127.0.0.1:${port}${path}`)).status;
    const { adminAddress, kafkaAddress } = broker(2);
    const { Isolation } = await loadPeerWatch();
    using _ = vi.spyOn(Isolation.prototype, 'isBehind', 'get').mockReturnValue(true);
    await expect(callApi(broker(2), cluster.describe)).rejects.toMatchObject({
      status: 503,
      message: expect.stringContaining('check its disk'),
    });
    await expect(createTopic(client(2), fresh('refused'), 1, {}, 3)).rejects.toThrow(/closed|reset/i);
    expect(await statusOf(kafkaAddress.port, '/subjects')).toBe(503);
    expect(await statusOf(adminAddress?.port, '/health/live')).toBe(200);
  });

  it('shows the partitions that lack a replica after a broker has stopped', async () => {
    const name = fresh('lacking');
    await createTopic(client(1), name, 1, {}, 3);
    await broker(3).close();
    await vi.waitFor(async () => {
      const { partitions } = await callApi(broker(1), cluster.problems);
      const found = partitions.find(({ topic }) => topic === name);
      expect(found).toMatchObject({
        partition: 0,
        leader: expect.any(Number),
        inSyncReplicas: expect.not.arrayContaining([3]),
      });
      const { brokers, underReplicated } = await callApi(broker(1), cluster.describe);
      expect(underReplicated).toBeGreaterThan(0);
      expect(brokers.find(({ id }) => id === 3)).toMatchObject({ status: 'fenced', disk: null });
    }, waiting);
  });
});
