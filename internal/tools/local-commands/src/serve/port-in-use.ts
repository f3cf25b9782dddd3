import { type Clock, NetworkError, type SocketAddress } from '@streambus/runtime';
import {
  type BrokerConfig,
  type ConfigKey,
  clientListenersOf,
  flagOf,
  formatSocketAddress,
  peerListenOf,
} from '@streambus/settings';
import { findPortHolder } from './port-holder.ts';

/** The addresses that a broker listens on, each with its setting. */
export function listenersOf(config: BrokerConfig): readonly (readonly [ConfigKey, SocketAddress | undefined])[] {
  return [
    ...clientListenersOf(config).map(({ key, listen }) => [key, listen] as const),
    ['admin.listen', config.adminListen],
    ['peer.listen', peerListenOf(config)],
  ];
}

/**
 * Explains a port conflict: the setting, the process that holds the port, and the remedy. Undefined for any other
 * error.
 */
export async function explainPortInUse(error: Error, config: BrokerConfig, clock: Clock): Promise<string | undefined> {
  if (!(error instanceof NetworkError) || error.code !== 'NETWORK_ADDRESS_IN_USE') return undefined;
  const listeners = listenersOf(config);
  const taken = listeners.find(([, address]) => address && error.message.includes(formatSocketAddress(address)));
  const [key, address] = taken ?? [];
  return key && address && describePortInUse({ key, address, first: address }, clock);
}

/** A listener whose port another process has. */
interface TakenPort {
  readonly key: ConfigKey;
  readonly address: SocketAddress;
  /** The setting's value: ports of further brokers count up from it. */
  readonly first: SocketAddress;
}

/** Like {@link explainPortInUse}, for a known setting. */
export async function describePortInUse({ key, address, first }: TakenPort, clock: Clock): Promise<string> {
  const holder = (await findPortHolder(address, clock)) ?? 'another process';
  const other = formatSocketAddress({ ...first, port: otherPort(first.port) });
  return `${key} is ${formatSocketAddress(address)}, and ${holder} already listens there; stop that process, or choose another port, such as ${flagOf(key)} ${other}`;
}

/** Leaves room for the consecutive ports of several brokers. */
const distance = 100;

function otherPort(port: number): number {
  return port + distance < 65_536 ? port + distance : port - distance;
}
