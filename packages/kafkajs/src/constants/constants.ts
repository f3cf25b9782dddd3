import type { enums } from '../types/enums.ts';

/** Log levels. */
export type logLevel = enums.logLevel;
export const logLevel: typeof enums.logLevel = values<typeof enums.logLevel>({
  NOTHING: 0,
  ERROR: 1,
  WARN: 2,
  INFO: 4,
  DEBUG: 5,
});

/** Compression types of message batches. */
export type CompressionTypes = enums.CompressionTypes;
export const CompressionTypes: typeof enums.CompressionTypes = values<typeof enums.CompressionTypes>({
  None: 0,
  GZIP: 1,
  Snappy: 2,
  LZ4: 3,
  ZSTD: 4,
});

/** The types of resources that have a config. */
export type ConfigResourceTypes = enums.ConfigResourceTypes;
export const ConfigResourceTypes: typeof enums.ConfigResourceTypes = values<typeof enums.ConfigResourceTypes>({
  UNKNOWN: 0,
  TOPIC: 2,
  BROKER: 4,
  BROKER_LOGGER: 8,
});

/** The source of a config value. */
export type ConfigSource = enums.ConfigSource;
export const ConfigSource: typeof enums.ConfigSource = values<typeof enums.ConfigSource>({
  UNKNOWN: 0,
  TOPIC_CONFIG: 1,
  DYNAMIC_BROKER_CONFIG: 2,
  DYNAMIC_DEFAULT_BROKER_CONFIG: 3,
  STATIC_BROKER_CONFIG: 4,
  DEFAULT_CONFIG: 5,
  DYNAMIC_BROKER_LOGGER_CONFIG: 6,
});

/** The types of resources that an ACL can apply to. */
export type AclResourceTypes = enums.AclResourceTypes;
export const AclResourceTypes: typeof enums.AclResourceTypes = values<typeof enums.AclResourceTypes>({
  UNKNOWN: 0,
  ANY: 1,
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
});

/** The operations that an ACL can allow or deny. */
export type AclOperationTypes = enums.AclOperationTypes;
export const AclOperationTypes: typeof enums.AclOperationTypes = values<typeof enums.AclOperationTypes>({
  UNKNOWN: 0,
  ANY: 1,
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
});

/** Whether an ACL allows or denies. */
export type AclPermissionTypes = enums.AclPermissionTypes;
export const AclPermissionTypes: typeof enums.AclPermissionTypes = values<typeof enums.AclPermissionTypes>({
  UNKNOWN: 0,
  ANY: 1,
  DENY: 2,
  ALLOW: 3,
});

/** How an ACL matches resource names. */
export type ResourcePatternTypes = enums.ResourcePatternTypes;
export const ResourcePatternTypes: typeof enums.ResourcePatternTypes = values<typeof enums.ResourcePatternTypes>({
  UNKNOWN: 0,
  ANY: 1,
  MATCH: 2,
  LITERAL: 3,
  PREFIXED: 4,
});

/** Casts plain numbers to the enum's member types, and checks that no member is missing. */
function values<Enum>(members: { readonly [Name in keyof Enum]: number }): Enum {
  return members as Enum;
}
