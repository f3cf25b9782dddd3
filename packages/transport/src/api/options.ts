import type { SocketAddress, Strictness, TlsCredentials } from '@streambus/runtime';
import type { AnyChannel } from './channel.ts';
import type { RequestHandler } from './request.ts';

/** A node of the cluster: an integer from 0 to 2^53-1. */
export type NodeId = number;

/** A peer, and the address at which it listens. */
export interface Peer {
  readonly id: NodeId;
  readonly address: SocketAddress;
  /** Other addresses that it may have. After a failed attempt to connect, the next one is tried. */
  readonly fallbackAddresses?: readonly SocketAddress[] | undefined;
}

/**
 * Mutual TLS, version 1.3 only. Sessions are not resumed, the system's CAs are not trusted, and a certificate's name is
 * compared with the node's, not with the host's.
 */
export interface TransportTlsOptions {
  /** The certificate must be valid for clients and servers, because every node dials and is dialled. */
  readonly credentials: TlsCredentials;
  /**
   * The name that the certificate of a node must have (a DNS or URI subject alternative name), or several alternatives.
   * Default, also if it returns undefined: `node-<id>`.
   */
  readonly certificateName?: (id: NodeId) => string | readonly string[];
  /**
   * `preferred` is for migrating a running cluster to TLS: peers without TLS are accepted, and a failed TLS attempt is
   * retried in plaintext. The option `plaintext` applies to these connections. Default `required`.
   */
  readonly use?: 'required' | 'preferred';
}

export interface TransportOptions {
  /** Name of the cluster, 1 to 255 bytes of UTF-8. Nodes of different clusters reject each other. */
  readonly clusterId: string;
  readonly nodeId: NodeId;
  /**
   * Refuses an option or a dependency that is `null`, and with `'0.5'` also an unknown option. Default false: both are
   * ignored, with a warning.
   */
  readonly strict?: Strictness;
  /**
   * A number that grows with each start of this node, so that a restarted node replaces its own stale connections.
   * Default: the time of {@link Transport.start} in milliseconds.
   */
  readonly incarnation?: number;
  /**
   * Address for connections from peers; port 0 selects a free port. Without it this node only dials, so it cannot
   * connect with peers of lower ids.
   */
  readonly listen?: SocketAddress;
  /**
   * The list may include this node, so that all nodes can use the same list. It then announces that address to its
   * peers ({@link TransportListener.onPeerAddress}). Default: none. See {@link Transport.setPeers}.
   */
  readonly peers?: readonly Peer[];
  /**
   * 1 to 16,384 channels with unique names. With more than 64, those from the 62nd on are multiplexed over one wire
   * channel per priority. Their names and one further byte count towards the peer's `maxMessageBytes`. Peers cannot tell
   * which channels such a node lacks, so a request of one times out.
   */
  readonly channels: readonly AnyChannel[];
  /** Enables mutual TLS with every peer. */
  readonly tls?: TransportTlsOptions;
  /** The addresses on which connections without TLS are allowed. Default `loopback-only`: others are refused. */
  readonly plaintext?: 'loopback-only' | 'anywhere-without-encryption';
  /**
   * Feature bits of the application, 0 to 2^32-1. {@link PeerUp.features} has the bits that both peers have set.
   * Default 0.
   */
  readonly features?: number;
  /** Largest message in bytes, 1 to 1 GiB. The smaller value of both peers applies. Default 10 MiB. */
  readonly maxMessageBytes?: number;
  /** Handles one-off requests from processes that are not peers ({@link ask}). Default: they are rejected. */
  readonly respond?: RequestHandler;
  /** @deprecated Use {@link respond}. */
  readonly answer?: RequestHandler;
  /** Timeout for a TCP connection. Default 5,000. */
  readonly connectTimeoutMs?: number;
  /** Timeout for the handshake, including TLS. Default 5,000. */
  readonly handshakeTimeoutMs?: number;
  /** Interval of pings; at most a third of `idleTimeoutMs`. Default 1,000. */
  readonly pingIntervalMs?: number;
  /** A connection is closed if nothing arrives for this long. Default 5,000. */
  readonly idleTimeoutMs?: number;
  /**
   * Backoff after the first failed connection attempt. It doubles with each attempt, and jitter shortens it by up to
   * half. Default 100.
   */
  readonly minBackoffMs?: number;
  /** Maximum wait between attempts. Default 30,000. */
  readonly maxBackoffMs?: number;
  /** A connection that lasted this long resets the backoff. Default 1,000. */
  readonly backoffResetAfterMs?: number;
  /** Messages for a peer are dropped once it has not been connected for this long. Default 3,000. */
  readonly breakerOpensAfterMs?: number;
  /** Maximum number of unfinished handshakes at the listener. A newer one replaces the oldest. Default 256. */
  readonly maxHandshakes?: number;
  /** Like `maxHandshakes`, but per remote address. Default 64. */
  readonly maxHandshakesPerAddress?: number;
}
