import type { ClusterLink, PartitionView } from '@streambus/client/parts';
import { errorCodes } from '@streambus/kafka';
import type { PartitionMetadata } from '../types/topics.ts';

interface Described {
  readonly version: number;
  readonly partitions: PartitionMetadata[];
}

const known = new WeakMap<readonly PartitionView[], Described>();

/**
 * Returns a topic's partition metadata in the kafkajs format, or an empty array for an unknown topic. The result is
 * cached until the metadata changes.
 */
export function partitionMetadataOf({ view }: ClusterLink, topic: string): PartitionMetadata[] {
  const partitions = view.topic(topic)?.partitions ?? [];
  const found = known.get(partitions);
  if (found?.version === view.version) return found.partitions;
  const described = partitions.map(({ index, leader = -1, replicas, inSync, offline }) => ({
    partitionErrorCode: leader < 0 ? errorCodes.LEADER_NOT_AVAILABLE : 0,
    partitionId: index,
    leader,
    replicas: [...replicas],
    isr: [...inSync],
    offlineReplicas: [...offline],
  }));
  known.set(partitions, { version: view.version, partitions: described });
  return described;
}
