import { errorCodes } from '@streambus/kafka';
import { expect, it } from 'vitest';
import type { ClusterLink } from '../../cluster/cluster-link.ts';
import { FetchSession } from './core/fetch-session.ts';
import type { PartitionFetch } from './core/partition-fetch.ts';
import { type FetchDependencies, sendFetch } from './send-fetch.ts';

it('returns the error of a topic whose id has changed in the metadata during the request', async () => {
  let id = 'deleted';
  const result = { partitionIndex: 0, errorCode: errorCodes.UNKNOWN_TOPIC_ID };
  const link = {
    settings: { requestTimeoutMs: 1000 },
    view: { topic: () => ({ id }), nameOf: (topicId: string) => (topicId === id ? 'prices' : undefined) },
    async call() {
      id = 'recreated';
      return { errorCode: 0, sessionId: 1, responses: [{ topic: '', topicId: 'deleted', partitions: [result] }] };
    },
  } as unknown as ClusterLink;
  const partition = { topic: 'prices', partition: 0, offset: 0, leaderEpoch: 0 } as PartitionFetch;
  const action = { broker: 1, partitions: [partition], partitionMaxBytes: 1024, maxWaitMs: 0 };
  const results = await sendFetch(
    { link, isolationLevel: 0, rackId: '' } as FetchDependencies,
    action,
    new FetchSession(),
  );
  expect(results).toEqual(new Map([[partition, result]]));
});
