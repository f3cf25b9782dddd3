import type { StartupSettings } from '@streambus/metadata';
import type { DeclaredSettings } from './declared-settings.ts';
import type { SettingValue } from './setting.ts';

/** `log.segment.bytes` as `logSegmentBytes`. */
type CamelCase<Key> = Key extends `${infer Word}.${infer Rest}` ? `${Word}${Capitalize<CamelCase<Rest>>}` : Key;

type BrokerValues = {
  readonly [Key in keyof DeclaredSettings as CamelCase<Key>]: SettingValue<DeclaredSettings[Key]>;
};

type MetadataValues = { readonly [Key in keyof StartupSettings as CamelCase<Key>]: StartupSettings[Key] };

/**
 * The validated configuration of a broker, with a property for each setting: `log.segment.bytes` is `logSegmentBytes`.
 * The types are derived from the settings in `declared-settings.ts`, and from the topic settings of
 * `@streambus/metadata` for their defaults.
 *
 * Invariants, which `resolveConfig` checks:
 * 1. Each value is in the range of its setting.
 * 2. `groupMinSessionTimeoutMs` <= `groupMaxSessionTimeoutMs`.
 * 3. `messageMaxBytes` < `socketRequestMaxBytes` <= `memoryMaxInflightBytes` and `memoryMaxBufferedBytes`.
 * 4. `minInsyncReplicas` <= `defaultReplicationFactor`.
 * 5. All listeners are on loopback, or have TLS and authentication, unless `listenInsecure`.
 * 6. `peers` contains `nodeId` if there are any.
 * 7. With `join` there are no `peers`, and other brokers can connect to this one.
 * 8. In a cluster, also one of several processes, advertised addresses are addresses to which others can connect.
 * 9. Each `groupConsumer…`, `groupShare…` and `groupStreams…` value is within the lowest and the highest one for
 *   groups, and the session timeout is longer than the heartbeat interval.
 */
export interface BrokerConfig extends BrokerValues, MetadataValues {
  /** Settings of single listeners, by their names in upper case: `{ OUTSIDE: { sslClientAuth: 'required' } }`. */
  readonly listenerSettings?: Readonly<Record<string, Partial<BrokerValues>>>;
}

/** The storage for records and metadata. */
export type StorageKind = BrokerConfig['storage'];

/**
 * When records are synced to disk.
 *
 * - `acked`: before they are acknowledged.
 * - `interval`: every `flush.interval.ms`; a power failure can lose the records of one interval.
 * - `os`: when the operating system writes them, as in Kafka.
 */
export type FlushPolicy = BrokerConfig['flushPolicy'];

/** Whether old records are deleted by age and size, or replaced by newer ones with the same key. */
export type CleanupPolicy = BrokerConfig['logCleanupPolicy'][number];

/** The timestamp of records: from the producer, or the time of the append. */
export type TimestampType = BrokerConfig['logMessageTimestampType'];

/** The lowest level of messages that are logged. */
export type LogLevel = BrokerConfig['logLevel'];

/** The format of log messages; `auto` is pretty on a terminal and JSON otherwise. */
export type LogFormat = BrokerConfig['logFormat'];
