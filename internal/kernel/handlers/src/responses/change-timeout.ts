/** A metadata change takes milliseconds on a fast network, and several round trips between distant brokers. */
const leastTimeoutMs = 5000;

/**
 * Returns the longest time for a metadata change.
 *
 * Clients send 0 ms when they do not want to wait until all brokers know of the change. An immediate timeout would report an unknown result, which
 * librdkafka takes for success, even if the topic does not exist.
 */
export function changeTimeout(timeoutMs: number): number {
  return Math.max(timeoutMs, leastTimeoutMs);
}
