import { invalid } from '@streambus/client/parts';
import { isObject } from '@streambus/runtime';
import type { Database } from './database.ts';
import { isPgClient, isPgPool } from './pg-client.ts';

/** A transaction or database of `drizzle-orm/node-postgres`. */
export interface DrizzleTransaction {
  readonly _: { readonly session: object };
}

/**
 * Returns the client of `pg` on which a transaction of Drizzle runs, for every method of an outbox except `relay`. The
 * outbox then sees Drizzle's savepoints and `commit`. Drizzle's logger does not see the outbox's queries.
 *
 * @throws ClientError `CLIENT_INVALID`, also for another driver
 */
export function fromDrizzle(transaction: DrizzleTransaction): Database {
  const { client }: { readonly client?: Database } = Object(transaction?._?.session);
  if (isObject(client) && (isPgClient(client) || isPgPool(client))) return client;
  throw invalid(
    'transaction of fromDrizzle has no client of pg; it must be a transaction of drizzle-orm/node-postgres, and the README has an adapter for other drivers',
  );
}
