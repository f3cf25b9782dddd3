import { isError } from '@streambus/runtime';
import { ClientError } from '../support/errors/client-error.ts';
import { NonRetryableError, RetryAfter } from '../support/errors/handler-errors.ts';
import { retryBackoffMs } from '../support/retry-backoff.ts';
import type { RetryPolicy } from './handler-options.ts';

export const defaultMaxAttempts = 5;

/** Causes can form a cycle. */
const maxCauseDepth = 10;

/**
 * Whether a handler failed because a codec cannot decode or encode for now, as when a schema registry is down. That
 * says nothing about the record, so it uses no attempt. The handler may have wrapped the error.
 */
export function isCodecOutage(thrown: unknown): boolean {
  let error = thrown;
  for (let depth = 0; depth < maxCauseDepth && isError(error); depth++, error = error.cause) {
    if (error instanceof NonRetryableError) return false;
    if (error instanceof ClientError && error.code === 'CLIENT_SCHEMA') return error.retriable;
  }
  return false;
}

/** The attempts of a record, or of records that are retried together. */
export class Retries {
  /** The number of the current attempt, or else of the next one. */
  attempt = 1;
  /** Set when the handler gets no further attempt, so that only the dead letter is left to write. */
  final: { readonly cause: unknown } | undefined;
  /** The failures that count toward `maxAttempts`. */
  #failures = 0;
  /** All failures. They lengthen the backoff. */
  #backoffs = 0;

  /** Counts a failed attempt or dead letter. @returns the delay before the next one; undefined if it has set `final` */
  count(policy: RetryPolicy, thrown: unknown): number | undefined {
    if (this.final === undefined) {
      if (!(thrown instanceof RetryAfter) && isFinalFailure(policy, thrown, this.#failures + 1)) {
        this.final = { cause: thrown };
        return undefined;
      }
      this.attempt++;
      if (thrown instanceof RetryAfter) return thrown.delayMs;
      if (!isCodecOutage(thrown)) this.#failures++;
    }
    return retryBackoffMs(policy, ++this.#backoffs);
  }
}

/** Whether a record gets no further attempt after this failure. */
export function isFinalFailure(policy: RetryPolicy, thrown: unknown, failures: number): boolean {
  const { deadLetterTopic, maxAttempts = defaultMaxAttempts } = policy;
  if (thrown instanceof NonRetryableError) return true;
  return deadLetterTopic !== undefined && failures >= maxAttempts && !isCodecOutage(thrown);
}
