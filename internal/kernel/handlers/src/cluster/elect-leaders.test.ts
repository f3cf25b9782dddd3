import type { MetadataStore, TopicPartition } from '@streambus/metadata';
import { silentLogger } from '@streambus/runtime';
import { createManualClock } from '@streambus/runtime/testing';
import { openAuthorizer } from '@streambus/security';
import { expect, it } from 'vitest';
import { electLeadersHandler } from './elect-leaders.ts';

it('elects the leaders of all partitions with several commands', async () => {
  // Every other partition has its preferred leader.
  const partitions = Array.from({ length: 5000 }, (_, index) => ({ leader: 1 + (index % 2), replicas: [1, 2] }));
  const state = { topics: new Map([['wide', { name: 'wide', partitions }]]) };
  const sizes: number[] = [];
  const store = {
    state,
    read: async () => state,
    async electPreferredLeaders({ partitions: wanted = [] }: { readonly partitions?: readonly TopicPartition[] }) {
      sizes.push(wanted.length);
      return { elections: wanted.map((partition) => ({ ...partition, outcome: 'elected' })) };
    },
  } as unknown as MetadataStore;
  const handler = electLeadersHandler({
    authorizer: openAuthorizer,
    clock: createManualClock(),
    logger: silentLogger,
    store,
  });
  const request = { electionType: 0, topicPartitions: null, timeoutMs: 1000 };
  const response = await handler.handle(request, { apiVersion: 2 } as never);
  expect(sizes).toEqual([1000, 1000, 500]);
  const [topic] = response?.replicaElectionResults ?? [];
  expect(topic?.partitionResult.map(({ partitionId }) => partitionId)).toEqual(
    Array.from({ length: 2500 }, (_, index) => 2 * index + 1),
  );
});
