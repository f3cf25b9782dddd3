import type { Resolver } from 'node:dns/promises';
import { reportIfProgrammingError } from '../base/programming-errors.ts';
import { isWindows } from '../ports/paths.ts';
import { systemCode } from './node-errors.ts';
import { realTimers } from './real-timers.ts';
import { addressesInHosts, candidatesOf, parseSearchRules } from './resolver-files.ts';

/** Loaded lazily, because it takes milliseconds and most programs do not need it at startup. */
const loadDns = (): typeof import('node:dns/promises') => process.getBuiltinModule('node:dns/promises');

/** Resolves a host name to IP addresses. @throws Error when it has none, or the lookup fails */
export type ResolveName = (host: string) => Promise<readonly string[]>;

export interface NameSources {
  /** In the format of hosts(5). */
  readonly hostsFile: string;
  /** In the format of resolv.conf(5). */
  readonly resolverFile: string;
  /** `ADDRESS:PORT` of DNS servers. Default: those that the machine is configured with. */
  readonly servers?: readonly string[];
  /** Used for names that neither the hosts file nor DNS knows, such as those of mDNS. */
  readonly system: ResolveName;
}

const machine: NameSources = {
  hostsFile: '/etc/hosts',
  resolverFile: '/etc/resolv.conf',
  system: async (host) => (await loadDns().lookup(host, { all: true })).map(({ address }) => address),
};

/** Timeout of one DNS query, which is sent up to three times. */
const responseTimeoutMs = 5_000;
const attempts = 3;

/** How long to wait for IPv6 addresses after IPv4 addresses have arrived (RFC 8305, section 3). */
const secondFamilyWithinMs = 50;

/**
 * Resolves names like the system does, but without occupying a thread while DNS is slow. The system's `getaddrinfo`
 * blocks one of the four threads that also serve file operations: two hanging lookups delay all others, and the
 * process cannot exit before they time out.
 */
export function createNameResolver(sources: NameSources = machine): ResolveName {
  // Windows has neither of the two files, and only its own resolver knows `localhost`.
  if (isWindows) return sources.system;
  return async (host) => {
    const listed = addressesInHosts(await textOf(sources.hostsFile), host);
    if (listed.length > 0) return listed;
    const candidates = candidatesOf(host, parseSearchRules(await textOf(sources.resolverFile)));
    return (await queryServers(candidates, sources.servers)) ?? (await sources.system(host));
  };
}

/**
 * @returns undefined when DNS does not know the name, or there is no DNS server. @throws Error when DNS does not
 * respond
 */
async function queryServers(
  candidates: readonly string[],
  servers: readonly string[] | undefined,
): Promise<readonly string[] | undefined> {
  // A new resolver reads the machine's settings again.
  const resolver = new (loadDns().Resolver)({ timeout: responseTimeoutMs, tries: attempts });
  if (servers !== undefined) resolver.setServers(servers);
  let failure: unknown;
  for (const candidate of candidates) {
    try {
      return await queryBothFamilies(resolver, candidate);
    } catch (thrown) {
      reportIfProgrammingError(thrown);
      if (!isUnknown(thrown)) failure ??= thrown;
    }
  }
  if (failure !== undefined) throw failure;
  return undefined;
}

async function queryBothFamilies(resolver: Resolver, name: string): Promise<readonly string[]> {
  const ipv6 = resolver.resolve6(name);
  ipv6.catch(() => {});
  try {
    const ipv4 = await resolver.resolve4(name);
    const late = new Promise<readonly string[]>((resolve) =>
      realTimers().setTimeout(resolve, secondFamilyWithinMs, []).unref(),
    );
    return [...ipv4, ...(await Promise.race([ipv6.catch(() => []), late]))];
  } catch (thrown) {
    if (!isUnknown(thrown)) throw thrown;
    return ipv6;
  }
}

/** The name does not exist, has no address, or no DNS server is available, so another source may know it. */
function isUnknown(thrown: unknown): boolean {
  return ['ENOTFOUND', 'ENODATA', 'ECONNREFUSED', 'EBADNAME'].includes(systemCode(thrown));
}

async function textOf(path: string): Promise<string> {
  try {
    return await process.getBuiltinModule('node:fs/promises').readFile(path, 'utf8');
  } catch (thrown) {
    reportIfProgrammingError(thrown);
    return '';
  }
}
