import { type DiskFile, fallbackTo } from '@streambus/runtime';
import type { LogContext } from '../context/log-context.ts';
import { createFrameHeader, readFrameHeader, verdict, verifyFrame } from '../frames/frame-format.ts';
import { FrameWalker, nextFrame } from '../frames/frame-walker.ts';
import type { Segment } from './segment.ts';

/** Larger frames are not repaired. */
const maxRepairBytes = 16 * 1024 * 1024;
const windowBytes = 256 * 1024;

/** A position in a segment where a valid frame is missing. */
export interface BadPlace {
  readonly position: number;
  /** The end of the segment, or of the file. */
  readonly limit: number;
  /** The offset that the frame must have. */
  readonly firstOffset: number;
}

/**
 * Repairs a frame on disk if its format can restore the header.
 *
 * @param file - open for writing
 * @returns whether the frame is valid now
 */
export async function repairFrame(
  { format, offsets, logger }: LogContext,
  file: DiskFile,
  { position, limit, firstOffset }: BadPlace,
): Promise<boolean> {
  const available = Math.min(limit - position, maxRepairBytes);
  if (format.mend === undefined || offsets !== 'dense' || available < format.headerBytes) return false;
  const bytes = new Uint8Array(available);
  if ((await file.read(bytes, position)) < available || !verdict('format.mend', format.mend(bytes, firstOffset)))
    return false;
  const header = createFrameHeader();
  const isValid = readFrameHeader(format, bytes, 0, header) && header.firstOffset === firstOffset;
  if (!isValid || header.sizeBytes > available || !verifyFrame(format, bytes, 0, header.sizeBytes)) return false;
  await file.write([bytes.subarray(0, format.headerBytes)], position);
  await file.sync();
  logger.warn(
    { file: file.path, position },
    'repaired a record header that the disk had changed; check the disk if this happens again',
  );
  return true;
}

/** Repair attempts by the position of the invalid frame. Failed attempts are cached, because clients retry the read. */
const attempts = new WeakMap<Segment, Map<number, Promise<boolean>>>();

/** Repairs the frame at which a read failed. @returns whether the read can be repeated */
export async function repairFrameAt(context: LogContext, segment: Segment, badPosition: number): Promise<boolean> {
  if (context.format.mend === undefined || context.offsets !== 'dense') return false;
  const ofSegment = attempts.get(segment) ?? new Map<number, Promise<boolean>>();
  attempts.set(segment, ofSegment);
  const attempt = ofSegment.get(badPosition) ?? repairUpTo(context, segment, badPosition);
  ofSegment.set(badPosition, attempt);
  const isRepaired = await attempt.catch(fallbackTo(false));
  if (isRepaired) ofSegment.delete(badPosition);
  return isRepaired;
}

/** The offset of a frame follows from the frames before it, so these are checked and repaired first. */
async function repairUpTo(context: LogContext, segment: Segment, badPosition: number): Promise<boolean> {
  const { format, disk } = context;
  const limit = segment.fileBytes;
  segment.checked.cut(0);
  // Not the writer's descriptor: a sync through it could consume an error that the log has to see.
  const file = await disk.open(segment.path, 'write');
  try {
    let firstOffset = segment.baseOffset;
    for (let from = 0, repaired = -1; ; from = repaired) {
      const walker = new FrameWalker({ file, format, from, limit, windowBytes, whole: true });
      while ((await nextFrame(walker)) === 'frame' && walker.header.firstOffset === firstOffset) {
        if (walker.position >= badPosition) return true;
        firstOffset = walker.header.nextOffset;
      }
      const { position } = walker;
      // On a read-only disk the repair has no effect, and the walk stops at the same position again.
      if (position === repaired) return false;
      if (position > badPosition || !(await repairFrame(context, file, { position, limit, firstOffset }))) return false;
      repaired = position;
    }
  } finally {
    await file.close();
  }
}
