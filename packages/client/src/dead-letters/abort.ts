import { onAbort, untilAborted } from '@streambus/runtime';
import type { Reading } from '../consuming/readings.ts';

/** Runs a step that is safe to abandon. @throws the signal's reason, as soon as it is aborted */
export async function unlessAborted<T>(signal: AbortSignal | undefined, step: () => Promise<T>): Promise<T> {
  signal?.throwIfAborted();
  return await (signal === undefined ? step() : untilAborted(step(), signal));
}

/** Unlike the option `signal` of `read`, this fails the loop with the signal's reason. */
export async function* readUnlessAborted<T>(signal: AbortSignal | undefined, reading: Reading<T>): AsyncGenerator<T> {
  const stopListening = onAbort(signal, () => void reading.close());
  try {
    yield* reading;
  } finally {
    stopListening();
  }
  signal?.throwIfAborted();
}
