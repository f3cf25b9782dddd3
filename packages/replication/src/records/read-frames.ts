import { type FrameView, framesIn, type Log } from '@streambus/log';
import { assert } from '@streambus/runtime';

export interface FrameRange {
  readonly fromOffset: number;
  /**
   * Frames that start at or after this offset are not read. Default: the end of the written frames, which may
   * increase during the iteration.
   */
  readonly endOffset?: number;
  /** Bytes read at once. */
  readonly readBytes: number;
}

/**
 * Iterates over the frames from the one that contains an offset, several at a time. Frames that are removed by
 * retention in the meantime are skipped.
 *
 * @throws LogError
 */
export async function* readFrames(
  log: Log,
  { fromOffset, endOffset = Number.POSITIVE_INFINITY, readBytes }: FrameRange,
): AsyncGenerator<readonly FrameView[], void> {
  for (let next = fromOffset; ;) {
    next = Math.max(next, log.startOffset);
    if (next >= Math.min(endOffset, log.writtenEndOffset)) return;
    const read = await log.read({ fromOffset: next, maxBytes: readBytes, verify: true });
    assert(read.nextOffset > next, () => `the log in ${log.directory} returned no frame at offset ${next}`);
    next = read.nextOffset;
    yield [...framesIn(log.format, read.chunks)].filter(({ firstOffset }) => firstOffset < endOffset);
  }
}
