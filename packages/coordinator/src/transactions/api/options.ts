import { defineOptions, is, type OptionsReader } from '@streambus/runtime';
import * as z from 'zod/mini';
import { integer, invalidOptions } from '../../api/option-rules.ts';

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
   * Estimated memory of the transactional ids of all partitions. Beyond it a new one gets COORDINATOR_NOT_AVAILABLE.
   * Stored ids always load. Default: no limit.
   */
  readonly maxHeldBytes?: number;
  /**
   * Partitions of one transaction. Beyond it: TRANSACTION_ABORTABLE, or INVALID_TXN_STATE for clients that do not know
   * that error. Default 10,000.
   */
  readonly maxPartitionsPerTransaction?: number;
  /** Waiting calls per partition. Beyond it: COORDINATOR_NOT_AVAILABLE. Default 100,000. */
  readonly maxPendingCallsPerPartition?: number;
  /**
   * Whether the transaction log may lack later epochs of a producer id, because it has lost records. A new instance of
   * that producer gets a new id: partitions would refuse the next stored epoch, or share it with the old instance.
   * Default: never.
   */
  readonly mayLackEpochs?: (producerId: number) => boolean;
}

/** {@link TransactionCoordinatorOptions} with the defaults. */
export type ResolvedTransactionCoordinatorOptions = Required<TransactionCoordinatorOptions>;

const dayMs = 24 * 3_600_000;

export const resolveTransactionCoordinatorOptions: OptionsReader<
  TransactionCoordinatorOptions,
  ResolvedTransactionCoordinatorOptions
> = defineOptions(
  'createTransactionCoordinator',
  () =>
    z.object({
      partitionCount: integer(50, 1, 100_000),
      maxTransactionTimeoutMs: integer(900_000),
      transactionalIdExpirationMs: integer(7 * dayMs),
      expirationCheckIntervalMs: integer(3_600_000),
      appendTimeoutMs: integer(5000),
      markerWaitMs: integer(1000, 0),
      maxTransactionalIdsPerPartition: integer(1_000_000),
      maxHeldBytes: integer(Number.MAX_SAFE_INTEGER, 1, Number.MAX_SAFE_INTEGER),
      maxPartitionsPerTransaction: integer(10_000),
      maxPendingCallsPerPartition: integer(100_000),
      mayLackEpochs: z._default(z.custom<(producerId: number) => boolean>(...is.function), () => () => false),
    }),
  invalidOptions,
);
