import type { SocketAddress } from '@streambus/runtime';
import type { HistogramSnapshot } from '../tools/histogram.ts';
import type { NodeId } from './options.ts';
import type { ConnectFailure, PeerDownReason, ReceiveDropCause, RefusalReason, SendDropCause } from './reasons.ts';

/**
 * State of the circuit breaker of a peer.
 *
 * - `closed`: messages are queued.
 * - `open`: the peer has been away for `breakerOpensAfterMs`, and messages are dropped at once.
 * - `half-open`: as `open`, while an attempt to connect is in progress.
 */
export type BreakerState = 'closed' | 'open' | 'half-open';

/** Metrics of one channel with one peer. Counters start with the transport. */
export interface ChannelMetrics {
  readonly sentMessages: number;
  /** Encoded messages, without frame headers. */
  readonly sentBytes: number;
  readonly receivedMessages: number;
  readonly receivedBytes: number;
  /** Gauge; at most the channel's `maxQueuedMessages`. */
  readonly queuedMessages: number;
  /** Gauge; at most the channel's `maxQueuedBytes`. */
  readonly queuedBytes: number;
  readonly sendDrops: Readonly<Record<SendDropCause, number>>;
  readonly receiveDrops: Readonly<Record<ReceiveDropCause, number>>;
  /** Time from `send` until the last byte was written to the socket. */
  readonly timeInQueueMs: HistogramSnapshot;
}

/** A failed attempt to connect with a peer. */
export interface PeerFailure {
  readonly failure: ConnectFailure;
  /** Description with the values, for the log. */
  readonly detail: string;
  /** The address that was tried. */
  readonly address: SocketAddress;
}

/** Metrics of one peer. */
export interface PeerMetrics {
  readonly id: NodeId;
  readonly connected: boolean;
  /** Whether the connection uses TLS; false while the peer is not connected. */
  readonly encrypted: boolean;
  readonly breaker: BreakerState;
  /** Completed handshakes. */
  readonly connects: number;
  readonly connectFailures: Readonly<Record<ConnectFailure, number>>;
  /** The last failure; undefined while the peer is connected, and before the first failed attempt. */
  readonly lastFailure: PeerFailure | undefined;
  readonly disconnects: Readonly<Record<PeerDownReason, number>>;
  /** Bytes of frames, including headers. Handshakes and TLS are not included. */
  readonly sentBytes: number;
  readonly receivedBytes: number;
  /** Round trip of the last ping; undefined before the first response. */
  readonly lastRoundTripMs: number | undefined;
  readonly roundTripMs: HistogramSnapshot;
  /** Gauge: bytes sent and not yet acknowledged by the peer's transport. */
  readonly inflightBytes: number;
  /** Gauge: limit for bytes of `normal` and `bulk` in flight. It adapts to the network. */
  readonly windowBytes: number;
  readonly channels: Readonly<Record<string, ChannelMetrics>>;
}

/** Metrics of a transport at the time of the call. */
export interface TransportMetrics {
  /** Ordered by id. */
  readonly peers: readonly PeerMetrics[];
  /** Connections accepted by the listener. */
  readonly acceptedConnections: number;
  /** Gauge; at most `maxHandshakes`. */
  readonly handshakesInProgress: number;
  /** Handshakes that this node rejected, in either direction. */
  readonly refusedHandshakes: Readonly<Record<RefusalReason, number>>;
  /** Dropped messages without a peer. */
  readonly sendDrops: Readonly<Record<'unknown-peer' | 'stopped', number>>;
  /**
   * Expiry of the certificate, as Unix time in milliseconds; undefined without TLS. Existing connections stay open
   * after that and new ones fail, so alert before it.
   */
  readonly certificateValidUntilMs: number | undefined;
}
