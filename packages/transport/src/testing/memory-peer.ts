import {
  type Clock,
  createHistogram,
  type Logger,
  type Random,
  type SocketAddress,
  type Timer,
} from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { BreakerState, PeerFailure, PeerMetrics } from '../api/metrics.ts';
import type { NodeId, Peer } from '../api/options.ts';
import {
  type ConnectFailure,
  connectFailures,
  type PeerDownReason,
  peerDownReasons,
  type ReceiveDropCause,
  type RefusalReason,
  type SendDropCause,
} from '../api/reasons.ts';
import type { PeerUp, SendResult, TransportListener } from '../api/transport.ts';
import { countsOf } from '../tools/counts.ts';
import { durationBoundsMs, snapshotOf } from '../tools/histogram.ts';
import { MemoryAttempts } from './memory-attempts.ts';
import type { MemoryChannel } from './memory-channel.ts';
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

/** The options that matter to a peer. */
export interface MemoryPeerOptions {
  readonly channels: readonly AnyChannel[];
  readonly features: number;
  readonly maxMessageBytes: number;
  readonly idleTimeoutMs: number;
  readonly minBackoffMs: number;
  readonly maxBackoffMs: number;
  readonly backoffResetAfterMs: number;
  readonly breakerOpensAfterMs: number;
}

/** The node that has the peer. */
export interface MemoryPeerHost {
  readonly nodeId: NodeId;
  readonly frozen: boolean;
  readonly options: MemoryPeerOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /**
   * Attempts to connect, and either reports the failure or leads to {@link MemoryPeer.connect}.
   * @returns a function that cancels the attempt
   */
  dial(peer: Peer, onFailure: (failure: ConnectFailure) => void): () => void;
  /** @returns why the message was dropped, if it was */
  handle(from: NodeId, channel: MemoryChannel, bytes: Uint8Array): ReceiveDropCause | undefined;
  tell(tellOne: (listener: TransportListener) => void): void;
}

interface Connected {
  readonly end: LinkEnd;
  readonly hello: MemoryHello;
  readonly maxMessageBytes: number;
  readonly sinceMs: number;
}

/** The disconnect reasons that suggest that the peer's process has exited. */
const endings: readonly PeerDownReason[] = ['stopped', 'ended', 'reset'];

/** One node's view of a peer: the connection or connection attempts, the queued messages, and the counters. */
export class MemoryPeer implements LinkOwner {
  readonly id: NodeId;
  readonly #host: MemoryPeerHost;
  readonly #outbox: MemoryOutbox;
  readonly #attempts: MemoryAttempts;
  #address: SocketAddress;
  #connected: Connected | undefined;
  /** The process that has asked to be dialled since the last connection. */
  #dialRequest: object | undefined;
  /** A process with the id of the peer that is not the one at the peer's address. */
  #rival: object | undefined;
  /** False once the peer is removed or the local node has stopped. */
  #active = true;
  #breaker: Timer | undefined;
  #breakerIsOpen = false;
  /** The breaker became due while this process was frozen, and opens when it resumes. */
  #breakerIsDue = false;
  /** The way the last connection ended suggests that the peer's process has exited. */
  #mayBeGone = false;
  /** Causes that were already reported. Reset once the queues have been empty while the peer was connected. */
  readonly #reportedLosses = new Set<SendDropCause>();
  /** Failures that were reported since the peer was last connected. */
  readonly #reportedFailures = new Set<ConnectFailure>();
  #pumpArmed = false;
  #connects = 0;
  readonly #failures = countsOf(connectFailures);
  #lastFailure: PeerFailure | undefined;
  readonly #disconnects = countsOf(peerDownReasons);
  #sentBytes = 0;
  #receivedBytes = 0;

  constructor(host: MemoryPeerHost, peer: Peer) {
    this.id = peer.id;
    this.#host = host;
    this.#address = peer.address;
    this.#outbox = new MemoryOutbox(
      host.options.channels,
      (cause) => this.#noteDrop(cause),
      () => this.#connected?.end.noteLoad(),
    );
    this.#attempts = new MemoryAttempts({
      clock: host.clock,
      random: host.random,
      minBackoffMs: host.options.minBackoffMs,
      maxBackoffMs: host.options.maxBackoffMs,
      dial: (onFailure) => host.dial({ id: this.id, address: this.#address }, onFailure),
      onFailure: (failure) => this.#noteFailure(failure),
    });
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

