import type { Clock, Timer } from '@streambus/runtime';
import type { Input } from './input.ts';

/** An empty pipe may only be waiting for its writer to be scheduled, so it counts as idle after this time. */
const quietMs = 250;
const newline = 0x0a;

/** A pipe whose only end may be a signal, such as that of `tail -f`. */
export interface LiveInput extends Input {
  /** Whether `stop` ended the reading after a whole line, and no further input followed. */
  wasIdle(): boolean;
}

/** After `stop`, passes on no more input, but watches the pipe briefly to learn whether there is any. */
export function toLiveInput(input: Input, clock: Clock): LiveInput {
  let wasIdle = false;
  async function* read(stop?: AbortSignal): AsyncGenerator<Buffer> {
    const quiet = new AbortController();
    let timer: Timer | undefined;
    const onStop = (): void => {
      timer = clock.setTimer(quietMs, () => quiet.abort());
    };
    stop?.addEventListener('abort', onStop);
    let isComplete = true;
    try {
      for await (const chunk of input.read(quiet.signal)) {
        isComplete = stop?.aborted !== true && chunk.at(-1) === newline;
        if (stop?.aborted) break;
        yield chunk;
      }
    } catch (thrown) {
      if (!quiet.signal.aborted) throw thrown;
    } finally {
      stop?.removeEventListener('abort', onStop);
      timer?.cancel();
    }
    wasIdle = stop?.aborted === true && isComplete;
    // After an ordinary end, the reader would take a part of a line for a record.
    stop?.throwIfAborted();
  }
  return { ...input, read, wasIdle: () => wasIdle };
}
