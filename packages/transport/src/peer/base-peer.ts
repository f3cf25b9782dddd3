import { Backoff, type Clock, type Random, type SocketAddress } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import type { BreakerState, ChannelMetrics, PeerFailure, PeerMetrics } from '../api/metrics.ts';
import type { NodeId } from '../api/options.ts';
import {
  type ConnectFailure,
  connectFailures,
  type PeerDownReason,
  peerDownReasons,
  type SendDropCause,
} from '../api/reasons.ts';
import type { ResolvedOptions } from '../api/resolve-options.ts';
import type { PeerUp, SendResult } from '../api/transport.ts';
import { PeerTraffic } from '../connection/peer-traffic.ts';
import { ChannelReceiver, type HandlerTable } from '../connection/receivers.ts';
import type { ChannelSender } from '../send/channel-sender.ts';
import type { QueuedMessage } from '../send/queued-message.ts';
import { countsOf } from '../tools/counts.ts';
import { snapshotOf } from '../tools/histogram.ts';
import type { Hello, Refusal } from '../wire/hello.ts';
import { Outage } from './outage.ts';

export interface PeerEvents {
  onUp(peer: PeerUp): void;
  onDown(id: NodeId, reason: PeerDownReason): void;
  onGone(id: NodeId): void;
  onUnreachable(id: NodeId, cause: SendDropCause): void;
  onConnectFailed(id: NodeId, failure: PeerFailure): void;
  onRoom(id: NodeId, channel: string): void;
}

export interface PeerDependencies {
  readonly clock: Clock;
  readonly random: Random;
  readonly handlers: HandlerTable;
  readonly events: PeerEvents;
}

export type ConnectionMetrics = Pick<PeerMetrics, 'encrypted' | 'inflightBytes' | 'windowBytes'>;

/** The part of a peer that is the same over sockets and in memory: metrics, outages, and reports of failures. */
export abstract class BasePeer {
  readonly id: NodeId;
  protected readonly receivers: readonly ChannelReceiver[];
  protected readonly traffic: PeerTraffic = new PeerTraffic();
  protected readonly connectFailures: Record<ConnectFailure, number> = countsOf(connectFailures);
  protected readonly disconnects: Record<PeerDownReason, number> = countsOf(peerDownReasons);
  protected readonly backoff: Backoff;
  protected readonly outage: Outage;
  /** Causes of message loss that were reported since the queues were last empty. */
  protected readonly reportedLosses: Set<SendDropCause> = new Set();
  protected lastFailure: PeerFailure | undefined;
  protected running = false;
  readonly #options: ResolvedOptions;
  readonly #dependencies: PeerDependencies;
  /** Failures that were reported since the last connection. */
  readonly #reportedFailures = new Set<ConnectFailure>();
  #connects = 0;

  constructor(id: NodeId, options: ResolvedOptions, dependencies: PeerDependencies) {
    this.id = id;
    this.#options = options;
    this.#dependencies = dependencies;
    const noteLoad = (receiver: ChannelReceiver): void => this.noteLoad(receiver);
    this.receivers = options.channels.map(
      (channel, number) => new ChannelReceiver(channel, number, dependencies.handlers, noteLoad),
    );
    this.backoff = new Backoff({ minMs: options.minBackoffMs, maxMs: options.maxBackoffMs }, dependencies.random);
    this.outage = new Outage(dependencies.clock, options.breakerOpensAfterMs, () => this.openBreaker());
  }

  abstract readonly outbox: { readonly senders: readonly ChannelSender[] };
  abstract get connection(): { readonly hello: Pick<Hello, 'incarnation' | 'features'> } | undefined;
  abstract send(channelNumber: number, channel: AnyChannel, message: unknown): SendResult;
  abstract trySend(channelNumber: number, chunks: readonly Uint8Array[]): SendResult;
  protected abstract get breaker(): BreakerState;
  protected abstract connectionMetrics(): ConnectionMetrics;
  protected abstract tryNow(): void;
  protected abstract openBreaker(): void;
  /** A handler has reached its channel's limits, or is below them again. */
  protected abstract noteLoad(receiver: ChannelReceiver): void;

