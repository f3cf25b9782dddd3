import { BrokerError, describeLags } from '@streambus/broker-api';
import { apis } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { TopicSummary } from '../schemas/topics.ts';
import { readFigures, readLags } from './figures.ts';

it('names the brokers whose groups are missing from the consumers of a topic', async () => {
  const call = async ({ broker }: { readonly broker?: number }, api: unknown) => {
    if (broker === 2) throw new BrokerError('BROKER_PEER_UNREACHABLE', 'broker 2 is down');
    if (api === describeLags) return { lags: [{ group: 'billing', topic: 'orders', lag: 3 }] };
    return api === apis.metadata
      ? { errorCode: 0, brokers: [{ nodeId: 1 }, { nodeId: 2 }], topics: [] }
      : { topics: [], results: [] };
  };
  const topic = { name: 'orders', partitions: 1 } as TopicSummary;
  expect(await readFigures({ call } as unknown as ClusterClient, [topic], 0)).toMatchObject([
    { consumers: [{ group: 'billing', lag: 3 }], unavailable: [2], records: null },
  ]);
});

it('names a stopped broker whose groups have no other coordinator', async () => {
  const partitions = [{ partitionIndex: 0, leaderId: -1, replicaNodes: [2] }];
  const call = async (_: unknown, api: unknown) =>
    api === apis.metadata
      ? { errorCode: 0, brokers: [{ nodeId: 1 }], topics: [{ errorCode: 0, name: '__consumer_offsets', partitions }] }
      : { errorCode: 0, topics: [], results: [], lags: [], groups: [] };
  const cluster = { call } as unknown as ClusterClient;
  const topic = { name: 'orders', partitions: 1 } as TopicSummary;
  expect(await readFigures(cluster, [topic], 0)).toMatchObject([{ consumers: [], unavailable: [2] }]);
});

it('adds up the lags that several brokers report for a share group', async () => {
  const call = async ({ broker }: { readonly broker: number }) => ({
    lags: [
      { group: 'workers', topic: 'jobs', lag: broker },
      { group: 'workers', topic: 'mails', lag: broker === 2 ? -1 : 5 },
    ],
  });
  expect((await readLags({ call } as unknown as ClusterClient, [1, 2, 3], {})).lags).toEqual([
    { group: 'workers', topic: 'jobs', lag: 6 },
    { group: 'workers', topic: 'mails', lag: null },
  ]);
});
