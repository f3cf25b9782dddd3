import { type OptionRules, resolveOptions } from '../../api/option-rules.ts';

/** Options of a transaction coordinator. Names and defaults are those of Kafka's broker if it has them. */
export interface TransactionCoordinatorOptions {
  /**
   * Partitions of the transaction log (`transaction.state.log.num.partitions`). It must not change during the life of a
   * cluster. Default 50.
   */
  readonly partitionCount?: number;
  /** The longest timeout that a producer can request (`transaction.max.timeout.ms`). Default 900,000. */
  readonly maxTransactionTimeoutMs?: number;
  /**
   * How long a transactional id is kept after its last use (`transactional.id.expiration.ms`). An id with an open
   * transaction does not expire. Default 7 days.
   */
  readonly transactionalIdExpirationMs?: number;
  /**
   * The interval at which expired ids are deleted (`transaction.remove.expired.transaction.cleanup.interval.ms`).
   * Default 1 hour.
   */
  readonly expirationCheckIntervalMs?: number;
  /** How long a call waits until its record is durable. Beyond it: COORDINATOR_NOT_AVAILABLE. Default 5000. */
  readonly appendTimeoutMs?: number;
  /**
   * How long a call that begins the next transaction waits for the markers of the last one. After that it fails with
   * CONCURRENT_TRANSACTIONS, and clients retry. Default 1000; 0 responds at once.
   */
  readonly markerWaitMs?: number;

  /** Transactional ids per partition. Beyond it a new one gets COORDINATOR_NOT_AVAILABLE. Default 1,000,000. */
  readonly maxTransactionalIdsPerPartition?: number;
  /**
   * Partitions of one transaction. Beyond it: TRANSACTION_ABORTABLE, or INVALID_TXN_STATE for clients that do not know
   * that error. Default 10,000.
   */
  readonly maxPartitionsPerTransaction?: number;
  /** Waiting calls per partition. Beyond it: COORDINATOR_NOT_AVAILABLE. Default 100,000. */
  readonly maxPendingCallsPerPartition?: number;
}

/** {@link TransactionCoordinatorOptions} with the defaults. */
export type ResolvedTransactionCoordinatorOptions = Required<TransactionCoordinatorOptions>;

const maxTimeMs = 2 ** 31 - 1;
const maxCount = 2 ** 31 - 1;
const dayMs = 24 * 3_600_000;

type OptionName = keyof TransactionCoordinatorOptions;

const rules: OptionRules<OptionName> = {
  partitionCount: [50, 1, 100_000],
  maxTransactionTimeoutMs: [900_000, 1, maxTimeMs],
  transactionalIdExpirationMs: [7 * dayMs, 1, maxTimeMs],
  expirationCheckIntervalMs: [3_600_000, 1, maxTimeMs],
  appendTimeoutMs: [5000, 1, maxTimeMs],
  markerWaitMs: [1000, 0, maxTimeMs],
  maxTransactionalIdsPerPartition: [1_000_000, 1, maxCount],
  maxPartitionsPerTransaction: [10_000, 1, maxCount],
  maxPendingCallsPerPartition: [100_000, 1, maxCount],
};

/**
 * Validates the options and adds the defaults.
 *
 * @throws CoordinatorError `COORDINATOR_OPTION_INVALID`
 */
export function resolveTransactionCoordinatorOptions(
  options: TransactionCoordinatorOptions,
): ResolvedTransactionCoordinatorOptions {
  return resolveOptions(rules, options);
}
