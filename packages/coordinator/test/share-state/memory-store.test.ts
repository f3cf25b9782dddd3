import { createMemoryShareStateStore } from '@streambus/coordinator/testing';
import { expect, it } from 'vitest';

const key = { groupId: 'workers', topicId: 'a', partition: 0 };
const finished = { firstOffset: 5, lastOffset: 6, deliveryState: 2, deliveryCount: 1 } as const;

it('fences the leader before the last one, and one that has read an earlier state', async () => {
  const store = createMemoryShareStateStore();
  await store.initialize(key, { stateEpoch: 0, startOffset: 5 });
  const { stateEpoch, startOffset } = await store.read(key, 3);
  expect(startOffset).toBe(5);
  const change = { stateEpoch, startOffset: -1, deliveryCompleteCount: 2, batches: [finished] };
  await store.write(key, 3, change);
  await expect(store.read(key, 2)).rejects.toMatchObject({ code: 'FENCED_LEADER_EPOCH' });
  expect(await store.read(key, 4)).toEqual({ ...change, startOffset: 5 });
  await expect(store.write(key, 3, change)).rejects.toMatchObject({ code: 'FENCED_LEADER_EPOCH' });
  await store.initialize(key, { stateEpoch: 0, startOffset: -1 });
  expect(await store.summarize(key)).toMatchObject({ startOffset: 5, leaderEpoch: 4 });
  await store.initialize(key, { stateEpoch: stateEpoch + 1, startOffset: 0 });
  await expect(store.write(key, 4, change)).rejects.toMatchObject({ code: 'FENCED_STATE_EPOCH' });
  expect(await store.read(key, 4)).toMatchObject({ startOffset: 0, batches: [] });
});

it('fences a leader that knows a deleted state, also when the group has begun another one', async () => {
  const store = createMemoryShareStateStore();
  await expect(store.read(key, 1)).rejects.toMatchObject({ code: 'SHARE_STATE_MISSING' });
  await store.initialize(key, { stateEpoch: 0, startOffset: -1 });
  const { stateEpoch } = await store.read(key, 1);
  const change = { stateEpoch, startOffset: 7, deliveryCompleteCount: 0, batches: [] };
  await store.delete(key, stateEpoch - 1);
  expect(await store.summarize(key)).toBeDefined();
  await store.delete(key, stateEpoch);
  expect(await store.summarize(key)).toBeUndefined();
  await expect(store.write(key, 1, change)).rejects.toMatchObject({ code: 'FENCED_STATE_EPOCH' });
  await store.initialize(key, { stateEpoch: 0, startOffset: -1 });
  await expect(store.write(key, 1, change)).rejects.toMatchObject({ code: 'FENCED_STATE_EPOCH' });
});
