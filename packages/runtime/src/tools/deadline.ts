import type { Clock } from '../ports/clock.ts';

interface Deadline {
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Ends the work early, with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** Is called when the time is over. */
  readonly timeoutError?: () => Error;
}

type Abortable<T> = (signal: AbortSignal) => Promise<T>;

/** Runs work with a signal that is aborted at the deadline. Settles as the work does, so the work decides the outcome. */
export function withDeadline<T>(work: Abortable<T>, deadline: Deadline): Promise<T>;
/** Rejects at the deadline. The work continues, and its later rejection is ignored. */
export function withDeadline<T>(work: PromiseLike<T>, deadline: Deadline & { timeoutError(): Error }): Promise<T>;
/** Resolves with undefined when the time is over. The work continues, and its later rejection is ignored. */
export function withDeadline<T>(work: PromiseLike<T> | undefined, deadline: Deadline): Promise<T | undefined>;
export function withDeadline<T>(
  work: Abortable<T> | PromiseLike<T> | undefined,
  deadline: Deadline,
): Promise<T | undefined> {
  if (typeof work === 'function') return runAbortable(work, deadline);
  const { clock, timeoutMs, timeoutError, signal } = deadline;
  const { promise, resolve, reject } = Promise.withResolvers<T | undefined>();
  const timer = clock.setTimer(timeoutMs, () => (timeoutError ? reject(timeoutError()) : resolve(undefined)));
  const stopListening = onAbort(signal, () => reject(signal?.reason));
  Promise.resolve(work).then(resolve, reject);
  return promise.finally(() => {
    timer.cancel();
    stopListening();
  });
}

async function runAbortable<T>(work: Abortable<T>, { clock, timeoutMs, timeoutError, signal }: Deadline): Promise<T> {
  const ended = new AbortController();
  // biome-ignore lint/plugin: this is the implementation.
  const timer = clock.setTimer(timeoutMs, () =>
    ended.abort(timeoutError?.() ?? new Error(`no response within ${timeoutMs} ms`)),
  );
  // AbortSignal.any would refuse the signals of other realms.
  const stopListening = onAbort(signal, () => ended.abort(signal?.reason));
  try {
    return await work(ended.signal);
  } finally {
    timer.cancel();
    stopListening();
  }
}

interface AbortListeners {
  readonly all: Set<() => void>;
  readonly callAll: () => void;
}

const listeners = new WeakMap<AbortSignal, AbortListeners>();

/**
 * Calls a function when a signal is aborted, or at once if it is. All callers share one event listener per signal,
 * because Node warns above ten listeners and takes linear time to add one.
 *
 * @param listener - must not throw
 * @returns a function that removes the listener
 */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): () => void {
  if (signal?.aborted) listener();
  if (signal === undefined || signal.aborted) return () => {};
  const { all, callAll } = listeners.get(signal) ?? createListeners(signal);
  if (all.size === 0) signal.addEventListener('abort', callAll, { once: true });
  // Two callers may pass the same function.
  const entry = (): void => listener();
  all.add(entry);
  return () => {
    // `is.signal` does not require this method.
    if (all.delete(entry) && all.size === 0) signal.removeEventListener?.('abort', callAll);
  };
}

function createListeners(signal: AbortSignal): AbortListeners {
  const all = new Set<() => void>();
  const callAll = (): void => {
    for (const listener of all) listener();
    all.clear();
  };
  listeners.set(signal, { all, callAll });
  return { all, callAll };
}
