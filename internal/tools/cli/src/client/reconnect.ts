import { ConnectionError } from '@streambus/client/connection';
import { delay, reportIfProgrammingError, StreamBusError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';

/** Short, because wrong TLS or SASL settings close the connection too, and are reported only after the last retry. */
const backoffsMs: readonly number[] = [10, 20, 40, 80, 160, 320];
/** Below the connect timeout, so that a command does not wait for a timeout twice. */
const retryWithinMs = 4000;
const hedgeAfterMs = 2000;

/** Sets up a connection, and closes it if the signal aborts meanwhile. */
type Attempt<T> = (signal: AbortSignal) => Promise<T>;

/**
 * Connects to an address that may be a load balancer, behind which one broker is stopping or silent. A connection that
 * is refused or closed is retried. A slow one is hedged with a second, and stays open because its broker may be starting.
 */
export async function connectWithRetries<T>(attempt: Attempt<T>): Promise<T> {
  const ended = new AbortController();
  const { signal } = ended;
  const result = Promise.withResolvers<T>();
  const connect = (): Promise<T> => retry(() => attempt(signal), retryOfConnection, signal);
  connect().then(result.resolve, result.reject);
  const hedge = nodeClock.setTimer(hedgeAfterMs, () => {
    connect().then(result.resolve, reportIfProgrammingError);
  });
  try {
    return await result.promise;
  } finally {
    hedge.cancel();
    ended.abort();
  }
}

/** A refused connection is retried at once: a backoff would delay every command that has a dead broker's address. */
export type Retry = 'never' | 'at once' | 'after backoff';

/** Repeats an attempt on an address that may be a load balancer, behind which one broker is stopping. */
export async function retry<T>(
  attempt: () => Promise<T>,
  retryOf: (thrown: unknown) => Retry,
  signal?: AbortSignal,
): Promise<T> {
  const endMs = nodeClock.monotonicMs() + retryWithinMs;
  for (const backoffMs of backoffsMs) {
    try {
      return await attempt();
    } catch (thrown) {
      const when = retryOf(thrown);
      if (when === 'never' || nodeClock.monotonicMs() >= endMs) throw thrown;
      if (when === 'after backoff') await delay(nodeClock, backoffMs);
      if (signal?.aborted) throw thrown;
    }
  }
  return attempt();
}

function retryOfConnection(thrown: unknown): Retry {
  const problem = thrown instanceof ConnectionError ? thrown.problem : undefined;
  if (!(thrown instanceof StreamBusError && thrown.retriable) || problem === 'timeout') return 'never';
  return problem === 'unreachable' ? 'at once' : 'after backoff';
}
