import { backoffMs, delay } from '@streambus/runtime';
import type { ClientPorts } from '../connection/ports.ts';
import { ClientError, copyError } from '../support/errors/client-error.ts';

/** The backoff between attempts. A failover takes a few attempts. */
export const retryBounds = { minMs: 50, maxMs: 1000 } as const;

/** A missing topic may be so new that not every broker knows it yet. */
export const defaultNewTopicMs = 3000;

export interface RetryOptions {
  /** Default: `timeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
  /** Ends the wait early and rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called before each retry, for example to refresh the leaders. */
  readonly onRetry?: (error: ClientError) => void;
  /** How long a missing topic is retried. */
  readonly newTopicMs?: number;
}

/**
 * Retries an attempt while it throws retriable errors, until the deadline.
 *
 * @param what - the operation, for the error message: `create the topic orders`
 * @param timeoutMs - may increase later
 * @throws ClientError the first non-retriable error, or the last error at the deadline
 */
export async function retryUntilDeadline<T>(
  what: string,
  { clock, random }: ClientPorts,
  timeoutMs: () => number,
  { signal, onRetry, newTopicMs = defaultNewTopicMs }: RetryOptions,
  attempt: () => Promise<T>,
): Promise<T> {
  const beganMs = clock.monotonicMs();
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
      if (clock.monotonicMs() + waitMs >= beganMs + timeoutMs()) {
        const message = `cannot ${what} within ${timeoutMs()} ms: ${thrown.message}`;
        throw copyError(thrown, { message, outcome: isUnknown ? 'unknown' : 'rejected' });
      }
      onRetry?.(thrown);
      await delay(clock, waitMs, signal);
    }
  }
}
