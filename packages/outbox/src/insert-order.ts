import { isObject, warnOnce } from '@streambus/runtime';
import type { Queryable } from './database.ts';
import { SharedClient, sharedClientOf } from './pg-client.ts';
import type { NewRow } from './rows.ts';
import type { OutboxTable } from './table.ts';

interface Call {
  /** Resolves with the transaction id of the last insert, if known. */
  readonly finished: Promise<string | undefined>;
  /** Whether its query precedes any later `commit` or `rollback`. */
  readonly keepsPlace: boolean;
  /** Whether the application has issued a query since the call. */
  isFollowed?: boolean;
  /** Whether the connection had its query and that of another call at the same time. */
  overlaps?: boolean;
}

/** The last unfinished call of each connection. */
const lastCalls = new WeakMap<Queryable, Call>();

/**
 * Inserts the rows of a connection in the order of the calls. The query of a row precedes the application's next one,
 * unless the row or an earlier one waits for an asynchronous codec. Such a row may miss its transaction, so:
 *
 * 1. A failure is reported only after the concurrent calls have finished.
 * 2. When an insert fails, the calls that wait for it fail too.
 * 3. A row is inserted only if its transaction has not been rolled back. With an adapter, only the row before it tells.
 * 4. A call fails if its row has joined a later transaction, which may still be rolled back.
 *
 * @param serialize - whether every row waits for the insert before it; undefined if the user has not chosen
 * @returns the id of the row
 */
export async function insertInOrder(
  table: OutboxTable,
  transaction: Queryable,
  createRow: () => NewRow | Promise<NewRow>,
  serialize: boolean | undefined,
): Promise<string> {
  try {
    const row = createRow();
    const client = sharedClientOf(transaction);
    const call = startCall(table, client ?? transaction, row, lastCalls.get(transaction), serialize);
    // Each insert through a pool of pg is a transaction of its own, and they may run concurrently.
    if (!('totalCount' in transaction)) lastCalls.set(transaction, call);
    const stopWatching = client?.beforeNextQuery(() => {
      call.isFollowed = true;
    });
    try {
      await call.finished;
    } catch (thrown) {
      // A retry is not safe: the query may have run, and a second one could miss the transaction.
      if (call.overlaps && serialize === undefined && !hasSqlState(thrown)) {
        warnOnce(
          'an insert of the outbox failed while another one was running on its connection; if the connection takes one query at a time, set serializeInserts of createOutbox to true',
          'SB_OUTBOX_CONCURRENT_INSERT',
        );
      }
      throw thrown;
    } finally {
      stopWatching?.();
      if (lastCalls.get(transaction) === call) lastCalls.delete(transaction);
    }
    return (await row).id;
  } catch (thrown) {
    // After a synchronous failure, the later calls of the same `Promise.all` have not been made yet.
    await Promise.resolve();
    await Promise.allSettled([lastCalls.get(transaction)?.finished]);
    throw thrown;
  }
}

function startCall(
  table: OutboxTable,
  connection: Queryable,
  row: NewRow | Promise<NewRow>,
  earlier: Call | undefined,
  serialize: boolean | undefined,
): Call {
  if (row instanceof Promise || (earlier !== undefined && (serialize || !earlier.keepsPlace)))
    return { finished: insertAfter(earlier?.finished, row, table, connection), keepsPlace: false };
  // Behind a query of the application, the earlier row may belong to another transaction.
  if (connection instanceof SharedClient && earlier !== undefined && !earlier.isFollowed)
    return { finished: insertInTurn(earlier.finished, row, table, connection), keepsPlace: true };
  if (earlier !== undefined) earlier.overlaps = true;
  return { finished: table.insert(connection, row, undefined), keepsPlace: true, overlaps: earlier !== undefined };
}

/** Waits for the earlier insert, because `pg` deprecates concurrent queries, but lets no query overtake the row. */
function insertInTurn(
  earlier: Promise<string | undefined>,
  row: NewRow,
  table: OutboxTable,
  client: SharedClient,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    let inserted: Promise<string | undefined> | undefined;
    const insert = (after?: string): void => {
      stopWatching();
      inserted ??= table.insert(client, row, after);
      resolve(inserted);
    };
    const stopWatching = client.beforeNextQuery(() => insert());
    earlier.then(insert, () => insert());
  });
}

/** The classes are listed, because codes of Node such as EBUSY have five characters too. */
const sqlState = /^(\d[\dA-Z]|F0|HV|P0|XX)[\dA-Z]{3}$/;

/** Whether an error comes from the database. Query builders keep the driver's error as `cause`. */
function hasSqlState(error: unknown): boolean {
  const causes = isObject(error) ? [error, Reflect.get(error, 'cause')] : [];
  return causes.some((cause) => isObject(cause) && sqlState.test(String(Reflect.get(cause, 'code'))));
}

async function insertAfter(
  earlier: Promise<string | undefined> | undefined,
  row: NewRow | Promise<NewRow>,
  table: OutboxTable,
  transaction: Queryable,
): Promise<string | undefined> {
  // The application's next query may end the transaction, so its id is read before that.
  const client = transaction instanceof SharedClient ? transaction : undefined;
  let ownId: Promise<string | undefined> | undefined;
  const stopWatching = client?.beforeNextQuery((readTransactionId) => {
    ownId = readTransactionId();
    ownId.catch(() => {});
  });
  const [encoded, before] = await Promise.allSettled([row, earlier]);
  stopWatching?.();
  if (before.status === 'rejected') throw before.reason;
  const transactionId = ownId === undefined ? before.value : await ownId;
  return encoded.status === 'fulfilled' ? await table.insert(transaction, encoded.value, transactionId) : transactionId;
}
