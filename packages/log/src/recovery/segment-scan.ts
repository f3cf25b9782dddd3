import type { DiskFile } from '@streambus/runtime';
import { continues, type LogContext } from '../context/log-context.ts';
import {
  createFrameHeader,
  type FrameFormat,
  type FrameHeader,
  readFrameHeader,
  verdict,
  verifyFrame,
} from '../frames/frame-format.ts';
import { FrameWalker, nextFrame } from '../frames/frame-walker.ts';
import { repairFrame } from '../segment/repair-frame.ts';
import type { Segment } from '../segment/segment.ts';
import type { RecoveryReport } from './recovery-report.ts';

const windowBytes = 256 * 1024;
const rewriteBytes = 1024 * 1024;
/** A frame whose offset is further ahead than this does not belong to the log. */
const maxOffsetsAhead = 2 ** 31;
/** Limit for checksums of byte sequences that only look like frames, so that a search takes linear time. */
const searchBudgetBytes = 64 * 1024 * 1024;

/** Why bytes are not a valid frame. */
export type BadBytes = Exclude<NonNullable<RecoveryReport['truncated']>['reason'], 'unordered'>;

export interface ScanResult {
  /** All frames before this position are valid and continue the log. */
  readonly position: number;
  /** The invalid bytes at that position; undefined at the end of the file. */
  readonly bad: BadBytes | undefined;
}

/**
 * Reads and checks the frames of a segment from `from` on, repairs headers where possible, and updates the segment:
 * its size, end, timestamps and index.
 */
export async function scanSegment(
  context: LogContext,
  segment: Segment,
  file: DiskFile,
  from: number,
  fileBytes: number,
): Promise<ScanResult> {
  for (let repaired = -1; ;) {
    const result = await scanFrames(context, segment, file, repaired < 0 ? from : repaired, fileBytes);
    const place = { position: result.position, limit: fileBytes, firstOffset: segment.endOffset };
    // On a read-only disk the repair has no effect, and the scan stops at the same position again.
    const isOver = result.bad === undefined || result.position === repaired;
    if (isOver || !(await repairFrame(context, file, place))) return result;
    repaired = result.position;
  }
}

async function scanFrames(
  context: LogContext,
  segment: Segment,
  file: DiskFile,
  from: number,
  fileBytes: number,
): Promise<ScanResult> {
  const { format } = context;
  const walker = new FrameWalker({ file, format, from, limit: fileBytes, windowBytes, whole: true });
  for (let found = await nextFrame(walker); found !== 'end'; found = await nextFrame(walker)) {
    const { header, position } = walker;
    const { firstOffset, nextOffset, sizeBytes, maxTimestampMs } = header;
    const follows = continues(context, firstOffset, segment.endOffset);
    if (found === 'bad' || !follows) {
      const torn = walker.headerValid && follows;
      const bad = torn ? 'torn' : (await isZeros(file, position, fileBytes)) ? 'zeros' : 'garbage';
      return { position, bad };
    }
    segment.index.note(firstOffset - segment.baseOffset, position, segment.maxTimestampMs);
    segment.sizeBytes = position + sizeBytes;
    segment.endOffset = nextOffset;
    segment.maxTimestampMs = Math.max(segment.maxTimestampMs, maxTimestampMs);
  }
  return { position: fileBytes, bad: undefined };
}

/**
 * Checks the frames of a segment up to `limit`, which must be the end of a frame.
 *
 * @returns the position of the first invalid frame; undefined if all are valid
 */
export async function findBadFrame(
  context: LogContext,
  { baseOffset }: Segment,
  file: DiskFile,
  limit: number,
): Promise<number | undefined> {
  const { format } = context;
  let endOffset = baseOffset;
  for (let from = 0, repaired = -1; ; from = repaired) {
    const walker = new FrameWalker({ file, format, from, limit, windowBytes, whole: true });
    let found = await nextFrame(walker);
    for (
      ;
      found === 'frame' && continues(context, walker.header.firstOffset, endOffset);
      found = await nextFrame(walker)
    ) {
      endOffset = walker.header.nextOffset;
    }
    const { position } = walker;
    if (found === 'end') return undefined;
    if (position === repaired || !(await repairFrame(context, file, { position, limit, firstOffset: endOffset })))
      return position;
    repaired = position;
  }
}

