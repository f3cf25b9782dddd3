import {
  type Clock,
  checkArgument,
  is,
  Listeners,
  type Logger,
  type Random,
  type SocketAddress,
} from '@streambus/runtime';
import type { AnyChannel, Channel } from '../api/channel.ts';
import { findOriginal } from '../api/channel-origin.ts';
import { checkChunks, checkListener, checkNodeId, notify, unknownChannel } from '../api/check-calls.ts';
import { TransportError } from '../api/errors.ts';
import type { TransportMetrics } from '../api/metrics.ts';
import type { NodeId, Peer, TransportOptions } from '../api/options.ts';
import { type ConnectFailure, type ReceiveDropCause, type RefusalReason, refusalReasons } from '../api/reasons.ts';
import { type ResolvedOptions, resolveOptions, resolvePeers } from '../api/resolve-options.ts';
import type { MessageHandler, PeerUp, SendResult, Transport, TransportListener } from '../api/transport.ts';
import { decodeMessage } from '../connection/receivers.ts';
import { encodeWhole } from '../send/queued-message.ts';
import { countsOf } from '../tools/counts.ts';
import type { MemoryChannel } from './memory-channel.ts';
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
export class MemoryTransport implements Transport, MemoryPeerHost {
  readonly options: ResolvedOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  frozen = false;
  readonly #world: MemoryTransportWorld;
  readonly #channels: ReadonlySet<AnyChannel>;
  readonly #handlers = new Map<string, MessageHandler<unknown>>();
  readonly #listeners = new Listeners<TransportListener>();
  readonly #peers = new Map<NodeId, MemoryPeer>();
  #state: 'new' | 'running' | 'stopped' = 'new';
  #wantedPeers: readonly Peer[] = [];
  #incarnation = 0;
  #address: SocketAddress | undefined;
  #acceptedConnections = 0;
  readonly #refused = countsOf(refusalReasons);
  readonly #sendDrops = { 'unknown-peer': 0, stopped: 0 };

  constructor(world: MemoryTransportWorld, options: TransportOptions) {
    this.#world = world;
    this.options = resolveOptions(options);
    this.clock = world.clock;
    this.random = world.random;
    this.logger = world.logger.child({ node: options.nodeId });
    this.#channels = new Set(this.options.channels);
  }

  get maxMessageBytes(): number {
    return this.options.maxMessageBytes;
  }

