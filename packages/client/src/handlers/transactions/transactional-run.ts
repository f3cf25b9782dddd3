import type { GroupReadOptions } from '../../consumer/group/group-options.ts';
import type { ReceivedRecord } from '../../consumer/read/received-record.ts';
import type { HandlerOptions } from '../handler-options.ts';

/** Options of `runInTransactions`. A dead letter is written in a transaction, like any other result. */
export interface TransactionalRunOptions extends GroupReadOptions, HandlerOptions {
  /** The transaction timeout, after which the cluster aborts a transaction, in milliseconds. Default 60,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * Receives the cause of each abort, and the record if its handler threw or used its transaction too late. Default: it
   * is emitted as a process warning, which Node.js prints.
   */
  readonly onError?: ((error: unknown, record?: ReceivedRecord<unknown, unknown>) => void) | undefined;
}
