import { emptiedEpoch, type SavedPosition } from '../format/positions.ts';
import type { SavedLog } from './led-partition.ts';

/**
 * Finds the position from which a new leader continues to save.
 *
 * @param known - the position of earlier leaders; undefined if nothing was saved
 * @param nowMs - wall time
 * @param isOtherHistory - the saved records may not be those of the log, whatever their epochs say
 */
export function continuePosition(
  known: SavedPosition | undefined,
  log: SavedLog,
  nowMs: number,
  isOtherHistory: boolean,
): SavedPosition {
  const { leaderEpoch: epoch, earliestOffset: startOffset, logStartOffset } = log;
  if (known === undefined) {
    // Records that the replicas no longer have are in the store.
    const ends = { endOffset: logStartOffset, segmentsEndOffset: logStartOffset };
    return { epoch, startOffset, ...ends, lastEpoch: -1, completeMs: 0, segmentsMs: nowMs, segmentsBytes: 0 };
  }
  if (known.epoch >= epoch) return known;
  const commonEnd = Math.min(known.endOffset, isOtherHistory ? logStartOffset : endOfCommonRecords(known, log));
  if (commonEnd === known.endOffset) {
    // This replica may not have learned of a deletion yet, and the store may no longer have the deleted records.
    return { ...known, epoch, startOffset: Math.max(known.startOffset, startOffset) };
  }
  // An unclean election: this leader lacks records that an earlier one had acknowledged and saved.
  if (commonEnd <= Math.max(known.startOffset, logStartOffset)) {
    const ends = { endOffset: logStartOffset, segmentsEndOffset: logStartOffset };
    const lastEpoch = log.logEndOffset === logStartOffset && !isOtherHistory ? emptiedEpoch : -1;
    // A restore replaces the saved records with those uploaded from now on, so it is incomplete until all of them are.
    return { ...known, epoch, startOffset, ...ends, lastEpoch, mark: undefined, completeMs: 0 };
  }
  return {
    ...known,
    epoch,
    startOffset: Math.max(known.startOffset, startOffset),
    endOffset: commonEnd,
    lastEpoch: log.epochOf(commonEnd - 1),
    mark: log.epochOf(commonEnd - 1) === known.lastEpoch ? known.mark : undefined,
    segmentsEndOffset: Math.min(known.segmentsEndOffset, commonEnd),
  };
}

function endOfCommonRecords({ lastEpoch }: SavedPosition, log: SavedLog): number {
  if (lastEpoch < 0) return log.logEndOffset;
  const end = log.epochEndOffset(lastEpoch);
  // Other leaders may have written other records since an earlier epoch, and the store does not say where that ended.
  if (end === undefined || end.epoch < lastEpoch) return log.logStartOffset;
  // If retention has removed all records of that epoch, all remaining records are later.
  return Math.max(end.endOffset, log.logStartOffset);
}
