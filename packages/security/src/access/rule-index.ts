import { getOrSet } from '@streambus/runtime';
import { canonicalAddress } from '../quotas/address.ts';
import type { AccessRule, Operation, ResourceType } from './access-rule.ts';
import { allows, denies, type Verdict, verdictOf } from './operations.ts';
import { PatternMap } from './pattern-map.ts';
import { parseSubnet } from './subnet.ts';

/** The wildcard principal. It matches all clients, whatever their principal type. */
const everybody = 'User:*';
/** The wildcard host, which matches every address. */
const everyHost = '*';

/** The verdicts for one principal and one pattern, keyed by the host as written in the ACLs. */
type Hosts = Map<string, Verdict>;
type Resources = Map<ResourceType, PatternMap<Hosts>>;

/** The index entries that apply to a client. Valid until the ACLs change. */
export interface IndexedClient {
  /** The ACLs of the client's principal and of the wildcard principal. */
  readonly resources: readonly Resources[];
  /** The ACL hosts that match the client's address. */
  readonly hosts: readonly string[];
}

/**
 * ACLs indexed by principal, resource and host. A look-up takes a few steps, however many rules there are.
 *
 * No two rules are the same, so that every rule has a bit of its own and can be removed by clearing it.
 */
export class RuleIndex {
  readonly #byPrincipal = new Map<string, Resources>();
  /** The number of rules for each pattern, across all principals. */
  readonly #counts = new Map<ResourceType, PatternMap<number>>();
  /** Maps each canonical IPv6 address to its spellings in ACLs. */
  readonly #spellings = new Map<string, Set<string>>();
  /** The ACL hosts that are subnets, each with its number of ACLs. */
  readonly #subnets = new Map<string, { readonly includes: (address: string) => boolean; rules: number }>();

  add(rule: AccessRule): void {
    const { principal, resourceType, host } = rule;
    const resources = getOrSet(this.#byPrincipal, principal, () => new Map());
    const patterns = getOrSet(resources, resourceType, () => new PatternMap<Hosts>());
    const hosts = patterns.get(rule) ?? new Map<string, Verdict>();
    patterns.set(rule, hosts);
    hosts.set(host, (hosts.get(host) ?? 0) | verdictOf(rule));
    const includes = parseSubnet(host);
    if (includes !== undefined) getOrSet(this.#subnets, host, () => ({ includes, rules: 0 })).rules++;
    else if (host.includes(':')) getOrSet(this.#spellings, plainAddress(host), () => new Set()).add(host);
    const counts = getOrSet(this.#counts, resourceType, () => new PatternMap<number>());
    counts.set(rule, (counts.get(rule) ?? 0) + 1);
  }

  remove(rule: AccessRule): void {
    const { principal, resourceType, host } = rule;
    const resources = this.#byPrincipal.get(principal);
    const patterns = resources?.get(resourceType);
    const hosts = patterns?.get(rule);
    if (resources === undefined || patterns === undefined || hosts === undefined) return;
    const rest = (hosts.get(host) ?? 0) & ~verdictOf(rule);
    if (rest !== 0) hosts.set(host, rest);
    else hosts.delete(host);
    const subnet = this.#subnets.get(host);
    if (subnet !== undefined && --subnet.rules === 0) this.#subnets.delete(host);
    if (hosts.size === 0) patterns.delete(rule);
    if (patterns.isEmpty) resources.delete(resourceType);
    if (resources.size === 0) this.#byPrincipal.delete(principal);
    const counts = this.#counts.get(resourceType);
    const count = (counts?.get(rule) ?? 1) - 1;
    if (count > 0) counts?.set(rule, count);
    else counts?.delete(rule);
  }

  /** @param principal - as `User:alice` */
  clientOf(principal: string, host: string): IndexedClient {
    const plain = plainAddress(host);
    const resources = [this.#byPrincipal.get(everybody), this.#byPrincipal.get(principal)];
    const subnets = [...this.#subnets].filter(([, { includes }]) => includes(host)).map(([subnet]) => subnet);
    return {
      resources: resources.filter((each) => each !== undefined),
      hosts: [...new Set([everyHost, plain, ...(this.#spellings.get(plain) ?? []), ...subnets])],
    };
  }

  /** Combines the rules that apply to a client and a resource. */
  verdict({ resources, hosts }: IndexedClient, type: ResourceType, name: string): Verdict {
    let verdict = 0;
    for (const each of resources) {
      each.get(type)?.match(name, (found) => {
        verdict |= verdictFor(hosts, found);
      });
    }
    return verdict;
  }

  /** Whether any principal has a rule for the resource. */
  hasRule(type: ResourceType, name: string): boolean {
    let isFound = false;
    this.#counts.get(type)?.match(name, () => {
      isFound = true;
    });
    return isFound;
  }

  /** Whether any principal has a rule that covers all resources of the type. */
  hasRuleForAll(type: ResourceType): boolean {
    return this.#counts.get(type)?.everything !== undefined;
  }

  /** Whether ACLs allow the operation on at least one name, even if no such resource exists. */
  allowsAny(client: IndexedClient, operation: Operation, type: ResourceType): boolean {
    const tables = client.resources.flatMap((each) => each.get(type) ?? []);
    const general = tables.reduce((bits, { everything }) => bits | verdictFor(client.hosts, everything), 0);
    if (denies(general, operation)) return false;
    if (allows(general, operation)) return true;
    return tables.some((table) => {
      for (const [{ pattern, resourceName }, hosts] of table) {
        if (!allows(verdictFor(client.hosts, hosts), operation)) continue;
        const verdict =
          pattern === 'literal'
            ? this.verdict(client, type, resourceName)
            : prefixVerdict(client.hosts, tables, resourceName);
        if (!denies(verdict, operation)) return true;
      }
      return false;
    });
  }
}

/** Normalizes an address: IPv6 listeners report IPv4 clients in IPv6 form, and IPv6 has several spellings. */
function plainAddress(host: string): string {
  return host.includes(':') ? (canonicalAddress(host) ?? host) : host;
}

/** Combines the rules that apply to all names that begin with `prefix`. */
function prefixVerdict(hosts: readonly string[], tables: readonly PatternMap<Hosts>[], prefix: string): Verdict {
  let verdict = 0;
  for (const table of tables) {
    table.matchPrefixes(prefix, (found) => {
      verdict |= verdictFor(hosts, found);
    });
  }
  return verdict;
}

function verdictFor(hosts: readonly string[], found: Hosts | undefined): Verdict {
  if (found === undefined) return 0;
  let verdict = 0;
  for (const host of hosts) verdict |= found.get(host) ?? 0;
  return verdict;
}
