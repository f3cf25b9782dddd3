import type { Clock } from '../ports/clock.ts';
import { onAbort } from './deadline.ts';

/** A promise with its `resolve` and `reject` functions. */
export interface Deferred<T> {
  readonly promise: Promise<T>;
  resolve(value: T): void;
  reject(error: Error): void;
}

/** The same as `Promise.withResolvers`. */
export function defer<T>(): Deferred<T> {
  return Promise.withResolvers<T>();
}

/**
 * Resolves after `delayMs`.
 *
 * @param signal - ends the wait early and rejects with its reason
 */
export function delay(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(signal.reason);
      return;
    }
    let stopListening: (() => void) | undefined;
    const timer = clock.setTimer(delayMs, () => {
      stopListening?.();
      resolve();
    });
    stopListening = onAbort(signal, () => {
      timer.cancel();
      reject(signal?.reason);
    });
  });
}

/** The same promise, which rejects with the signal's reason if that is aborted first. */
export function untilAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const stopListening = onAbort(signal, () => reject(signal.reason));
    promise.then(resolve, reject).finally(stopListening);
  });
}
