import type { Clock, Disk, Logger, Network, Random, Tls } from '@streambus/runtime';
import type { AnyChannel, Messenger, Transport, TransportOptions, TransportTlsOptions } from '@streambus/transport';
import type { UnknownNode } from './membership.ts';
import type { RaftNodeObserver } from './observer.ts';
import type { RaftNodeOptions } from './options.ts';
import type { RaftNode } from './raft-node.ts';
import type { StateMachine } from './state-machine.ts';

export interface StartRaftNodeOptions extends Omit<RaftNodeOptions, 'storage' | 'members' | 'bootstrapQuorum'> {
  /** A directory for this node's exclusive use. It is created if it is missing. */
  readonly directory: string;
  /**
   * Addresses by node id, as `host:port`, including this node's. The nodes of a new cluster all get the same ones, and
   * become its voters. Later, this node's address and that of one running member are enough. For tests, port 0 in this
   * node's own address selects a free port, which `transport.address` shows.
   */
  readonly peers: Readonly<Record<number, string>>;
  /** It must be new: the node restores a snapshot and applies the log to it. */
  readonly stateMachine: StateMachine;
  /**
   * The action when the directory is empty. Default `bootstrap`.
   *
   * - `bootstrap`: found a cluster of `peers`, once all of them run and none has been part of a cluster.
   * - `join`: wait until a cluster adds this node.
   * - `refuse`: fail with `RAFT_NODE_IDENTITY_MISSING`.
   * - `enroll`: found a cluster if all `peers` run and are new, and no other node has dialed them within 3 s.
   *   Otherwise the leader adds this node, in place of its lost directory if it had one, and it becomes a voter when it
   *   has caught up. Give it to all nodes, with at least two `peers`.
   *   Until the peers have responded, the phase is `starting`, and calls wait as they do without a leader.
   */
  readonly whenEmpty?: 'bootstrap' | 'join' | 'refuse' | 'enroll';
  /** The address to bind, such as `0.0.0.0:7000`. Default: this node's address in `peers`. */
  readonly listen?: string;
  /** Enables mutual TLS, with which a node has to prove its id. */
  readonly tls?: TransportTlsOptions;
  /**
   * Whether a node that is not a member may connect, and so propose entries and membership changes. Default: any node
   * with the `clusterId` and, with TLS, a valid certificate. Return false if the CA also certifies other nodes; a node
   * that has missed the addition of all running members then needs one of them in `peers`.
   *
   * Nodes in `peers`, and nodes that a peer has admitted, connect without it, so set it on all nodes. A removed member
   * that it refuses cannot call the messenger or refer other nodes, and is disconnected unless it is in `peers`.
   * A non-member that it refuses cannot enroll, even if it is in `peers`.
   */
  readonly admitsUnknown?: (node: UnknownNode) => boolean;
  /** Where connections without TLS are allowed. Default `loopback-only`. */
  readonly plaintext?: NonNullable<TransportOptions['plaintext']>;
  /** Default: silent, except that a failure of the node or of a snapshot becomes a process warning. */
  readonly logger?: Logger;
  readonly observer?: RaftNodeObserver;
  /**
   * Requests (`defineRequest`) and one-way channels (`defineChannel`) of the application, for
   * {@link RaftNodeWithMessenger.messenger}. They share the node's port and TLS. Names that begin with `raft.` are
   * reserved.
   */
  readonly channels?: readonly AnyChannel[];
}

/** The environment of a node. The defaults are Node's; a simulation passes its own. */
export interface StartRaftNodeDependencies {
  readonly clock?: Clock;
  readonly random?: Random;
  readonly disk?: Disk;
  readonly network?: Network;
  /** Secures the connections of `network`, so it has a default only if `network` is not given. */
  readonly tls?: Tls;
}

/** A running node that owns its transport. `stop` closes both. */
export interface StartedRaftNode extends RaftNode {
  readonly transport: Pick<Transport, 'address' | 'connectedPeers' | 'metrics' | 'reloadCredentials'>;
}

/** A node that was started with the option `channels`. */
export interface RaftNodeWithMessenger extends StartedRaftNode {
  /**
   * Calls other nodes by id, over the node's own connections. It stops with the node. Its peers are all connected
   * nodes, which may include nodes that are not members (see {@link StartRaftNodeOptions.admitsUnknown}).
   */
  readonly messenger: Messenger;
}
