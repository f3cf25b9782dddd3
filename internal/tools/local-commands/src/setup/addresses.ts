import { CliError } from '@streambus/cli';
import { fallbackTo } from '@streambus/runtime';
import { isLoopback, isWildcard } from '@streambus/settings';
import type { BrokerHolder } from '../certs/holders.ts';
import type { Resolve } from '../doctor/check-names.ts';
import { refusal } from './layout.ts';

const hostName = /^(?=.{1,253}$)(?:(?!-)[a-z0-9-]{1,63}(?<!-)(?:\.(?!$)|$))+$/;

/** Parses the arguments of `cluster init`, each `HOST` or `HOST,HOST`, into brokers with the ids from 1. @throws CliError */
export function parseMachines(texts: readonly string[]): readonly BrokerHolder[] {
  if (![1, 3, 5].includes(texts.length)) {
    const reason = 'a majority must remain when a machine is lost, and further machines can join later';
    throw usage(
      `give 3 or 5 addresses, separated by spaces, or 1 for a single machine, not ${texts.length}: ${reason}`,
    );
  }
  const brokers = texts.map((text, index): BrokerHolder => {
    const [first = '', ...others] = new Set(text.split(',').map(parseHost));
    return { id: index + 1, hosts: [first, ...others] };
  });
  // Further names may be shared, as that of a load balancer is.
  const shared = brokers.find(({ id, hosts: [host] }) =>
    brokers.some((other) => other.id !== id && other.hosts.includes(host)),
  );
  if (shared !== undefined) throw usage(`${shared.hosts[0]} is given twice; each broker needs its own machine`);
  return brokers;
}

/** Returns the canonical form of a host that other machines can connect to. @throws CliError */
export function parseHost(text: string): string {
  const shown = JSON.stringify(text);
  if (/^(?:[^:]+|\[.*\]):\d+$/.test(text)) throw usage(`${shown} has a port; give only the host`);
  const given = text.toLowerCase().replace(/^\[(.*)\]$/, '$1');
  const host = given.includes(':') ? canonicalIpv6(given) : canonicalName(given);
  if (host === undefined) throw usage(`${shown} is neither an IP address nor a host name`);
  if (!isLoopback(host) && !isWildcard(host)) return host;
  throw usage(
    `other machines cannot connect to ${host}; give the machine's network address, or use "streambus dev" for development`,
  );
}

function canonicalIpv6(text: string): string | undefined {
  return /^[0-9a-f:.]+$/.test(text) ? URL.parse(`http://[${text}]`)?.hostname.slice(1, -1) : undefined;
}

/** The URL parser refuses 10.0.0.256, and rewrites 10.0.1 and 010.0.0.1, which are typing errors here. */
function canonicalName(text: string): string | undefined {
  return hostName.test(text) && URL.parse(`http://${text}`)?.hostname === text ? text : undefined;
}

/** Returns the IP addresses of each broker's advertised host, by id. @throws CliError */
export async function resolveMachines(
  brokers: readonly BrokerHolder[],
  resolve: Resolve,
): Promise<ReadonlyMap<number, readonly string[]>> {
  const resolved = new Map<number, readonly string[]>();
  const owners = new Map<string, string>();
  for (const {
    id,
    hosts: [host],
  } of brokers) {
    const addresses = await resolve(host).catch(fallbackTo([]));
    if (addresses.length === 0)
      throw refusal(`${host} does not resolve; correct it, or add --no-check if only the machines know this name`);
    for (const address of addresses) {
      const owner = owners.get(address) ?? host;
      if (owner !== host) throw refusal(`${owner} and ${host} are both ${address}; each broker needs its own machine`);
      owners.set(address, host);
    }
    resolved.set(id, addresses);
  }
  return resolved;
}

/** Whether a listener on 0.0.0.0 gets no connection to any of these addresses. */
export function isOnlyIpv6(addresses: readonly string[]): boolean {
  return addresses.length > 0 && addresses.every((address) => address.includes(':'));
}

function usage(message: string): CliError {
  return new CliError('CLI_USAGE', message);
}
