import { findCoordinator, kafkaErrorOf, readMetadata } from '@streambus/client/admin';
import { apis, errorCodes, errorNameOf, transactionsTopicName } from '@streambus/kafka';
import { toError } from '@streambus/runtime';
import { CliError } from '../base/errors.ts';
import { describeError } from './client-error.ts';
import { isUnreachableAndDrained } from './describe-brokers.ts';
import {
  type ClusterBrokers,
  findOpenProducers,
  type MissingPartition,
  type OpenProducer,
  type TransactionPartition,
} from './open-producers.ts';
import { describeFailure } from './refusals.ts';

/** A transaction as its coordinator knows it. */
interface CoordinatedTransaction {
  readonly transactionalId: string;
  /** Kafka's name, such as `Ongoing`. */
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly timeoutMs: number;
  /** Null if none has begun. */
  readonly startedAtMs: number | null;
  readonly topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
}

/** An open transaction, as `streambus transactions list` shows it. */
export interface OpenTransaction {
  /** Null for a hanging transaction. */
  readonly transactionalId: string | null;
  /** Kafka's name of the coordinator's state, or `Hanging`: no coordinator will end it. */
  readonly state: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** When the transaction began or, if it hangs, when the producer last wrote. */
  readonly sinceMs: number;
  readonly timeoutMs: number | null;
  /** A partition has no first offset until the transaction writes to it. */
  readonly partitions: readonly (Omit<TransactionPartition, 'firstOffset'> & { readonly firstOffset: number | null })[];
}

/** The open transactions of a cluster. */
export interface FoundTransactions {
  /** The oldest first. */
  readonly transactions: readonly OpenTransaction[];
  /** The partitions of hanging transactions. */
  readonly hanging: readonly OpenProducer[];
  /**
   * The brokers and partitions that did not respond, and missing permissions. If there are any, the result may be
   * incomplete, and lists no hanging transactions.
   */
  readonly failures: readonly string[];
}

export interface FoundTransaction {
  readonly transaction: OpenTransaction;
  /** Undefined if the transaction hangs. */
  readonly coordinator: number | undefined;
  /** The partitions in which the transaction is open, if it hangs. */
  readonly hanging: readonly OpenProducer[];
}

const listAdvice = '"streambus transactions list" shows the open ones';

/** The states in which partitions may have no marker yet. */
const openStates = ['Ongoing', 'PrepareCommit', 'PrepareAbort', 'PrepareEpochFence'];

/** Requests the open transactions of a coordinator. */
async function listCoordinated(cluster: ClusterBrokers, brokerId: number): Promise<readonly CoordinatedTransaction[]> {
  const filters = { stateFilters: openStates, producerIdFilters: [] };
  const { transactionStates } = await cluster.transport
    .call({ broker: brokerId }, apis.listTransactions, filters)
    .catch(async (thrown: unknown) => {
      // If it was drained only meanwhile, its successor may have responded before it took over the transactions.
      const wasLeader = cluster.metadata.partitions.some(({ leader }) => leader === brokerId);
      if (wasLeader || !(await isUnreachableAndDrained(cluster.transport, brokerId, thrown))) throw thrown;
      return { transactionStates: [] };
    });
  const ids = transactionStates.map(({ transactionalId }) => transactionalId);
  return (await describeAt(cluster, brokerId, ids)).filter(({ state }) => openStates.includes(state));
}

