import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';

/** The default `scrape_timeout` of Prometheus. */
const brokerTimeoutMs = 10_000;
/** Time after which a scrape gets the previous response. */
const freshWithinMs = 300;

export interface MetricsRelay extends AsyncDisposable {
  /** host:port for Prometheus to scrape. */
  readonly address: string;
}

/**
 * Serves the metrics of a broker. A scrape's timeout cannot exceed its interval, which is a second in these tests, so a
 * broker on a busy machine would count as down. Through the relay it has as much time to respond as in production.
 *
 * @param target - host:port of the broker's admin listener
 */
export async function startMetricsRelay(target: string): Promise<MetricsRelay> {
  /** Undefined if the last request failed. */
  let latest: string | undefined;
  let reading: Promise<void> | undefined;
  const read = async (): Promise<void> => {
    try {
      const response = await fetch(`http://${target}/metrics`, { signal: AbortSignal.timeout(brokerTimeoutMs) });
      const text = await response.text();
      latest = response.ok ? text : undefined;
    } catch {
      latest = undefined;
    }
    reading = undefined;
  };
  const server = createServer(async (_, response) => {
    reading ??= read();
    await Promise.race([reading, delay(freshWithinMs)]);
    response.writeHead(latest === undefined ? 502 : 200, { 'content-type': 'text/plain; version=0.0.4' }).end(latest);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await server[Symbol.asyncDispose]();
    },
  };
}
