import {
  CoordinatorError,
  type OffsetsLog,
  type OffsetsLogBatch,
  type OffsetsRecord,
  type OffsetsTransaction,
  type StoredOffsetsRecord,
} from '@streambus/coordinator';
import {
  batchesIn,
  batchIsControl,
  batchIsTransactional,
  batchLastOffset,
  batchProducerId,
  decodeRecords,
  decodeTransactionMarker,
  encodeRecordBatch,
} from '@streambus/kafka';
import type { MetadataStore } from '@streambus/metadata';
import type { PartitionManager } from '@streambus/partitions';
import {
  type AppendResult,
  type Partition,
  PartitionError,
  type RefusedBatch,
  type TransactionGuard,
} from '@streambus/replication';
import { assert, type Clock, untilAborted } from '@streambus/runtime';
import type { BeforeLoad } from './rewind-groups.ts';

/** Bytes read at once while groups are loaded. */
const loadBytes = 1024 * 1024;

/** Time for a commit to be replicated (Kafka's `offsets.commit.timeout.ms`). */
const commitTimeoutMs = 5_000;

export interface OffsetsLogDependencies {
  /** The internal topic that stores the coordinator's state. */
  readonly topic: string;
  readonly store: Pick<MetadataStore, 'state'>;
  readonly partitions: Pick<PartitionManager, 'lookup'>;
  /** Whether other brokers may have become leaders of the partitions without this broker knowing. */
  readonly contact: { readonly isLost: boolean };
  readonly formerLeaseMs?: OffsetsLog['formerLeaseMs'];
  readonly beforeLoad?: BeforeLoad | undefined;
  readonly clock: Clock;
}

/**
 * The log of a coordinator, stored in the partitions of its internal topic.
 *
 * @param ending - aborts waiting calls; their records may be stored nevertheless
 */
export function createOffsetsLog(
  { topic, store, partitions, contact, formerLeaseMs = () => 0, beforeLoad, clock }: OffsetsLogDependencies,
  ending: AbortSignal,
): OffsetsLog {
  const leading = (index: number): Partition => {
    const lookup = partitions.lookup(topic, index);
    if (lookup.kind === 'leading') return lookup.partition;
    throw new CoordinatorError('COORDINATOR_NOT_LEADER', `this broker is not the leader of ${topic}-${index}`);
  };
  const acknowledged = async (partition: Partition, result: AppendResult): Promise<void> => {
    if (result.kind === 'refused') throw refusal(partition, result);
    await untilAborted(partition.whenAcknowledged(result.endOffset, { timeoutMs: commitTimeoutMs }), ending);
  };
  const log: OffsetsLog = {
    get partitionCount() {
      return store.state.topics.get(topic)?.partitions.length;
    },
    isLeader: (index) => !contact.isLost && partitions.lookup(topic, index).kind === 'leading',
    formerLeaseMs,
    async append(index, records, transaction) {
      const partition = leading(index);
      const bytes = encodeOffsetsRecords(records, clock.wallTimeMs(), transaction);
      const guard = transaction?.guard as TransactionGuard | undefined;
      await acknowledged(
        partition,
        partition.append(bytes, { acks: 'all', isUnsequenced: true, ...(guard && { guard }) }),
      );
    },
    async appendMarker(index, marker) {
      const partition = leading(index);
      await acknowledged(partition, partition.endTransaction(marker, marker));
    },
    async *load(index) {
      const partition = leading(index);
      await untilAborted(whenKnown(partition), ending);
      if (beforeLoad !== undefined) await beforeLoad(partition, loadBatches(partition), log);
      yield* loadBatches(partition);
    },
  };
  return log;
}

function refusal({ topic, partition }: Partition, { code, message }: RefusedBatch): Error {
  const text = `${topic}-${partition}: ${message}`;
  switch (code) {
    case 'NOT_LEADER_OR_FOLLOWER':
      return new CoordinatorError('COORDINATOR_NOT_LEADER', text);
    case 'INVALID_PRODUCER_EPOCH':
    case 'INVALID_TXN_STATE':
    case 'TRANSACTION_COORDINATOR_FENCED':
      return new CoordinatorError(code, text);
    default:
      return new PartitionError('PARTITION_STORAGE_FAILED', text, { retriable: true });
  }
}

/** Records of a transaction have no sequence numbers: the coordinator writes each of them once. */
function encodeOffsetsRecords(
  records: readonly OffsetsRecord[],
  timestampMs: number,
  transaction: OffsetsTransaction | undefined,
): Uint8Array {
  if (transaction === undefined) return encodeRecordBatch(records, { timestamp: timestampMs });
  const { producerId, producerEpoch } = transaction;
  return encodeRecordBatch(records, { timestamp: timestampMs, producerId, producerEpoch, isTransactional: true });
}

/**
 * Resolves when a new leader knows the high watermark, or is no longer the leader. Until then it may know less than its followers (KIP-207).
 */
function whenKnown(partition: Partition): Promise<void> {
  const { leaderEpoch } = partition;
  const isKnown = (): boolean => partition.latestOffset !== undefined || partition.leaderEpoch !== leaderEpoch;
  if (isKnown()) return Promise.resolve();
  return new Promise((resolve) => {
    const look = (): void => {
      if (!isKnown()) return;
      for (const stop of stops) stop();
      resolve();
    };
    const stops = [partition.onHighWatermark(look), partition.onLogEnd(look)];
  });
}

async function* loadBatches(partition: Partition): AsyncIterable<OffsetsLogBatch> {
  const startOffset = partition.logStartOffset;
  const endOffset = partition.highWatermark;
  for (let fromOffset = startOffset; fromOffset < endOffset;) {
    const { chunks, sizeBytes } = await partition.read({ fromOffset, maxBytes: loadBytes, minOneBatch: true });
    // Compaction removes records but keeps the offsets of the others.
    if (sizeBytes === 0) return;
    let nextOffset = fromOffset;
    let run: Run | undefined;
    for (const batch of batchesIn(chunks)) {
      nextOffset = batchLastOffset(batch) + 1;
      const marker = batchIsControl(batch) ? decodeTransactionMarker(batch) : undefined;
      const producerId = batchIsTransactional(batch) ? batchProducerId(batch) : undefined;
      if (run !== undefined && (marker !== undefined || run.transaction?.producerId !== producerId)) {
        yield run;
        run = undefined;
      }
      if (marker !== undefined) yield { records: [], sizeBytes: batch.length, marker };
      if (batchIsControl(batch)) continue;
      run ??= { records: [], sizeBytes: 0, ...(producerId !== undefined && { transaction: { producerId } }) };
      run.sizeBytes += batch.length;
      for (const { offset, key, value, timestamp } of decodeRecords(batch)) {
        if (offset >= startOffset && key !== null) run.records.push({ offset, key, value, timestampMs: timestamp });
      }
    }
    assert(nextOffset > fromOffset, () => `${partition.topic}-${partition.partition} gives records at ${fromOffset}`);
    fromOffset = nextOffset;
    if (run !== undefined) yield run;
  }
}

/** Adjacent batches that are all non-transactional, or all belong to the same transaction. */
interface Run extends OffsetsLogBatch {
  readonly records: StoredOffsetsRecord[];
  sizeBytes: number;
}
