/**
 * The enums as types only; `constants.ts` has their values. The sources of this repository run without a compiler,
 * which real enums would need. They are in a namespace because TypeScript treats two enums as compatible only if
 * they have the same name, and the bundler renames top-level declarations.
 */
export declare namespace enums {
  /** Log levels. Each level includes the lower ones. */
  enum logLevel {
    NOTHING = 0,
    ERROR = 1,
    WARN = 2,
    INFO = 4,
    DEBUG = 5,
  }

  /** Compression types of message batches. */
  enum CompressionTypes {
    None = 0,
    GZIP = 1,
    Snappy = 2,
    LZ4 = 3,
    ZSTD = 4,
  }

  /** The types of resources that have a config. */
  enum ConfigResourceTypes {
    UNKNOWN = 0,
    TOPIC = 2,
    BROKER = 4,
    BROKER_LOGGER = 8,
  }

  /** The source of a config value. */
  enum ConfigSource {
    UNKNOWN = 0,
    TOPIC_CONFIG = 1,
    DYNAMIC_BROKER_CONFIG = 2,
    DYNAMIC_DEFAULT_BROKER_CONFIG = 3,
    STATIC_BROKER_CONFIG = 4,
    DEFAULT_CONFIG = 5,
    DYNAMIC_BROKER_LOGGER_CONFIG = 6,
  }

  /** The types of resources that an ACL can apply to. */
  enum AclResourceTypes {
    UNKNOWN = 0,
    ANY = 1,
    TOPIC = 2,
    GROUP = 3,
    CLUSTER = 4,
    TRANSACTIONAL_ID = 5,
    DELEGATION_TOKEN = 6,
  }

  /** The operations that an ACL can allow or deny. */
  enum AclOperationTypes {
    UNKNOWN = 0,
    ANY = 1,
    ALL = 2,
    READ = 3,
    WRITE = 4,
    CREATE = 5,
    DELETE = 6,
    ALTER = 7,
    DESCRIBE = 8,
    CLUSTER_ACTION = 9,
    DESCRIBE_CONFIGS = 10,
    ALTER_CONFIGS = 11,
    IDEMPOTENT_WRITE = 12,
  }

  /** Whether an ACL allows or denies. */
  enum AclPermissionTypes {
    UNKNOWN = 0,
    ANY = 1,
    DENY = 2,
    ALLOW = 3,
  }

  /** How an ACL matches resource names. */
  enum ResourcePatternTypes {
    UNKNOWN = 0,
    ANY = 1,
    MATCH = 2,
    LITERAL = 3,
    PREFIXED = 4,
  }
}

export type logLevel = enums.logLevel;
export type CompressionTypes = enums.CompressionTypes;
export type ConfigResourceTypes = enums.ConfigResourceTypes;
export type ConfigSource = enums.ConfigSource;
export type AclResourceTypes = enums.AclResourceTypes;
export type AclOperationTypes = enums.AclOperationTypes;
export type AclPermissionTypes = enums.AclPermissionTypes;
export type ResourcePatternTypes = enums.ResourcePatternTypes;
