import { type apis, errorCodes, type FindCoordinatorResponse } from '@streambus/kafka';
import type { SocketAddress } from '@streambus/runtime';
import type { RequestFor } from '../connection/broker-connection.ts';
import { protocolError } from '../support/errors/protocol-error.ts';

export type CoordinatorType = 'group' | 'transaction' | 'share';

const keyTypes: Readonly<Record<CoordinatorType, number>> = { group: 0, transaction: 1, share: 2 };

/** From this version on, a request has an array of keys. */
const listVersion = 4;

const maxCoordinators = 1000;

/** Calls any broker. */
type Send = (request: RequestFor<typeof apis.findCoordinator>) => Promise<FindCoordinatorResponse>;

/** Caches the group and transaction coordinators that have been looked up. */
export class Coordinators {
  readonly #known = new Map<string, SocketAddress>();
  readonly #lookups = new Map<string, Promise<SocketAddress>>();
  readonly #send: Send;

  constructor(send: Send) {
    this.#send = send;
  }

  /** @throws ClientError, `retriable` while there is no coordinator */
  async find(type: CoordinatorType, key: string): Promise<SocketAddress> {
    const name = `${type} ${key}`;
    const known = this.#known.get(name);
    if (known !== undefined) return known;
    const address = await lookUpCoordinator(type, key, this.#send);
    const [oldest = name] = this.#known.keys();
    if (this.#known.size >= maxCoordinators) this.#known.delete(oldest);
    this.#known.set(name, address);
    return address;
  }

  /** Asks the cluster without the cache. Concurrent callers share a request. @throws ClientError */
  lookUp(type: CoordinatorType, key: string): Promise<SocketAddress> {
    const name = `${type} ${key}`;
    const lookup =
      this.#lookups.get(name) ?? lookUpCoordinator(type, key, this.#send).finally(() => this.#lookups.delete(name));
    this.#lookups.set(name, lookup);
    return lookup;
  }

  forgetAt(isGone: (address: SocketAddress) => boolean): void {
    for (const [name, address] of this.#known) if (isGone(address)) this.#known.delete(name);
  }

  /** Called when a broker says that it is not the coordinator, or does not respond. */
  forget(type: CoordinatorType, key: string): void {
    this.#known.delete(`${type} ${key}`);
  }
}

async function lookUpCoordinator(type: CoordinatorType, key: string, send: Send): Promise<SocketAddress> {
  const keyType = keyTypes[type];
  const response = await send((version) =>
    version >= listVersion ? { keyType, coordinatorKeys: [key] } : { keyType, key },
  );
  const found = response.coordinators[0] ?? response;
  const what = `cannot find the coordinator of the ${type} ${key}`;
  // StreamBus returns this while too few brokers are up to create the coordinator's topic. They may be restarting.
  if (found.errorCode === errorCodes.INVALID_REPLICATION_FACTOR)
    throw protocolError(what, errorCodes.COORDINATOR_NOT_AVAILABLE, 'too few brokers are running to create its topic');
  if (found.errorCode !== 0) throw protocolError(what, found.errorCode, found.errorMessage);
  return { host: found.host, port: found.port };
}
