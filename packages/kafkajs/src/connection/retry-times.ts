import type { RetryOptions } from '../types/connection.ts';

/** The retry defaults of kafkajs. */
const defaults = { initialRetryTime: 300, maxRetryTime: 30_000, multiplier: 2, retries: 5 } as const;
/** Every retry beyond this count is assumed to wait the maximum backoff. */
const maxCounted = 100;

/** The backoff in milliseconds after the given number of consecutive failures, counted from 1. */
export function pauseAfter(failures: number, retry: RetryOptions = {}): number {
  const { initialRetryTime, maxRetryTime, multiplier } = { ...defaults, ...retry };
  return Math.min(maxRetryTime, initialRetryTime * multiplier ** Math.min(failures - 1, maxCounted));
}

/** The sum of the backoffs of all retries, in milliseconds. */
export function totalPause(retry: RetryOptions = {}): number {
  const { retries, maxRetryTime } = { ...defaults, ...retry };
  const counted = Math.min(retries, maxCounted);
  let total = (retries - counted) * maxRetryTime;
  for (let failures = 1; failures <= counted; failures++) total += pauseAfter(failures, retry);
  return total;
}

/** The maximum number of retries. */
export function retriesOf({ retries = defaults.retries }: RetryOptions = {}): number {
  return retries;
}
