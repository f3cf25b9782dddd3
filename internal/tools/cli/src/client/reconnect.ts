import { ConnectionError } from '@streambus/client/connection';
import { delay, reportIfProgrammingError, StreamBusError } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';

/** Short, because wrong TLS or SASL settings close the connection too, and are reported only after the last retry. */
export const backoffsMs: readonly number[] = [10, 20, 40, 80, 160, 320];
/** Below the connect timeout, so that a command does not wait for a timeout twice. */
export const retryWithinMs = 4000;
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
  retry(attempt, signal).then(result.resolve, result.reject);
  const hedge = nodeClock.setTimer(hedgeAfterMs, () => {
    retry(attempt, signal).then(result.resolve, reportIfProgrammingError);
  });
  try {
    return await result.promise;
  } finally {
    hedge.cancel();
    ended.abort();
  }
}

async function retry<T>(attempt: Attempt<T>, signal: AbortSignal): Promise<T> {
  const endMs = nodeClock.monotonicMs() + retryWithinMs;
  for (const backoffMs of backoffsMs) {
    try {
      return await attempt(signal);
    } catch (thrown) {
      if (!(thrown instanceof StreamBusError && thrown.retriable) || nodeClock.monotonicMs() >= endMs) throw thrown;
      const problem = thrown instanceof ConnectionError ? thrown.problem : undefined;
      if (problem === 'timeout') throw thrown;
      // A backoff for a broker that is down would delay every command that has its address.
      if (problem !== 'unreachable') await delay(nodeClock, backoffMs);
      if (signal.aborted) throw thrown;
    }
  }
  return attempt(signal);
}
