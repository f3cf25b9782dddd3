import type { Clock } from '@streambus/runtime';

/** Runs a task with a signal that is aborted after a while, or with another signal. */
export async function within<Result>(
  clock: Clock,
  { ms, signal }: { readonly ms: number; readonly signal?: AbortSignal },
  run: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const late = new AbortController();
  const timer = clock.setTimer(ms, () => late.abort(new Error(`there was no response within ${ms} ms`)));
  try {
    return await run(signal === undefined ? late.signal : AbortSignal.any([signal, late.signal]));
  } finally {
    timer.cancel();
  }
}
