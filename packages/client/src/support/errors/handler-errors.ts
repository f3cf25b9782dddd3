import { maxTimerMs } from '../max-timer.ts';
import { ClientError } from './client-error.ts';

/**
 * Thrown by a handler for a record that can never succeed. The record goes to `onError` and to `deadLetterTopic`
 * without further attempts. Without a `deadLetterTopic` it is skipped.
 */
export class NonRetryableError extends Error {
  override readonly name = 'NonRetryableError';
}

/**
 * Thrown by a handler to get the record again after a delay, for example when it has reached a rate limit. This is not
 * a failure: `onError` is not called. The delay can be up to 24 days.
 */
export class RetryAfter extends Error {
  override readonly name = 'RetryAfter';
  readonly delayMs: number;

  /** @throws ClientError `CLIENT_INVALID` */
  constructor(delayMs: number, options?: { readonly cause?: unknown }) {
    super(`the handler asked for a retry after ${String(delayMs)} ms`, options);
    if (typeof delayMs !== 'number' || !(delayMs >= 0 && delayMs <= maxTimerMs)) {
      const allowed = `a number of milliseconds from 0 to ${maxTimerMs}`;
      throw new ClientError('CLIENT_INVALID', `delayMs of RetryAfter is ${String(delayMs)}; it must be ${allowed}`);
    }
    this.delayMs = delayMs;
  }
}
