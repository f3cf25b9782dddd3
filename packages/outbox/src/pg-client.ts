import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { type Clock, isObject } from '@streambus/runtime';
import { nodeClock } from '@streambus/runtime/node';
import type { Queryable } from './database.ts';
import type { NewRow } from './rows.ts';
import { type Boundary, boundaryOf } from './statements.ts';
import { currentTransactionId, type OutboxTable } from './table.ts';

interface QueuedRow {
  readonly kind: 'row';
  /** Set once the codec has finished. Resolves with the id of the row's transaction, and never rejects. */
  insert?: () => Promise<string | undefined>;
  /** Set once the end of the row's transaction has overtaken it. */
  missedTransactionId?: Promise<string | undefined>;
}

interface QueuedQuery {
  readonly kind: 'query';
  readonly boundary: Boundary | undefined;
  readonly issue: () => void;
  timer?: ReturnType<Clock['setTimer']>;
}

/** How long `begin`, `commit` or `rollback` waits for a codec. The transaction keeps its locks meanwhile. */
const codecTimeoutMs = 2000;

/** The clients that have unfinished calls. */
const queues = new Map<Queryable, ClientQueue>();

/** The queries of a codec and of an insert bypass their queue, which is waiting for them. */
const bypassed = new AsyncLocalStorage<ClientQueue>();

/**
 * Gives each row its place among the queries of a client of `pg`, whose `query` is wrapped until the queue is empty.
 *
 * 1. Rows are inserted one at a time, in the order of the calls. The application's queries keep their order too.
 * 2. No query overtakes a row, unless that waits for a codec, which may need the query's result.
 * 3. A savepoint statement never overtakes a row of its transaction.
 * 4. The end of a transaction overtakes a row only after a timeout. The insert then checks how the transaction ended.
 */
class ClientQueue {
  readonly #client: Queryable;
  readonly #direct: Queryable;
  readonly #unwrap: () => void;
  readonly #steps: (QueuedRow | QueuedQuery)[] = [];
  #isInserting = false;
  /** That of the preceding insert. It reveals a rollback through a `query` that was bound before it was wrapped. */
  #transactionId: string | undefined;

  constructor(client: Queryable) {
    this.#client = client;
    this.#direct = { query: (text, values) => bypassed.run(this, () => client.query(text, values)) };
    this.#unwrap = wrapQuery(client, (parameters, query) => {
      if (queues.get(client) !== this || bypassed.getStore() === this) return query();
      return deferQuery(parameters, AsyncResource.bind(query), (issue) => {
        this.#steps.push({ kind: 'query', boundary: boundaryOf(parameters[0]), issue });
        this.#advance();
      });
    });
  }

  /** @returns the id of the row */
  insert(table: OutboxTable, createRow: () => NewRow | Promise<NewRow>): Promise<string> {
    return new Promise((resolve, reject) => {
      const step: QueuedRow = { kind: 'row' };
      const onEncoded = (row: NewRow): void => {
        step.insert = async () => {
          const missed = step.missedTransactionId;
          try {
            const transactionId = await table.insert(this.#direct, row, missed ? await missed : this.#transactionId);
            resolve(row.id);
            return missed ? undefined : transactionId;
          } catch (thrown) {
            reject(thrown);
            return this.#transactionId;
          }
        };
        this.#advance();
      };
      const onFailed = (thrown: unknown): void => {
        step.insert = async () => {
          reject(thrown);
          return this.#transactionId;
        };
        this.#advance();
      };
      let row: NewRow | Promise<NewRow>;
      try {
        row = bypassed.run(this, createRow);
      } catch (thrown) {
        row = Promise.reject(thrown);
      }
      this.#steps.push(step);
      if (row instanceof Promise) row.then(onEncoded, onFailed);
      else onEncoded(row);
    });
  }

  #advance(): void {
    while (!this.#isInserting) {
      const [first] = this.#steps;
      if (first === undefined) {
        this.#close();
        return;
      }
      if (first.kind === 'row' && first.insert !== undefined) {
        this.#steps.shift();
        this.#isInserting = true;
        void first.insert().then((transactionId) => {
          this.#transactionId = transactionId;
          this.#isInserting = false;
          this.#advance();
        });
      } else if (!this.#issueNextQuery()) return;
    }
  }

  /** @returns false if there is none, or if it has to wait for a codec */
  #issueNextQuery(): boolean {
    const query = this.#steps.find((step) => step.kind === 'query');
    if (query === undefined) return false;
    if (query.boundary !== undefined && this.#rowsBefore(query).length > 0) {
      if (query.boundary === 'transaction')
        query.timer ??= nodeClock.setTimer(codecTimeoutMs, () => this.#overtakeRows(query));
      return false;
    }
    query.timer?.cancel();
    this.#steps.splice(this.#steps.indexOf(query), 1);
    this.#transactionId = undefined;
    query.issue();
    return true;
  }

  /** The queued rows of the query's transaction. */
  #rowsBefore(query: QueuedQuery): QueuedRow[] {
    const rows = this.#steps.slice(0, this.#steps.indexOf(query)).filter((step) => step.kind === 'row');
    return rows.filter((row) => row.missedTransactionId === undefined);
  }

  #overtakeRows(query: QueuedQuery): void {
    const transactionId = currentTransactionId(this.#direct);
    // Each row reports the failure when it has its turn.
    void Promise.allSettled([transactionId]);
    for (const row of this.#rowsBefore(query)) row.missedTransactionId = transactionId;
    this.#advance();
  }

  #close(): void {
    this.#unwrap();
    queues.delete(this.#client);
    // Before Node 24, an enabled storage slows down every promise of the process.
    if (queues.size === 0) bypassed.disable();
  }
}

/** @returns a function that restores `query` */
function wrapQuery(client: Queryable, intercept: (parameters: unknown[], query: () => unknown) => unknown): () => void {
  const original = client.query;
  const isInherited = !Object.hasOwn(client, 'query');
  const wrapper = (...parameters: unknown[]): unknown =>
    intercept(parameters, () => Reflect.apply(original, client, parameters));
  Object.assign(client, { query: wrapper });
  return () => {
    // The application may have installed a wrapper of its own meanwhile.
    if (client.query !== wrapper) return;
    if (isInherited) Reflect.deleteProperty(client, 'query');
    else client.query = original;
  };
}

/** Returns what `pg` would: a submittable such as a cursor, or else a promise, which a caller with a callback ignores. */
function deferQuery([config]: unknown[], query: () => unknown, enqueue: (issue: () => void) => void): unknown {
  const issue = async (): Promise<unknown> => query();
  const result = new Promise((resolve) => enqueue(() => resolve(issue())));
  return isObject(config) && typeof Reflect.get(config, 'submit') === 'function' ? config : result;
}

/** False for a pool or an adapter, through which the application's `commit` does not pass. */
export function isPgClient(transaction: Queryable): boolean {
  return Object.hasOwn(transaction, 'connectionParameters') && Object.isExtensible(transaction);
}

/** @returns the id of the row */
export function insertOnClient(
  table: OutboxTable,
  client: Queryable,
  createRow: () => NewRow | Promise<NewRow>,
): Promise<string> {
  const queue = queues.get(client) ?? new ClientQueue(client);
  queues.set(client, queue);
  return queue.insert(table, createRow);
}