/** Describes transactional ids of one coordinator. Ids that it does not know are omitted. */
async function describeAt(
  cluster: ClusterBrokers,
  coordinator: number,
  transactionalIds: readonly string[],
): Promise<readonly CoordinatedTransaction[]> {
  if (transactionalIds.length === 0) return [];
  const response = await cluster.transport.call({ broker: coordinator }, apis.describeTransactions, {
    transactionalIds,
  });
  for (const { transactionalId, errorCode } of response.transactionStates) {
    if (errorCode === 0 || errorCode === errorCodes.TRANSACTIONAL_ID_NOT_FOUND) continue;
    // Omitting the id would make its transaction appear to hang.
    throw new CliError(
      'CLI_FAILED',
      `cannot describe ${JSON.stringify(transactionalId)}: ${describeError(errorNameOf(errorCode))}`,
    );
  }
  return response.transactionStates
    .filter(({ errorCode }) => errorCode === 0)
    .map(({ transactionalId, transactionState: state, transactionStartTimeMs, ...transaction }) => ({
      transactionalId,
      state,
      producerId: transaction.producerId,
      producerEpoch: transaction.producerEpoch,
      timeoutMs: transaction.transactionTimeoutMs,
      startedAtMs: transactionStartTimeMs < 0 ? null : transactionStartTimeMs,
      topics: transaction.topics,
    }));
}

/**
 * Returns a transaction with its coordinator.
 *
 * @throws CliError for an id that no coordinator knows
 */
export async function findById(cluster: ClusterBrokers, transactionalId: string): Promise<FoundTransaction> {
  const nodeId = await findCoordinator(cluster.transport, 'transaction', transactionalId);
  const [coordinated] = await describeAt(cluster, nodeId, [transactionalId]);
  if (coordinated === undefined) {
    const name = JSON.stringify(transactionalId);
    throw new CliError('CLI_FAILED', `no producer has the transactional id ${name}; ${listAdvice}`);
  }
  const { topics } = coordinated;
  const isWanted = (topic: string, partition: number): boolean =>
    topics.some((each) => each.topic === topic && each.partitions.includes(partition));
  const { found } = await findOpenProducers(cluster, isWanted);
  return { transaction: openTransaction(coordinated, found), coordinator: nodeId, hanging: [] };
}

/** Returns the open transaction of a producer, which may hang. @throws CliError without one */
export async function findByProducer(cluster: ClusterBrokers, producerId: number): Promise<FoundTransaction> {
  const { transactions, hanging, failures } = await findTransactions(cluster);
  const own = transactions.filter((each) => each.producerId === producerId);
  const transaction = own.find(({ state }) => state === 'Hanging') ?? own[0];
  if (transaction === undefined) {
    const reason = failures.length > 0 ? `not found: ${failures.join('; ')}` : listAdvice;
    throw new CliError('CLI_FAILED', `producer ${producerId} has no open transaction; ${reason}`);
  }
  if (transaction.transactionalId !== null) return findById(cluster, transaction.transactionalId);
  return { transaction, coordinator: undefined, hanging: hanging.filter((each) => each.producerId === producerId) };
}

/**
 * Finds the open transactions of a cluster, oldest first.
 *
 * A transaction hangs if a partition knows it and its coordinator does not. They are queried in sequence, so a
 * transaction that ends in between looks the same; the partitions are therefore queried again.
 */
export async function findTransactions(cluster: ClusterBrokers): Promise<FoundTransactions> {
  const { found, missing } = await findOpenProducers(cluster);
  const responses = await Promise.allSettled(
    Array.from(cluster.metadata.brokers.keys(), (brokerId) => listCoordinated(cluster, brokerId)),
  );
  const coordinated = responses.flatMap((response) => (response.status === 'fulfilled' ? response.value : []));
  const failures = responses.flatMap((response) =>
    response.status === 'rejected' ? [describeFailure(toError(response.reason))] : [],
  );
  const suspects = found.filter((open) => !coordinated.some((transaction) => contains(transaction, open)));
  if (suspects.length > 0 && failures.length === 0) failures.push(...(await findMissingPermissions(cluster)));
  // A coordinator that did not respond, or that hides them from this user, may know them.
  const hanging = failures.length > 0 ? [] : await stillOpen(cluster, suspects);
  const byProducer = Map.groupBy(hanging, ({ producerId }) => producerId);
  const transactions = [
    ...coordinated.map((transaction) => openTransaction(transaction, found)),
    ...Array.from(byProducer.values(), hangingTransaction),
  ];
  return {
    transactions: transactions.sort((left, right) => left.sinceMs - right.sinceMs),
    hanging,
    failures: [...failures, ...summarize(missing.filter(({ reason }) => !failures.includes(reason)))],
  };
}

