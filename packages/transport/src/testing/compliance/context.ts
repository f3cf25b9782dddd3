import type { Clock, SocketAddress } from '@streambus/runtime';
import type { NodeId, TransportOptions } from '../../api/options.ts';
import type { Transport } from '../../api/transport.ts';

/** The network faults that some cases need to inject. */
export type TransportFault = 'disconnect' | 'kill' | 'cut';

/** The environment of one case: a separate, empty network. */
export interface TransportComplianceContext {
  /** The clock of the transports. It must be real time, or the caller must advance it until the case ends. */
  readonly clock: Clock;
  /** The listen address of each node, with port 0 so that each gets its own port. */
  readonly listen: SocketAddress;
  /** A port of that host on which nothing listens. On real sockets, give one from `freePort()`. Default 1. */
  readonly unusedPort?: number;
  /** Creates a transport in this network, adding any options that the network requires, such as TLS. */
  createTransport(options: TransportOptions): Transport;
  /** Breaks the connection of two nodes, which may connect again at once. */
  disconnect?(one: NodeId, other: NodeId): void;
  /** Kills a node like `kill -9`. Afterwards only {@link Transport.stop} is called on its transport. */
  kill?(id: NodeId): void;
  /** Partitions two nodes from each other. */
  cut?(one: NodeId, other: NodeId): void;
  /** Undoes {@link cut}. Required if `cut` is present. */
  heal?(one: NodeId, other: NodeId): void;
}

/** One behaviour that every transport must have. */
export interface TransportComplianceCase {
  /** The topic of the case, and the behavior that it checks. */
  readonly name: string;
  /** The hook of {@link TransportComplianceContext} that the case requires. Skip the case if the hook is missing. */
  readonly needs?: TransportFault;
  /** Rejects with a description of the failure. Stops every transport that it created. */
  run(context: TransportComplianceContext): Promise<void>;
}
