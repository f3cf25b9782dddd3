import { backoffMs, withDeadline } from '@streambus/runtime';
import type { ClientPorts } from '../connection/ports.ts';
import { ClientError, copyError, withAdvice } from '../support/errors/client-error.ts';
import { maxTimerMs } from '../support/max-timer.ts';
import type { BrokerWatch } from './broker-watch.ts';
import type { Failovers } from './failovers.ts';
import { Outage } from './outage.ts';

/** The backoff between attempts. A failover takes a few attempts. */
export const retryBounds = { minMs: 50, maxMs: 1000 } as const;

/** A missing topic may be so new that not every broker knows it yet. */
export const defaultNewTopicMs = 3000;

/** A known topic counts as deleted after this time, because a broker that has just started may not know it yet. */
export const deletedTopicMs = 10_000;

export interface RetryOptions {
  /** No attempt starts after this time. Default: `timeoutMs` of the client. */
  readonly timeoutMs?: number | undefined;
  /** Ends the wait early and rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called before each retry, for example to refresh the leaders. */
  readonly onRetry?: (error: ClientError) => void;
  /** How long a missing topic is retried. */
  readonly newTopicMs?: number;
  /** Makes the retries an {@link Outage} in this set. */
  readonly outages?: Set<Outage>;
}

interface RetryDependencies {
  readonly ports: ClientPorts;
  readonly failovers: Failovers;
  readonly watch: BrokerWatch;
}

/**
 * Retries an attempt while it throws retriable errors, until the deadline.
 *
 * @param what - the operation, for the error message: `create the topic orders`
 * @param timeoutMs - no attempt starts after this time, which may increase later
 * @param limitMs - a running attempt is not waited for after this time, and its outcome is unknown
 * @throws ClientError the first non-retriable error, or the last error at the deadline
 */
export async function retryUntilDeadline<T>(
  what: string,
  { ports, failovers, watch }: RetryDependencies,
  timeoutMs: () => number,
  limitMs: number,
  { signal, onRetry, outages, newTopicMs = defaultNewTopicMs }: RetryOptions,
  attempt: () => Promise<T>,
): Promise<T> {
  const { clock, random } = ports;
  const beganMs = clock.monotonicMs();
  const outage = outages && new Outage(ports, what, outages);
  let last: ClientError | undefined;
  let isUnknown = false;
  let isLate = false;
  let missingSinceMs: number | undefined;
  const timeoutError = (): ClientError => {
    isLate = true;
    const message = `cannot ${what} within ${limitMs} ms: ${withAdvice(last?.message ?? 'the cluster has not responded', watch.advice())}`;
    const options = { outcome: 'unknown', retriable: true } as const;
    return last ? copyError(last, { message, ...options }) : new ClientError('CLIENT_TIMEOUT', message, options);
  };
  const limited = (result: Promise<T>): Promise<T> => {
    const leftMs = Math.max(0, beganMs + limitMs - clock.monotonicMs());
    return leftMs > maxTimerMs ? result : withDeadline(result, { clock, timeoutMs: leftMs, timeoutError });
  };
  const deadlineError = (error: ClientError): ClientError => {
    const message = `cannot ${what} within ${timeoutMs()} ms: ${error.message}`;
    return copyError(error, { message, outcome: isUnknown ? 'unknown' : 'rejected' });
  };
  try {
    for (let failures = 1; ; failures++) {
      signal?.throwIfAborted();
      try {
        const result = await limited(attempt());
        outage?.note(undefined);
        return result;
      } catch (thrown) {
        if (!(thrown instanceof ClientError) || !thrown.retriable || isLate) throw thrown;
        last = thrown;
        isUnknown ||= thrown.outcome === 'unknown';
        missingSinceMs = thrown.code === 'CLIENT_TOPIC_MISSING' ? (missingSinceMs ?? clock.monotonicMs()) : undefined;
        if (missingSinceMs !== undefined && clock.monotonicMs() - missingSinceMs >= newTopicMs)
          throw copyError(thrown, { retriable: false });
        const waitMs = backoffMs(failures, retryBounds, random);
        if (clock.monotonicMs() + waitMs >= beganMs + timeoutMs()) throw deadlineError(thrown);
        outage?.note(thrown);
        onRetry?.(thrown);
        if (await failovers.wait(clock, waitMs, signal)) failures = 0;
      }
    }
  } finally {
    outage?.end();
  }
}
