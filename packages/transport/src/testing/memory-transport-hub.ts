import {
  type Clock,
  checkFields,
  is,
  type Logger,
  type Random,
  type SocketAddress,
  silentLogger,
  type Timer,
} from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { TransportError } from '../api/errors.ts';
import type { NodeId, Peer, TransportOptions } from '../api/options.ts';
import type { ConnectFailure } from '../api/reasons.ts';
import { resolveOptions } from '../api/resolve-options.ts';
import type { Transport } from '../api/transport.ts';
import { LinkEnd, type LinkWire } from './memory-link.ts';
import { MemoryTransport, type MemoryTransportWorld } from './memory-transport.ts';

export interface MemoryTransportHubOptions {
  /** The clock that drives message delivery and timeouts. */
  readonly clock: Clock;
  /** The random source for delays and backoff. By default every hub uses the same fixed seed. */
  readonly random?: Random;
  /** Default: silent. */
  readonly logger?: Logger;
  /** The minimum delay. Default 0: a message arrives in a later turn, at the same simulated time. */
  readonly minDelayMs?: number;
  /** The maximum delay. Delays are random whole milliseconds, and messages stay in order. Default: `minDelayMs`. */
  readonly maxDelayMs?: number;
}

/**
 * In-memory transports that reach each other, with fault injection. They implement {@link Transport} without
 * sockets, frames or pings. Messages still pass through their codecs. A connection times out as its options say,
 * but only while a fault blocks it. Round trips are not measured, credentials are ignored, `ask` is not supported,
 * and byte counts cover only messages. With a manual clock and a seeded random source, the same calls give the same
 * run.
 */
export interface MemoryTransportHub {
  /** @throws TransportError in the same cases as the real transport */
  createTransport(options: TransportOptions): Transport;
  /**
   * Blocks traffic between two nodes in both directions, like a pulled cable. Messages in flight wait, and are lost if
   * the connection ends.
   */
  cut(one: NodeId, other: NodeId): void;
  /** Blocks traffic from one node to another. The opposite direction is not affected. */
  cutOneWay(from: NodeId, to: NodeId): void;
  /** Ends {@link cut} and {@link cutOneWay} between two nodes. */
  heal(one: NodeId, other: NodeId): void;
  /** Ends every cut. */
  healAll(): void;
  /** Breaks the connection of two nodes at once, losing messages in flight. Both see `reset` and reconnect. */
  disconnect(one: NodeId, other: NodeId): void;
  /** Kills a node like `kill -9`: it sends nothing, and its machine closes its connections and refuses new ones. */
  kill(id: NodeId): void;
  /** Stops a node as SIGSTOP does: it is silent, and nothing happens to it until {@link thaw}. */
  freeze(id: NodeId): void;
  thaw(id: NodeId): void;
}

export function createMemoryTransportHub(options: MemoryTransportHubOptions): MemoryTransportHub {
  checkFields('createMemoryTransportHub', options, {
    clock: is.clock,
    random: is.optional(is.random),
    logger: is.optional(is.logger),
    minDelayMs: is.optional(is.integer()),
    maxDelayMs: is.optional(is.integer()),
  });
  return new Hub(options);
}

interface Attempt {
  readonly from: MemoryTransport;
  readonly peer: Peer;
  readonly onFailure: (failure: ConnectFailure) => void;
  timer: Timer | undefined;
  /** The failure to report if the fault that blocks this attempt is not healed in time. */
  waitsFor: ConnectFailure | undefined;
}

const firstPort = 49_152;
const wildcardHosts: readonly string[] = ['0.0.0.0', '::'];
const defaultSeed = 1;

class Hub implements MemoryTransportHub, MemoryTransportWorld, LinkWire {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly #minDelayMs: number;
  readonly #maxDelayMs: number;
  /** In the order in which they started. */
  readonly #running = new Set<MemoryTransport>();
  readonly #cuts = new Set<string>();
  readonly #attempts = new Set<Attempt>();
  #nextPort = firstPort;
  #lastIncarnation = 0;

  constructor(options: MemoryTransportHubOptions) {
    this.clock = options.clock;
    this.random = options.random ?? createSeededRandom(defaultSeed);
    this.logger = options.logger ?? silentLogger;
    this.#minDelayMs = options.minDelayMs ?? 0;
    this.#maxDelayMs = Math.max(this.#minDelayMs, options.maxDelayMs ?? 0);
  }

  createTransport(options: TransportOptions): Transport {
    return new MemoryTransport(this, resolveOptions(options));
  }

  cut(one: NodeId, other: NodeId): void {
    this.#cuts.add(directed(one, other)).add(directed(other, one));
    this.#refresh();
  }

  cutOneWay(from: NodeId, to: NodeId): void {
    this.#cuts.add(directed(from, to));
    this.#refresh();
  }

  heal(one: NodeId, other: NodeId): void {
    this.#cuts.delete(directed(one, other));
    this.#cuts.delete(directed(other, one));
    this.#refresh();
  }

  healAll(): void {
    this.#cuts.clear();
    this.#refresh();
  }

  disconnect(one: NodeId, other: NodeId): void {
    this.#find(one)?.peer(other)?.connection?.end.reset();
  }