  /** Undefined while it is not connected. */
  get up(): PeerUp | undefined {
    const hello = this.#connected?.hello;
    if (hello === undefined) return undefined;
    const features = (hello.features & this.#host.options.features) >>> 0;
    return { id: this.id, incarnation: hello.incarnation, features };
  }

  start(): void {
    this.#armBreaker();
    this.tryNow();
  }

  /** Stops it permanently. The peer receives `goodbye` as the reason. */
  stop(goodbye: PeerDownReason, localReason: PeerDownReason): void {
    if (localReason === 'local-stop') this.#sendQueued(Number.POSITIVE_INFINITY);
    this.#deactivate();
    this.#disconnect(goodbye, localReason);
    if (this.#outbox.isEmpty) return;
    // Decided later, because the stop cancels a report from earlier in this turn.
    queueMicrotask(() => {
      if (this.#reportedLosses.has('peer-down')) return;
      this.#host.tell((listener) => listener.onUnreachable?.(this.id, 'peer-down'));
    });
  }

  /** Ends it as a process crash would, without notifying local listeners. */
  kill(): void {
    this.#deactivate();
    this.#connected?.end.close('ended');
    this.#connected = undefined;
  }

  /** Tries to connect now, unless an attempt is in progress or none is needed. */
  tryNow(): void {
    if (this.#active && this.#connected === undefined) this.#attempts.now();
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
    if (!this.#active) return 'unknown-node';
    if (hello.nodeId < this.nodeId) return undefined;
    this.#dialRequest = hello.process;
    this.tryNow();
    return 'other-direction';
  }

  /** This node has refused a node that dialled with this peer's id. */
  refusedHere(reason: RefusalReason): void {
    if (this.#connected === undefined) {
      this.#reportFailure({ failure: reason, detail: reason, address: this.#address });
    }
  }

  /** Installs the connection; {@link announce} notifies the listeners. */
  connect(end: LinkEnd, hello: MemoryHello): void {
    this.#rival = this.#dialRequest === hello.process ? undefined : this.#dialRequest;
    this.#dialRequest = undefined;
    this.#attempts.end();
    this.#closeBreaker();
    this.#reportedFailures.clear();
    this.#connects++;
    const maxMessageBytes = Math.min(hello.maxMessageBytes, this.#host.options.maxMessageBytes);
    this.#connected = { end, hello, maxMessageBytes, sinceMs: this.#host.clock.monotonicMs() };
    for (const [name, channel] of this.#outbox.channels) {
      if (!hello.channelNames.includes(name)) channel.dropAll('no-such-channel');
    }
  }

  /** Announces a connection, unless an earlier listener has already closed it. */
  announce(end: LinkEnd): void {
    const { up } = this;
    if (up === undefined || this.#connected?.end !== end) return;
    this.#host.logger.info({ peer: this.id, incarnation: up.incarnation }, 'peer up');
    this.#host.tell((listener) => listener.onPeerUp?.(up));
    this.#armPump();
  }

  send(channelName: string, bytes: Uint8Array): SendResult {
    const channel = this.#outbox.channels.get(channelName) as MemoryChannel;
    const cause = this.#whyNot(channel, bytes);
    if (cause !== undefined) channel.drop(cause);
    const result = cause ?? channel.offer(bytes, this.#host.clock.monotonicMs());
    this.#armPump();
    return result;
  }

  /** See `Transport.trySend`. */
  trySend(channelName: string, bytes: Uint8Array): SendResult {
    if (this.#connected === undefined) return 'peer-down';
    const channel = this.#outbox.channels.get(channelName) as MemoryChannel;
    const result = this.#whyNot(channel, bytes) ?? channel.offerIfRoom(bytes, this.#host.clock.monotonicMs());
    if (result === 'queued') this.#armPump();
    return result;
  }

  /** Resets the connection on both sides. Messages in flight are lost. */
  reset(): void {
    this.#connected?.end.reset();
  }

  /** Re-evaluates the faults (cuts and freezes) after they have changed. */
  refresh(): void {
    this.#connected?.end.refresh();
    this.#armPump();
    if (this.#breakerIsDue) this.#openBreaker();
  }

  onMessage(channelName: string, bytes: Uint8Array): void {
    const channel = this.#outbox.channels.get(channelName);
    // A real transport can receive a message that was sent before its channel list was known. That cannot happen here.
    if (channel === undefined) return;
    this.#receivedBytes += bytes.length;
    channel.received(bytes);
    const dropped = this.#host.handle(this.id, channel, bytes);
    if (dropped !== undefined) channel.dropReceived(dropped);
  }

  onClosed(reason: PeerDownReason, hasLost: boolean): void {
    if (hasLost) this.#noteLoss('peer-down');
    this.#noteDown(reason);
  }

  onArrived(): void {
    if (!this.#outbox.isEmpty) this.#armPump();
  }

  isFull(channelName: string): boolean {
    return this.#outbox.channels.get(channelName)?.unfinished.isFull === true;
  }

  metrics(): PeerMetrics {
    return {
      id: this.id,
      connected: this.#connected !== undefined,
      encrypted: false,
      breaker: this.#breakerState(),
      connects: this.#connects,
      connectFailures: { ...this.#failures },
      lastFailure: this.#connected === undefined ? this.#lastFailure : undefined,
      disconnects: { ...this.#disconnects },
      sentBytes: this.#sentBytes,
      receivedBytes: this.#receivedBytes,
      lastRoundTripMs: undefined,
      roundTripMs: snapshotOf(createHistogram(durationBoundsMs)),
      inflightBytes: this.#connected?.end.inflightBytes ?? 0,
      windowBytes,
      channels: Object.fromEntries([...this.#outbox.channels].map(([name, channel]) => [name, channel.metrics()])),
    };
  }

  #deactivate(): void {
    this.#active = false;
    this.#attempts.end();
    this.#closeBreaker();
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
    this.#disconnects[reason]++;
    this.#mayBeGone = endings.includes(reason);
    for (const channel of this.#outbox.channels.values()) {
      if (channel.channel.whilePeerIsDown === 'drop') channel.dropAll('peer-down');
    }
    if (this.#active) this.#reconnect(connected);
    this.#host.logger.info({ peer: this.id, reason }, 'peer down');
    this.#host.tell((listener) => listener.onPeerDown?.(this.id, reason));
  }

  /** Reconnects immediately after a stable connection, and otherwise with increasing backoff. */
  #reconnect({ sinceMs }: Connected): void {
    this.#armBreaker();
    const livedMs = this.#host.clock.monotonicMs() - sinceMs;
    if (livedMs < this.#host.options.backoffResetAfterMs) {
      this.#attempts.later();
    } else {
      this.#attempts.resetBackoff();
      this.#attempts.now();
    }
  }

  #noteFailure(failure: ConnectFailure): void {
    this.#failures[failure]++;
    this.#lastFailure = { failure, detail: failure, address: this.#address };
    this.#host.logger.debug({ peer: this.id, failure }, 'could not connect');
    this.#reportFailure(this.#lastFailure);
    if (failure !== 'refused' || !this.#mayBeGone) return;
    this.#mayBeGone = false;
    this.#host.tell((listener) => listener.onPeerGone?.(this.id));
  }

  #reportFailure(failure: PeerFailure): void {
    if (!this.#active || failure.failure === 'other-direction' || this.#reportedFailures.has(failure.failure)) return;
    this.#reportedFailures.add(failure.failure);
    this.#host.tell((listener) => listener.onConnectFailed?.(this.id, failure));
  }

  #whyNot({ channel }: MemoryChannel, bytes: Uint8Array): SendDropCause | undefined {
    const connected = this.#connected;
    if (bytes.length > (connected?.maxMessageBytes ?? this.#host.options.maxMessageBytes)) return 'too-large';
    if (connected === undefined) {
      return this.#breakerIsOpen || channel.whilePeerIsDown === 'drop' ? 'peer-down' : undefined;
    }
    return connected.hello.channelNames.includes(channel.name) ? undefined : 'no-such-channel';
  }

  #armPump(): void {
    if (this.#pumpArmed || this.#connected === undefined) return;
    this.#pumpArmed = true;
    this.#host.clock.nextTurn(() => {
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
      const channel = this.#outbox.next(end.inflightBytes < windowBytes, isPaused);
      if (channel === undefined) break;
      const bytes = channel.take(this.#host.clock.monotonicMs(), maxMessageBytes);
      if (bytes === undefined) continue;
      this.#sentBytes += bytes.length;
      end.send(channel.channel.name, bytes);
    }
  }

  #pump(): void {
    if (this.#connected === undefined || this.frozen) return;
    this.#sendQueued(windowBytes);
    if (this.#outbox.isEmpty) this.#reportedLosses.clear();
    for (const [name, channel] of this.#outbox.channels) {
      if (channel.takeRoom()) this.#host.tell((listener) => listener.onRoom?.(this.id, name));
    }
  }

  #noteDrop(cause: SendDropCause): void {
    // Such a message is lost whether the peer can be reached or not.
    if (cause !== 'too-large') this.#noteLoss(cause);
  }

  /** Listeners are notified later in the turn, so that they do not run inside the caller's `send`. */
  #noteLoss(dropped: SendDropCause): void {
    const cause = this.#connected === undefined && dropped === 'queue-full' ? 'peer-down' : dropped;
    if (this.#reportedLosses.has(cause) || !this.#active) return;
    this.#reportedLosses.add(cause);
    queueMicrotask(() => {
      if (this.#active) this.#host.tell((listener) => listener.onUnreachable?.(this.id, cause));
      else this.#reportedLosses.delete(cause);
    });
  }

  #breakerState(): BreakerState {
    if (!this.#breakerIsOpen) return 'closed';
    return this.#attempts.isTrying ? 'half-open' : 'open';
  }

  #armBreaker(): void {
    const { breakerOpensAfterMs } = this.#host.options;
    this.#breaker = this.#host.clock.setTimer(breakerOpensAfterMs, () => this.#openBreaker());
  }

  #openBreaker(): void {
    this.#breakerIsDue = this.frozen;
    if (this.#breakerIsDue) return;
    this.#breakerIsOpen = true;
    for (const channel of this.#outbox.channels.values()) channel.dropAll('peer-down');
  }

  #closeBreaker(): void {
    this.#breaker?.cancel();
    this.#breakerIsDue = false;
    this.#breakerIsOpen = false;
  }
}
