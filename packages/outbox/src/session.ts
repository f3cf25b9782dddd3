import { setMaxListeners } from 'node:events';
import { ClientError } from '@streambus/client/parts';
import { type Clock, untilAborted } from '@streambus/runtime';
import type { Database, DatabaseConnection, DatabasePool } from './database.ts';

/** Makes the server release the lock about 30 seconds after the relay's machine has vanished, not after two hours. */
const keepAliveSettings = `set tcp_keepalives_idle = 15; set tcp_keepalives_interval = 5;
  set tcp_keepalives_count = 3; set tcp_user_timeout = 30000`;

/** One database connection of a relay, with a timeout for each step. It cannot be used after a failure. */
export class Session implements Database {
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #ended = new AbortController();
  #connection: DatabaseConnection | undefined;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
    // Each row in flight listens for the end.
    setMaxListeners(0, this.#ended.signal);
  }

  /** Aborted when the connection has ended, and with it the lock. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  async open(pool: DatabasePool, onNotification: () => void): Promise<void> {
    const connecting = pool.connect().then((connection) => {
      connection.on('error', (error) => this.end(error));
      connection.on('notification', onNotification);
      if (this.ended.aborted) connection.release(true);
      else this.#connection = connection;
    });
    const advice = '; the attempt keeps its place in the pool unless the pool has connectionTimeoutMillis';
    await this.#withTimeout('provide a connection', connecting, advice);
    // The two times are equal only in the first statement of a transaction.
    const open = await this.query('select 1 where transaction_timestamp() <> statement_timestamp()', []);
    if (open.rows.length > 0) {
      const message = 'a connection was returned to the pool with an open transaction, which the relay has rolled back';
      throw new ClientError('CLIENT_INVALID', message);
    }
    // The server does not notice a closed connection while a statement is blocked, and would keep the lock.
    const statementTimeoutMs = Math.min(2 * this.#timeoutMs, 2 ** 31 - 1);
    // With `row_security = off`, a query fails if a policy applies to it, instead of silently skipping rows.
    await this.query(`${keepAliveSettings}; set statement_timeout = ${statementTimeoutMs}; set row_security = off`, []);
  }

  async query(text: string, values: (string | null)[]): Promise<{ readonly rows: readonly unknown[] }> {
    if (this.#connection === undefined) throw this.ended.reason;
    return await this.#withTimeout('respond', Promise.resolve(this.#connection.query(text, values)));
  }

  /** Destroys the connection. Back in the pool, it would keep the lock. */
  end(reason?: Error): void {
    this.#ended.abort(reason);
    this.#connection?.release(true);
    this.#connection = undefined;
  }

  async #withTimeout<T>(what: string, promise: Promise<T>, advice = ''): Promise<T> {
    const timer = this.#clock.setTimer(this.#timeoutMs, () => {
      const message = `PostgreSQL did not ${what} within ${this.#timeoutMs} ms (databaseTimeoutMs)${advice}`;
      this.end(new ClientError('CLIENT_TIMEOUT', message, { retriable: true, outcome: 'unknown' }));
    });
    try {
      return await untilAborted(promise, this.ended);
    } finally {
      timer.cancel();
    }
  }
}
