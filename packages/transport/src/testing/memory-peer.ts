import type { Logger, SocketAddress, Timer } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { BreakerState } from '../api/metrics.ts';
import type { NodeId, Peer } from '../api/options.ts';
import type { ConnectFailure, PeerDownReason, RefusalReason, SendDropCause } from '../api/reasons.ts';
import type { ResolvedOptions } from '../api/resolve-options.ts';
import type { SendResult } from '../api/transport.ts';
import type { ChannelReceiver } from '../connection/receivers.ts';
import { BasePeer, type ConnectionMetrics, type PeerDependencies } from '../peer/base-peer.ts';
import type { ChannelSender } from '../send/channel-sender.ts';
import { encodeWhole } from '../send/queued-message.ts';
import { type LinkEnd, type LinkOwner, windowBytes } from './memory-link.ts';
import { MemoryOutbox } from './memory-outbox.ts';

/** The handshake that one node sends to another. */
export interface MemoryHello {
  /** Distinguishes processes that have the same id. */
  readonly process: object;
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly meantNodeId: NodeId;
  readonly incarnation: number;
  readonly features: number;
  readonly maxMessageBytes: number;
  readonly channelNames: readonly string[];
}

/** The node that has the peer. */
export interface MemoryPeerHost {
  readonly nodeId: NodeId;
  readonly frozen: boolean;
  readonly options: ResolvedOptions;
  readonly logger: Logger;
  /**
   * Attempts to connect, and either reports the failure or leads to {@link MemoryPeer.connect}.
   * @returns a function that cancels the attempt
   */
  dial(peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void;
}

interface Connected {
  readonly end: LinkEnd;
  readonly hello: MemoryHello;
  readonly maxMessageBytes: number;
  readonly sinceMs: number;
}

/** A peer whose connection is a {@link LinkEnd}, which carries whole messages. */
export class MemoryPeer extends BasePeer implements LinkOwner {
  readonly outbox: MemoryOutbox;
  readonly #host: MemoryPeerHost;
  readonly #dependencies: PeerDependencies;
  readonly #receiversByName: ReadonlyMap<string, ChannelReceiver>;
  #address: SocketAddress;
  #connected: Connected | undefined;
  /** The process that has asked to be dialled since the last connection. */
  #dialRequest: object | undefined;
  /** A process with the id of the peer that is not the one at the peer's address. */
  #rival: object | undefined;
  #cancelAttempt: (() => void) | undefined;
  #retry: Timer | undefined;
  /** The breaker became due while this process was frozen, and opens when it resumes. */
  #breakerIsDue = false;
  #pumpArmed = false;

  constructor(host: MemoryPeerHost, peer: Peer, dependencies: PeerDependencies) {
    super(peer.id, host.options, dependencies);
    this.#host = host;
    this.#dependencies = dependencies;
    this.#address = peer.address;
    this.outbox = new MemoryOutbox(host.options.channels);
    this.#receiversByName = new Map(this.receivers.map((receiver) => [receiver.channel.name, receiver]));
  }

  get address(): SocketAddress {
    return this.#address;
  }

  get connection(): Connected | undefined {
    return this.#connected;
  }

  get nodeId(): NodeId {
    return this.#host.nodeId;
  }

  get frozen(): boolean {
    return this.#host.frozen;
  }

  get idleTimeoutMs(): number {
    return this.#host.options.idleTimeoutMs;
  }

  /** Stops it permanently. The peer receives `goodbye` as the reason. */
  stop(goodbye: PeerDownReason, localReason: PeerDownReason): void {
    if (localReason === 'local-stop') this.#sendQueued(Number.POSITIVE_INFINITY);
    this.#deactivate();
    this.#disconnect(goodbye, localReason);
    if (!this.outbox.isEmpty) this.noteLastLoss();
  }

  /** Ends it as a process crash would, without notifying local listeners. */
  kill(): void {
    this.#deactivate();
    this.#connected?.end.close('ended');
    this.#connected = undefined;
  }

