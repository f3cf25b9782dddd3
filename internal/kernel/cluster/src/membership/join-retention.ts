/**
 * Each broker applies its own retention settings, and followers adopt their leader's log start. So a new broker that
 * keeps less deletes records on all replicas as soon as it leads, and the balancer makes it lead without any command.
 */
import { type BrokerConfig, factsOfKey, isGiven, propertyOf } from '@streambus/settings';

export const retentionKeys = [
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

/** The value of `offsets.retention.minutes` if it is not given, which differs from giving its default. */
export const unset = 'unset';

export function retentionOf(config: BrokerConfig): Retention {
  return retentionKeys.map((key) => {
    const isUnset = key === 'offsets.retention.minutes' && !isGiven(config, key);
    return { key, value: isUnset ? unset : factsOfKey(key).format(config[propertyOf(key)]) };
  });
}
