import type { TransactionMarker } from '@streambus/kafka';
import type { Clock, Logger } from '@streambus/runtime';
import type { CallOptions } from '../../api/call-options.ts';
import type { OffsetsLog } from '../../api/offsets-log.ts';
import type { ProducerIdAllocator } from '../../producers/producer-id-allocator.ts';
import type {
  AddPartitionsRequest,
  AddPartitionsResponse,
  DescribedTransaction,
  EndTransactionRequest,
  InitProducerRequest,
  ListTransactionsRequest,
  ListTransactionsResponse,
  ProducerResponse,
  TransactionPartition,
} from './requests.ts';
import type { TransactionCoordinatorStatistics } from './statistics.ts';

/** The marker of a decided transaction. */
export interface DecisionMarker extends TransactionMarker {
  /**
   * 2 if its epoch is higher than that of the records. Partitions then refuse a late marker of an earlier transaction
   * (WriteTxnMarkers 2). Else 0.
   */
  readonly transactionVersion: number;
}

export interface TransactionCoordinatorDependencies {
  readonly clock: Clock;
  /** The log of `__transaction_state`. */
  readonly log: OffsetsLog;
  readonly producerIds: Pick<ProducerIdAllocator, 'allocate'>;
  /**
   * Writes the end of a transaction into its partitions. Resolves when the marker is replicated in all partitions that
   * still exist. It retries for as long as that takes, and rejects only when the signal is aborted, because another
   * coordinator takes over.
   */
  readonly writeMarkers: (
    marker: DecisionMarker,
    partitions: readonly TransactionPartition[],
    signal: AbortSignal,
  ) => Promise<void>;
  /** Default: no log. */
  readonly logger?: Logger;
  /** Called with the time from each request to commit until `read_committed` consumers can read the records. */
  readonly onCommitLatency?: (latencyMs: number) => void;
}

/**
 * The coordinator of transactions, for the partitions of `__transaction_state` that it has loaded.
 *
 * Methods that handle a Kafka request resolve with a response that has the protocol's error. They reject only with a
 * {@link CoordinatorError}: `COORDINATOR_CALL_CANCELLED`, `COORDINATOR_CLOSED`.
 */
export interface TransactionCoordinator {
  /** The partition of a transactional id: the hash of Kafka over `partitionCount`. */
  partitionFor(transactionalId: string): number;
  /**
   * Loads a partition: replays its log, continues to write the markers of decided transactions, and serves its
   * transactional ids. Until it resolves, requests for them get COORDINATOR_LOAD_IN_PROGRESS.
   *
   * Does nothing for a partition that is loaded or loading with this epoch. Resolves early if the partition is unloaded
   * meanwhile. Rejects if the log cannot be read; the partition is not loaded then.
   *
   * @param coordinatorEpoch - the leader epoch of the partition. Markers carry it, so that partitions refuse those of
   * an earlier coordinator.
   */
  load(partition: number, coordinatorEpoch: number): Promise<void>;
  /** Unloads a partition: waiting requests get NOT_COORDINATOR, and nothing more is appended to its log. */
  unload(partition: number): void;

  initProducer(request: InitProducerRequest, call?: CallOptions): Promise<ProducerResponse>;
  addPartitions(request: AddPartitionsRequest, call?: CallOptions): Promise<AddPartitionsResponse>;
  /** Resolves when the decision is durable. The markers follow. */
  endTransaction(request: EndTransactionRequest, call?: CallOptions): Promise<ProducerResponse>;
  describe(transactionalId: string): DescribedTransaction;
  /** Lists the transactional ids of all loaded partitions. */
  list(request: ListTransactionsRequest): Promise<ListTransactionsResponse>;

  statistics(): TransactionCoordinatorStatistics;
  /** Unloads all partitions and waits for pending appends. Does not close the log. */
  close(): Promise<void>;
}
