import { batchCrc } from '@streambus/kafka';
import type { EpochMark, SavedPosition } from '../format/positions.ts';
import type { SavedLog } from './led-partition.ts';

// Data directories that are put back to a snapshot use their leader epochs again, for other records. Offsets and epochs
// cannot tell the two histories apart, but the first batch of an epoch can.

/** The fields of a position that describe its end, once the records up to `toOffset` are saved. */
export async function describeEnd(
  before: SavedPosition,
  log: SavedLog,
  toOffset: number,
): Promise<Pick<SavedPosition, 'endOffset' | 'lastEpoch' | 'mark'>> {
  const lastEpoch = log.epochOf(toOffset - 1);
  if (lastEpoch === before.lastEpoch && before.mark !== undefined) {
    return { endOffset: toOffset, lastEpoch, mark: before.mark };
  }
  const epochStart = lastEpoch > 0 ? (log.epochEndOffset(lastEpoch - 1)?.endOffset ?? 0) : 0;
  const offset = Math.max(epochStart, log.logStartOffset);
  return { endOffset: toOffset, lastEpoch, mark: offset < toOffset ? await readMark(log, offset) : undefined };
}

/** Whether the store has other records than the log under the same leader epoch. */
export async function hasOtherHistory(known: SavedPosition, log: SavedLog): Promise<boolean> {
  const { epoch, endOffset, lastEpoch, mark } = known;
  if (epoch === log.leaderEpoch && endOffset > log.logEndOffset) return true;
  // Without records of that epoch, the epochs alone show where the histories part.
  if (mark === undefined || log.epochEndOffset(lastEpoch)?.epoch !== lastEpoch) return false;
  const own = await readMark(log, mark.offset);
  return own !== undefined && own.checksum !== mark.checksum;
}

async function readMark(log: SavedLog, offset: number): Promise<EpochMark | undefined> {
  // Compaction rewrites batches.
  if (log.settings.compacted || offset < Math.max(log.logStartOffset, log.compactedOffset)) return undefined;
  if (offset >= (log.latestOffset ?? 0)) return undefined;
  const [batch] = (await log.read({ fromOffset: offset, maxBytes: 1, minOneBatch: true })).chunks;
  return batch && { offset, checksum: batchCrc(batch) };
}