  kill(id: NodeId): void {
    this.#find(id)?.kill();
  }

  freeze(id: NodeId): void {
    this.#setFrozen(id, true);
  }

  thaw(id: NodeId): void {
    this.#setFrozen(id, false);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.has(directed(from, to));
  }

  nextDelayMs(): number {
    if (this.#maxDelayMs === this.#minDelayMs) return this.#minDelayMs;
    return this.#minDelayMs + this.random.below(this.#maxDelayMs - this.#minDelayMs + 1);
  }

  nextIncarnation(): number {
    this.#lastIncarnation = Math.max(this.#lastIncarnation + 1, this.clock.wallTimeMs());
    return this.#lastIncarnation;
  }

  join(node: MemoryTransport, listen: SocketAddress | undefined): SocketAddress | undefined {
    const address = listen === undefined ? undefined : this.#bind(listen);
    this.#running.add(node);
    return address;
  }

  leave(node: MemoryTransport): void {
    this.#running.delete(node);
  }

  dial(from: MemoryTransport, peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void {
    const attempt: Attempt = { from, peer, onFailure, timer: undefined, waitsFor: undefined };
    this.#attempts.add(attempt);
    const delayMs = this.nextDelayMs() + this.nextDelayMs();
    if (delayMs === 0) this.clock.nextTurn(() => this.#try(attempt));
    else attempt.timer = this.clock.setTimer(delayMs, () => this.#try(attempt));
    return () => this.#end(attempt);
  }

  #try(attempt: Attempt): void {
    if (!this.#attempts.has(attempt)) return;
    const { from, peer } = attempt;
    const target = this.#listenerAt(peer.address);
    const targetId = target?.nodeId ?? peer.id;
    if (from.frozen || this.isCut(from.nodeId, targetId) || this.isCut(targetId, from.nodeId)) {
      this.#wait(attempt, 'unreachable', from.options.connectTimeoutMs);
    } else if (target === undefined) {
      this.#fail(attempt, 'refused');
    } else if (target.frozen) {
      this.#wait(attempt, 'timeout', from.options.handshakeTimeoutMs);
    } else {
      this.#shakeHands(attempt, target);
    }
  }

  #shakeHands(attempt: Attempt, target: MemoryTransport): void {
    const { from, peer } = attempt;
    const hello = from.helloTo(peer.id);
    const there = target.accept(hello);
    if (typeof there === 'string') {
      this.#fail(attempt, there);
      return;
    }
    const here = from.peer(peer.id);
    // A listener of the replaced connection may have stopped either side.
    if (here === undefined || !this.#attempts.has(attempt)) return;
    const [thereEnd, hereEnd] = LinkEnd.pair(this, there, here);
    there.connect(thereEnd, hello);
    here.connect(hereEnd, target.helloTo(from.nodeId));
    there.announce(thereEnd);
    here.announce(hereEnd);
  }

  /** The attempt gets no response until the fault is healed. */
  #wait(attempt: Attempt, failure: ConnectFailure, timeoutMs: number): void {
    if (attempt.waitsFor === failure) return;
    attempt.waitsFor = failure;
    attempt.timer?.cancel();
    attempt.timer = this.clock.setTimer(timeoutMs, () => this.#fail(attempt, failure));
  }

  #fail(attempt: Attempt, failure: ConnectFailure): void {
    if (!this.#attempts.has(attempt)) return;
    this.#end(attempt);
    attempt.onFailure(failure);
  }

  #end(attempt: Attempt): void {
    this.#attempts.delete(attempt);
    attempt.timer?.cancel();
  }

  #refresh(): void {
    for (const node of [...this.#running]) node.refresh();
    // Wait one turn, so that messages in flight when these attempts began arrive first.
    for (const attempt of this.#attempts) {
      if (attempt.waitsFor !== undefined) this.clock.nextTurn(() => this.#try(attempt));
    }
  }

  #setFrozen(id: NodeId, frozen: boolean): void {
    const node = this.#find(id);
    if (node === undefined) return;
    node.frozen = frozen;
    this.#refresh();
  }

  /** Finds a transport. If two processes have the same id, the one that started last wins. */
  #find(id: NodeId): MemoryTransport | undefined {
    return [...this.#running].findLast((node) => node.nodeId === id);
  }

  #bind(wanted: SocketAddress): SocketAddress {
    const address = { host: wanted.host, port: wanted.port === 0 ? this.#takePort() : wanted.port };
    if (this.#listenerAt(address) === undefined) return address;
    const message = `${address.host}:${address.port} cannot be bound: another node listens there`;
    throw new TransportError('TRANSPORT_LISTEN', message);
  }

  #takePort(): number {
    const taken = new Set([...this.#running].map(({ address }) => address?.port));
    while (taken.has(this.#nextPort)) this.#nextPort++;
    return this.#nextPort++;
  }

  #listenerAt(wanted: SocketAddress): MemoryTransport | undefined {
    return [...this.#running].find(({ address }) => {
      if (address?.port !== wanted.port) return false;
      return address.host === wanted.host || [address.host, wanted.host].some((host) => wildcardHosts.includes(host));
    });
  }
}

function directed(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}
