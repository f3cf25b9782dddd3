import { managedGroupsFromLevel, metadataFeature } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { describeShareGroupOffsetsHandler } from './describe-offsets.ts';

async function lagOf(progressOf: () => object, end: () => number | undefined): Promise<number | undefined> {
  const topics = [{ topicName: 'jobs', topicId: 'id', partitions: [0] }];
  const { handle } = describeShareGroupOffsetsHandler({
    authorizer: { allows: () => true },
    store: { state: { featureLevels: new Map([[metadataFeature, managedGroupsFromLevel]]) } },
    coordinator: { shareGroups: { topicsOf: () => ({ error: 'NONE', topics }), progressOf: async () => progressOf() } },
    replicaPositions: { highWatermarks: async () => new Map([['jobs-0', end()]]) },
  } as never);
  const response = await handle({ groups: [{ groupId: 'workers', topics: null }] }, {} as never);
  return response?.groups[0]?.topics[0]?.partitions[0]?.lag;
}

it('counts an unfinished record although others arrive and finish during the request', async () => {
  // Offset 5 is held. After each read, another record is produced and accepted.
  let finished = 0;
  const progress = () => ({ startOffset: 5, leaderEpoch: 0, deliveryCompleteCount: finished++ });
  expect(await lagOf(progress, () => 6 + finished++)).toBeGreaterThan(0);
});

it.each([undefined, 3])('reports an unknown lag if the end is %s', async (end) => {
  const progress = () => ({ startOffset: 5, leaderEpoch: 0, deliveryCompleteCount: 0 });
  expect(await lagOf(progress, () => end)).toBe(-1);
});
