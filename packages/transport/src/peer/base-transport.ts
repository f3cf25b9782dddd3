import { callListener, checkArgument, is, Listeners, type Logger } from '@streambus/runtime';
import type { AnyChannel, Channel } from '../api/channel.ts';
import { findOriginal } from '../api/channel-origin.ts';
import { checkChunks, checkListener, checkNodeId, unknownChannel } from '../api/check-calls.ts';
import { TransportError } from '../api/errors.ts';
import type { TransportMetrics } from '../api/metrics.ts';
import type { NodeId } from '../api/options.ts';
import type { ResolvedOptions } from '../api/resolve-options.ts';
import type { MessageHandler, PeerUp, SendResult, TransportListener } from '../api/transport.ts';
import type { HandlerTable } from '../connection/receivers.ts';
import type { BasePeer, PeerEvents } from './base-peer.ts';

export type HandshakeMetrics = Pick<
  TransportMetrics,
  'acceptedConnections' | 'handshakesInProgress' | 'refusedHandshakes' | 'certificateValidUntilMs'
>;

/**
 * The part of a transport that is the same over sockets and in memory: routing, handlers, listeners and metrics.
 * Its fields are private, so that a logged transport shows no credentials or messages.
 */
export abstract class BaseTransport<Remote extends BasePeer> {
  readonly nodeId: NodeId;
  readonly #options: ResolvedOptions;
  readonly #logger: Logger;
  readonly #channelNumbers: ReadonlyMap<AnyChannel, number>;
  readonly #handlers: HandlerTable;
  readonly #listeners = new Listeners<TransportListener>();
  readonly #peers = new Map<NodeId, Remote>();
  readonly #drops = { 'unknown-peer': 0, stopped: 0 };

  constructor(options: ResolvedOptions, logger: Logger) {
    this.nodeId = options.nodeId;
    this.#options = options;
    this.#logger = logger;
    this.#channelNumbers = new Map(options.channels.map((channel, number) => [channel, number]));
    this.#handlers = options.channels.map(() => undefined);
  }

  abstract stop(): Promise<void>;
  protected abstract get isRunning(): boolean;
  protected abstract handshakeMetrics(): HandshakeMetrics;

  get maxMessageBytes(): number {
    return this.#options.maxMessageBytes;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  send<Message>(to: NodeId, channel: Channel<Message>, message: Message): SendResult {
    const number = this.numberOf(channel);
    if (!this.isRunning) {
      this.#drops.stopped++;
      return 'stopped';
    }
    const peer = this.recipient(to, number);
    if (peer !== undefined) return peer.send(number, channel, message);
    checkNodeId('to', to);
    this.#drops['unknown-peer']++;
    return 'unknown-peer';
  }

  trySend(to: NodeId, channel: AnyChannel, chunks: readonly Uint8Array[]): SendResult {
    const number = this.numberOf(channel);
    checkChunks(chunks);
    if (!this.isRunning) return 'stopped';
    const peer = this.recipient(to, number);
    if (peer !== undefined) return peer.trySend(number, chunks);
    checkNodeId('to', to);
    return 'unknown-peer';
  }

  receive<Message>(channel: Channel<Message>, handler: MessageHandler<Message>): () => void {
    const number = this.numberOf(channel);
    checkArgument('handler', handler, is.function);
    if (this.#handlers[number] !== undefined) {
      throw new TransportError('TRANSPORT_STATE', this.describeSecondHandler(channel));
    }
    this.setHandler(number, handler as MessageHandler<unknown>);
    return () => {
      if (this.#handlers[number] === handler) this.setHandler(number, undefined);
    };
  }

  subscribe(listener: TransportListener): () => void {
    checkListener(listener);
    return this.#listeners.add(listener);
  }

  connectedPeers(): readonly PeerUp[] {
    const up = [...this.#peers.values()].flatMap(({ up }) => (up === undefined ? [] : [up]));
    return up.sort((one, other) => one.id - other.id);
  }

  metrics(): TransportMetrics {
    const { acceptedConnections, handshakesInProgress, refusedHandshakes, certificateValidUntilMs } =
      this.handshakeMetrics();
    return {
      peers: [...this.#peers.values()].sort((one, other) => one.id - other.id).map((peer) => peer.metrics()),
      acceptedConnections,
      handshakesInProgress,
      refusedHandshakes: { ...refusedHandshakes },
      sendDrops: { ...this.#drops },
      certificateValidUntilMs,
    };
  }

  protected get peers(): Map<NodeId, Remote> {
    return this.#peers;
  }

  protected get handlers(): HandlerTable {
    return this.#handlers;
  }

  protected recipient(id: NodeId, _channel: number): Remote | undefined {
    return this.#peers.get(id);
  }

  protected setHandler(channel: number, handler: MessageHandler<unknown> | undefined): void {
    this.#handlers[channel] = handler;
  }

  protected describeSecondHandler({ name }: AnyChannel): string {
    return `channel '${name}' has a handler already`;
  }

  /** Calls each listener. Its failure is logged, and interrupts no change of state. */
  protected notify(call: (listener: TransportListener) => unknown): void {
    this.#listeners.tell((listener) => callListener('a listener of the transport', () => call(listener), this.#logger));
  }

  protected peerEvents(): PeerEvents {
    return {
      onUp: (peer) => this.notify((listener) => listener.onPeerUp?.(peer)),
      onDown: (id, reason) => this.notify((listener) => listener.onPeerDown?.(id, reason)),
      onGone: (id) => this.notify((listener) => listener.onPeerGone?.(id)),
      onUnreachable: (id, cause) => this.notify((listener) => listener.onUnreachable?.(id, cause)),
      onConnectFailed: (id, failure) => this.notify((listener) => listener.onConnectFailed?.(id, failure)),
      onRoom: (id, channel) => this.notify((listener) => listener.onRoom?.(id, channel)),
    };
  }

  protected numberOf(channel: AnyChannel): number {
    const number = this.#channelNumbers.get(channel);
    if (number !== undefined) return number;
    const original = findOriginal(this.#options.channels, channel);
    if (original === undefined) throw unknownChannel(channel);
    return this.numberOf(original);
  }
}
