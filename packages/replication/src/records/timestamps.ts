import {
  batchBaseOffset,
  batchMaxTimestamp,
  batchPartitionLeaderEpoch,
  batchRecordCount,
  type Compression,
  createRecordProcessor,
  type RecordProcessor,
} from '@streambus/kafka';
import { type FrameView, framesIn, type Log } from '@streambus/log';
import { latestOf, orUnreadable } from './legacy-timestamps.ts';

/** A record that was found by its timestamp. */
export interface TimestampedOffset {
  readonly offset: number;
  readonly timestampMs: number;
  readonly leaderEpoch: number;
}

/** Returns the first record below `endOffset` with a timestamp at or after `timestampMs`. @throws LogError */
export async function findTimestamp(
  log: Log,
  compression: Compression,
  timestampMs: number,
  endOffset: number,
): Promise<TimestampedOffset | undefined> {
  const processor = createRecordProcessor(compression);
  const frame = await log.offsetForTimestamp(timestampMs);
  let next = frame?.firstOffset ?? endOffset;
  // The first matching frame may lie partly below the log start. Then its later records and the next frames are
  // searched.
  while (next < endOffset) {
    const batch = await readBatch(log, Math.max(next, log.startOffset), endOffset);
    if (batch === undefined) return undefined;
    const mayHold = batch.maxTimestampMs >= timestampMs;
    const found = mayHold ? await firstRecord(batch, processor, timestampMs, log.startOffset) : undefined;
    if (found !== undefined) return found;
    next = batch.nextOffset;
  }
  return undefined;
}

/**
 * Returns the record below `endOffset` with the latest timestamp, the first one if there are several (KIP-734).
 * @throws LogError
 */
export async function findLatest(
  log: Log,
  compression: Compression,
  endOffset: number,
): Promise<TimestampedOffset | undefined> {
  const processor = createRecordProcessor(compression);
  const latest = await log.latestTimestamp();
  if (latest === undefined || latest.firstOffset >= endOffset) return undefined;
  const batch = await readBatch(log, Math.max(latest.firstOffset, log.startOffset), endOffset);
  if (batch === undefined) return undefined;
  return firstRecord(batch, processor, await latestOf(batch.bytes, processor), log.startOffset);
}

async function readBatch(log: Log, fromOffset: number, endOffset: number): Promise<FrameView | undefined> {
  const { chunks } = await log.read({ fromOffset, maxBytes: 0, endOffset, minOneFrame: true, verify: true });
  for (const batch of framesIn(log.format, chunks)) return batch;
  return undefined;
}

async function firstRecord(
  { bytes }: FrameView,
  processor: RecordProcessor,
  timestamp: number,
  fromOffset: number,
): Promise<TimestampedOffset | undefined> {
  if (batchRecordCount(bytes) === 0) return undefined;
  const whole = { offset: Math.max(batchBaseOffset(bytes), fromOffset), timestamp: batchMaxTimestamp(bytes) };
  const found = await orUnreadable(async () => processor.findTimestamp(bytes, { timestamp, fromOffset }), whole);
  const leaderEpoch = batchPartitionLeaderEpoch(bytes);
  return found && { offset: found.offset, timestampMs: found.timestamp, leaderEpoch };
}
