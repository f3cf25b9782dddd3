import { apis } from '@streambus/kafka';
import { Hono } from 'hono';
import { expect, it } from 'vitest';
import type { ClusterClient } from '../cluster/cluster-client.ts';
import type { ConsoleEnvironment } from '../http/environment.ts';
import { addGroupRoutes } from './groups.ts';

it('names a stopped broker whose groups are missing from the list', async () => {
  const partitions = [{ partitionIndex: 0, leaderId: -1, replicaNodes: [2] }];
  const call = async (_: unknown, api: unknown) =>
    api === apis.metadata
      ? { errorCode: 0, brokers: [{ nodeId: 1 }], topics: [{ errorCode: 0, name: '__consumer_offsets', partitions }] }
      : { errorCode: 0, groups: [], clusterAuthorizedOperations: 0 };
  const app = new Hono<ConsoleEnvironment>();
  app.use((context, next) => {
    context.set('cluster', { call } as unknown as ClusterClient);
    return next();
  });
  addGroupRoutes(app);
  expect(await (await app.request('/groups')).json()).toMatchObject({ groups: [], unavailable: [2] });
});
