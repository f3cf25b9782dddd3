import { backoffMs, isError } from '@streambus/runtime';
import { ClientError } from '../support/errors/client-error.ts';
import { NonRetryableError } from '../support/errors/handler-errors.ts';
import { maxTimerMs } from '../support/max-timer.ts';
import type { RetryPolicy } from './handler-options.ts';

const maxRetryDelayMs = 5 * 60_000;
export const defaultMaxAttempts = 5;

/** Causes can form a cycle. */
const maxCauseDepth = 10;

/** The failures of a record. */
export interface FailureCounts {
  /** Those that count toward `maxAttempts`. */
  failures: number;
  /** Those that only lengthen the backoff; see {@link isCodecOutage}. */
  outages: number;
}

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

/** Counts a failure. @returns whether it is final */
export function countFailure(policy: RetryPolicy, thrown: unknown, counts: FailureCounts): boolean {
  if (isCodecOutage(thrown)) counts.outages++;
  else counts.failures++;
  return isFinalFailure(policy, thrown, counts.failures);
}

/** Whether a record gets no further attempt after this failure. */
export function isFinalFailure(policy: RetryPolicy, thrown: unknown, failures: number): boolean {
  const { deadLetterTopic, maxAttempts = defaultMaxAttempts } = policy;
  if (thrown instanceof NonRetryableError) return true;
  return deadLetterTopic !== undefined && failures >= maxAttempts && !isCodecOutage(thrown);
}

/** The exponential backoff after a number of failures. */
export function retryBackoffMs({ retryDelayMs: minMs = 1000 }: RetryPolicy, failures: number): number {
  if (minMs === 0) return 0;
  return Math.min(backoffMs(failures, { minMs, maxMs: Math.max(minMs, maxRetryDelayMs) }), maxTimerMs);
}
