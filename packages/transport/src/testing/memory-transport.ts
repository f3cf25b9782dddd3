import type { Clock, Logger, Random, SocketAddress } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import { TransportError } from '../api/errors.ts';
import type { NodeId, Peer } from '../api/options.ts';
import { type ConnectFailure, type RefusalReason, refusalReasons } from '../api/reasons.ts';
import { type ResolvedOptions, resolvePeers } from '../api/resolve-options.ts';
import type { Transport } from '../api/transport.ts';
import { checkIdentity } from '../handshake/check-hello.ts';
import { BaseTransport, type HandshakeMetrics } from '../peer/base-transport.ts';
import { countsOf } from '../tools/counts.ts';
import { type MemoryHello, MemoryPeer, type MemoryPeerHost } from './memory-peer.ts';

/** The parts of the simulated network that a node uses. */
export interface MemoryTransportWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Returns a number larger than all earlier ones. */
  nextIncarnation(): number;
  /**
   * Registers the node as running and reachable at its listen address.
   *
   * @throws TransportError `TRANSPORT_LISTEN`
   */
  join(node: MemoryTransport, listen: SocketAddress | undefined): SocketAddress | undefined;
  leave(node: MemoryTransport): void;
  dial(node: MemoryTransport, peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void;
}

/** The in-memory implementation of {@link Transport}. */
export class MemoryTransport extends BaseTransport<MemoryPeer> implements Transport, MemoryPeerHost {
  readonly options: ResolvedOptions;
  readonly logger: Logger;
  frozen = false;
  readonly #world: MemoryTransportWorld;
  #state: 'new' | 'running' | 'stopped' = 'new';
  #wantedPeers: readonly Peer[] = [];
  #incarnation = 0;
  #address: SocketAddress | undefined;
  #acceptedConnections = 0;
  readonly #refused = countsOf(refusalReasons);

  constructor(world: MemoryTransportWorld, options: ResolvedOptions) {
    const logger = world.logger.child({ node: options.nodeId });
    super(options, logger);
    this.#world = world;
    this.options = options;
    this.logger = logger;
  }

  get address(): SocketAddress | undefined {
    return this.#address;
  }

  async start(): Promise<void> {
    if (this.#state !== 'new') {
      throw new TransportError('TRANSPORT_STATE', `start of a transport that is ${this.#state}; it starts once`);
    }
    const { listen, incarnation } = this.options;
    this.#address = this.#world.join(this, listen);
    this.#incarnation = incarnation ?? this.#world.nextIncarnation();
    this.#state = 'running';
    this.setPeers(this.options.peers);
  }

  async stop(): Promise<void> {
    if (this.#state === 'stopped') return;
    this.#end();
    this.notify((listener) => listener.onStop?.());
    for (const peer of this.peers.values()) peer.stop('stopped', 'local-stop');
  }

  /** Kills it like `kill -9`: at once, and without notifying local listeners. */
  kill(): void {
    if (!this.#end()) return;
    for (const peer of this.peers.values()) peer.kill();
  }

  setPeers(peers: readonly Peer[]): void {
    if (this.#state !== 'running') {
      throw new TransportError('TRANSPORT_STATE', `setPeers of a transport that is ${this.#state}; it has to run`);
    }
    const resolved = resolvePeers(peers, this.options).filter(({ id }) => id !== this.nodeId);
    this.#wantedPeers = resolved;
    const wanted = new Map(resolved.map((peer) => [peer.id, peer]));
    for (const [id, peer] of this.peers) {
      if (wanted.has(id)) continue;
      this.peers.delete(id);
      peer.stop('removed', 'removed');
      if (!this.peers.has(id)) this.notify((listener) => listener.onPeerRemoved?.(id));
      // A listener may have stopped this node or set other peers.
      if (this.#state !== 'running' || this.#wantedPeers !== resolved) return;
    }
    for (const peer of wanted.values()) {
      const known = this.peers.get(peer.id);
      if (known === undefined) this.#addPeer(peer);
      else known.moveTo(peer.address);
    }
  }

  /** The in-memory transport ignores credentials. */
  reloadCredentials(): void {
    if (this.options.secure) return;
    throw new TransportError('TRANSPORT_CREDENTIALS', 'this transport was made without tls');
  }

  protected get isRunning(): boolean {
    return this.#state === 'running';
  }

  protected handshakeMetrics(): HandshakeMetrics {
    return {
      acceptedConnections: this.#acceptedConnections,
      handshakesInProgress: 0,
      refusedHandshakes: this.#refused,
      certificateValidUntilMs: undefined,
    };
  }

  protected override describeSecondHandler({ name }: AnyChannel): string {
    return `channel '${name}' has a handler; one is allowed`;
  }

  /** Re-evaluates the faults that block this transport's connections. */
  refresh(): void {
    for (const peer of this.peers.values()) peer.refresh();
  }

  /** The hello that this node sends to the given node. */
  helloTo(meantNodeId: NodeId): MemoryHello {
    return {
      process: this,
      clusterId: this.options.clusterId,
      nodeId: this.nodeId,
      meantNodeId,
      incarnation: this.#incarnation,
      features: this.options.features,
      maxMessageBytes: this.options.maxMessageBytes,
      channelNames: this.options.channels.map(({ name }) => name),
    };
  }

  /** Handles an incoming attempt. @returns the local state of the peer to connect, or the reason for refusing it */
  accept(hello: MemoryHello): MemoryPeer | RefusalReason {
    this.#acceptedConnections++;
    const peer = this.peers.get(hello.nodeId);
    const reason =
      checkIdentity(hello, this.options)?.reason ?? (peer === undefined ? 'unknown-node' : peer.refusalOf(hello));
    if (reason === undefined) return peer as MemoryPeer;
    this.#refused[reason]++;
    peer?.refusedHere({ reason, detail: reason }, peer.address);
    this.logger.warn({ peer: hello.nodeId, reason }, 'refused a handshake');
    return reason;
  }

  peer(id: NodeId): MemoryPeer | undefined {
    return this.peers.get(id);
  }

  dial(peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void {
    return this.#world.dial(this, peer, onFailure);
  }

  #end(): boolean {
    const wasRunning = this.#state === 'running';
    this.#state = 'stopped';
    if (wasRunning) this.#world.leave(this);
    return wasRunning;
  }

  #addPeer(peer: Peer): void {
    const { clock, random } = this.#world;
    const added = new MemoryPeer(this, peer, { clock, random, handlers: this.handlers, events: this.peerEvents() });
    this.peers.set(peer.id, added);
    added.start();
  }
}
