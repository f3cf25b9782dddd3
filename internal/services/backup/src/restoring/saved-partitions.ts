import { type ConfigValues, isQueue } from '@streambus/metadata';
import { partitionKey } from '@streambus/runtime';
import { neededSegments, type StoredSegment, segmentBytes } from '../format/needed-segments.ts';
import type { SavedPosition } from '../format/positions.ts';
import type { BackupContents, RecentObject } from './backup-contents.ts';
import { isoTime, type UnsavedPartition } from './describe-losses.ts';
import { deleteRetentionMs, mayBeCompacted } from './saved-settings.ts';

/** A partition in the metadata, with its state in the backup. */
export interface SavedPartition {
  /** See `partitionKey`. */
  readonly key: string;
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  readonly configs: ConfigValues;
  /** Undefined if no broker has saved one. */
  readonly position: SavedPosition | undefined;
  /** The first offset that was not deleted. */
  readonly startOffset: number;
  /** The segments that a restore reads, in offset order. */
  readonly segments: readonly StoredSegment[];
}

/** How far a partition may lag if its broker reports no heartbeat interval. */
const defaultStaleAfterMs = 10 * 60_000;

/** Every partition of the metadata, whether or not anything of it was saved. */
export function savedPartitions({ metadata, positions, segments }: BackupContents): readonly SavedPartition[] {
  return Array.from(metadata.topics.values()).flatMap(({ name: topic, topicId, partitions, configs }) =>
    partitions.map(({ startOffset: inMetadata }, partition) => {
      const key = partitionKey(topicId, partition);
      const [position, own = []] = [positions.get(key), segments.get(key)];
      const inBackup = position?.startOffset ?? inMetadata ?? own[0]?.name.fromOffset ?? 0;
      // The start of a queue in the metadata may be past jobs whose copies are not saved yet.
      const startOffset = isQueue(configs) ? inBackup : Math.max(inBackup, inMetadata ?? 0);
      return {
        key,
        topic,
        topicId,
        partition,
        configs,
        position,
        startOffset,
        segments: neededSegments(own, startOffset),
      };
    }),
  );
}

/** The objects with records that are not in the segments of all partitions. */
export function neededRecent(
  { recent }: BackupContents,
  partitions: readonly SavedPartition[],
): readonly RecentObject[] {
  let neededMs = Number.POSITIVE_INFINITY;
  for (const { position } of partitions) neededMs = Math.min(neededMs, position?.segmentsMs ?? neededMs);
  return recent.filter(({ timeMs }) => timeMs >= neededMs);
}

/** How far a partition of a healthy broker can be behind the newest object. */
export function staleAfterMs({ brokers }: BackupContents): number {
  const limits = brokers.map(({ heartbeatMs }) => (heartbeatMs === undefined ? defaultStaleAfterMs : 2 * heartbeatMs));
  return limits.length === 0 ? defaultStaleAfterMs : Math.max(...limits);
}

/** How current the partitions of a state are. */
export interface Coverage {
  /**
   * All records and metadata changes before this wall time are saved; 0 if a partition was never saved completely.
   */
  readonly completeMs: number;
  readonly unsaved: readonly UnsavedPartition[];
}

/** Finds the partitions that were never saved completely, or long before the others. */
export function findUnsaved(contents: BackupContents, partitions: readonly SavedPartition[]): Coverage {
  const { brokers, metadataMs, positions, savedMs } = contents;
  let newestMs = savedMs;
  // An idle broker without heartbeats saves metadata only, which says nothing about partitions.
  if (brokers.every(({ heartbeatMs }) => heartbeatMs === undefined)) {
    newestMs = [...positions.values()].reduce((newest, { completeMs }) => Math.max(newest, completeMs), 0);
  }
  const sinceMs = Math.max(1, newestMs - staleAfterMs(contents));
  const all = partitions.map(({ topic, partition, position }) => {
    return { topic, partition, completeMs: position?.completeMs ?? 0 };
  });
  return {
    completeMs: all.reduce((oldest, { completeMs }) => Math.min(oldest, completeMs), metadataMs),
    unsaved: all.filter(({ completeMs }) => completeMs < sinceMs),
  };
}

/**
 * Names the compacted partitions that were catching up, as a full segment at the end shows. Their tombstones may not be
 * applied yet, and earlier versions replaced values before they had saved the successors.
 */
export function describeUnfinishedUploads(
  contents: BackupContents,
  partitions: readonly SavedPartition[],
): readonly string[] {
  // A healthy partition is up to one heartbeat behind, and a later time comes from a clock that was ahead.
  const heartbeatMs = staleAfterMs(contents) / 2;
  return partitions.flatMap(({ topic, partition, configs, position, segments, startOffset }) => {
    const completeMs = position?.completeMs ?? 0;
    const later = segments
      .filter(({ name }) => name.savedMs > completeMs && name.savedMs <= contents.savedMs + heartbeatMs)
      .sort((one, other) => one.name.savedMs - other.name.savedMs);
    const [first, last] = [later[0], later.at(-1)];
    // A partition that was never complete is reported as unsaved.
    if (first === undefined || last === undefined || completeMs === 0) return [];
    const isFull = last.sizeBytes >= segmentBytes;
    const isCatchingUp = isFull && last.name.savedMs > completeMs + heartbeatMs;
    // Tombstones and abort markers may have expired before their upload. Only a whole new upload repairs that.
    const hasExpired = later.some(
      ({ name }) =>
        name.toOffset > (position?.endOffset ?? 0) && name.savedMs >= completeMs + deleteRetentionMs(contents, configs),
    );
    const isRepaired = !isFull && later.some(({ name }) => name.fromOffset <= startOffset);
    if (!(isCatchingUp || (hasExpired && !isRepaired)) || !mayBeCompacted(contents, configs)) return [];
    return `${topic}-${partition} is compacted and its upload is unfinished, so recently changed keys may be outdated or missing, and aborted records visible; --until ${isoTime(first.name.savedMs - 1)} restores their earlier values`;
  });
}

/**
 * A later leader's upload replaces the rest of the segment in which it ends. In a compacted partition, that rest may have
 * the only values of some keys, until the leader uploads more.
 */
export function describeCutSegment(
  contents: BackupContents,
  { key, topic, partition, configs, startOffset }: SavedPartition,
  { endOffset, caughtUpOffset }: { readonly endOffset: number; readonly caughtUpOffset: number },
): readonly string[] {
  // If the leader has nothing more, that rest was discarded.
  if (caughtUpOffset >= endOffset) return [];
  const isCut = contents.segments
    .get(key)
    ?.some(({ name }) => name.fromOffset < endOffset && endOffset < name.toOffset);
  if (isCut !== true || endOffset <= startOffset || !mayBeCompacted(contents, configs)) return [];
  return [
    `${topic}-${partition} is compacted and its new leader has not uploaded the offsets from ${endOffset} on, so keys may be missing; try an earlier --until`,
  ];
}
