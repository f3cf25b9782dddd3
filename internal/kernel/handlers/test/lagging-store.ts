import { applyCommand, createMetadataStateMachine, type MetadataStore, metadataFeature } from '@streambus/metadata';

/** Only a read with a barrier shows the queue `jobs`. */
export function createLaggingStore(): Pick<MetadataStore, 'state' | 'read'> {
  const machine = createMetadataStateMachine();
  const broker = { brokerId: 1, incarnation: 'first' };
  machine.apply({ kind: 'registerBroker', ...broker, endpoints: [{ listener: 'k', host: 'h', port: 1 }] });
  machine.apply({ kind: 'unfenceBroker', ...broker });
  const outdated = { ...machine.state, featureLevels: new Map([[metadataFeature, 14]]) };
  const { state: current } = applyCommand(outdated, {
    kind: 'createTopic',
    name: 'jobs',
    topicId: '00000000-0000-4000-8000-000000000001',
    placement: { kind: 'explicit', replicas: [[1]] },
    configs: { 'streambus.queue.enable': 'true' },
  });
  return { state: outdated, read: async ({ barrier = false } = {}) => (barrier ? current : outdated) };
}
