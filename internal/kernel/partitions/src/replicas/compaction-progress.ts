import type { PeerRpc } from '@streambus/broker-api';
import { callPeer, type PeerHandler } from '@streambus/broker-api';
import { apis, type ListOffsetsRequestInput } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { Partition } from '@streambus/replication';
import { type Clock, fallbackTo, withDeadline } from '@streambus/runtime';
import type { PartitionManager } from '../manager/partition-manager.ts';

/** A broker that does not respond within this time is assumed to have compacted nothing. */
const timeoutMs = 5_000;

/** Brokers exchange compacted offsets through Kafka's ListOffsets, using a reserved timestamp. */
const listOffsets = { api: apis.listOffsets, version: 7 };
const compactedTimestamp = -1_000;

export interface CompactionProgressDependencies {
  readonly nodeId: number;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly peers: Pick<PeerRpc, 'call'>;
  readonly clock: Clock;
}

/**
 * Creates a function that requests the compacted offset from all other replicas of a partition. It yields 0 for a
 * replica that does not respond.
 */
export function createCompactionProgress({ nodeId, store, peers, clock }: CompactionProgressDependencies) {
  const ask = async (broker: number, { topic, partition }: Partition, signal: AbortSignal): Promise<number> => {
    const request: ListOffsetsRequestInput = {
      replicaId: nodeId,
      isolationLevel: 0,
      topics: [{ name: topic, partitions: [{ partitionIndex: partition, timestamp: compactedTimestamp }] }],
    };
    const response = await callPeer(peers, broker, listOffsets, request, signal);
    return response.topics[0]?.partitions[0]?.offset ?? 0;
  };

  return async (partition: Partition, signal: AbortSignal): Promise<readonly number[]> => {
    const replicas = store.state.topics.get(partition.topic)?.partitions[partition.partition]?.replicas ?? [];
    const others = replicas.filter((id) => id !== nodeId);
    if (others.length === 0) return [];
    // An unavailable replica may still have records that a tombstone deletes, so the tombstone must stay.
    const askAll = (until: AbortSignal) =>
      Promise.all(others.map((id) => ask(id, partition, until).catch(fallbackTo(0))));
    return await withDeadline(askAll, { clock, timeoutMs, signal });
  };
}

/** Reports to other brokers the offsets up to which this broker's replicas are compacted. */
export function compactionProgress(partitions: Pick<PartitionManager, 'lookup'>): PeerHandler<typeof apis.listOffsets> {
  return {
    api: apis.listOffsets,
    async handle(_from, request) {
      const topics = request.topics.map(({ name, partitions: wanted }) => ({
        name,
        partitions: wanted.map(({ partitionIndex }) => {
          const lookup = partitions.lookup(name, partitionIndex);
          const offset = 'partition' in lookup ? lookup.partition.compactedOffset : 0;
          return { partitionIndex, errorCode: 0, offset };
        }),
      }));
      return { topics };
    },
  };
}
