import type { MetadataState } from '@streambus/metadata';
import { recordedIdentity } from './recorded-identity.ts';

/**
 * Whether two states with one cluster id belong to the same cluster. Identities, topic ids and incarnations are random,
 * so two clusters share none. Only the identity outlasts restarts and recreated topics, but earlier versions have none.
 */
export function isSameCluster(clusterId: string, one: MetadataState, other: MetadataState): boolean {
  const identity = recordedIdentity(one, clusterId);
  return (
    (identity !== undefined && identity === recordedIdentity(other, clusterId)) ||
    [...one.topicNamesById.keys()].some((topicId) => other.topicNamesById.has(topicId)) ||
    [...one.brokers.values()].some(
      ({ brokerId, incarnation }) => other.brokers.get(brokerId)?.incarnation === incarnation,
    )
  );
}
