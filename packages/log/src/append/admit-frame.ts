import { assert, checkArgument, is, requireBytes } from '@streambus/runtime';
import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { leadingBytes } from '../frames/adjacent-chunks.ts';
import type { AppendFrame } from '../frames/append-frame.ts';
import { createFrameHeader, readFrameHeader } from '../frames/frame-format.ts';
import type { LogState } from '../state/log-state.ts';
import { maxRelativeOffset } from './active-segment.ts';

/** Shared by all logs, because each check ends before the next one begins. */
const header = createFrameHeader();

/**
 * Checks that a log can queue a frame.
 *
 * @returns the size of the frame
 * @throws as `Log.append`
 */
export function admitFrame(context: LogContext, state: LogState, frame: AppendFrame): number {
  const { firstOffset, nextOffset, chunks } = frame;
  checkArgument('chunks', chunks, is.array);
  let sizeBytes = 0;
  for (const chunk of chunks) {
    requireBytes(chunk, 'a chunk of the frame');
    sizeBytes += chunk.length;
  }
  requireCapacity(context, state, sizeBytes);
  requireStamped(context, frame, sizeBytes);
  const { endOffset } = state;
  const follows = context.offsets === 'dense' ? firstOffset === endOffset : firstOffset >= endOffset;
  if (!follows) {
    context.counters.refusedAppends++;
    const message = `a frame at offset ${firstOffset} does not follow a log that ends at ${endOffset}`;
    throw new LogError('LOG_WRONG_OFFSET', message);
  }
  assert(
    nextOffset > firstOffset && nextOffset - firstOffset <= maxRelativeOffset,
    () => `a frame from offset ${firstOffset} to ${nextOffset}`,
  );
  assert(Number.isSafeInteger(nextOffset), () => `offset ${nextOffset} is above 2^53-1`);
  return sizeBytes;
}

function requireCapacity(context: LogContext, state: LogState, sizeBytes: number): void {
  const { tail, failure, closing, suspensions } = state;
  const { settings, directory, counters } = context;
  const busy = tail.waitingBytes > 0 && tail.waitingBytes + sizeBytes > settings.maxQueuedBytes;
  if (failure === undefined && !closing && suspensions === 0 && !busy && sizeBytes <= settings.maxFrameBytes) return;
  counters.refusedAppends++;
  if (closing) throw new LogError('LOG_CLOSED', `the log in ${directory} is closed`);
  if (failure !== undefined) throw new LogError('LOG_FAILED', failure.message, { cause: failure });
  if (sizeBytes > settings.maxFrameBytes) {
    const message = `the frame has ${sizeBytes} bytes; maxFrameBytes allows ${settings.maxFrameBytes}`;
    throw new LogError('LOG_FRAME_TOO_LARGE', message);
  }
  if (suspensions > 0) {
    throw new LogError('LOG_BUSY', `the log in ${directory} is being truncated`, { retriable: true });
  }
  const message = `${tail.waitingBytes} bytes are waiting to be written in ${directory}, so ${sizeBytes} more do not fit; maxQueuedBytes is ${settings.maxQueuedBytes}`;
  throw new LogError('LOG_QUEUE_FULL', message, { retriable: true });
}

/** Checks now that the header matches the caller's offsets. Otherwise only the next recovery would notice. */
function requireStamped(
  { format }: LogContext,
  { chunks, firstOffset, nextOffset, maxTimestampMs }: AppendFrame,
  sizeBytes: number,
): void {
  assert(sizeBytes >= format.headerBytes, () => `chunks have ${sizeBytes} bytes; a header has ${format.headerBytes}`);
  const stamped =
    readFrameHeader(format, leadingBytes(chunks, format.headerBytes), 0, header) &&
    header.sizeBytes === sizeBytes &&
    header.firstOffset === firstOffset &&
    header.nextOffset === nextOffset &&
    header.maxTimestampMs === maxTimestampMs;
  assert(
    stamped,
    () =>
      `the frame's size, firstOffset ${firstOffset}, nextOffset ${nextOffset} or maxTimestampMs ${maxTimestampMs} differs from its header: ${JSON.stringify(header)}`,
  );
}
