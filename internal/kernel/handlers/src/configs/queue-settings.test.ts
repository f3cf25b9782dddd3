import { type MetadataState, metadataFeature } from '@streambus/metadata';
import { expect, it } from 'vitest';
import { requireQueueSettings } from './queue-settings.ts';

it('refuses a queue while a broker that does not know queues can join the cluster', () => {
  const atLevel = (level: number) => () => {
    const state = { featureLevels: new Map([[metadataFeature, level]]) } as unknown as MetadataState;
    requireQueueSettings(state, new Map([['streambus.queue.enable', 'true']]));
  };
  expect(atLevel(13)).toThrow('streambus.queue.enable needs metadata level 14, and the cluster is at level 13');
  expect(atLevel(14)).not.toThrow();
});
