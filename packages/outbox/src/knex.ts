import { invalid } from '@streambus/client/parts';
import { showValue } from '@streambus/runtime';
import type { Database } from './database.ts';

/** A transaction of Knex with the client `pg`, or Knex itself. */
export interface KnexTransaction {
  raw(text: string, values: readonly (string | null)[]): PromiseLike<unknown>;
}

/** Calls keep their order only if they get the same object. */
const adapters = new WeakMap<KnexTransaction, Database>();

/** Adapts a transaction of Knex for every method of an outbox except `relay`. @throws ClientError `CLIENT_INVALID` */
export function fromKnex(transaction: KnexTransaction): Database {
  if (typeof transaction?.raw !== 'function')
    throw invalid(`transaction of fromKnex is ${showValue(transaction)}; it must be a transaction of Knex`);
  const adapter = adapters.get(transaction) ?? {
    query(text, values) {
      const bindings = [...text.matchAll(/\$(\d+)/g)].map(([, number]) => values[Number(number) - 1] ?? null);
      return transaction.raw(text.replaceAll(/\$\d+/g, '?'), bindings) as ReturnType<Database['query']>;
    },
  };
  adapters.set(transaction, adapter);
  return adapter;
}
