import { formatAddress, type SocketAddress } from '@streambus/runtime';
import { BrokerConnection } from '../connection/broker-connection.ts';
import type { ClientPorts } from '../connection/ports.ts';
import { ClientError } from '../support/errors/client-error.ts';
import type { ClientSettings } from '../support/options/connect-options.ts';

/**
 * Selects one of the connections to a broker. A broker handles each connection's requests in order, so readers and
 * group members get dedicated connections for their long-running requests.
 */
export type ConnectionId = 'requests' | 'jobs' | `fetch ${number}` | `group ${number}`;

/** One connection for each broker and lane, opened when it is first needed. */
export class Connections {
  readonly #settings: ClientSettings;
  readonly #ports: ClientPorts;
  readonly #opening = new Map<string, Promise<BrokerConnection>>();
  readonly #open = new Map<string, BrokerConnection>();
  /** Aborts the connections that are being opened, by name. */
  readonly #attempts = new Map<string, AbortController>();
  readonly #connectionIds = new Set<ConnectionId>(['requests', 'jobs']);
  /** By address, where it is above `setupTimeoutMs`. */
  readonly #setupTimeoutsMs = new Map<string, number>();
  #reservedCount = 0;
  #isClosed = false;

  constructor(settings: ClientSettings, ports: ClientPorts) {
    this.#settings = settings;
    this.#ports = ports;
  }

  /** The connection if it is open already. */
  opened(address: SocketAddress, connectionId: ConnectionId): BrokerConnection | undefined {
    const connection = this.#open.get(`${connectionId} ${formatAddress(address)}`);
    return connection?.isClosed === false ? connection : undefined;
  }

  /** @throws ClientError that names the cause */
  get(address: SocketAddress, connectionId: ConnectionId): Promise<BrokerConnection> {
    const opened = this.opened(address, connectionId);
    if (opened !== undefined) return Promise.resolve(opened);
    if (this.#isOver(connectionId)) return Promise.reject(closedError());
    const name = `${connectionId} ${formatAddress(address)}`;
    const begun = this.#opening.get(name);
    if (begun !== undefined) return begun;
    const opening = this.#begin(name, address, connectionId).finally(() => this.#opening.delete(name));
    this.#opening.set(name, opening);
    return opening;
  }

  /**
   * Opens a connection that the caller owns. An attempt may take twice as long as the previous one to that address,
   * between `setupTimeoutMs` and `requestTimeoutMs`: a dead broker is noticed early, and a slow one is still reached
   * (compare KIP-601).
   */
  async open(address: SocketAddress, signal: AbortSignal): Promise<BrokerConnection> {
    const { setupTimeoutMs: minMs = this.#settings.connectTimeoutMs, requestTimeoutMs: maxMs } = this.#settings;
    const { clock } = this.#ports;
    const name = formatAddress(address);
    const connectTimeoutMs = this.#setupTimeoutsMs.get(name) ?? minMs;
    const beganMs = clock.monotonicMs();
    try {
      return await BrokerConnection.open(address, { ...this.#settings, connectTimeoutMs }, this.#ports, signal);
    } finally {
      // In whole seconds, because error messages show it.
      const nextMs = Math.min(1000 * Math.round((clock.monotonicMs() - beganMs) / 500), maxMs);
      if (nextMs > minMs) this.#setupTimeoutsMs.set(name, nextMs);
      else this.#setupTimeoutsMs.delete(name);
    }
  }

  reserveConnection(kind: 'fetch' | 'group'): ConnectionId {
    const connectionId = `${kind} ${++this.#reservedCount}` as const;
    this.#connectionIds.add(connectionId);
    return connectionId;
  }

  /** Closes the connections of a reader or a member that has ended. Its pending requests open no new ones. */
  releaseConnection(connectionId: ConnectionId): void {
    this.#connectionIds.delete(connectionId);
    for (const [name, attempt] of this.#attempts) if (name.startsWith(`${connectionId} `)) attempt.abort();
    for (const [name, connection] of this.#open) if (name.startsWith(`${connectionId} `)) connection.close();
  }

  close(): void {
    this.#isClosed = true;
    for (const attempt of this.#attempts.values()) attempt.abort();
    for (const connection of this.#open.values()) connection.close();
    this.#open.clear();
  }

  #isOver(connectionId: ConnectionId): boolean {
    return this.#isClosed || !this.#connectionIds.has(connectionId);
  }

  async #begin(name: string, address: SocketAddress, connectionId: ConnectionId): Promise<BrokerConnection> {
    const attempt = new AbortController();
    this.#attempts.set(name, attempt);
    const connection = await this.open(address, attempt.signal)
      .catch((thrown) => Promise.reject(this.#isOver(connectionId) ? closedError() : thrown))
      .finally(() => this.#attempts.delete(name));
    if (this.#isOver(connectionId)) {
      connection.close();
      throw closedError();
    }
    this.#open.set(name, connection);
    void connection.closed.then(() => {
      if (this.#open.get(name) === connection) this.#open.delete(name);
    });
    return connection;
  }
}

/** The error for any call on a closed client. */
export function closedError(): ClientError {
  return new ClientError('CLIENT_CLOSED', 'the client was closed');
}
