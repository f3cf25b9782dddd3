import type { SavedPosition } from '../format/positions.ts';
import type { SavedLog } from './led-partition.ts';

// Compaction may remove a tombstone `delete.retention.ms` after it was written. If that happens before the tombstone is
// saved, the backup keeps the value that it deleted, and only saving the whole log again removes that.

/** Kafka's default. */
const defaultDeleteRetentionMs = 86_400_000;

export function deleteRetentionOf({ settings }: SavedLog): number {
  return settings.compaction?.deleteRetentionMs ?? defaultDeleteRetentionMs;
}

/** Whether compaction may have removed tombstones after the saved records. */
export function isAheadOfRecent(position: SavedPosition, log: SavedLog, nowMs: number): boolean {
  return mayLackTombstones(log, position.endOffset, nowMs - position.completeMs);
}

/**
 * Whether compaction may have removed tombstones after the segments. Recent objects may still have them, but another
 * segment would replace those objects.
 */
export function isAheadOfSegments(position: SavedPosition, log: SavedLog, nowMs: number): boolean {
  return mayLackTombstones(log, position.segmentsEndOffset, nowMs - position.segmentsMs);
}

/** @param ageMs - an upper bound on the age of the record at `offset`; negative after the clock was set back */
function mayLackTombstones(log: SavedLog, offset: number, ageMs: number): boolean {
  if (offset <= log.logStartOffset || offset >= log.compactedOffset) return false;
  // Mirrored batches carry their tombstone expiry time from the source cluster.
  return Math.abs(ageMs) >= deleteRetentionOf(log) || log.settings.mirroredBy !== undefined;
}
