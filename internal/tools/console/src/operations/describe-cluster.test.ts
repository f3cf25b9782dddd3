import { describeKnownBrokers, findTopics } from '@streambus/broker-api';
import { expect, it } from 'vitest';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import { describeCluster } from './describe-cluster.ts';

it('describes a cluster without a controller as one broker knows it', async () => {
  const common = { host: 'broker.example', port: 9092, rack: null, machine: 1, metadata: 'voter', replicaCount: 4 };
  const known = {
    errorCode: 0,
    controllerId: -1,
    waitsFor: 'waits for 2 of 3 voters: broker 2 is not running; start it',
    brokers: [
      { ...common, brokerId: 1, status: 'active', leaderCount: 2 },
      { ...common, brokerId: 2, status: 'unreachable', leaderCount: 3 },
      { ...common, brokerId: 3, status: 'unknown', leaderCount: 0, host: '', port: -1 },
    ],
  };
  const sums = { total: 2, partitions: 6, offline: 1, underReplicated: 1, isLast: true, topics: [] };
  const cluster = {
    brokerId: 1,
    call: async (_: unknown, api: object) => {
      if (api === describeKnownBrokers) return known;
      if (api === findTopics) return sums;
      throw new Error('it does not respond without a controller');
    },
  } as unknown as ClusterClient;
  expect(await describeCluster(cluster, 'id')).toMatchObject({
    controller: null,
    waitsFor: known.waitsFor,
    topics: 2,
    partitions: 6,
    offline: 4,
    brokers: [
      { id: 1, status: 'active', leaders: 2, metadata: 'voter', disk: null },
      { id: 2, status: 'unreachable' },
      { id: 3, status: 'unknown', port: 0 },
    ],
  });
});
