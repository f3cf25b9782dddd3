import { hasRevokingSalt } from '@streambus/handlers';
import type { MetadataStore, ScramCredential, UserCredentials } from '@streambus/metadata';
import { callSafely, type Logger } from '@streambus/runtime';
import type { Principal } from '@streambus/security';

/** What all authentications of a user share until it is revoked. A later user of the same name gets a new one. */
interface Grant {
  isRevoked: boolean;
  readonly listeners: Set<() => void>;
}

/**
 * Ends the sessions of users that are removed from the metadata. Principals are known by identity, so that a client
 * with the same name from a certificate or an identity provider is not affected.
 */
export class Revocations {
  readonly #logger: Logger;
  readonly #byPrincipal = new WeakMap<Principal, Grant>();
  /** Weak, because an abandoned authentication has no end at which its grant could be released. */
  readonly #byUser = new Map<string, WeakRef<Grant>>();
  readonly #cleanup = new FinalizationRegistry<string>((user) => {
    if (this.#byUser.get(user)?.deref() === undefined) this.#byUser.delete(user);
  });

  /** The subscription ends with the store. */
  constructor(store: Pick<MetadataStore, 'state' | 'subscribe'>, logger: Logger) {
    this.#logger = logger;
    let known = store.state.scramCredentials;
    store.subscribe(
      ({ fromVersion, version }, { scramCredentials: users }) => {
        const before = known;
        known = users;
        if (users === before) return;
        const isSnapshot = version > fromVersion + 1;
        // A snapshot shares nothing with the state before it, so that every user would count as changed.
        const names = isSnapshot ? this.#byUser.keys() : Array.from(users.changesSince(before), ({ key }) => key);
        for (const name of names) if (endsSessions(before.get(name), users.get(name), isSnapshot)) this.#revoke(name);
      },
      { isFromNow: true },
    );
  }

  /** Ties a principal to its user. Call this in the turn in which the credential is read, so that no removal is missed. */
  track(principal: Principal): Principal {
    const { type, name } = principal;
    if (type !== 'User') return principal;
    let grant = this.#byUser.get(name)?.deref();
    if (grant === undefined) {
      grant = { isRevoked: false, listeners: new Set() };
      this.#byUser.set(name, new WeakRef(grant));
      this.#cleanup.register(grant, name);
    }
    this.#byPrincipal.set(principal, grant);
    return principal;
  }

  isRevoked(principal: Principal): boolean {
    return this.#byPrincipal.get(principal)?.isRevoked === true;
  }

  /** See `LoginService.onRevoked`. */
  onRevoked(principal: Principal, listener: () => void): () => void {
    const grant = this.#byPrincipal.get(principal);
    if (grant?.isRevoked) listener();
    else grant?.listeners.add(listener);
    return () => void grant?.listeners.delete(listener);
  }

  #revoke(user: string): void {
    const grant = this.#byUser.get(user)?.deref();
    this.#byUser.delete(user);
    if (grant === undefined) return;
    grant.isRevoked = true;
    const connections = grant.listeners.size;
    if (connections > 0) this.#logger.info({ user, connections }, 'closing the connections of a revoked user');
    for (const listener of grant.listeners) callSafely('onRevoked', listener, this.#logger);
    grant.listeners.clear();
  }
}

/**
 * @param isSnapshot - the steps in between are unknown, so a user that has kept no credential may have been removed and
 * created again
 */
function endsSessions(before: UserCredentials = [], after: UserCredentials = [], isSnapshot = false): boolean {
  const added = after.filter((one) => !before.some((other) => isSame(one, other)));
  if (added.some(hasRevokingSalt)) return true;
  return before.length > 0 && after.length === (isSnapshot ? added.length : 0);
}

/** The key depends on the password, the salt and the mechanism. */
function isSame(one: ScramCredential, other: ScramCredential): boolean {
  return Buffer.compare(one.storedKey, other.storedKey) === 0;
}
