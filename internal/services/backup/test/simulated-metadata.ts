import {
  contentOf,
  emptyState,
  leaderEpoch,
  type MetadataState,
  type Partition,
  partitionEpoch,
  stateFromContent,
} from '@streambus/metadata';

export const topicId = '00000000-0000-4000-8000-000000000001';
export const clusterId = 'simulated';
export const partitionCount = 3;

/** The metadata of a cluster with one topic. */
export function metadataOf(changes: Partial<Partition> = {}, count = partitionCount): MetadataState {
  const partition: Partition = {
    replicas: [1],
    isr: [],
    eligibleReplicas: [1],
    leader: undefined,
    leaderEpoch: leaderEpoch(0),
    partitionEpoch: partitionEpoch(0),
    addingReplicas: [],
    removingReplicas: [],
    originalReplicas: [],
    ...changes,
  };
  const partitions = Array.from({ length: count }, () => partition);
  const topic = { name: 't', topicId, configs: new Map(), partitions };
  const broker = {
    brokerId: 1,
    incarnation: 'one',
    epoch: emptyState().version,
    status: 'fenced' as const,
    rack: undefined,
    endpoints: [{ listener: 'kafka', host: 'h', port: 1 }],
    supportedFeatures: [],
    configs: new Map(),
  };
  const featureLevels = new Map([['streambus.metadata', 1]]);
  const supportedFeatures = [{ name: 'streambus.metadata', minLevel: 0, maxLevel: 1 }];
  const brokers = [{ ...broker, supportedFeatures }];
  return stateFromContent({ ...contentOf(emptyState()), featureLevels, brokers, topics: [topic] });
}