  get nodeId(): NodeId {
    return this.options.nodeId;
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
    this.tell((listener) => listener.onStop?.());
    for (const peer of this.#peers.values()) peer.stop('stopped', 'local-stop');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Kills it like `kill -9`: at once, and without notifying local listeners. */
  kill(): void {
    if (!this.#end()) return;
    for (const peer of this.#peers.values()) peer.kill();
  }

  send<Message>(to: NodeId, channel: Channel<Message>, message: Message): SendResult {
    this.#checkChannel(channel);
    const peer = this.#peers.get(to);
    if (this.#state !== 'running') return this.#countDrop('stopped');
    checkNodeId('to', to);
    if (peer === undefined) return this.#countDrop('unknown-peer');
    return peer.send(channel.name, encodeWhole(channel.codec, message));
  }

  trySend(to: NodeId, channel: AnyChannel, chunks: readonly Uint8Array[]): SendResult {
    this.#checkChannel(channel);
    checkChunks(chunks);
    if (this.#state !== 'running') return 'stopped';
    checkNodeId('to', to);
    return this.#peers.get(to)?.trySend(channel.name, Buffer.concat(chunks)) ?? 'unknown-peer';
  }

  receive<Message>(channel: Channel<Message>, handler: MessageHandler<Message>): () => void {
    this.#checkChannel(channel);
    checkArgument('handler', handler, is.function);
    if (this.#handlers.has(channel.name)) {
      throw new TransportError('TRANSPORT_STATE', `channel '${channel.name}' has a handler; one is allowed`);
    }
    this.#handlers.set(channel.name, handler as MessageHandler<unknown>);
    return () => {
      if (this.#handlers.get(channel.name) === handler) this.#handlers.delete(channel.name);
    };
  }

  subscribe(listener: TransportListener): () => void {
    checkListener(listener);
    return this.#listeners.add(listener);
  }

  setPeers(peers: readonly Peer[]): void {
    if (this.#state !== 'running') {
      throw new TransportError('TRANSPORT_STATE', `setPeers of a transport that is ${this.#state}; it has to run`);
    }
    const resolved = resolvePeers(peers, this.options).filter(({ id }) => id !== this.nodeId);
    this.#wantedPeers = resolved;
    const wanted = new Map(resolved.map((peer) => [peer.id, peer]));
    for (const [id, peer] of this.#peers) {
      if (wanted.has(id)) continue;
      this.#peers.delete(id);
      peer.stop('removed', 'removed');
      if (!this.#peers.has(id)) this.tell((listener) => listener.onPeerRemoved?.(id));
      // A listener may have stopped this node or set other peers.
      if (this.#state !== 'running' || this.#wantedPeers !== resolved) return;
    }
    for (const peer of wanted.values()) {
      const known = this.#peers.get(peer.id);
      if (known === undefined) this.#addPeer(peer);
      else known.moveTo(peer.address);
    }
  }

  connectedPeers(): readonly PeerUp[] {
    return this.#sortedPeers().flatMap(({ up }) => (up === undefined ? [] : [up]));
  }

  /** The in-memory transport ignores credentials. */
  reloadCredentials(): void {
    if (this.options.secure) return;
    throw new TransportError('TRANSPORT_CREDENTIALS', 'this transport was made without tls');
  }

  metrics(): TransportMetrics {
    return {
      peers: this.#sortedPeers().map((peer) => peer.metrics()),
      acceptedConnections: this.#acceptedConnections,
      handshakesInProgress: 0,
      refusedHandshakes: { ...this.#refused },
      sendDrops: { ...this.#sendDrops },
      certificateValidUntilMs: undefined,
    };
  }

  /** Re-evaluates the faults that block this transport's connections. */
  refresh(): void {
    for (const peer of this.#peers.values()) peer.refresh();
  }

  /** Breaks the connection with a peer, for both. */
  resetConnection(id: NodeId): void {
    this.#peers.get(id)?.reset();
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
    const peer = this.#peers.get(hello.nodeId);
    const reason = this.#refusalOf(hello) ?? (peer === undefined ? 'unknown-node' : peer.refusalOf(hello));
    if (reason === undefined) return peer as MemoryPeer;
    this.#refused[reason]++;
    peer?.refusedHere(reason);
    this.logger.warn({ peer: hello.nodeId, reason }, 'refused a handshake');
    return reason;
  }

  peer(id: NodeId): MemoryPeer | undefined {
    return this.#peers.get(id);
  }

  dial(peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void {
    return this.#world.dial(this, peer, onFailure);
  }

  handle(from: NodeId, { channel, unfinished }: MemoryChannel, bytes: Uint8Array): ReceiveDropCause | undefined {
    const handler = this.#handlers.get(channel.name);
    if (handler === undefined) return 'no-handler';
    let message: unknown;
    try {
      message = decodeMessage(channel.codec, bytes);
    } catch (err) {
      this.logger.warn({ peer: from, channel: channel.name, err }, 'dropped a message that cannot be decoded');
      return 'undecodable';
    }
    unfinished.track(handler(from, message), bytes.length);
    return undefined;
  }

  tell(tellOne: (listener: TransportListener) => void): void {
    notify(this.#listeners, this.logger, tellOne);
  }

  #end(): boolean {
    const wasRunning = this.#state === 'running';
    this.#state = 'stopped';
    if (wasRunning) this.#world.leave(this);
    return wasRunning;
  }

  #addPeer(peer: Peer): void {
    const added = new MemoryPeer(this, peer);
    this.#peers.set(peer.id, added);
    added.start();
  }

  #refusalOf(hello: MemoryHello): RefusalReason | undefined {
    if (hello.clusterId !== this.options.clusterId) return 'wrong-cluster';
    if (hello.nodeId === this.nodeId) return 'self';
    if (hello.meantNodeId !== this.nodeId) return 'wrong-node';
    return undefined;
  }

  #sortedPeers(): readonly MemoryPeer[] {
    return [...this.#peers.values()].sort((one, other) => one.id - other.id);
  }

  #countDrop(cause: 'unknown-peer' | 'stopped'): SendResult {
    this.#sendDrops[cause]++;
    return cause;
  }

  #checkChannel(channel: AnyChannel): void {
    if (!this.#channels.has(channel) && findOriginal(this.#channels, channel) === undefined)
      throw unknownChannel(channel);
  }
}
