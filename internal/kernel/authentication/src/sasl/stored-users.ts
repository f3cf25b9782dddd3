import { createHmac, timingSafeEqual } from 'node:crypto';
import type { MetadataState, UserCredentials } from '@streambus/metadata';
import type { Clock, Random } from '@streambus/runtime';
import type { Principal, ScramMechanism, ScramUser } from '@streambus/security';
import { matchesPassword, type NamedCredential } from './password-hashing.ts';
import { type PasswordClient, PasswordQueue } from './password-queue.ts';
import type { Revocations } from './revocations.ts';

type Users = MetadataState['scramCredentials'];

/** The credential to compare with while the cluster has no users. */
const firstCredential: NamedCredential = {
  mechanism: 'SCRAM-SHA-256',
  iterations: 4096,
  salt: new Uint8Array(16),
  storedKey: new Uint8Array(32),
  serverKey: new Uint8Array(32),
};

/** The users whose credentials are in the metadata. */
export class StoredUsers {
  readonly #current: () => Users;
  readonly #revocations: Pick<Revocations, 'track'>;
  readonly #queue: PasswordQueue;
  /** A secret that only this process knows. */
  readonly #memoryKey: Uint8Array;
  /** The last correct password of each user, as a digest keyed with {@link #memoryKey}. */
  readonly #known = new Map<string, { readonly credential: NamedCredential; readonly code: Uint8Array }>();
  #standIn: { readonly users: Users; readonly credential: NamedCredential } | undefined;

  constructor(
    current: () => Users,
    { clock, random }: { readonly clock: Clock; readonly random: Random },
    revocations: Pick<Revocations, 'track'>,
  ) {
    this.#revocations = revocations;
    this.#current = current;
    this.#queue = new PasswordQueue(clock);
    this.#memoryKey = random.bytes(32);
  }

  /** Returns the credential of a user for SCRAM. */
  find(name: string, mechanism: ScramMechanism): ScramUser | undefined {
    const credential = this.#current()
      .get(name)
      ?.find((each) => each.mechanism === mechanism);
    return credential && { credential, principal: this.#revocations.track({ type: 'User', name }) };
  }

  /**
   * Checks the password that a client sent with PLAIN. If a user has credentials for several mechanisms, the one that
   * was set last counts.
   *
   * An unknown user takes as long as a wrong password, so that the time does not reveal which users exist. A password
   * that was accepted before takes microseconds, so that thousands of clients can reconnect at once.
   */
  async checkPassword(name: string, password: string, client: PasswordClient): Promise<Principal | undefined> {
    const principal = { type: 'User', name };
    if (this.#remembers(name, password)) return this.#revocations.track(principal);
    const isCorrect = await this.#queue.run(client, async () => {
      if (this.#current().has(name)) this.#revocations.track(principal);
      // Another connection may have authenticated with it meanwhile.
      if (this.#remembers(name, password)) return true;
      const credential = decisive(this.#current().get(name));
      const matches = await matchesPassword(password, credential ?? this.#usualCredential());
      if (!matches || credential === undefined) return false;
      this.#known.set(name, { credential, code: this.#codeOf(name, password) });
      this.#forgetRemoved();
      return true;
    });
    return isCorrect ? principal : undefined;
  }

  #forgetRemoved(): void {
    const users = this.#current();
    if (this.#known.size <= users.size) return;
    for (const name of this.#known.keys()) if (!users.has(name)) this.#known.delete(name);
  }

  #remembers(name: string, password: string): boolean {
    const known = this.#known.get(name);
    if (known === undefined) return false;
    if (known.credential !== decisive(this.#current().get(name))) {
      this.#known.delete(name);
      return false;
    }
    return timingSafeEqual(known.code, this.#codeOf(name, password));
  }

  #codeOf(name: string, password: string): Uint8Array {
    return createHmac('sha256', this.#memoryKey).update(`${name}\0${password}`).digest();
  }

  /** Returns a credential that takes as long to check as the credentials of most users. */
  #usualCredential(): NamedCredential {
    const users = this.#current();
    if (this.#standIn?.users !== users) this.#standIn = { users, credential: usualCredential(users) };
    return this.#standIn.credential;
  }
}

/**
 * Returns the credential that holds a user's current password; undefined if the user has none. The order of old
 * credentials is unknown, so the first of them is used.
 */
function decisive(credentials: UserCredentials | undefined): NamedCredential | undefined {
  return credentials?.find(({ isOutdated }) => isOutdated !== true);
}

/** A sample of this many users is representative enough. */
const maxSampled = 1000;

function usualCredential(users: Users): NamedCredential {
  const counts = new Map<string, number>();
  let usual = firstCredential;
  let most = 0;
  let sampled = 0;
  for (const [, credentials] of users) {
    if (sampled++ === maxSampled) break;
    const credential = decisive(credentials);
    if (credential === undefined) continue;
    const kind = `${credential.mechanism} ${credential.iterations}`;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    if (count <= most) continue;
    most = count;
    usual = credential;
  }
  return usual;
}
