import type { PartitionSettings } from '@streambus/replication';

/** The settings of a topic with one replica that keeps all records. */
export function testSettings(changes: Partial<PartitionSettings> = {}): PartitionSettings {
  return {
    log: {},
    maxMessageBytes: 1024 * 1024,
    timestampType: 'CreateTime',
    timestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
    timestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
    minInsyncReplicas: 1,
    compacted: false,
    deleted: true,
    retentionMs: undefined,
    retentionBytes: undefined,
    producerExpirationMs: 86_400_000,
    ...changes,
  };
}