/**
 * ListTransactions silently omits the ids that the user may not describe, and Metadata omits the topic that shows
 * whether all coordinators are available. Either makes a live transaction appear to hang.
 */
async function findMissingPermissions({ transport }: ClusterBrokers): Promise<readonly string[]> {
  // Any broker can respond, because it authorizes an id before it checks whether it is the coordinator.
  const { transactionStates } = await transport.call('any', apis.describeTransactions, { transactionalIds: ['*'] });
  const { errors } = await readMetadata(transport, [transactionsTopicName]);
  const hidden = [
    transactionStates[0]?.errorCode === errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED && 'all transactional ids',
    kafkaErrorOf(errors.get(transactionsTopicName)) === 'TOPIC_AUTHORIZATION_FAILED' && transactionsTopicName,
  ].filter((what) => what !== false);
  return hidden.map((what) => `cannot tell whether a transaction hangs, because this user may not describe ${what}`);
}

/** One line per reason, because many partitions often share a reason. */
function summarize(missing: readonly MissingPartition[]): readonly string[] {
  const byReason = Map.groupBy(missing, ({ reason }) => reason);
  return Array.from(byReason, ([reason, partitions]) => {
    const [{ topic, partition } = { topic: '', partition: 0 }] = partitions;
    const others = partitions.length > 1 ? ` and ${partitions.length - 1} others` : '';
    return `${topic}-${partition}${others}: ${reason}`;
  });
}

function contains({ producerId, topics }: CoordinatedTransaction, open: OpenProducer): boolean {
  return (
    producerId === open.producerId &&
    topics.some(({ topic, partitions }) => topic === open.topic && partitions.includes(open.partition))
  );
}

async function stillOpen(cluster: ClusterBrokers, suspects: readonly OpenProducer[]): Promise<readonly OpenProducer[]> {
  if (suspects.length === 0) return [];
  const keyOf = ({ topic, partition, producerId, firstOffset }: OpenProducer): string =>
    `${topic}-${partition} ${producerId} ${firstOffset}`;
  const places = new Set(suspects.map(({ topic, partition }) => `${topic}-${partition}`));
  const { found } = await findOpenProducers(cluster, (topic, partition) => places.has(`${topic}-${partition}`));
  const known = new Set(suspects.map(keyOf));
  return found.filter((open) => known.has(keyOf(open)));
}

function openTransaction(transaction: CoordinatedTransaction, found: readonly OpenProducer[]): OpenTransaction {
  const { transactionalId, state, producerId, producerEpoch, timeoutMs, startedAtMs, topics } = transaction;
  const own = found.filter((open) => open.producerId === producerId);
  const partitions = topics.flatMap(({ topic, partitions: indexes }) =>
    indexes.map((partition) => {
      const open = own.find((each) => each.topic === topic && each.partition === partition);
      return { topic, partition, firstOffset: open?.firstOffset ?? null };
    }),
  );
  return { transactionalId, state, producerId, producerEpoch, sinceMs: startedAtMs ?? 0, timeoutMs, partitions };
}

function hangingTransaction(parts: readonly OpenProducer[]): OpenTransaction {
  const latest = parts.reduce((left, right) => (right.lastTimestampMs > left.lastTimestampMs ? right : left));
  const { producerId, producerEpoch, lastTimestampMs: sinceMs } = latest;
  const partitions = parts.map(({ topic, partition, firstOffset }) => ({ topic, partition, firstOffset }));
  return { transactionalId: null, state: 'Hanging', producerId, producerEpoch, sinceMs, timeoutMs: null, partitions };
}