/**
 * Searches for a valid frame after an invalid one, which distinguishes damage from a torn tail. Where the invalid frame
 * has a plausible header, frames in its payload do not count, unless it really ends there and only its size is damaged.
 *
 * @returns the position of the frame; `too-costly` if too many byte sequences look like frames
 */
export async function findLaterFrame(
  context: LogContext,
  file: DiskFile,
  badPosition: number,
  fileBytes: number,
  expectedOffset: number,
): Promise<number | 'too-costly' | undefined> {
  const { format } = context;
  const header = createFrameHeader();
  const window = new Uint8Array(windowBytes + format.headerBytes);
  let budgetBytes = fileBytes - badPosition + searchBudgetBytes;
  const torn = await readTornHeader(context, file, badPosition, expectedOffset);
  for (let at = badPosition + 1; at < fileBytes; at += windowBytes) {
    const filled = await file.read(window, at);
    const end = Math.min(windowBytes, filled - format.headerBytes + 1);
    for (let index = 0; index < end; index++) {
      if (!readFrameHeader(format, window, index, header)) continue;
      const { sizeBytes, firstOffset } = header;
      const ahead = firstOffset - expectedOffset;
      const fits = sizeBytes <= fileBytes - at - index;
      if (!fits || ahead < 0 || ahead > maxOffsetsAhead) continue;
      const distance = at + index - badPosition;
      const isInside = torn !== undefined && distance < torn.sizeBytes;
      if (isInside && (distance < format.headerBytes || !continues(context, firstOffset, torn.nextOffset))) continue;
      budgetBytes -= sizeBytes + (isInside ? distance : 0);
      if (budgetBytes < 0) return 'too-costly';
      if (!verifyFrame(format, await readAt(file, at + index, sizeBytes), 0, sizeBytes)) continue;
      if (!isInside || (await endsAfter(format, file, badPosition, distance))) return at + index;
    }
  }
  return undefined;
}

/** Whether the frame at `position` is valid with this size instead of the one in its header. */
async function endsAfter(format: FrameFormat, file: DiskFile, position: number, sizeBytes: number): Promise<boolean> {
  if (format.verifyResized === undefined) return false;
  return verdict('format.verifyResized', format.verifyResized(await readAt(file, position, sizeBytes)));
}

/** The header of an invalid frame, if it continues the log and the format can check its size. */
async function readTornHeader(
  context: LogContext,
  file: DiskFile,
  position: number,
  expectedOffset: number,
): Promise<FrameHeader | undefined> {
  const { format } = context;
  if (format.verifyResized === undefined) return undefined;
  const header = createFrameHeader();
  const isValid = readFrameHeader(format, await readAt(file, position, format.headerBytes), 0, header);
  return isValid && continues(context, header.firstOffset, expectedOffset) ? header : undefined;
}

async function readAt(file: DiskFile, position: number, sizeBytes: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(sizeBytes);
  await file.read(bytes, position);
  return bytes;
}

/**
 * Writes the bytes that were read back to the same position. After a failed sync of an earlier process, pages may be
 * readable without being on disk, and the next sync does not report that. Once written again, they are synced.
 */
export async function rewrite(file: DiskFile, from: number, to: number): Promise<void> {
  const buffer = new Uint8Array(Math.min(rewriteBytes, to - from));
  for (let at = from; at < to; at += buffer.length) {
    const part = buffer.subarray(0, to - at);
    await file.read(part, at);
    await file.write([part], at);
  }
}

async function isZeros(file: DiskFile, from: number, to: number): Promise<boolean> {
  const window = new Uint8Array(Math.min(windowBytes, to - from));
  for (let at = from; at < to; at += window.length) {
    const filled = await file.read(window.subarray(0, to - at), at);
    if (window.subarray(0, filled).some((byte) => byte !== 0)) return false;
  }
  return true;
}
