import { checkFields, checkResult, is, isObject, type Rule } from '@streambus/runtime';
import { formatPrincipal, type Principal } from '../principal/principal.ts';
import type { AccessRule, Operation, ResourceType } from './access-rule.ts';
import type { AccessClient, Authorizer } from './authorizer.ts';
import { allows, denies, type Verdict } from './operations.ts';
import { type IndexedClient, RuleIndex } from './rule-index.ts';

/** ACLs, sorted by a key that consists of all their fields. */
export interface AccessRules extends Iterable<readonly [key: string, rule: AccessRule]> {
  /**
   * A quick way to find the rules that were added and removed since earlier rules. Without it, all rules are compared.
   */
  changesSince?(before: AccessRules): Iterable<RuleChange>;
}

/** A rule that was added or removed. */
export interface RuleChange {
  readonly kind: 'added' | 'removed';
  readonly key: string;
  readonly value: AccessRule;
}

export interface AuthorizerOptions {
  /** Returns the current ACLs. It must return the same object until they change, and a new one afterwards. */
  readonly rules: () => AccessRules;
  /** Principals that may do everything, such as `User:admin`. */
  readonly superUsers: ReadonlySet<string>;
  /** Whether all users may access a resource that has no ACL (`allow.everyone.if.no.acl.found`). */
  readonly allowsWithoutRule: boolean;
}

/** The size limit of the decision cache, across all clients. The whole cache is cleared at the limit. */
const maxDecisions = 100_000;
/** Decisions for longer names are not cached. Topic names have at most 249 characters. */
const maxRememberedName = 249;

interface KnownClient extends IndexedClient {
  readonly host: string;
  readonly isSuper: boolean;
  readonly verdicts: Map<ResourceType, Map<string, Verdict>>;
  readonly any: Map<string, boolean>;
}

/**
 * Creates an authorizer with the semantics of Kafka's `StandardAuthorizer`: a denial wins over every permission;
 * `read`, `write`, `delete` and `alter` include `describe`, and `alterConfigs` includes `describeConfigs`.
 *
 * Every call compares the rules with those of the call before, so that a cached decision is never stale.
 */
export function createAuthorizer(options: AuthorizerOptions): Authorizer {
  checkFields('createAuthorizer', options, {
    rules: is.function,
    superUsers: is.withMethods('a Set', 'has'),
    allowsWithoutRule: is.boolean,
  });
  return new RuleAuthorizer(options);
}

const areRules: Rule = [(value) => isObject(value) && Symbol.iterator in value, 'an iterable of [key, rule]'];

class RuleAuthorizer implements Authorizer {
  readonly isEnabled = true;
  readonly #options: AuthorizerOptions;
  readonly #index = new RuleIndex();
  #rules: AccessRules;
  /** By principal and host. */
  #clients = new Map<string, KnownClient>();
  /** Caches the last client per principal object. A connection keeps its principal, so nearly every call hits this. */
  #recent = new WeakMap<Principal, KnownClient>();
  #decisions = 0;

  constructor(options: AuthorizerOptions) {
    this.#options = options;
    this.#rules = checkResult('rules', options.rules(), areRules);
    // Build the index now, so that the first request does not wait for thousands of ACLs.
    for (const [, rule] of this.#rules) this.#index.add(rule);
  }

  allows(client: AccessClient, operation: Operation, resourceType: ResourceType, resourceName: string): boolean {
    const known = this.#known(client);
    if (known.isSuper) return true;
    const verdict = this.#verdict(known, resourceType, resourceName);
    if (allows(verdict, operation)) return true;
    if (!this.#options.allowsWithoutRule || denies(verdict, operation)) return false;
    return !this.#index.hasRule(resourceType, resourceName);
  }

  allowsAny(client: AccessClient, operation: Operation, resourceType: ResourceType): boolean {
    const known = this.#known(client);
    if (known.isSuper) return true;
    const key = `${operation} ${resourceType}`;
    const remembered = known.any.get(key);
    if (remembered !== undefined) return remembered;
    const isOpen = this.#options.allowsWithoutRule && !this.#index.hasRuleForAll(resourceType);
    const isAllowed = isOpen || this.#index.allowsAny(known, operation, resourceType);
    known.any.set(key, isAllowed);
    return isAllowed;
  }

  #known({ principal, remoteAddress: { host } }: AccessClient): KnownClient {
    const rules = this.#options.rules();
    if (rules !== this.#rules) this.#renew(checkResult('rules', rules, areRules));
    const recent = this.#recent.get(principal);
    if (recent !== undefined && recent.host === host) return recent;
    const text = formatPrincipal(principal);
    const key = `${host} ${text}`;
    const known = this.#clients.get(key) ?? this.#add(key, text, host);
    this.#recent.set(principal, known);
    return known;
  }

  #add(key: string, principal: string, host: string): KnownClient {
    this.#count();
    const known = {
      ...this.#index.clientOf(principal, host),
      host,
      isSuper: this.#options.superUsers.has(principal),
      verdicts: new Map(),
      any: new Map(),
    };
    this.#clients.set(key, known);
    return known;
  }

  #verdict(client: KnownClient, type: ResourceType, name: string): Verdict {
    let verdicts = client.verdicts.get(type);
    const remembered = verdicts?.get(name);
    if (remembered !== undefined) return remembered;
    const verdict = this.#index.verdict(client, type, name);
    if (name.length > maxRememberedName) return verdict;
    this.#count();
    if (verdicts === undefined) {
      verdicts = new Map();
      client.verdicts.set(type, verdicts);
    }
    verdicts.set(name, verdict);
    return verdict;
  }

  #count(): void {
    if (this.#decisions >= maxDecisions) this.#forget();
    this.#decisions += 1;
  }

  #forget(): void {
    this.#clients = new Map();
    this.#recent = new WeakMap();
    this.#decisions = 0;
  }

  #renew(rules: AccessRules): void {
    let removed: RuleChange | undefined;
    for (const change of rules.changesSince?.(this.#rules) ?? changesBetween(this.#rules, rules)) {
      // An ACL that is removed and added again, as when a snapshot is loaded, has not changed.
      const isCopy = change.kind === 'added' && removed?.key === change.key;
      if (removed !== undefined && !isCopy) this.#index.remove(removed.value);
      removed = change.kind === 'removed' ? change : undefined;
      if (change.kind === 'added' && !isCopy) this.#index.add(change.value);
    }
    if (removed !== undefined) this.#index.remove(removed.value);
    this.#rules = rules;
    this.#forget();
  }
}

function* changesBetween(before: AccessRules, after: AccessRules): Generator<RuleChange, undefined, undefined> {
  const old = before[Symbol.iterator]();
  let next = old.next();
  for (const [key, value] of after) {
    while (next.done !== true && next.value[0] < key) {
      yield { kind: 'removed', key: next.value[0], value: next.value[1] };
      next = old.next();
    }
    if (next.done !== true && next.value[0] === key) next = old.next();
    else yield { kind: 'added', key, value };
  }
  while (next.done !== true) {
    yield { kind: 'removed', key: next.value[0], value: next.value[1] };
    next = old.next();
  }
}
