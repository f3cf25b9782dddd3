import type { Broker, BrokerEndpoint } from '@streambus/metadata';
import type { SocketAddress } from '@streambus/runtime';
import { peerAdvertiseOf, peerListenOf } from '@streambus/settings';
import type { DirectoryIdentity } from '../data-directory/data-directory.ts';

/**
 * Name under which every broker registers an address for clients. A broker with `listeners` registers these as well, by
 * their names, which are in upper case.
 */
export const kafkaListener = 'kafka';

/** Name of the listener for other brokers. */
const peerListener = 'peer';

/** The address at which a broker listens for others, and the one that it registers. */
export interface PeerListener {
  readonly listen: SocketAddress;
  readonly advertise: SocketAddress;
}

/** Addresses from the configuration, or else those saved in the data directory; undefined for a single broker. */
export function peerListenerOf(
  config: Parameters<typeof peerAdvertiseOf>[0],
  { peers }: Pick<DirectoryIdentity, 'peers'>,
): PeerListener | undefined {
  const noted = peers.find(({ id }) => id === config.nodeId)?.address;
  const listen = peerListenOf(config) ?? noted;
  return listen && { listen, advertise: peerAdvertiseOf(config) ?? listen };
}

/** Addresses that a broker registers: for clients, and for other brokers if it listens for them. */
export function endpointsOf(
  forClients: readonly BrokerEndpoint[],
  peer: PeerListener | undefined,
): readonly BrokerEndpoint[] {
  return peer === undefined ? forClients : [...forClients, { listener: peerListener, ...pick(peer.advertise) }];
}

/** Registered address of a broker for connections from other brokers. */
export function peerAddressOf(broker: Broker | undefined): SocketAddress | undefined {
  const endpoint = broker?.endpoints.find(({ listener }) => listener === peerListener);
  return endpoint && pick(endpoint);
}

function pick({ host, port }: SocketAddress): SocketAddress {
  return { host, port };
}
