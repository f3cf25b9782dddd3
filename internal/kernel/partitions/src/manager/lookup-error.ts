import type { ErrorName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import { leaderEpochProblem } from '@streambus/replication';
import type { PartitionLookup } from './hosted-replica.ts';

/** Kafka's error for a partition that this broker does not lead. */
export function lookupError(
  { store }: { readonly store: Pick<MetadataStore, 'state'> },
  lookup: Exclude<PartitionLookup, { kind: 'leading' }>,
  topic: string,
  index: number,
): ErrorName {
  switch (lookup.kind) {
    case 'offline':
      return 'KAFKA_STORAGE_ERROR';
    case 'following':
    case 'notLeading':
      return 'NOT_LEADER_OR_FOLLOWER';
    case 'absent': {
      const known = store.state.topics.get(topic)?.partitions[index] !== undefined;
      return known ? 'NOT_LEADER_OR_FOLLOWER' : 'UNKNOWN_TOPIC_OR_PARTITION';
    }
  }
}

/** Kafka's error for a request with an outdated or unknown leader epoch (KIP-320). -1 stands for no epoch. */
export function leaderEpochError(currentLeaderEpoch: number, leaderEpoch: number): ErrorName {
  if (currentLeaderEpoch === -1) return 'NONE';
  return leaderEpochProblem(currentLeaderEpoch, leaderEpoch) ?? 'NONE';
}
