import type { MetadataState } from '@streambus/metadata';
import { recordedClaim } from './recorded-identity.ts';

/**
 * Whether two states with one cluster id belong to the same cluster. Claims, topic ids and incarnations are random, so
 * two clusters share none. Only the claim outlasts restarts and recreated topics, but earlier versions have none.
 * The identity alone proves nothing: a cluster adopts that of a location in which it finds no other cluster's topics.
 */
export function isSameCluster(clusterId: string, one: MetadataState, other: MetadataState): boolean {
  const claim = recordedClaim(one, clusterId);
  return (
    (claim !== undefined && claim === recordedClaim(other, clusterId)) ||
    [...one.topicNamesById.keys()].some((topicId) => other.topicNamesById.has(topicId)) ||
    [...one.brokers.values()].some(
      ({ brokerId, incarnation }) => other.brokers.get(brokerId)?.incarnation === incarnation,
    )
  );
}
