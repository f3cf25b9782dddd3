import type { MetadataState } from '@streambus/metadata';
import { nameMany } from '../restoring/describe-losses.ts';
import type { LedPartition } from './led-partition.ts';

// Only records below the high watermark are saved. Those with acks=1 are acknowledged earlier, and stay above it for as
// long as a partition has fewer in-sync replicas than min.insync.replicas.

/** A busy partition always has records that are being replicated. Restores tolerate as much clock skew. */
const stalledAfterMs = 2_000;

/** The partitions whose high watermark has stood below their newest records for longer than a time. */
export function findStalled(led: readonly LedPartition[], forMs: number = stalledAfterMs): readonly LedPartition[] {
  return led.filter(({ log }) => log.highWatermarkAgeMs > forMs);
}

/** @throws Error if records have waited for their replication for longer than they may stay unsaved */
export function requireReplicated(led: readonly LedPartition[], maxDelayMs: number, metadata: MetadataState): void {
  const names = findStalled(led, Math.max(stalledAfterMs, maxDelayMs)).map(
    ({ topicId, log }) => `${metadata.topicNamesById.get(topicId)}-${log.partition}`,
  );
  if (names.length === 0) return;
  throw new Error(
    `records of ${nameMany(names)} are not replicated, and are saved only then; check the in-sync replicas and min.insync.replicas`,
  );
}
