import type { ObjectStore } from '@streambus/object-store';
import { type RecentIndex, readIntactIndex } from '../format/recent-object.ts';
import type { BackupContents } from './backup-contents.ts';
import { describeLaterDeletions } from './deleted-topics.ts';
import { isoTime } from './describe-losses.ts';
import { type SavedPartition, staleAfterMs } from './saved-partitions.ts';

/** How a state compares with the time that was requested. */
export interface Timeliness {
  /** The state has everything from before this wall time; 0 if a partition was never saved. */
  readonly completeMs: number;
  /** Set if it is further behind than a working backup can be. */
  readonly problems: readonly string[];
  /** Other times that the operator may have meant. */
  readonly advice: readonly string[];
}

/**
 * A state consists of the objects that were uploaded until a time, which may be long after an outage began. An idle
 * broker uploads rarely, too. Its next object tells the two apart.
 */
export async function compareWithRequest(
  store: ObjectStore,
  contents: BackupContents,
  partitions: readonly SavedPartition[],
  untilMs: number,
): Promise<Timeliness> {
  const { brokers, metadata, later } = contents;
  const next = await readNextIndexes(store, contents);
  const completeMs = partitions.reduce(
    (oldest, partition) => Math.min(oldest, partitionCurrentUntil(partition, next)),
    Math.min(untilMs, metadataCurrentUntil(contents, next)),
  );
  // Earlier versions record neither their delay nor their idle passes.
  const delays = brokers.map(({ maxDelayMs }) => maxDelayMs ?? staleAfterMs(contents));
  const allowedMs = delays.length === 0 ? staleAfterMs(contents) : Math.max(...delays);
  const soon = later.metadata.filter(({ timeMs }) => timeMs <= untilMs + allowedMs);
  const advice = await describeLaterDeletions(store, metadata, soon, untilMs);
  // A partition that was never saved is reported as such.
  if (completeMs === 0 || untilMs - completeMs <= allowedMs) return { completeMs, problems: [], advice };
  const nextMs = later.recent.at(0)?.timeMs;
  const remedy = nextMs === undefined ? 'the backup has no later state' : `its next upload is from ${isoTime(nextMs)}`;
  const problem = `the backup was more than backup.max.delay.ms behind at ${isoTime(untilMs)}, so the last ${Math.ceil((untilMs - completeMs) / 1000)} s before --until may be missing; ${remedy}`;
  return { completeMs, problems: [problem], advice };
}

/** The first object of each broker after the state. */
async function readNextIndexes(store: ObjectStore, { later }: BackupContents): Promise<readonly RecentIndex[]> {
  const indexes: RecentIndex[] = [];
  for (const [first] of Map.groupBy(later.recent, ({ key }) => key.split('/').at(-2)).values()) {
    const index = first && (await readIntactIndex(store, first));
    if (index !== undefined) indexes.push(index);
  }
  return indexes;
}

function partitionCurrentUntil({ key, position }: SavedPartition, next: readonly RecentIndex[]): number {
  if (position === undefined || position.completeMs === 0) return 0;
  const times = next.map(({ positions, idleUntilMs = 0, savedMs }) => {
    const following = positions.get(key);
    if (following === undefined) return 0;
    const { endOffset, lastEpoch, epoch, completeMs } = following;
    if (endOffset === position.endOffset && lastEpoch === position.lastEpoch) return completeMs;
    // Brokers also have copies of the positions of partitions that others lead. Those have the times of other passes.
    const isLeader = completeMs === savedMs || completeMs === idleUntilMs;
    return isLeader && epoch === position.epoch ? idleUntilMs : 0;
  });
  return Math.max(position.completeMs, ...times);
}

function metadataCurrentUntil(contents: BackupContents, next: readonly RecentIndex[]): number {
  const { metadata, metadataMs, savedMs } = contents;
  // A change that is missing already stays missing.
  if (metadataMs < savedMs) return metadataMs;
  const times = next.map(({ metadataVersion, savedMs: passMs, idleUntilMs = 0 }) =>
    metadataVersion === metadata.version ? passMs : idleUntilMs,
  );
  return Math.max(metadataMs, ...times);
}
