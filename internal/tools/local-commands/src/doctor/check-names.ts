import { lookup } from 'node:dns/promises';
import { type Clock, type SocketAddress, withDeadline } from '@streambus/runtime';
import { type BrokerConfig, clientListenersOf, isLoopback, peerAdvertiseOf } from '@streambus/settings';
import { type Finding, ok, problem, warning } from './finding.ts';

/** Resolves with the addresses of a host. Rejects if it has none. */
export type Resolve = (host: string) => Promise<readonly string[]>;

const timeoutMs = 5000;

export const resolveName: Resolve = async (host) => (await lookup(host, { all: true })).map(({ address }) => address);

interface NamedHost {
  readonly key: string;
  readonly host: string;
  /** The consequence if the name does not resolve. */
  readonly effect: string;
}

/** Resolves this broker's advertised hosts, and the hosts of the other brokers. */
export async function checkNames(config: BrokerConfig, clock: Clock, resolve: Resolve): Promise<readonly Finding[]> {
  const hosts = hostsOf(config);
  const findings = await Promise.all(hosts.map((named) => checkName(named, clock, resolve)));
  const own = hosts.filter(({ key }) => key !== 'peers' && key !== 'join');
  const local = own.find(({ host }) => isLoopback(host));
  const others = (config.peers ?? []).filter(({ id, address }) => id !== config.nodeId && !isLoopback(address.host));
  if (local === undefined || others.length === 0) return findings;
  const text = `${local.key} is ${local.host}, which other machines cannot reach`;
  return [...findings, warning('names', text, 'advertise the name or address of this machine')];
}

function hostsOf(config: BrokerConfig): readonly NamedHost[] {
  const named = (key: string, address: SocketAddress | undefined, effect: string): readonly NamedHost[] =>
    address === undefined ? [] : [{ key, host: address.host, effect }];
  const all = [
    ...clientListenersOf(config).flatMap(({ key, advertise }) =>
      named(key === 'listeners' ? 'advertised.listeners' : 'kafka.advertise', advertise, 'clients cannot connect'),
    ),
    ...named('peer.advertise', peerAdvertiseOf(config), 'other brokers cannot connect'),
    ...(config.peers ?? []).flatMap(({ address }) => named('peers', address, 'the brokers cannot find each other')),
    ...named('join', config.join, 'this broker cannot join its cluster'),
  ];
  return all.filter(({ host }, index) => all.findIndex((each) => each.host === host) === index);
}

async function checkName({ key, host, effect }: NamedHost, clock: Clock, resolve: Resolve): Promise<Finding> {
  try {
    const addresses = await withDeadline(resolve(host), { clock, timeoutMs });
    if (addresses?.includes(host) === true) return ok('names', `${key} has the address ${host}`);
    if (addresses !== undefined) return ok('names', `${host} of ${key} is ${addresses.join(', ')}`);
  } catch {
    // The message of the system only repeats the name.
  }
  return problem('names', `${host} of ${key} does not resolve, so ${effect}`, 'add it to DNS or /etc/hosts');
}