  /** Uses another address from the next attempt on. */
  moveTo(address: SocketAddress): void {
    if (address.host !== this.#address.host || address.port !== this.#address.port) this.#rival = undefined;
    this.#address = address;
  }

  /**
   * Decides whether to refuse a dialling peer. If it is already connected, it has abandoned that connection or is a
   * different process.
   */
  refusalOf(hello: MemoryHello): RefusalReason | undefined {
    const known = this.#connected?.hello;
    if (known !== undefined && known.process !== hello.process) {
      if (hello.incarnation <= known.incarnation || hello.process === this.#rival) return 'duplicate-node';
    }
    this.#disconnect('replaced', 'replaced');
    // A listener may have removed the peer in its callback.
    if (!this.running) return 'unknown-node';
    if (hello.nodeId < this.nodeId) return undefined;
    this.#dialRequest = hello.process;
    this.tryNow();
    return 'other-direction';
  }

  /** Installs the connection; {@link announce} notifies the listeners. */
  connect(end: LinkEnd, hello: MemoryHello): void {
    this.#rival = this.#dialRequest === hello.process ? undefined : this.#dialRequest;
    this.#dialRequest = undefined;
    this.#stopDialling();
    this.noteConnected();
    const maxMessageBytes = Math.min(hello.maxMessageBytes, this.#host.options.maxMessageBytes);
    this.#connected = { end, hello, maxMessageBytes, sinceMs: this.#dependencies.clock.monotonicMs() };
    this.#dropQueued('no-such-channel', ({ name }) => !hello.channelNames.includes(name));
  }

  /** Announces a connection, unless an earlier listener has already closed it. */
  announce(end: LinkEnd): void {
    const { up } = this;
    if (up === undefined || this.#connected?.end !== end) return;
    this.#host.logger.info({ peer: this.id, incarnation: up.incarnation }, 'peer up');
    this.#dependencies.events.onUp(up);
    this.#armPump();
  }

  send(channelNumber: number, channel: AnyChannel, message: unknown): SendResult {
    const bytes = encodeWhole(channel.codec, message);
    const sender = this.outbox.senders[channelNumber] as ChannelSender;
    const cause = this.#whyNot(sender, bytes);
    if (cause !== undefined) return this.drop(sender, cause);
    const result = this.offer(sender, bytes, this.#dependencies.clock.monotonicMs());
    this.#armPump();
    return result;
  }

  trySend(channelNumber: number, chunks: readonly Uint8Array[]): SendResult {
    if (this.#connected === undefined) return 'peer-down';
    const bytes = Buffer.concat(chunks);
    const sender = this.outbox.senders[channelNumber] as ChannelSender;
    const cause = this.#whyNot(sender, bytes);
    if (cause !== undefined) return cause;
    if (!sender.offerIfRoom(bytes, this.#dependencies.clock.monotonicMs())) return 'queue-full';
    this.#armPump();
    return 'queued';
  }

  /** Re-evaluates the faults (cuts and freezes) after they have changed. */
  refresh(): void {
    this.#connected?.end.refresh();
    this.#armPump();
    if (this.#breakerIsDue) this.openBreaker();
  }

  onMessage(channel: string, bytes: Uint8Array): void {
    this.traffic.receivedBytes += bytes.length;
    const err = this.#receiversByName.get(channel)?.receive(this.id, bytes);
    if (err === undefined) return;
    this.#host.logger.warn({ peer: this.id, channel, err }, 'dropped a message that cannot be decoded');
  }

  onClosed(reason: PeerDownReason, hasLost: boolean): void {
    if (hasLost) this.noteLoss('peer-down');
    this.#noteDown(reason);
  }

  onArrived(): void {
    if (!this.outbox.isEmpty) this.#armPump();
  }

  isFull(channelName: string): boolean {
    return this.#receiversByName.get(channelName)?.unfinished.isFull === true;
  }

  protected connectionMetrics(): ConnectionMetrics {
    return { encrypted: false, inflightBytes: this.#connected?.end.inflightBytes ?? 0, windowBytes };
  }

  protected noteLoad(): void {
    this.#connected?.end.noteLoad();
  }

  protected get breaker(): BreakerState {
    if (!this.outage.breakerIsOpen || this.#breakerIsDue) return 'closed';
    return this.#cancelAttempt === undefined ? 'open' : 'half-open';
  }

  protected openBreaker(): void {
    this.#breakerIsDue = this.frozen;
    if (!this.#breakerIsDue) this.#dropQueued('peer-down', () => true);
  }

  protected tryNow(): void {
    if (!this.running || this.#connected !== undefined || this.#cancelAttempt !== undefined) return;
    this.#retry?.cancel();
    const peer = { id: this.id, address: this.#address };
    this.#cancelAttempt = this.#host.dial(peer, (failure) => this.#attemptFailed(failure));
  }

  #tryAfter(delayMs: number): void {
    this.#retry?.cancel();
    if (delayMs === 0) this.tryNow();
    else this.#retry = this.#dependencies.clock.setTimer(delayMs, () => this.tryNow());
  }

  #stopDialling(): void {
    this.#cancelAttempt?.();
    this.#cancelAttempt = undefined;
    this.#retry?.cancel();
    this.#breakerIsDue = false;
  }

  #dropQueued(cause: SendDropCause, applies: (channel: AnyChannel) => boolean): void {
    for (const sender of this.outbox.senders) {
      if (applies(sender.channel) && sender.dropAll(cause) > 0) this.noteLoss(cause);
    }
  }

  #deactivate(): void {
    this.running = false;
    this.#stopDialling();
    this.outage.end();
  }

  #disconnect(goodbye: PeerDownReason, localReason: PeerDownReason): void {
    if (this.#connected === undefined) return;
    this.#connected.end.close(goodbye);
    this.#noteDown(localReason);
  }

  #noteDown(reason: PeerDownReason): void {
    const connected = this.#connected;
    if (connected === undefined) return;
    this.#connected = undefined;
    this.disconnects[reason]++;
    this.#dropQueued('peer-down', (channel) => channel.whilePeerIsDown === 'drop');
    if (this.running) this.#tryAfter(this.beginOutage(reason, connected.sinceMs));
    this.#host.logger.info({ peer: this.id, reason }, 'peer down');
    this.#dependencies.events.onDown(this.id, reason);
  }

  #attemptFailed(failure: ConnectFailure): void {
    this.#cancelAttempt = undefined;
    this.#tryAfter(this.backoff.next());
    this.connectFailures[failure]++;
    this.lastFailure = { failure, detail: failure, address: this.#address };
    this.#host.logger.debug({ peer: this.id, failure }, 'could not connect');
    if (failure !== 'other-direction') this.reportFailure(this.lastFailure);
    if (failure === 'refused' && this.outage.provesGone()) this.#dependencies.events.onGone(this.id);
  }

  #whyNot({ channel }: ChannelSender, bytes: Uint8Array): SendDropCause | undefined {
    const connected = this.#connected;
    if (bytes.length > (connected?.maxMessageBytes ?? this.#host.options.maxMessageBytes)) return 'too-large';
    if (connected === undefined) {
      return this.breaker !== 'closed' || channel.whilePeerIsDown === 'drop' ? 'peer-down' : undefined;
    }
    return connected.hello.channelNames.includes(channel.name) ? undefined : 'no-such-channel';
  }

  #armPump(): void {
    if (this.#pumpArmed || this.#connected === undefined) return;
    this.#pumpArmed = true;
    this.#dependencies.clock.nextTurn(() => {
      this.#pumpArmed = false;
      this.#pump();
    });
  }

  /** Sends as much as the window allows. Even `urgent` is bounded, because the receiving process may be frozen. */
  #sendQueued(windowBytes: number): void {
    const connected = this.#connected;
    if (connected === undefined || this.frozen) return;
    const { end, maxMessageBytes } = connected;
    // The last write before a stop has no window, and includes paused channels.
    const isPaused = (name: string): boolean => Number.isFinite(windowBytes) && end.isPaused(name);
    while (end.inflightBytes < 2 * windowBytes) {
      const sender = this.outbox.next(end.inflightBytes < windowBytes, isPaused);
      if (sender === undefined) break;
      const bytes = sender.take(this.#dependencies.clock.monotonicMs(), maxMessageBytes);
      if (bytes === undefined) continue;
      this.traffic.sentBytes += bytes.length;
      // This peer queues each message in one piece.
      end.send(sender.channel.name, bytes as Uint8Array);
    }
  }

  #pump(): void {
    if (this.#connected === undefined || this.frozen) return;
    this.#sendQueued(windowBytes);
    if (this.outbox.isEmpty) this.reportedLosses.clear();
    for (const sender of this.outbox.senders) {
      if (sender.takeRoom()) this.#dependencies.events.onRoom(this.id, sender.channel.name);
    }
  }
}
