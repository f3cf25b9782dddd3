import { showValue } from '@streambus/runtime';
import { maxTimerMs } from '../max-timer.ts';
import { ClientError } from './client-error.ts';

/**
 * Thrown by a handler for a record that can never succeed. The record goes to `onError` and to `deadLetterTopic`
 * without further attempts. Without a `deadLetterTopic` it is skipped.
 */
export class NonRetryableError extends Error {
  override readonly name = 'NonRetryableError';
}

export interface RetryAfterOptions {
  readonly cause?: unknown;
  /**
   * For a job: during the delay, no other job of its key, or of its partition of the queue, is handed out. Jobs that
   * workers already have still run. Promoting or cancelling the job ends the hold. Replacing it ends a hold of the key.
   * A hold of the queue passes to the replacement, unless that is due later. Default: none.
   */
  readonly hold?: 'key' | 'queue' | undefined;
}

/**
 * Thrown by a handler to get the record again after a delay, for example when it has reached a rate limit. This is not
 * a failure: `onError` is not called. The delay can be up to 24 days.
 */
export class RetryAfter extends Error {
  override readonly name = 'RetryAfter';
  readonly delayMs: number;
  readonly hold?: RetryAfterOptions['hold'];

  /** @throws ClientError `CLIENT_INVALID` */
  constructor(delayMs: number, options?: RetryAfterOptions) {
    super(`the handler asked for a retry after ${String(delayMs)} ms`, options);
    if (typeof delayMs !== 'number' || !(delayMs >= 0 && delayMs <= maxTimerMs)) {
      const allowed = `a number of milliseconds from 0 to ${maxTimerMs}`;
      throw new ClientError('CLIENT_INVALID', `delayMs of RetryAfter is ${String(delayMs)}; it must be ${allowed}`);
    }
    const hold = options?.hold;
    if (hold !== undefined && hold !== 'key' && hold !== 'queue')
      throw new ClientError('CLIENT_INVALID', `hold of RetryAfter is ${showValue(hold)}; it must be 'key' or 'queue'`);
    this.delayMs = delayMs;
    this.hold = hold;
  }
}
