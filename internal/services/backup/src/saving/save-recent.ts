import type { ObjectStore } from '@streambus/object-store';
import { type Clock, returnMemory } from '@streambus/runtime';
import { recentKey } from '../format/keys.ts';
import { segmentBytes } from '../format/needed-segments.ts';
import type { SavedPosition } from '../format/positions.ts';
import { encodeRecentObject, type RecentIndex, type RecordsToSave } from '../format/recent-object.ts';
import { countRecords, mayBeCompacted, mayLackTombstones } from './compacted-logs.ts';
import { describeEnd } from './epoch-mark.ts';
import {
  bytesFrom,
  type ConfirmedLeaders,
  droppableOffset,
  type LedPartition,
  type SeenOffsets,
} from './led-partition.ts';
import type { RateLimiter } from './rate-limiter.ts';
import { keyOf, type SavedState, type SavedStateOptions } from './saved-state.ts';

/** An object is closed when it has this many bytes. */
const objectBytes = 8 * 1024 * 1024;
/** Partitions get equal shares of an object, so that a busy one does not delay the others, but at least this. */
const minPartBytes = 2 * 1024 * 1024;

export interface SaveRecentOptions extends SavedStateOptions {
  /** See `RecentIndex.settings`. */
  readonly settings: Readonly<Record<string, string>>;
  /** The maximum age of an acknowledged record that is not saved yet, while the store works. */
  readonly maxDelayMs: number;
}

export interface RecentOutcome {
  /** Whether every record is saved that was acknowledged when the pass began. */
  readonly isComplete: boolean;
  readonly written: 'nothing' | 'positions' | 'records';
}

export interface SaveRecentDependencies {
  readonly options: SaveRecentOptions;
  readonly store: ObjectStore;
  readonly state: SavedState;
  readonly rateLimiter: RateLimiter;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly leaders: ConfirmedLeaders;
  readonly unreplicated?: RecentIndex['unreplicated'];
  /** `isDue`: an object is written even if nothing has changed. `idleUntilMs`: see `RecentIndex`. */
  readonly heartbeat: { readonly everyMs: number; readonly isDue: boolean; readonly idleUntilMs?: number | undefined };
  /** Called after each object. */
  readonly onSaved: (bytes: number) => void;
}

/** A partition with its offsets when the pass began. */
interface Waiting extends SeenOffsets {
  readonly partition: LedPartition;
  /** Rises if compaction removes records before they are read. */
  untilOffset: number;
}

/**
 * Saves the newest records of all partitions that this broker leads. They share objects, since stores bill requests.
 * Partitions with a large backlog are left to `saveNextSegment`, and so are those that compaction has overtaken.
 */
export async function saveRecent(
  led: readonly LedPartition[],
  dependencies: SaveRecentDependencies,
): Promise<RecentOutcome> {
  const { state, leaders, heartbeat, signal } = dependencies;
  const { atMs: savedMs, isLeader } = leaders;
  const all = led.map(
    (partition): Waiting => ({
      partition,
      startOffset: partition.log.earliestOffset,
      untilOffset: partition.log.latestOffset ?? 0,
    }),
  );
  const isWaiting = ({ partition, untilOffset }: Waiting): boolean =>
    (state.positionOf(partition)?.endOffset ?? 0) < untilOffset;
  for (const one of all) {
    const { partition } = one;
    if (isWaiting(one) || !isLeader(partition)) continue;
    state.update(keyOf(partition), partition.log.leaderEpoch, () => ({ completeMs: savedMs }));
  }
  let waiting = all.filter((one) => isWaiting(one) && !needsSegments(one.partition, state));
  const hasChanges =
    heartbeat.isDue ||
    state.hasNewDivergence ||
    led.some((partition) => state.hasChanges(partition, heartbeat.everyMs));
  const written = waiting.length > 0 ? 'records' : hasChanges ? 'positions' : 'nothing';
  if (written === 'positions') await saveObject([], dependencies);
  while (waiting.length > 0) {
    signal.throwIfAborted();
    const tried = await saveObject(waiting, dependencies);
    // Partitions that did not fit in this object come first in the next.
    waiting = [...waiting.slice(tried), ...waiting.slice(0, tried)].filter(
      (one) => isWaiting(one) && !isOutdated(one.partition, state),
    );
  }
  return { isComplete: !all.some(isWaiting), written };
}

/** Whether {@link saveRecent} skips a partition until segments have advanced its position. */
export function needsSegments(partition: LedPartition, state: SavedState): boolean {
  const position = state.positionOf(partition);
  if (position === undefined || mayLackTombstones(partition.log, position.endOffset)) return true;
  return state.isBehindSegments(partition) || bytesFrom(position.endOffset, partition.log) >= segmentBytes;
}

/** Whether the position is no longer the place to continue, because of a new epoch, compaction or later segments. */
function isOutdated(partition: LedPartition, state: SavedState): boolean {
  const position = state.positionOf(partition);
  if (state.isBehindSegments(partition)) return true;
  return partition.log.leaderEpoch !== position?.epoch || mayLackTombstones(partition.log, position.endOffset);
}

