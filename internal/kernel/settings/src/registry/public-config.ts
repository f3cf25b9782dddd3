import type { BrokerConfig } from './broker-config.ts';

/**
 * The settings that were added after the first release. They are optional in {@link PublicBrokerConfig}, because a
 * program that spells out a whole configuration does not have them.
 */
export const addedSettings = [
  'adminPasswordReset',
  'brokerDemotionMode',
  'configStrict',
  'deduplicationMaxIds',
  'deleteSchemasTopicEnable',
  'diskFreeMinBytes',
  'groupSettingsOnDelete',
  'jobCacheBytes',
  'jobIndexBytes',
  'joinStrictListeners',
  'memoryMaxBytes',
  'mirrorSecretsDir',
  'schedulesExceedQueueLimits',
  'schedulesMaxBytes',
  'schedulesMaxCronLength',
  'schedulesQuotaEnable',
  'schedulesSendLatestMissed',
  'scramExportUsers',
] as const;

type AddedSetting = (typeof addedSettings)[number];

/**
 * Release 0.1.0 lacks these properties, and 0.2.0 declares them as never undefined. Only `any` can be both omitted and
 * read without a check. The options of `startBroker` and `startCluster` have the exact types.
 */
// biome-ignore lint/suspicious/noExplicitAny: no other type compiles with the programs of both releases.
type DefinedWhenRead = { readonly [Key in 'deleteSchemasTopicEnable' | 'jobCacheBytes']?: any };

/** The configuration of a broker, with a property for each setting: `log.segment.bytes` is `logSegmentBytes`. */
export interface PublicBrokerConfig
  extends Omit<BrokerConfig, AddedSetting>,
    Partial<Pick<BrokerConfig, Exclude<AddedSetting, keyof DefinedWhenRead>>>,
    DefinedWhenRead {}
