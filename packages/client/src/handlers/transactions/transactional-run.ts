import { type GroupReadOptions, groupRules } from '../../consumer/group/group-options.ts';
import type { ReceivedRecord } from '../../consumer/read/received-record.ts';
import { acceptOptions, type OptionRule } from '../../support/options/option-rules.ts';
import {
  functionRule,
  millisecondsRule,
  type RetryPolicy,
  retryRules,
  warnOfIgnoredAttempts,
} from '../handler-options.ts';

/** Options of `runInTransactions`. A dead letter is written in a transaction, like any other result. */
export interface TransactionalRunOptions extends GroupReadOptions, RetryPolicy {
  /** The transaction timeout, after which the cluster aborts a transaction, in milliseconds. Default 60,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * Receives the cause of each abort, and the record if its handler threw or used its transaction too late. Default: it
   * is emitted as a process warning, which Node.js prints.
   */
  readonly onError?: ((error: unknown, record?: ReceivedRecord<unknown, unknown>) => void) | undefined;
}

const rules: { readonly [Name in keyof TransactionalRunOptions]-?: OptionRule } = {
  ...groupRules,
  ...retryRules,
  timeoutMs: millisecondsRule(1),
  onError: functionRule,
};

/** @returns a copy @throws ClientError `CLIENT_INVALID` that names every problem */
export function acceptTransactionalRun(options: TransactionalRunOptions): TransactionalRunOptions {
  const own = acceptOptions('runInTransactions', options, rules, ['group']);
  warnOfIgnoredAttempts('runInTransactions', own);
  return own;
}
