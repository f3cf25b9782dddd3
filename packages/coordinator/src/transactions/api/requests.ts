import type * as kafka from '@streambus/kafka';
import type { TransactionErrorName } from './errors.ts';

/** The states of a transactional id that clients can see. */
export const transactionStates = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
] as const;

/**
 * - `Empty`: a producer has registered and not begun a transaction yet.
 * - `Ongoing`: partitions are added to the transaction.
 * - `PrepareCommit`, `PrepareAbort`: decided; the markers are being written.
 * - `CompleteCommit`, `CompleteAbort`: every partition has its marker.
 * - `Dead`, `PrepareEpochFence`: states of Kafka that this coordinator never shows.
 */
export type TransactionState = (typeof transactionStates)[number];

/** A partition that takes part in a transaction. */
export interface TransactionPartition {
  readonly topic: string;
  readonly partitionIndex: number;
}

/** The producer that sends a request. */
interface ProducerOfTransaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Decides which error a fenced producer gets, and for EndTxn the generation of the protocol. */
  readonly apiVersion: number;
}

/** InitProducerId, versions 0 to 5, with a transactional id. A new producer has the id and the epoch -1. */
export interface InitProducerRequest extends ProducerOfTransaction {
  readonly transactionTimeoutMs: number;
}

/** The producer id and epoch to use from now on. With an error both are -1. */
export interface ProducerResponse {
  readonly error: TransactionErrorName;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * AddPartitionsToTxn, versions 0 to 5, for one transaction; or AddOffsetsToTxn with the group's partition of the
 * offsets topic.
 */
export interface AddPartitionsRequest extends ProducerOfTransaction {
  readonly partitions: readonly TransactionPartition[];
  /** Only checks that the partitions are part of the open transaction. */
  readonly verifyOnly: boolean;
}

/** The response to {@link AddPartitionsRequest}. */
export interface AddPartitionsResponse {
  /**
   * The error of the transaction, which all partitions have then. Partitions fail one by one only with `verifyOnly`.
   */
  readonly error: TransactionErrorName;
  /** In the order of the request. */
  readonly partitions: readonly (TransactionPartition & { readonly error: TransactionErrorName })[];
}

/** EndTxn, versions 0 to 5. From version 5 on, the producer gets another epoch for its next transaction (KIP-890). */
export interface EndTransactionRequest extends ProducerOfTransaction {
  /** False to abort. */
  readonly committed: boolean;
}

/** A transactional id, as DescribeTransactions shows it. With an error only `transactionalId` has a meaning. */
export interface DescribedTransaction {
  readonly error: TransactionErrorName;
  readonly transactionalId: string;
  /** Empty with an error. */
  readonly transactionState: TransactionState | '';
  readonly transactionTimeoutMs: number;
  /** Wall time, in milliseconds; -1 before the first transaction. */
  readonly transactionStartTimeMs: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The partitions of the open transaction that have no marker yet. */
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

/**
 * ListTransactions, versions 0 to 2. Empty filters, a duration of -1 and a pattern of `null` or `''` match everything.
 */
export interface ListTransactionsRequest extends kafka.ListTransactionsRequest {}

/** A transactional id in a list. */
export interface ListedTransaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly transactionState: TransactionState;
}

/** The response to ListTransactions, in no particular order. */
export interface ListTransactionsResponse {
  readonly error: TransactionErrorName;
  readonly unknownStateFilters: readonly string[];
  readonly transactionStates: readonly ListedTransaction[];
}
