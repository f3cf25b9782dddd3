import { BrokerError, type PeerRpc } from '@streambus/broker-api';
import {
  createTransactionCoordinator,
  type GroupCoordinator,
  type ProducerIdAllocator,
  type TransactionCoordinator,
} from '@streambus/coordinator';
import { transactionsTopicName } from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import type { Closers } from '@streambus/runtime';
import type { BrokerConfig, BrokerPorts } from '@streambus/settings';
import { limits, memoryBudgetsOf } from '@streambus/settings';
import { createOffsetsLog, type OffsetsLogDependencies } from '../state-topics/offsets-log.ts';
import { createPartitionMarkers, type PartitionMarkers } from './partition-markers.ts';
import { createTransactionMarkers } from './transaction-markers.ts';

export interface TransactionsDependencies extends BrokerPorts {
  readonly store: MetadataStore;
  readonly partitions: PartitionManager;
  readonly contact: OffsetsLogDependencies['contact'];
  readonly peers: Pick<PeerRpc, 'call'>;
  /** Coordinates the groups whose offsets are committed in transactions. */
  readonly coordinator: GroupCoordinator;
  readonly producerIds: ProducerIdAllocator;
  /** Whether a producer id is from before a recovery, which may have lost its latest epochs. */
  readonly mayLackEpochs: (producerId: number) => boolean;
  /** Called with the time from each request to commit until `read_committed` consumers can read the records. */
  readonly onCommitLatency: (latencyMs: number) => void;
}

export interface Transactions {
  readonly transactions: TransactionCoordinator;
  readonly partitionMarkers: PartitionMarkers;
}

/** Creates the coordinator of the transactional ids whose partitions this broker leads. */
export function startTransactions(
  config: BrokerConfig,
  dependencies: TransactionsDependencies,
  closers: Closers,
): Transactions {
  const { clock, logger, producerIds, onCommitLatency } = dependencies;
  const ending = new AbortController();
  const partitionMarkers = createPartitionMarkers(dependencies);
  const markers = createTransactionMarkers({ ...dependencies, nodeId: config.nodeId, here: partitionMarkers });
  const topic = transactionsTopicName;
  const transactions = createTransactionCoordinator(
    {
      partitionCount: config.transactionStateLogNumPartitions,
      maxTransactionTimeoutMs: config.transactionMaxTimeoutMs,
      transactionalIdExpirationMs: config.transactionalIdExpirationMs,
      // Ids with a short expiration would otherwise pile up for an hour.
      expirationCheckIntervalMs: Math.min(Math.max(config.transactionalIdExpirationMs, 60_000), 3_600_000),
      maxHeldBytes: memoryBudgetsOf(config).transactionalIdBytes,
      maxPendingCallsPerPartition: limits.maxPendingCallsPerPartition,
      mayLackEpochs: dependencies.mayLackEpochs,
    },
    {
      clock,
      logger,
      producerIds,
      onCommitLatency,
      log: createOffsetsLog({ ...dependencies, topic }, ending.signal),
      writeMarkers: markers.write,
    },
  );
  closers.add(() => {
    ending.abort(new BrokerError('BROKER_STOPPING', 'the broker is stopping'));
    markers.stop();
    return transactions.close();
  });
  return { transactions, partitionMarkers };
}
