import { apis } from '@streambus/kafka';
import { createTopic, errorName, given, useCluster } from '@streambus-testing/broker';
import { expect, it, vi } from 'vitest';
import { waitOptions } from '../wait-options.ts';

const { client, startNext } = useCluster(3, {}, { presentCount: 2 });

/** How many copies each partition of the offsets topic has, and how many are in sync. */
async function copies(): Promise<{ readonly replicas: number[]; readonly inSync: number[] }> {
  const { topics } = await client(1).call(apis.metadata, 9, { topics: [{ name: '__consumer_offsets' }] });
  const { partitions } = given(topics[0]);
  return {
    replicas: partitions.map(({ replicaNodes }) => replicaNodes.length),
    inSync: partitions.map(({ isrNodes }) => isrNodes.length),
  };
}

it('groups work while one broker of three is not there yet, and have a copy on it as soon as it is', async () => {
  await createTopic(client(1), 'orders', 1);
  const coordinator = await vi.waitFor(async () => {
    const found = await client(1).call(apis.findCoordinator, 2, { key: 'billing' });
    expect(errorName(found.errorCode)).toBe('NONE');
    return found.nodeId;
  }, waitOptions);
  const partitions = [{ partitionIndex: 0, committedOffset: 42, committedMetadata: null }];
  const commit = { groupId: 'billing', memberId: '', topics: [{ name: 'orders', partitions }] };
  const { topics } = await client(coordinator).call(apis.offsetCommit, 5, commit);
  expect(errorName(given(topics[0]?.partitions[0]).errorCode)).toBe('NONE');
  expect(await copies()).toEqual({ replicas: [2, 2, 2], inSync: [2, 2, 2] });
  await startNext();
  const complete = { replicas: [3, 3, 3], inSync: [3, 3, 3] };
  await vi.waitFor(async () => expect(await copies()).toEqual(complete), waitOptions);
});
