import type { TransactionGuard } from './transaction-guards.ts';
import type { CheckedBatch } from './validate-records.ts';

export interface InspectOptions {
  /** Accepts a batch of a producer without sequence numbers: a coordinator writes each of its records once. */
  readonly isUnsequenced?: boolean;
  /**
   * Accepts timestamps however far they are from this broker's clock: they are those of the cluster, and this clock may
   * be wrong.
   */
  readonly anyTimestamp?: boolean;
}

export interface AppendOptions extends InspectOptions {
  /** `all` refuses the batch while fewer replicas are in sync than `min.insync.replicas`. Default `leader`. */
  readonly acks?: 'leader' | 'all';
  /**
   * Allows a transactional batch to open a transaction, after the coordinator has confirmed it. Required unless the
   * producer's transaction is open. See {@link Partition.verifyTransaction}.
   */
  readonly guard?: TransactionGuard;
  /**
   * Batches for the offsets directly before and after this one, if it is accepted. A crash can leave the first of them
   * alone in the log.
   */
  readonly before?: CheckedBatch;
  readonly after?: CheckedBatch;
}
