import { batchBaseOffset, encodeEmptyBatch } from '@streambus/kafka';
import type { ObjectStore } from '@streambus/object-store';
import type { Clock } from '@streambus/runtime';
import { segmentKey } from '../format/keys.ts';
import { segmentBytes } from '../format/needed-segments.ts';
import type { SavedPosition } from '../format/positions.ts';
import { beginResave, mayLackTombstones, type Resave } from './compacted-logs.ts';
import { describeEnd } from './epoch-mark.ts';
import { bytesFrom, type LedPartition, type SavedLog } from './led-partition.ts';
import type { RateLimiter } from './rate-limiter.ts';
import { keyOf, type SavedState, type SavedStateOptions } from './saved-state.ts';

/** Other partitions get a segment after this time, so that their recent objects can be removed. */
const segmentAgeMs = 24 * 3_600_000;
const readBytes = 2 * 1024 * 1024;
/** A compacted log is saved again when its segments exceed its size by this factor. */
const compactedFactor = 2;
const hourMs = 3_600_000;
const maxOffsetSpan = 2 ** 31 - 1;

export interface SaveSegmentDependencies {
  readonly options: SavedStateOptions;
  readonly store: ObjectStore;
  readonly state: SavedState;
  readonly pace: RateLimiter;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /**
   * Whether offsets without records are filled with empty batches, so that a corrupt base offset is not mistaken for a
   * gap. Older versions misread such batches in a search by time.
   */
  readonly coversGaps: boolean;
  /** Called after each object. */
  readonly onSaved: (bytes: number) => void;
}

interface DueSegment {
  readonly partition: LedPartition;
  readonly position: SavedPosition;
  /** The records that are acknowledged now. */
  readonly untilOffset: number;
  readonly nowMs: number;
  /** Set while the log is being saved again from its start. */
  readonly resave: Resave | undefined;
}

/**
 * Saves records of one partition as a segment, so that the recent objects, which many partitions share, can be removed.
 *
 * @returns whether there may be more to save
 */
export async function saveNextSegment(
  led: readonly LedPartition[],
  dependencies: SaveSegmentDependencies,
): Promise<boolean> {
  const { state, clock } = dependencies;
  const nowMs = clock.wallTimeMs();
  let due: DueSegment | undefined;
  for (const partition of led) {
    const known = state.positionOf(partition);
    const untilOffset = partition.log.latestOffset;
    if (known?.epoch !== partition.log.leaderEpoch || untilOffset === undefined) continue;
    const { log } = partition;
    const key = keyOf(partition);
    // Saving the log again takes several segments, and must not restart with each one.
    if (state.resaving.get(key)?.epoch !== known.epoch) state.resaving.delete(key);
    const running = state.resaving.get(key);
    const isOvertaken = mayLackTombstones(log, known.endOffset);
    // Recent objects may still have the tombstones, but another segment would replace those objects.
    const isOutdated = mayLackTombstones(log, known.segmentsEndOffset, running);
    const isRestart = isOutdated || isMostlyOld(known, log);
    const position = isRestart ? { ...known, segmentsEndOffset: log.logStartOffset, segmentsBytes: 0 } : known;
    if (position.segmentsEndOffset >= untilOffset) {
      state.update(key, known.epoch, () => ({ segmentsMs: nowMs }));
      continue;
    }
    const isLarge = bytesFrom((isOutdated ? known : position).segmentsEndOffset, log) >= segmentBytes;
    const isAwaited = log.awaitedCopyOffset > position.segmentsEndOffset;
    const isOld = Math.abs(nowMs - known.segmentsMs) > maxAgeOf(known, log);
    if (isLarge || isAwaited || isOld || isOvertaken || running !== undefined) {
      const isFromStart = position.segmentsEndOffset <= log.logStartOffset && (isRestart || log.settings.compacted);
      due ??= { partition, position, untilOffset, nowMs, resave: isFromStart ? beginResave(log) : running };
    }
  }
  if (due === undefined) return false;
  await saveSegment(due, dependencies);
  return true;
}

/** Whether most saved records have since been compacted away. The backup would otherwise keep them all. */
function isMostlyOld({ segmentsBytes }: SavedPosition, log: SavedLog): boolean {
  return log.settings.compacted && segmentsBytes > compactedFactor * log.sizeBytes + segmentBytes;
}

