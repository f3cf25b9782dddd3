import { type ClusterLink, parseBrokers } from '@streambus/client/parts';
import { type Clock, type SocketAddress, toError, withDeadline } from '@streambus/runtime';
import { KafkaJSConnectionError } from '../errors/errors.ts';
import type { KafkaConfig } from '../types/connection.ts';

/** Limits calls of the application's function while many connection attempts fail. */
const minIntervalMs = 250;

/** Resolves the `brokers` option. @throws KafkaJSConnectionError if it is a function that throws or hangs */
export async function resolveBrokers(
  brokers: KafkaConfig['brokers'],
  clock: Clock,
  timeoutMs: number,
): Promise<readonly SocketAddress[]> {
  if (typeof brokers !== 'function') return parseBrokers(brokers);
  let addresses: string[];
  try {
    const timeoutError = (): Error => new Error(`it has not finished within ${timeoutMs} ms (requestTimeout)`);
    addresses = await withDeadline(Promise.resolve(brokers()), { clock, timeoutMs, timeoutError });
  } catch (thrown) {
    throw new KafkaJSConnectionError(`the brokers function has failed: ${toError(thrown).message}`, {}, thrown);
  }
  return parseBrokers(addresses);
}

/** Calls a `brokers` function again after a connection has failed, because the cluster may have moved. */
export class BootstrapRefresher {
  readonly #brokers: KafkaConfig['brokers'];
  #calledAtMs = Number.NEGATIVE_INFINITY;

  constructor(brokers: KafkaConfig['brokers']) {
    this.#brokers = brokers;
  }

  /** Does not wait for the function, so that one that hangs delays no retry. */
  refresh(link: ClusterLink): void {
    const { clock, logger } = link.ports;
    if (typeof this.#brokers !== 'function' || link.isClosed) return;
    if (clock.monotonicMs() - this.#calledAtMs < minIntervalMs) return;
    this.#calledAtMs = clock.monotonicMs();
    resolveBrokers(this.#brokers, clock, link.settings.requestTimeoutMs).then(
      (addresses) => link.replaceBootstrap(addresses),
      (err) => logger.warn({ err }, 'cannot refresh the bootstrap addresses; keeping the previous ones'),
    );
  }
}
