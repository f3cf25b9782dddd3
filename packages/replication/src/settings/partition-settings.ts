import type { TargetCompression } from '@streambus/kafka';
import type { LogSettings } from '@streambus/log';

/** Settings for compaction. Each one corresponds to a topic configuration of Kafka. */
export interface CompactionSettings {
  /**
   * Share of the log that must be uncompacted before it is compacted again, from 0 to 1
   * (`min.cleanable.dirty.ratio`). Default 0.5.
   */
  readonly minCleanableDirtyRatio?: number;
  /** Minimum time before a record is compacted, in milliseconds (`min.compaction.lag.ms`). Default 0. */
  readonly minCompactionLagMs?: number;
  /**
   * Maximum time before a record is compacted, in milliseconds (`max.compaction.lag.ms`, KIP-354). Default: no limit.
   */
  readonly maxCompactionLagMs?: number;
  /**
   * How long tombstones are kept after the deleted records are gone from every replica, in milliseconds
   * (`delete.retention.ms`). A consumer that reads the log from any offset has this much time. Default one day.
   */
  readonly deleteRetentionMs?: number;
}

/** The retention on the brokers' disks, if old records are in the remote storage only (KIP-405). */
export interface LocalRetention {
  /** Whether this broker has a remote storage. Without one, the disks keep as much as the whole partition. */
  readonly hasStorage: boolean;
  /** Like {@link PartitionSettings.retentionMs}, but for the local disk (`local.retention.ms`). */
  readonly retentionMs: number | undefined;
  /** Like {@link PartitionSettings.retentionBytes}, but for the local disk (`local.retention.bytes`). */
  readonly retentionBytes: number | undefined;
}

/**
 * Settings that can change while the partition is open. All except `log` correspond to a topic configuration of
 * Kafka.
 */
export interface PartitionSettings {
  readonly log: LogSettings;
  /** Maximum size of a record batch in bytes (`max.message.bytes`). */
  readonly maxMessageBytes: number;
  /**
   * Maximum size of a record in a compressed batch, in bytes after decompression (`max.decompressed.message.bytes`).
   * Undefined: no limit.
   */
  readonly maxRecordBytes?: number;
  /** Compression of stored batches (`compression.type` and the level for it). Undefined: as sent by the producer. */
  readonly compression?: TargetCompression;
  /** Whether records keep the producer's timestamps or get the broker's (`message.timestamp.type`). */
  readonly timestampType: 'CreateTime' | 'LogAppendTime';
  /**
   * Refuses records whose timestamp is further in the past than this, in milliseconds
   * (`message.timestamp.before.max.ms`).
   */
  readonly timestampBeforeMaxMs: number;
  /**
   * Refuses records whose timestamp is further in the future than this, in milliseconds
   * (`message.timestamp.after.max.ms`).
   */
  readonly timestampAfterMaxMs: number;
  /** Number of in-sync replicas that acks=all requires (`min.insync.replicas`). */
  readonly minInsyncReplicas: number;
  /** Whether the log is compacted, so that every record needs a key (`cleanup.policy` contains `compact`). */
  readonly compacted: boolean;
  readonly compaction?: CompactionSettings;
  /** Whether old segments are removed by the limits below (`cleanup.policy` contains `delete`). */
  readonly deleted: boolean;
  /** Removes segments whose latest record is older than this, in milliseconds (`retention.ms`). Undefined: never. */
  readonly retentionMs: number | undefined;
  /**
   * Removes the oldest segments while the remaining ones have at least this size in bytes (`retention.bytes`).
   * Undefined: never.
   */
  readonly retentionBytes: number | undefined;
  /** Absent if the replicas keep all records (`remote.storage.enable`). */
  readonly local?: LocalRetention;
  /**
   * Removes the state of an idempotent producer after this many milliseconds without a batch
   * (`producer.id.expiration.ms`).
   */
  readonly producerExpirationMs: number;
  /** The mirror that copies the records of another cluster (`mirror.name`). Producers are refused while it is set. */
  readonly mirroredBy?: string | undefined;
  /**
   * A failback has made the partition read-only, and has not truncated it yet. Its open transactions are still those
   * of this cluster, so it accepts their markers.
   */
  readonly isBeforeTruncation?: boolean;
}
