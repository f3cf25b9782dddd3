import {
  type Connection,
  type Listener,
  type Network,
  reportIfProgrammingError,
  type SocketAddress,
} from '@streambus/runtime';
import { readDialler } from '@streambus/transport';

const connectTimeoutMs = 5_000;

/** Options of the proxy in front of one broker's peer port. */
interface LinkOptions {
  readonly to: number;
  /** The peer port of the broker. */
  readonly target: SocketAddress;
  readonly isCut: (from: number, to: number) => boolean;
  readonly network: Network;
  readonly freePort: () => Promise<number>;
}

/**
 * A TCP proxy that other brokers use as the address of a broker. It can drop traffic silently, like a partitioned network, and does not listen
 * while the broker's process is down.
 */
class PeerLink {
  readonly #options: LinkOptions;
  readonly #pairs = new Set<Pair>();
  #address: SocketAddress = { host: '127.0.0.1', port: 0 };
  #listener: Listener | undefined;

  constructor(options: LinkOptions) {
    this.#options = options;
  }

  get address(): SocketAddress {
    return this.#address;
  }

  async open(): Promise<void> {
    if (this.#listener !== undefined) return;
    const { network, freePort } = this.#options;
    // Any outgoing connection could take an ephemeral port while the broker is down.
    if (this.#address.port === 0) this.#address = { ...this.#address, port: await freePort() };
    this.#listener = await network.listen(this.#address, (connection) => {
      const pair = new Pair(connection, this.#options, () => this.#pairs.delete(pair));
      this.#pairs.add(pair);
    });
    this.#address = this.#listener.address;
  }

  async close(): Promise<void> {
    const listener = this.#listener;
    this.#listener = undefined;
    for (const pair of this.#pairs) pair.end();
    await listener?.close();
  }

  /** Applies a change of the partitions. */
  look(): void {
    for (const pair of this.#pairs) pair.look();
  }
}

/** An incoming connection, and the one to the broker. */
class Pair {
  readonly #near: Connection;
  readonly #options: LinkOptions;
  readonly #onEnded: () => void;
  /** Bytes received before the dialling broker was known, or before the broker was connected. */
  #first: Uint8Array = new Uint8Array(0);
  #from: number | 'stranger' | undefined;
  #far: Connection | undefined;
  #dialling = false;
  #ended = false;

  constructor(near: Connection, options: LinkOptions, onEnded: () => void) {
    this.#near = near;
    this.#options = options;
    this.#onEnded = onEnded;
    near.start({
      onData: (chunk) => this.#fromNear(chunk),
      onDrain: () => this.look(),
      onEnd: () => (this.#far === undefined ? this.end() : this.#far.end()),
      onClose: () => this.end(),
    });
  }

  /** Forwards bytes in the directions that are open, and holds the others. */
  look(): void {
    if (this.#ended || this.#from === undefined) return;
    const { to } = this.#options;
    if (this.#far === undefined) {
      // A TCP handshake needs both directions.
      if (!this.#dialling && !this.#isCut(this.#from, to) && !this.#isCut(to, this.#from)) void this.#dial();
      return;
    }
    hold(this.#near, this.#isCut(this.#from, to));
    hold(this.#far, this.#isCut(to, this.#from));
  }

  end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#near.destroy();
    this.#far?.destroy();
    this.#onEnded();
  }

  /** A broker that is about to join is not partitioned from any other. */
  #isCut(from: number | 'stranger', to: number | 'stranger'): boolean {
    return from !== 'stranger' && to !== 'stranger' && this.#options.isCut(from, to);
  }

  #fromNear(chunk: Uint8Array): void {
    if (this.#far !== undefined) {
      if (!this.#far.write([chunk])) this.#near.pause();
      return;
    }
    this.#first = Buffer.concat([this.#first, chunk]);
    this.#from = readDialler(this.#first);
    if (this.#from === undefined) return;
    this.#near.pause();
    this.look();
  }

  async #dial(): Promise<void> {
    this.#dialling = true;
    const { network, target } = this.#options;
    let far: Connection;
    try {
      far = await network.connect(target, { timeoutMs: connectTimeoutMs });
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      // The dialling broker sees a closed connection, as from the machine itself.
      this.end();
      return;
    }
    if (this.#ended) {
      far.destroy();
      return;
    }
    this.#far = far;
    far.start({
      onData: (chunk) => {
        if (!this.#near.write([chunk])) far.pause();
      },
      onDrain: () => this.look(),
      onEnd: () => this.#near.end(),
      onClose: () => this.end(),
    });
    far.write([this.#first]);
    this.look();
  }
}

function hold(connection: Connection, held: boolean): void {
  if (held) connection.pause();
  else connection.resume();
}

/** The proxies between the brokers of a cluster on this machine. */
export class PeerLinks {
  readonly #links = new Map<number, PeerLink>();
  readonly #cut = new Set<string>();
  readonly #network: Network;
  readonly #freePort: LinkOptions['freePort'];

  constructor(network: Network, freePort: () => Promise<number>) {
    this.#freePort = freePort;
    this.#network = network;
  }

  /** Creates the proxy of a broker that listens at `target`. */
  add(to: number, target: SocketAddress): void {
    const isCut = (from: number, other: number): boolean => this.#cut.has(way(from, other));
    this.#links.set(to, new PeerLink({ to, target, isCut, network: this.#network, freePort: this.#freePort }));
  }

  /** The address that other brokers use. Known once the proxy is {@link open}. */
  address(to: number): SocketAddress | undefined {
    return this.#links.get(to)?.address;
  }

  /** Starts to listen for a broker whose process runs. */
  async open(to: number): Promise<void> {
    await this.#links.get(to)?.open();
  }

  /** Stops listening, because the process has ended. */
  async close(to: number): Promise<void> {
    await this.#links.get(to)?.close();
  }

  /** Drops all traffic from one broker to another, silently. */
  cut(from: number, to: number): void {
    this.#cut.add(way(from, to));
    this.#look();
  }

  /** Removes all partitions, and forwards held bytes. */
  heal(): void {
    this.#cut.clear();
    this.#look();
  }

  #look(): void {
    for (const link of this.#links.values()) link.look();
  }
}

function way(from: number, to: number): string {
  return `${from}>${to}`;
}
