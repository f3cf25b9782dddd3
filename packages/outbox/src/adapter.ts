import { isObject, warnOnce } from '@streambus/runtime';
import type { Queryable } from './database.ts';
import type { NewRow } from './rows.ts';
import { currentTransactionId, type OutboxTable, transactionIdOf } from './table.ts';

interface Call {
  /** Resolves with the id of its transaction, if known. */
  readonly finished: Promise<string | undefined>;
  /** Whether the query was issued during the call, so that it precedes any later `commit` or `rollback`. */
  readonly isImmediate: boolean;
  /** Whether the connection had its query and that of another call at the same time. */
  overlaps?: boolean;
}

/**
 * A connection on which the outbox does not see the application's queries. A row is inserted during its call, unless it
 * or an earlier one waits for a codec. Such a call notes its transaction, and the insert checks how that has ended.
 */
class Adapter implements Queryable {
  readonly #connection: Queryable;
  #lastCall: Call | undefined;
  #runningQuery: Promise<unknown> | undefined;

  constructor(connection: Queryable) {
    this.#connection = connection;
  }

  async query(text: string, values: (string | null)[]): Promise<unknown> {
    const query = Promise.resolve(this.#connection.query(text, values));
    this.#runningQuery = query;
    try {
      return await query;
    } finally {
      if (this.#runningQuery === query) this.#runningQuery = undefined;
    }
  }

  async insert(table: OutboxTable, row: NewRow | Promise<NewRow>, serialize: boolean | undefined): Promise<string> {
    const earlier = this.#lastCall;
    const isNext = earlier === undefined || (earlier.isImmediate && !serialize);
    const call: Call =
      isNext && !(row instanceof Promise)
        ? { finished: table.insert(this, row, undefined), isImmediate: true }
        : { finished: this.#insertAfter(earlier?.finished, table, row), isImmediate: false };
    this.#lastCall = call;
    if (call.isImmediate && earlier !== undefined) {
      earlier.overlaps = true;
      call.overlaps = true;
    }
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
      if (this.#lastCall === call) this.#lastCall = undefined;
    }
    return (await row).id;
  }

  async #insertAfter(
    earlier: Call['finished'] | undefined,
    table: OutboxTable,
    row: NewRow | Promise<NewRow>,
  ): Call['finished'] {
    // The connection may take one query at a time, and a query that is running tells the transaction too.
    const noted =
      this.#runningQuery?.then(transactionIdOf) ??
      (table.returnsTransactionIds ? currentTransactionId(this) : undefined);
    const [encoded, own] = await Promise.allSettled([row, noted, earlier]);
    if (own.status === 'rejected' && hasSqlState(own.reason)) throw own.reason;
    // Without an id of its own, the row is taken to share the transaction, and so the failure, of the one before it.
    const transactionId = (own.status === 'fulfilled' ? own.value : undefined) ?? (await earlier);
    while (this.#runningQuery !== undefined) await Promise.allSettled([this.#runningQuery]);
    return encoded.status === 'fulfilled' ? await table.insert(this, encoded.value, transactionId) : transactionId;
  }
}

/** The classes are listed, because codes of Node such as EBUSY have five characters too. */
const sqlState = /^(\d[\dA-Z]|F0|HV|P0|XX)[\dA-Z]{3}$/;

/** Whether an error comes from the database. Query builders keep the driver's error as `cause`. */
function hasSqlState(error: unknown): boolean {
  const causes = isObject(error) ? [error, Reflect.get(error, 'cause')] : [];
  return causes.some((cause) => isObject(cause) && sqlState.test(String(Reflect.get(cause, 'code'))));
}

const adapters = new WeakMap<Queryable, Adapter>();

export function adapterOf(connection: Queryable): Adapter {
  const adapter = adapters.get(connection) ?? new Adapter(connection);
  adapters.set(connection, adapter);
  return adapter;
}
