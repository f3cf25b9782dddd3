import type { BrokerConfig } from '../registry/broker-config.ts';
import { type ConfigKey, keyOf, propertyOf } from '../registry/config-key.ts';

/** A value that the operator probably wants, although no source sets it. */
export interface LikelyValue {
  /** The evidence, such as a misspelled key. */
  readonly origin: string;
  readonly key: ConfigKey;
  /** May be invalid. */
  readonly text: string;
}

/**
 * Each rule returns a value that loses nothing which either the configured or the likely value keeps, and that causes
 * no conflict with other settings. An invalid likely value is undefined, and may have meant any value.
 */
type Rules = {
  readonly [Name in keyof BrokerConfig]?: (
    configured: BrokerConfig[Name],
    likely: BrokerConfig[Name] | undefined,
    config: BrokerConfig,
  ) => BrokerConfig[Name];
};

const higherLimit = (configured: number, likely = -1): number =>
  configured < 0 || likely < 0 ? -1 : Math.max(configured, likely);

const higher = (configured: number, likely?: number, max = Number.MAX_SAFE_INTEGER): number =>
  Math.max(configured, Math.min(likely ?? max, max));

const higherLong = (configured: number, likely?: number): number => higher(configured, likely);

const higherInt = (configured: number, likely?: number): number => higher(configured, likely, 2 ** 31 - 1);

const ifBoth = (configured: boolean, likely = false): boolean => configured && likely;

/** A rule sees the results of those before it. */
const rules: Rules = {
  logRetentionMs: higherLimit,
  logRetentionBytes: higherLimit,
  // Each policy removes records that the other one keeps.
  logCleanupPolicy: (configured, likely = []) => configured.filter((policy) => likely.includes(policy)),
  logCleanerDeleteRetentionMs: higherLong,
  logCleanerMinCompactionLagMs: (configured, likely, { logCleanerMaxCompactionLagMs: max }) =>
    higher(configured, likely, Math.min(max, Number.MAX_SAFE_INTEGER)),
  offsetsRetentionMinutes: higherInt,
  producerIdExpirationMs: higherInt,
  transactionalIdExpirationMs: higherInt,
  backupRetentionMs: higherLong,
  logRetentionCheckIntervalMs: (configured, likely = configured) => higher(configured, likely),
  deleteTopicEnable: ifBoth,
  upgradeAutoFinalize: ifBoth,
  groupSettingsOnDelete: (configured, likely = 'keep') => (likely === 'keep' ? likely : configured),
  groupShareDeliveryCountLimit: (configured, likely, config) =>
    higher(configured, likely, config.groupShareMaxDeliveryCountLimit),
  backupLocation: (configured, likely) => configured ?? likely,
  remoteLogStorageSystemEnable: (configured, likely, { backupLocation }) =>
    configured || (likely !== false && backupLocation !== undefined),
  // With more replicas than brokers, no topic could be created.
  defaultReplicationFactor: (configured, likely, { peers, join }) =>
    higher(configured, likely ?? configured, join === undefined ? (peers?.length ?? 1) : undefined),
  minInsyncReplicas: (configured, likely, config) =>
    higher(configured, likely ?? configured, config.defaultReplicationFactor),
};

/** The settings whose absence can lose data, in the order in which to pass them to {@link saferValue}. */
export const safeguardedKeys: readonly ConfigKey[] = (Object.keys(rules) as (keyof BrokerConfig)[]).map(keyOf);

/** These are not restored from the last start: without its endpoint and credentials, data could go to another store. */
export const objectStoreKeys: readonly ConfigKey[] = ['backup.location', 'remote.log.storage.system.enable'];

/** @param likely - a parsed value of the setting, or undefined for an invalid one */
export function saferValue(config: BrokerConfig, key: ConfigKey, likely: unknown): unknown {
  const property = propertyOf(key);
  const rule = rules[property] as (configured: unknown, likely: unknown, config: BrokerConfig) => unknown;
  return rule(config[property], likely, config);
}
