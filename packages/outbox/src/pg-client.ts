import type { Queryable } from './database.ts';
import { currentTransactionId } from './table.ts';

/** @param readTransactionId - issues one query, which all listeners share */
type Listener = (readTransactionId: () => Promise<string | undefined>) => void;

/**
 * A client of `pg` that the outbox shares with the application. A row can wait for its turn only if the outbox learns of
 * a `commit` before that is sent. `pg` has no event for this, so `query` is wrapped while there are listeners. The
 * application's queries are passed on at once, and unchanged.
 */
export class SharedClient implements Queryable {
  readonly #client: Queryable;
  readonly #listeners = new Set<Listener>();
  #unwrap: (() => void) | undefined;
  #isOwnQuery = false;

  constructor(client: Queryable) {
    this.#client = client;
  }

  /** Issues a query of the outbox, which calls no listener. */
  query(text: string, values: (string | null)[]): PromiseLike<unknown> {
    this.#isOwnQuery = true;
    try {
      return this.#client.query(text, values);
    } finally {
      this.#isOwnQuery = false;
    }
  }

  /** Calls a listener once, just before the application's next query. @returns a function that removes it */
  beforeNextQuery(listener: Listener): () => void {
    this.#listeners.add(listener);
    this.#unwrap ??= this.#wrap();
    return () => this.#remove(listener);
  }

  #remove(listener: Listener): void {
    this.#listeners.delete(listener);
    if (this.#listeners.size > 0) return;
    this.#unwrap?.();
    this.#unwrap = undefined;
  }

  #wrap(): () => void {
    const client = this.#client;
    const original = client.query;
    const isInherited = !Object.hasOwn(client, 'query');
    const wrapper: Queryable['query'] = (...parameters) => {
      let transactionId: Promise<string | undefined> | undefined;
      for (const listener of this.#isOwnQuery ? [] : this.#listeners) {
        this.#remove(listener);
        listener(() => (transactionId ??= currentTransactionId(this)));
      }
      return original.apply(client, parameters);
    };
    client.query = wrapper;
    return () => {
      // The application may have installed a wrapper of its own meanwhile.
      if (client.query !== wrapper) return;
      if (isInherited) Reflect.deleteProperty(client, 'query');
      else client.query = original;
    };
  }
}

const sharedClients = new WeakMap<Queryable, SharedClient>();

/** @returns undefined for a pool or an adapter, through which the application's `commit` does not pass */
export function sharedClientOf(transaction: Queryable): SharedClient | undefined {
  if (!Object.hasOwn(transaction, 'connectionParameters') || !Object.isExtensible(transaction)) return undefined;
  const shared = sharedClients.get(transaction) ?? new SharedClient(transaction);
  sharedClients.set(transaction, shared);
  return shared;
}
