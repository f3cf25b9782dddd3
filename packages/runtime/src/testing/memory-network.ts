import { checkFields } from '../arguments/check-argument.ts';
import { is } from '../arguments/rules.ts';
import type { Clock } from '../ports/clock.ts';
import {
  type Connection,
  type ConnectOptions,
  formatAddress,
  type Listener,
  type Network,
  NetworkError,
  type SocketAddress,
} from '../ports/network.ts';
import type { Random } from '../ports/random.ts';
import { MemoryConnection } from './memory-connection.ts';
import { MemorySocket, type MemoryWire } from './memory-socket.ts';

export interface MemoryNetworkOptions {
  /** Data moves once per turn of this clock, which also drives timeouts. */
  readonly clock: Clock;
  /** Splits incoming data at random positions, as a real network may. Default: data arrives as it was written. */
  readonly random?: Random;
  /** Number of queued bytes from which `write` applies backpressure; default 64 KiB. */
  readonly highWaterMarkBytes?: number;
  /** Capacity of each direction between the two ends, like the socket buffers of a system; default 64 KiB. */
  readonly transitBytes?: number;
}

/** An in-memory network within one process. Every host name resolves to it. */
export interface MemoryNetwork extends Network {
  /** Ends of connections that are not closed, two per connection. */
  readonly openEnds: number;
  /** Resets every connection, like a firewall that lost its state. Both ends receive `NETWORK_RESET`. */
  resetConnections(): void;
  /** Stops all traffic, like an unplugged cable: new connections time out. */
  stall(): void;
  /** Ends {@link stall}; no data is lost. */
  resume(): void;
}

/** Creates a {@link MemoryNetwork}. */
export function createMemoryNetwork(options: MemoryNetworkOptions): MemoryNetwork {
  const size = is.optional(is.number());
  checkFields('createMemoryNetwork', options, {
    clock: is.clock,
    random: is.optional(is.random),
    highWaterMarkBytes: size,
    transitBytes: size,
  });
  return new NetworkOfMemory(options);
}

interface BoundPort {
  readonly address: SocketAddress;
  readonly onConnection: (connection: Connection) => void;
}

const firstEphemeralPort = 49_152;
const wildcardHosts: readonly string[] = ['0.0.0.0', '::'];

class NetworkOfMemory implements MemoryNetwork, MemoryWire {
  readonly clock: Clock;
  readonly random: Random | undefined;
  readonly highWaterMarkBytes: number;
  readonly transitBytes: number;
  stalled = false;
  readonly #bound = new Set<BoundPort>();
  readonly #ends = new Set<MemorySocket>();
  #waitingForCable: (() => void)[] = [];
  #nextPort = firstEphemeralPort;

  constructor(options: MemoryNetworkOptions) {
    this.clock = options.clock;
    this.random = options.random;
    this.highWaterMarkBytes = options.highWaterMarkBytes ?? 65_536;
    this.transitBytes = options.transitBytes ?? 65_536;
  }

  get openEnds(): number {
    return this.#ends.size;
  }

  async listen(wanted: SocketAddress, onConnection: (connection: Connection) => void): Promise<Listener> {
    const address = { host: literalHost(wanted.host), port: wanted.port === 0 ? this.#takePort() : wanted.port };
    if ([...this.#bound].some((port) => overlaps(port.address, address))) {
      throw new NetworkError('NETWORK_ADDRESS_IN_USE', `listen on ${formatAddress(address)}: another listener has it`);
    }
    const bound: BoundPort = { address, onConnection };
    this.#bound.add(bound);
    return {
      address,
      close: async () => {
        this.#bound.delete(bound);
      },
    };
  }

  connect(wanted: SocketAddress, options: ConnectOptions): Promise<Connection> {
    const address = { host: literalHost(wanted.host), port: wanted.port };
    const { timeoutMs, signal } = options;
    return new Promise((resolve, reject) => {
      let settled = false;
      const settle = (): void => {
        settled = true;
        timer.cancel();
        signal?.removeEventListener('abort', onAbort);
      };
      const onAbort = (): void => {
        settle();
        reject(connectError('NETWORK_CLOSED', address, 'given up'));
      };
      const timer = this.clock.setTimer(timeoutMs, () => {
        settle();
        reject(connectError('NETWORK_TIMEOUT', address, `no response within ${timeoutMs} ms`));
      });
      signal?.addEventListener('abort', onAbort, { once: true });
      if (signal?.aborted) onAbort();
      this.#whenConnected(() => {
        if (settled) return;
        settle();
        const bound = [...this.#bound].find((port) => overlaps(port.address, address));
        if (bound === undefined) reject(connectError('NETWORK_REFUSED', address, 'nothing is listening there'));
        else resolve(this.#accept(bound, address));
      });
    });
  }

  resetConnections(): void {
    for (const end of [...this.#ends]) end.reset();
  }

  stall(): void {
    this.stalled = true;
  }

  resume(): void {
    this.stalled = false;
    for (const end of this.#ends) end.schedule();
    const waiting = this.#waitingForCable;
    this.#waitingForCable = [];
    for (const callback of waiting) this.#whenConnected(callback);
  }

  forget(end: MemorySocket): void {
    this.#ends.delete(end);
  }

  #whenConnected(callback: () => void): void {
    this.clock.nextTurn(() => {
      if (this.stalled) this.#waitingForCable.push(callback);
      else callback();
    });
  }

  #accept(bound: BoundPort, serverAddress: SocketAddress): Connection {
    const clientAddress = { host: serverAddress.host, port: this.#takePort() };
    const client = new MemorySocket(this, clientAddress, serverAddress);
    const server = new MemorySocket(this, serverAddress, clientAddress);
    client.join(server);
    server.join(client);
    this.#ends.add(client).add(server);
    this.clock.nextTurn(() => bound.onConnection(new MemoryConnection(server)));
    return new MemoryConnection(client);
  }

  #takePort(): number {
    const taken = new Set([...this.#bound].map((port) => port.address.port));
    do this.#nextPort = this.#nextPort === 65_535 ? firstEphemeralPort : this.#nextPort + 1;
    while (taken.has(this.#nextPort));
    return this.#nextPort;
  }
}

function literalHost(host: string): string {
  return host === 'localhost' ? '127.0.0.1' : host;
}

function overlaps(bound: SocketAddress, wanted: SocketAddress): boolean {
  if (bound.port !== wanted.port) return false;
  return bound.host === wanted.host || wildcardHosts.includes(bound.host) || wildcardHosts.includes(wanted.host);
}

function connectError(
  code: 'NETWORK_TIMEOUT' | 'NETWORK_REFUSED' | 'NETWORK_CLOSED',
  address: SocketAddress,
  why: string,
): NetworkError {
  return new NetworkError(code, `connect to ${formatAddress(address)}: ${why}`, {
    retriable: code !== 'NETWORK_CLOSED',
  });
}
