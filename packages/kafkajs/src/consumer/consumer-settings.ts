import { withDefaults } from '../arguments/with-defaults.ts';
import type { PartitionAssigner } from '../types/cluster.ts';
import type { ConsumerConfig } from '../types/consumer.ts';
import { PartitionAssigners } from './partition-assigners.ts';

const defaults = {
  sessionTimeout: 30_000,
  rebalanceTimeout: 60_000,
  heartbeatInterval: 3000,
  metadataMaxAge: 300_000,
  maxBytesPerPartition: 1_048_576,
  minBytes: 1,
  maxBytes: 10_485_760,
  rackId: '',
  maxWaitTimeInMs: 5000,
  allowAutoTopicCreation: true,
  partitionAssigners: [PartitionAssigners.roundRobin] as PartitionAssigner[],
};

export type ConsumerSettings = ConsumerConfig & typeof defaults;

export function consumerSettings(config: ConsumerConfig): ConsumerSettings {
  return withDefaults(defaults, config);
}