/** Saving a segment before its tombstones can expire avoids saving the whole log again. */
function maxAgeOf({ segmentsEndOffset }: SavedPosition, log: SavedLog): number {
  const halfMs = (log.settings.compaction?.deleteRetentionMs ?? segmentAgeMs) / 2;
  return log.compactedOffset > segmentsEndOffset && halfMs >= hourMs ? Math.min(halfMs, segmentAgeMs) : segmentAgeMs;
}

async function saveSegment(
  { partition, position, untilOffset, nowMs, resave }: DueSegment,
  dependencies: SaveSegmentDependencies,
): Promise<void> {
  const { options, store, state, pace, signal, coversGaps, onSaved } = dependencies;
  const { log, topicId } = partition;
  const key = keyOf(partition);
  const fromOffset = Math.max(position.segmentsEndOffset, log.logStartOffset);
  const before = state.positionOf(partition);
  const { bytes, toOffset } = await readSegment(partition, fromOffset, untilOffset, dependencies);
  // The records may be those of a later epoch than the name would declare.
  if (log.leaderEpoch !== position.epoch || mayLackTombstones(log, position.segmentsEndOffset, resave)) return;
  const end = await describeEnd(position, log, toOffset);
  const savedMs = state.segmentTimeMs(nowMs, resave !== undefined);
  const name = { topicId, partition: log.partition, fromOffset, toOffset, epoch: position.epoch, savedMs };
  await pace.take(bytes.length, signal);
  await store.put(segmentKey(options.clusterId, { ...name, coversGaps }), bytes, { ifAbsent: true });
  onSaved(bytes.length);
  // The audit has found an earlier segment missing in the meantime.
  if (state.positionOf(partition)?.segmentsEndOffset !== before?.segmentsEndOffset) return;
  if (resave !== undefined && toOffset < untilOffset) state.resaving.set(key, resave);
  else state.resaving.delete(key);
  state.update(key, position.epoch, (latest) => ({
    startOffset: Math.max(latest.startOffset, log.earliestOffset),
    ...(toOffset > latest.endOffset && end),
    segmentsEndOffset: toOffset,
    segmentsBytes: position.segmentsBytes + bytes.length,
    ...(toOffset >= untilOffset && { segmentsMs: nowMs }),
  }));
}

async function readSegment(
  { log }: LedPartition,
  fromOffset: number,
  untilOffset: number,
  { signal, coversGaps }: SaveSegmentDependencies,
): Promise<{ readonly bytes: Uint8Array; readonly toOffset: number }> {
  // Most segments are small: they have one day's records, or the few records that are about to leave the disks.
  const expectedBytes = Math.ceil(bytesFrom(fromOffset, log));
  let bytes = new Uint8Array(expectedBytes > readBytes ? segmentBytes + readBytes : expectedBytes);
  let [length, offset] = [0, fromOffset];
  while (offset < untilOffset && length < segmentBytes) {
    signal.throwIfAborted();
    const read = await log.read({
      fromOffset: offset,
      maxBytes: readBytes,
      minOneBatch: true,
    });
    const { nextOffset } = read;
    if (nextOffset <= offset) break;
    // A read skips the empty batches at its start.
    const firstOffset = read.chunks[0] === undefined ? nextOffset : batchBaseOffset(read.chunks[0]);
    const chunks = [...(coversGaps ? emptyBatches(log, offset, firstOffset) : []), ...read.chunks];
    const sizeBytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
    if (length + sizeBytes > bytes.length) {
      // The estimate was too low, or a batch is larger than a read.
      const larger = new Uint8Array(length + sizeBytes);
      larger.set(bytes.subarray(0, length));
      bytes = larger;
    }
    for (const chunk of chunks) {
      bytes.set(chunk, length);
      length += chunk.length;
    }
    offset = nextOffset;
  }
  return { bytes: bytes.subarray(0, length), toOffset: offset };
}

function* emptyBatches(log: SavedLog, fromOffset: number, toOffset: number): Generator<Uint8Array> {
  for (let firstOffset = fromOffset; firstOffset < toOffset; firstOffset += maxOffsetSpan) {
    const lastOffset = Math.min(toOffset, firstOffset + maxOffsetSpan) - 1;
    yield encodeEmptyBatch({ firstOffset, lastOffset, partitionLeaderEpoch: Math.max(0, log.epochOf(firstOffset)) });
  }
}
