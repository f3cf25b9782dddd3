import { createMetadataStateMachine, type MetadataState, metadataFeature } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { createLaggingStore } from '../../test/lagging-store.ts';
import { requireQueueChange, requireQueueSettings } from './queue-settings.ts';

it('refuses a queue while a broker that does not know queues can join the cluster', () => {
  const atLevel = (level: number) => () => {
    const state = { featureLevels: new Map([[metadataFeature, level]]) } as unknown as MetadataState;
    requireQueueSettings(state, new Map([['streambus.queue.enable', 'true']]));
  };
  expect(atLevel(13)).toThrow('streambus.queue.enable needs metadata level 14, and the cluster is at level 13');
  expect(atLevel(14)).not.toThrow();
});

it.each([
  { replace: true, changes: [] },
  { changes: [{ operation: 'delete', key: 'streambus.queue.enable' }] },
] as const)('refuses to end a queue with %j on a broker whose metadata lags', async (change) => {
  const store = createLaggingStore();
  await expect(requireQueueChange(store, { kind: 'configureTopic', name: 'jobs', ...change })).rejects.toThrow(
    'must stay true',
  );
});

it.each(['__consumer_offsets', '_schemas'])('refuses to make %s a queue', async (name) => {
  const { state: empty } = createMetadataStateMachine();
  const topic = { name, topicId: '00000000-0000-4000-8000-000000000001', configs: new Map(), partitions: [] };
  const state = { ...empty, featureLevels: new Map([[metadataFeature, 14]]), topics: new Map([[name, topic]]) };
  const store = { read: async () => state as unknown as MetadataState };
  const changes = [{ operation: 'set', key: 'streambus.queue.enable', value: 'true' }] as const;
  await expect(requireQueueChange(store, { kind: 'configureTopic', name, changes })).rejects.toThrow(
    `${name} stores the state of the cluster, so it cannot be a queue`,
  );
});
