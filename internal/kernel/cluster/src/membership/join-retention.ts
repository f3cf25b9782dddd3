/**
 * Each broker applies its own retention settings, and followers adopt their leader's log start. So a new broker that
 * keeps less deletes records on all replicas as soon as it leads, and the balancer makes it lead without any command.
 */
import type { MetadataState } from '@streambus/metadata';
import { type BrokerConfig, factsOfKey, parseSetting, propertyOf } from '@streambus/settings';

const retentionKeys = [
  'log.retention.ms',
  'log.retention.bytes',
  'log.cleanup.policy',
  'log.cleaner.delete.retention.ms',
  'log.cleaner.min.compaction.lag.ms',
  'offsets.retention.minutes',
  'backup.retention.ms',
] as const;

/** The settings with which a broker has started, of those that decide when it deletes data. */
export type Retention = readonly { readonly key: string; readonly value: string }[];

export interface RetainingBroker {
  readonly nodeId: number;
  readonly retention: Retention;
}

export function retentionOf(config: BrokerConfig): Retention {
  return retentionKeys.map((key) => ({ key, value: factsOfKey(key).format(config[propertyOf(key)]) }));
}

/** Says what a new broker would delete although a member keeps it; undefined if nothing. Dynamic settings count. */
export function compareRetention(
  joining: RetainingBroker,
  member: RetainingBroker,
  { brokers, clusterConfigs }: Pick<MetadataState, 'brokers' | 'clusterConfigs'>,
): string | undefined {
  const shorter = retentionKeys.flatMap((key) => {
    const [offered, kept] = [joining, member].map(
      ({ nodeId, retention }) =>
        brokers.get(nodeId)?.configs.get(key) ??
        clusterConfigs.get(key) ??
        retention.find((each) => each.key === key)?.value,
    );
    if (offered === undefined || kept === undefined) return [];
    return keepsLess(parseSetting(key, offered), parseSetting(key, kept)) ? `${key}=${offered} instead of ${kept}` : [];
  });
  if (shorter.length === 0) return undefined;
  return `it would delete data that the cluster keeps, because it has ${shorter.join(', ')}; give it the cluster's settings, or change those first, as with "streambus cluster settings --set"`;
}

function keepsLess(offered: unknown, kept: unknown): boolean {
  // Each cleanup policy removes records that the other one keeps.
  if (Array.isArray(offered) && Array.isArray(kept)) return offered.some((policy) => !kept.includes(policy));
  const limit = (value: unknown): number => (Number(value) < 0 ? Number.POSITIVE_INFINITY : Number(value));
  return limit(offered) < limit(kept);
}
