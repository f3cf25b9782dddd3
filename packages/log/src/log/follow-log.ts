import { defineOptions, is, type OptionsReader, onAbort, type WithDefaults } from '@streambus/runtime';
import * as z from 'zod/mini';
import { LogError } from '../context/errors.ts';
import type { LogContext } from '../context/log-context.ts';
import { invalidOption } from '../context/option-schemas.ts';
import { type FrameView, framesIn } from '../frames/frames-in.ts';
import type { LogRead } from '../segment/log-read.ts';
import type { Follower } from '../state/followers.ts';
import type { LogState } from '../state/log-state.ts';
import type { LogReader } from './log-reader.ts';

export interface FollowOptions {
  /** Ends the iteration, also while it waits. Default: it ends when the log is closed. */
  readonly signal?: AbortSignal;
  /**
   * Yields only frames that a sync has covered, so that no crash can lose a yielded frame. Default false: frames are
   * yielded once they are written.
   */
  readonly durable?: boolean;
  /**
   * Bytes read at once, which are all that a slow reader keeps in memory. A larger frame is read whole. Default 64 KiB.
   */
  readonly maxBytes?: number;
}

export interface FollowLogDependencies {
  readonly context: LogContext;
  readonly state: LogState;
  readonly reader: Pick<LogReader, 'read'>;
}

type FollowSettings = WithDefaults<FollowOptions, 'signal'>;

export const readFollowOptions: OptionsReader<FollowOptions, FollowSettings> = defineOptions(
  'follow',
  () =>
    z.object({
      signal: z.optional(z.custom<AbortSignal>(...is.signal)),
      durable: z._default(z.boolean(), false),
      maxBytes: z._default(z.custom<number>(...is.integer(0)), 64 * 1024),
    }),
  invalidOption,
);

/** Yields the frames from an offset to the end of the log, and then each new one. See {@link Log.follow}. */
export async function* followLog(
  { context, state, reader }: FollowLogDependencies,
  fromOffset: number,
  { signal, durable, maxBytes }: FollowSettings,
): AsyncGenerator<FrameView, void, void> {
  if (state.closing) throw new LogError('LOG_CLOSED', `the log in ${context.directory} is closed`);
  if (fromOffset > state.endOffset) throw beyondEnd(context, state, fromOffset);
  const follower: Follower = { nextOffset: fromOffset, truncatedTo: undefined, wake: undefined };
  const isAborted = (): boolean => signal?.aborted === true;
  state.followers.add(follower);
  const stopListening = onAbort(signal, () => follower.wake?.());
  try {
    while (!isAborted() && !state.closing) {
      requireNothingLost(context, state, follower);
      const { cuts } = state;
      const endOffset = durable ? state.durableEndOffset : state.writtenEndOffset;
      const read = await readNext(reader, state, follower, { endOffset, maxBytes });
      if (read === 'retry') continue;
      if (read.sizeBytes > 0) {
        for (const frame of framesIn(context.format, read.chunks)) {
          // Frames that were read before a truncation may no longer be in the log.
          if (isAborted() || state.cuts !== cuts) break;
          follower.nextOffset = frame.nextOffset;
          yield frame;
        }
        continue;
      }
      if (context.isReadOnly) return;
      if (state.failure !== undefined) throw state.failure;
      const isUnchanged = endOffset === (durable ? state.durableEndOffset : state.writtenEndOffset);
      if (isUnchanged && state.cuts === cuts) await whenWoken(follower, state, signal);
    }
  } finally {
    stopListening();
    state.followers.delete(follower);
  }
}

/** @returns `retry` when the log changed during the read in a way that explains its failure */
async function readNext(
  reader: Pick<LogReader, 'read'>,
  state: LogState,
  { nextOffset }: Follower,
  { endOffset, maxBytes }: { readonly endOffset: number; readonly maxBytes: number },
): Promise<LogRead | 'retry'> {
  if (nextOffset >= endOffset) return { chunks: [], sizeBytes: 0, firstOffset: nextOffset, nextOffset };
  try {
    return await reader.read({ fromOffset: nextOffset, endOffset, maxBytes });
  } catch (thrown) {
    const isChanged = state.closing || nextOffset < state.startOffset || nextOffset > state.endOffset;
    if (thrown instanceof LogError && isChanged) return 'retry';
    throw thrown;
  }
}

function requireNothingLost({ directory }: LogContext, state: LogState, { nextOffset, truncatedTo }: Follower): void {
  if (truncatedTo !== undefined) {
    const message = `the log in ${directory} was truncated at offset ${truncatedTo}; the reader had frames up to ${nextOffset}, which are no longer in it`;
    throw new LogError('LOG_TRUNCATED', message);
  }
  if (nextOffset >= state.startOffset) return;
  const message = `offset ${nextOffset} was removed from the log in ${directory} by retention; the log now starts at ${state.startOffset}`;
  throw new LogError('LOG_OFFSET_OUT_OF_RANGE', message);
}

function beyondEnd({ directory }: LogContext, { endOffset }: LogState, fromOffset: number): LogError {
  const message = `offset ${fromOffset} is beyond the end of the log in ${directory}, which is ${endOffset}`;
  return new LogError('LOG_OFFSET_OUT_OF_RANGE', message);
}

async function whenWoken(follower: Follower, state: LogState, signal: AbortSignal | undefined): Promise<void> {
  if (signal?.aborted === true || state.closing) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  follower.wake = resolve;
  await promise;
  follower.wake = undefined;
}
