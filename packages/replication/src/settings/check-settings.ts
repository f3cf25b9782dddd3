import { defineOptions, is, type Logger, type OptionsReader, reworded } from '@streambus/runtime';
import * as z from 'zod/mini';
import type { PartitionSettings } from './partition-settings.ts';

const readSettings: OptionsReader<PartitionSettings, unknown> = defineOptions('a partition', () => {
  const amount = z.custom(...is.number());
  // Kafka's -1 would delete every record here.
  const limit = z.optional(z.custom(...reworded(is.number(), 'a number of at least 0, or undefined for no limit')));
  return z.object({
    log: z.custom(...is.object),
    maxMessageBytes: amount,
    maxRecordBytes: z.optional(amount),
    compression: z.optional(z.custom(...is.object)),
    timestampType: z.enum(['CreateTime', 'LogAppendTime']),
    timestampBeforeMaxMs: amount,
    timestampAfterMaxMs: amount,
    minInsyncReplicas: amount,
    compacted: z.boolean(),
    compaction: z.optional(
      z.object({
        minCleanableDirtyRatio: z.optional(amount),
        minCompactionLagMs: z.optional(amount),
        maxCompactionLagMs: z.optional(amount),
        deleteRetentionMs: z.optional(amount),
      }),
    ),
    deleted: z.boolean(),
    retentionMs: limit,
    retentionBytes: limit,
    local: z.optional(z.object({ hasStorage: z.boolean(), retentionMs: limit, retentionBytes: limit })),
    producerExpirationMs: amount,
    mirroredBy: z.optional(z.string()),
    isBeforeTruncation: z.optional(z.boolean()),
  });
});

/** The partitions of a topic share one object, so it is checked once, and not copied. */
const checked = new WeakSet<PartitionSettings>();

/** The log checks `settings.log`. @throws TypeError */
export function checkSettings(settings: PartitionSettings, logger: Logger): void {
  if (checked.has(settings)) return;
  readSettings(settings, logger);
  checked.add(settings);
}
