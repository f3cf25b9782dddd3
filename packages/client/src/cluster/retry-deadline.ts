import { backoffMs, type Clock, delay, type Random } from '@streambus/runtime';
import { ClientError, copyError } from '../support/errors/client-error.ts';

/** The backoff between attempts. A failover takes a few attempts. */
export const retryBounds = { minMs: 50, maxMs: 1000 } as const;

/** The deadline of an operation, across all attempts. */
export interface RetryDeadline {
  /** In monotonic milliseconds. */
  readonly endsMs: number;
  /** The timeout that the application has set, in milliseconds. */
  readonly givenMs: number;
}

/** @param givenMs - returns the timeout, which may increase later */
export function retryDeadlineFrom(clock: Clock, givenMs: () => number): RetryDeadline {
  const beganMs = clock.monotonicMs();
  return {
    get endsMs() {
      return beganMs + givenMs();
    },
    get givenMs() {
      return givenMs();
    },
  };
}

export interface RetryDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly deadline: RetryDeadline;
  /** Ends the wait early and rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** How long a missing topic is retried, because the broker may not have learned of a new topic yet. */
  readonly newTopicMs: number;
  /** Called before each retry, for example to refresh the leaders. */
  readonly onRetry?: ((error: ClientError) => void) | undefined;
}

/**
 * Retries an attempt while it throws retriable errors, until the deadline.
 *
 * @param what - the operation, for the error message: `create the topic orders`
 * @throws ClientError the first non-retriable error, or the last error at the deadline
 */
export async function retryUntilDeadline<T>(
  what: string,
  parts: RetryDependencies,
  attempt: () => Promise<T>,
): Promise<T> {
  const { clock, random, deadline, signal, onRetry, newTopicMs } = parts;
  let isUnknown = false;
  let missingSinceMs: number | undefined;
  for (let failures = 1; ; failures++) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (thrown) {
      if (!(thrown instanceof ClientError) || !thrown.retriable) throw thrown;
      isUnknown ||= thrown.outcome === 'unknown';
      missingSinceMs = thrown.code === 'CLIENT_TOPIC_MISSING' ? (missingSinceMs ?? clock.monotonicMs()) : undefined;
      if (missingSinceMs !== undefined && clock.monotonicMs() - missingSinceMs >= newTopicMs)
        throw copyError(thrown, { retriable: false });
      const waitMs = backoffMs(failures, retryBounds, random);
      if (clock.monotonicMs() + waitMs >= deadline.endsMs) throw timeout(what, deadline, thrown, isUnknown);
      onRetry?.(thrown);
      await delay(clock, waitMs, signal);
    }
  }
}

function timeout(what: string, { givenMs }: RetryDeadline, last: ClientError, isUnknown: boolean): ClientError {
  const message = `cannot ${what} within ${givenMs} ms: ${last.message}`;
  return copyError(last, { message, outcome: isUnknown ? 'unknown' : 'rejected' });
}