/** @returns the number of partitions visited before the object was full */
async function saveObject(
  waiting: readonly Waiting[],
  {
    options,
    store,
    state,
    leaders,
    unreplicated,
    heartbeat,
    rateLimiter,
    clock,
    signal,
    onSaved,
  }: SaveRecentDependencies,
): Promise<number> {
  const { atMs: savedMs, metadataVersion, isLeader } = leaders;
  const records: RecordsToSave[] = [];
  const changes = new Map<string, SavedPosition>();
  const partBytes = Math.max(minPartBytes, Math.floor(objectBytes / waiting.length));
  let [tried, sizeBytes] = [0, 0];
  for (const one of waiting) {
    const { partition, untilOffset } = one;
    if (sizeBytes >= objectBytes) break;
    tried++;
    const key = keyOf(partition);
    const position = state.positionOf(partition);
    if (position === undefined) continue;
    // A transaction may have been committed and compacted since the pass began, and a restore needs its marker.
    const wantedOffset = mayBeCompacted(partition.log) ? (partition.log.latestOffset ?? untilOffset) : untilOffset;
    const read = await readRecords(partition, position, wantedOffset, partBytes);
    // A restore drops whatever earlier leaders saved after these records, which may be the only values of some keys.
    if (read.toOffset < untilOffset && mayBeCompacted(partition.log)) await state.noteInheritedEnd(partition);
    // The log may have changed during the read. The next pass takes the partition again.
    if (isOutdated(partition, state)) continue;
    records.push({ partition: key, epoch: position.epoch, ...read });
    sizeBytes += read.chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    // Compaction may have replaced values since the pass began, and their keys are saved only with the successors.
    // `compactedOffset` omits a compaction that is still running.
    if (mayBeCompacted(partition.log) && countRecords(read.chunks) < read.toOffset - read.fromOffset)
      one.untilOffset = Math.max(untilOffset, partition.log.latestOffset ?? 0);
    const { compactedOffset, logEndOffset } = partition.log;
    const successorsEnd = Math.min(compactedOffset, logEndOffset);
    const markersEnd = read.fromOffset < compactedOffset ? wantedOffset : 0;
    const isComplete = read.toOffset >= Math.max(one.untilOffset, successorsEnd, markersEnd);
    changes.set(key, {
      ...position,
      startOffset: Math.max(position.startOffset, droppableOffset(partition, one, read.toOffset)),
      ...(await describeEnd(position, partition.log, read.toOffset)),
      completeMs: isComplete && isLeader(partition) ? savedMs : position.completeMs,
    });
  }
  const timeMs = state.nextTimeMs();
  const positions = new Map(state.positions);
  for (const [key, saved] of changes) positions.set(key, withRecent(positions.get(key) ?? saved, saved, timeMs));
  const { brokerId, clusterId, settings, maxDelayMs } = options;
  const { diverged } = state;
  const index = { brokerId, savedMs, metadataVersion, heartbeatMs: heartbeat.everyMs, settings, positions, diverged };
  const object = await encodeRecentObject(
    { ...index, unreplicated, maxDelayMs, idleUntilMs: heartbeat.idleUntilMs },
    records,
    clock,
  );
  returnMemory(records.flatMap(({ chunks }) => chunks));
  await rateLimiter.take(object.length, signal);
  const objectKey = recentKey(clusterId, brokerId, timeMs);
  await store.put(objectKey, object, { ifAbsent: true });
  for (const [key, saved] of changes) state.update(key, saved.epoch, (latest) => withRecent(latest, saved, timeMs));
  state.published(objectKey, positions, diverged);
  onSaved(object.length);
  return tried;
}

/** Applies the progress of a recent object to a position, which a segment may have advanced in the meantime. */
function withRecent(latest: SavedPosition, saved: SavedPosition, objectMs: number): SavedPosition {
  const { endOffset, lastEpoch, mark } = saved.endOffset >= latest.endOffset ? saved : latest;
  const isNeeded = saved.endOffset > latest.segmentsEndOffset;
  return {
    ...latest,
    startOffset: Math.max(latest.startOffset, saved.startOffset),
    endOffset,
    lastEpoch,
    mark,
    completeMs: saved.completeMs,
    // If a clock was ahead, `segmentsMs` is later than the object, which would then count as unneeded.
    segmentsMs: isNeeded ? Math.min(latest.segmentsMs, objectMs) : latest.segmentsMs,
  };
}

async function readRecords(
  { log }: LedPartition,
  { endOffset }: SavedPosition,
  untilOffset: number,
  partBytes: number,
): Promise<Pick<RecordsToSave, 'chunks' | 'fromOffset' | 'toOffset'>> {
  // Retention may have removed records while the store was unavailable.
  const fromOffset = Math.max(endOffset, log.logStartOffset);
  const chunks: Uint8Array[] = [];
  let [toOffset, sizeBytes] = [fromOffset, 0];
  // A read ends with its segment. One object for each small segment could not keep up with a slow store.
  do {
    const read = await log.read({
      fromOffset: toOffset,
      maxBytes: partBytes - sizeBytes,
      minOneBatch: sizeBytes === 0,
    });
    if (read.nextOffset <= toOffset) break;
    chunks.push(...read.chunks);
    sizeBytes += read.chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    toOffset = read.nextOffset;
  } while (toOffset < untilOffset && sizeBytes < partBytes);
  return { fromOffset, toOffset, chunks };
}
