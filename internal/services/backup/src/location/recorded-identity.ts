import { backupIdentitySetting, type ConfigChange, type MetadataState } from '@streambus/metadata';

// The setting is a list of `<cluster id>:<identity>`. Brokers append to it and the first entry counts, so they agree
// without a compare-and-set. A restored cluster has a new id, and ignores the entries of the saved one.

const entryPrefix = (clusterId: string): string => `${encodeURIComponent(clusterId)}:`;

/** The id of the location that holds the cluster's backup; undefined until a broker has claimed one. */
export function recordedIdentity(
  { clusterConfigs }: Pick<MetadataState, 'clusterConfigs'>,
  clusterId: string,
): string | undefined {
  const prefix = entryPrefix(clusterId);
  const entries = clusterConfigs.get(backupIdentitySetting)?.split(',') ?? [];
  return entries.find((entry) => entry.startsWith(prefix))?.slice(prefix.length);
}

/** The change of the cluster's settings that records an identity, unless one is recorded already. */
export function recordIdentity(clusterId: string, id: string): ConfigChange {
  return { operation: 'append', key: backupIdentitySetting, value: `${entryPrefix(clusterId)}${id}` };
}
