import type { MetadataState } from '@streambus/metadata';
import { partitionKey } from '@streambus/runtime';
import type { SavedPosition } from '../format/positions.ts';
import type { RecentIndex } from '../format/recent-object.ts';
import type { FoundMetadata } from './find-metadata.ts';

/*
 * A clock that was ahead leaves times from the future in a backup. They remain after it is corrected: names of objects
 * never go back, and a broker may never write again. These functions recognize such times by the order of events.
 */

/** The newest intact object of a broker. */
export interface NewestIndex {
  /** The timestamp in the object's name. */
  readonly objectMs: number;
  readonly index: RecentIndex;
}

/** Smaller differences come from slow uploads and clock skew, and make no partition look outdated. */
const toleranceMs = 60_000;

/** The wall time of the last upload. An object that was written before another one cannot have a much later time. */
export function lastUploadMs(
  metadata: Pick<FoundMetadata, 'state' | 'timeMs'>,
  newest: readonly NewestIndex[],
): number {
  const { version: savedVersion } = metadata.state;
  const uploads = newest.map(({ objectMs, index: { savedMs, metadataVersion } }) => ({
    timeMs: objectMs > savedMs + toleranceMs ? savedMs : objectMs,
    // A later version than the saved one may belong to a history that was rolled back.
    version: metadataVersion !== undefined && metadataVersion <= savedVersion ? metadataVersion : undefined,
  }));
  const lastVersion = Math.max(-1, ...uploads.flatMap(({ version }) => version ?? []));
  const lastMs = Math.max(0, ...uploads.filter(({ version }) => version === lastVersion).map(({ timeMs }) => timeMs));
  const times = [
    ...uploads.map(({ timeMs, version = lastVersion }) => ({ timeMs, isEarlier: version < lastVersion })),
    { timeMs: metadata.timeMs, isEarlier: savedVersion === lastVersion },
  ];
  const plausible = times.filter(({ timeMs, isEarlier }) => !isEarlier || timeMs <= lastMs + toleranceMs);
  return Math.max(...plausible.map(({ timeMs }) => timeMs));
}

/**
 * Takes each partition's completeness time from its leader. Other brokers have older copies of the position, which
 * appear newer if the leader's clock was ahead.
 */
export function useLeadersTimes(
  positions: Map<string, SavedPosition>,
  { topics }: MetadataState,
  indexes: readonly RecentIndex[],
): void {
  const byBroker = new Map<number | undefined, RecentIndex>(indexes.map((index) => [index.brokerId, index]));
  for (const { topicId, partitions } of topics.values()) {
    for (const [partition, { leader, leaderEpoch }] of partitions.entries()) {
      const key = partitionKey(topicId, partition);
      const [merged, own] = [positions.get(key), byBroker.get(leader)?.positions.get(key)];
      if (merged?.epoch !== leaderEpoch || own?.epoch !== leaderEpoch || own.endOffset !== merged.endOffset) continue;
      if (own.completeMs !== merged.completeMs) positions.set(key, { ...merged, completeMs: own.completeMs });
    }
  }
}
