import type { Queryable } from './database.ts';
import type { NewRow } from './rows.ts';
import type { OutboxTable } from './table.ts';

/** The last unfinished call of each connection. It resolves with the transaction id of the last insert, if known. */
const lastCalls = new WeakMap<Queryable, Promise<string | undefined>>();

/**
 * Inserts the rows of a connection one at a time, in the order of the calls. A row that has waited must not be
 * committed on its own after the application has rolled back, so:
 *
 * 1. A failure is reported only after the concurrent calls have finished.
 * 2. When an insert fails, the calls that wait for it fail too.
 * 3. A row is inserted only if the transaction of the row before it has not been rolled back.
 *
 * @returns the id of the row
 */
export async function insertInOrder(
  table: OutboxTable,
  transaction: Queryable,
  createRow: () => NewRow | Promise<NewRow>,
): Promise<string> {
  try {
    const row = createRow();
    const call = insertAfter(lastCalls.get(transaction), row, table, transaction);
    // Each insert through a pool of pg is a transaction of its own, and they may run concurrently.
    if (!('totalCount' in transaction)) lastCalls.set(transaction, call);
    await call.finally(() => {
      if (lastCalls.get(transaction) === call) lastCalls.delete(transaction);
    });
    return (await row).id;
  } catch (thrown) {
    // After a synchronous failure, the later calls of the same `Promise.all` have not been made yet.
    await Promise.resolve();
    await Promise.allSettled([lastCalls.get(transaction)]);
    throw thrown;
  }
}

async function insertAfter(
  earlier: Promise<string | undefined> | undefined,
  row: NewRow | Promise<NewRow>,
  table: OutboxTable,
  transaction: Queryable,
): Promise<string | undefined> {
  if (earlier === undefined && !(row instanceof Promise)) return await table.insert(transaction, row, undefined);
  const [encoded] = await Promise.allSettled([row, earlier]);
  const transactionId = await earlier;
  return encoded.status === 'fulfilled' ? await table.insert(transaction, encoded.value, transactionId) : transactionId;
}
