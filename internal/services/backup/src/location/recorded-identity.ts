import { backupIdentitySetting, type ConfigChange, type MetadataState } from '@streambus/metadata';

// The setting is a list of `<cluster id>:<identity>` and `<cluster id>/claim:<token>`. Brokers append to it and the first
// entry of each kind counts, so they agree without a compare-and-set. A restored cluster has a new id, and ignores the
// entries of the saved one.

type Settings = Pick<MetadataState, 'clusterConfigs'>;

const identityPrefix = (clusterId: string): string => `${encodeURIComponent(clusterId)}:`;
const claimPrefix = (clusterId: string): string => `${encodeURIComponent(clusterId)}/claim:`;

/** The id of the location that holds the cluster's backup; undefined until a broker has claimed one. */
export function recordedIdentity(state: Settings, clusterId: string): string | undefined {
  return firstEntry(state, identityPrefix(clusterId));
}

/**
 * The random token of the cluster's claim; undefined if an earlier version has recorded the identity. Unlike the identity,
 * it is never taken from the location, so two clusters that have claimed one location have different tokens.
 */
export function recordedClaim(state: Settings, clusterId: string): string | undefined {
  return firstEntry(state, claimPrefix(clusterId));
}

/** The change of the cluster's settings that records an identity and a claim, unless they are recorded already. */
export function recordIdentity(clusterId: string, id: string, claim: string): ConfigChange {
  const value = `${identityPrefix(clusterId)}${id},${claimPrefix(clusterId)}${claim}`;
  return { operation: 'append', key: backupIdentitySetting, value };
}

function firstEntry({ clusterConfigs }: Settings, prefix: string): string | undefined {
  const entries = clusterConfigs.get(backupIdentitySetting)?.split(',') ?? [];
  return entries.find((entry) => entry.startsWith(prefix))?.slice(prefix.length);
}