  /** The connected peer; undefined while it is not connected. */
  get up(): PeerUp | undefined {
    if (this.connection === undefined) return undefined;
    const { incarnation, features } = this.connection.hello;
    return { id: this.id, incarnation, features: (features & this.#options.features) >>> 0 };
  }

  start(): void {
    this.running = true;
    this.outage.begin(undefined);
    this.tryNow();
  }

  /** This node has refused a node that dialled with the id of this peer. */
  refusedHere({ reason, detail }: Refusal, address: SocketAddress): void {
    if (this.connection === undefined && reason !== 'other-direction') {
      this.reportFailure({ failure: reason, detail, address });
    }
  }

  metrics(): PeerMetrics {
    const { traffic, receivers } = this;
    const connected = this.connection !== undefined;
    const { encrypted, inflightBytes, windowBytes } = this.connectionMetrics();
    const channels = this.outbox.senders.map((sender, number) => {
      return [sender.channel.name, channelMetrics(sender, receivers[number] as ChannelReceiver)] as const;
    });
    return {
      id: this.id,
      connected,
      encrypted,
      breaker: this.breaker,
      connects: this.#connects,
      connectFailures: { ...this.connectFailures },
      lastFailure: connected ? undefined : this.lastFailure,
      disconnects: { ...this.disconnects },
      sentBytes: traffic.sentBytes,
      receivedBytes: traffic.receivedBytes,
      lastRoundTripMs: traffic.lastRoundTripMs,
      roundTripMs: snapshotOf(traffic.roundTripMs),
      inflightBytes,
      windowBytes,
      channels: Object.fromEntries(channels),
    };
  }

  protected noteConnected(): void {
    this.outage.end();
    this.#reportedFailures.clear();
    this.#connects++;
  }

  /**
   * @returns the delay before the next attempt. It is 0 after a stable connection, which also shows soon whether the
   * peer has ended
   */
  protected beginOutage(reason: PeerDownReason, establishedMs: number): number {
    this.outage.begin(reason);
    const connectedMs = this.#dependencies.clock.monotonicMs() - establishedMs;
    if (connectedMs < this.#options.backoffResetAfterMs) return this.backoff.next();
    this.backoff.reset();
    return 0;
  }

  protected reportFailure(failure: PeerFailure): void {
    if (!this.running || this.#reportedFailures.has(failure.failure)) return;
    this.#reportedFailures.add(failure.failure);
    this.#dependencies.events.onConnectFailed(this.id, failure);
  }

  protected offer(sender: ChannelSender, message: QueuedMessage, nowMs: number): SendResult {
    const outcome = sender.offer(message, nowMs);
    if (outcome !== 'queued') this.noteLoss('queue-full');
    return outcome === 'dropped-newest' ? 'queue-full' : 'queued';
  }

  /** Counts a message that was not queued. One that is too large says nothing about reaching the peer. */
  protected drop(sender: ChannelSender, cause: SendDropCause): SendResult {
    sender.drops[cause]++;
    if (cause !== 'too-large') this.noteLoss(cause);
    return cause;
  }

  /** Reports a loss later in this turn, so that no listener runs inside `send`. */
  protected noteLoss(dropped: SendDropCause): void {
    // If the peer is not connected, that is why the queue is full.
    const cause = this.connection === undefined && dropped === 'queue-full' ? 'peer-down' : dropped;
    if (this.reportedLosses.has(cause) || !this.running) return;
    this.reportedLosses.add(cause);
    queueMicrotask(() => {
      if (this.running) this.#dependencies.events.onUnreachable(this.id, cause);
      else this.reportedLosses.delete(cause);
    });
  }

  /** Reports the messages that were dropped because this node stopped or removed the peer. */
  protected noteLastLoss(): void {
    // Decided later, because the stop cancels a report from earlier in this turn.
    queueMicrotask(() => {
      if (!this.reportedLosses.has('peer-down')) this.#dependencies.events.onUnreachable(this.id, 'peer-down');
    });
  }
}

function channelMetrics(sender: ChannelSender, receiver: ChannelReceiver): ChannelMetrics {
  return {
    sentMessages: sender.sentMessages,
    sentBytes: sender.sentBytes,
    receivedMessages: receiver.receivedMessages,
    receivedBytes: receiver.receivedBytes,
    queuedMessages: sender.queuedMessages,
    queuedBytes: sender.queuedBytes,
    sendDrops: { ...sender.drops },
    receiveDrops: { ...receiver.drops },
    timeInQueueMs: snapshotOf(sender.timeInQueueMs),
  };
}
