import { type GroupReadOptions, groupRules } from '../groups/group-options.ts';
import { checkOptions, type OptionRule } from '../reading/read-options.ts';

/** Options of `runInTransactions`. */
export interface TransactionalRunOptions extends GroupReadOptions {
  /** The initial backoff after an aborted transaction, in milliseconds. It doubles up to 5 minutes. Default 1000. */
  readonly retryDelayMs?: number;
  /** The transaction timeout, after which the cluster aborts a transaction, in milliseconds. Default 60,000. */
  readonly timeoutMs?: number;
  /** Receives the cause of each abort. Default: it is emitted as a process warning, which Node.js prints. */
  readonly onError?: (error: unknown) => void;
}

const milliseconds = (from: number): OptionRule => ({
  allowed: `a number of milliseconds from ${from}`,
  isAllowed: (value) => typeof value === 'number' && value >= from && Number.isFinite(value),
});

const rules: { readonly [Name in keyof TransactionalRunOptions]-?: OptionRule } = {
  ...groupRules,
  retryDelayMs: milliseconds(0),
  timeoutMs: milliseconds(1),
  onError: { allowed: 'a function', isAllowed: (value) => typeof value === 'function' },
};

/** @throws ClientError `CLIENT_INVALID` that names every problem */
export function checkTransactionalRun(options: TransactionalRunOptions): TransactionalRunOptions {
  checkOptions('runInTransactions', options, rules, ['group']);
  return options;
}
