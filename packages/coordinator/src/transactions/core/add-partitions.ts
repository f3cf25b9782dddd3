import { Deadline } from '../../state/deadlines.ts';
import type { AddPartitionsRequest } from '../api/requests.ts';
import { countPartitions, hasPartition, withPartitions } from '../state/partition-set.ts';
import type { Turn } from '../state/partition-state.ts';
import { matchProducer } from '../state/producer-epochs.ts';
import { type Call, isDecided, type Transaction } from '../state/transaction.ts';
import { failure, producerError, respond, respondWhenStored, waitForMarkers } from './calls.ts';
import { change, store } from './changes.ts';

/** From this version on, brokers send the request on behalf of clients that use transaction version 2. */
const firstVersionOfBrokers = 4;

const success = { error: 'NONE', producerId: -1, producerEpoch: -1 } as const;

/** Handles AddPartitionsToTxn: adds partitions to the open transaction, or begins one. */
export function handleAddPartitions(turn: Turn, call: Call, request: AddPartitionsRequest): void {
  const { transactionalId, partitions, verifyOnly } = request;
  const transaction = turn.state.transactions.get(transactionalId);
  if (transactionalId === '' || transaction === undefined) {
    respond(turn, call, failure(transactionalId === '' ? 'INVALID_REQUEST' : 'INVALID_PRODUCER_ID_MAPPING'));
    return;
  }
  const match = matchProducer(transaction, request);
  if (match !== 'current') respond(turn, call, failure(producerError(call.request, transaction)));
  else if (verifyOnly) verify(turn, call, request, transaction);
  else if (isDecided(transaction)) waitForMarkers(turn, call, transaction);
  else if (partitions.length === 0) respond(turn, call, success);
  else add(turn, call, request, transaction);
}

/** A partition outside the open transaction must not get its records, because no marker would ever end it there. */
function verify(turn: Turn, call: Call, request: AddPartitionsRequest, transaction: Transaction): void {
  const isOngoing = transaction.state === 'Ongoing';
  const partitions = request.partitions.map((partition) => {
    const isAdded = isOngoing && hasPartition(transaction.partitions, partition);
    return { ...partition, error: isAdded ? ('NONE' as const) : ('TRANSACTION_ABORTABLE' as const) };
  });
  respondWhenStored(turn, call, transaction, { ...success, partitions });
}

function add(turn: Turn, call: Call, request: AddPartitionsRequest, transaction: Transaction): void {
  const { state, moment } = turn;
  const isOngoing = transaction.state === 'Ongoing';
  if (isOngoing && request.partitions.every((partition) => hasPartition(transaction.partitions, partition))) {
    respondWhenStored(turn, call, transaction, success);
    return;
  }
  const partitions = withPartitions(transaction.partitions, request.partitions);
  if (countPartitions(partitions) > state.options.maxPartitionsPerTransaction) {
    refuse(turn, call, request);
    return;
  }
  const transactionVersion = request.apiVersion >= firstVersionOfBrokers ? 2 : 0;
  const startedMs = isOngoing ? transaction.startedMs : moment.wallTimeMs;
  change(turn, transaction, { state: 'Ongoing', partitions, startedMs, transactionVersion });
  if (!isOngoing) setTimeoutOf(turn, transaction, transaction.timeoutMs);
  store(turn, transaction);
  respondWhenStored(turn, call, transaction, success);
}

function refuse(turn: Turn, call: Call, { transactionalId, apiVersion }: AddPartitionsRequest): void {
  const limit = turn.state.options.maxPartitionsPerTransaction;
  turn.effects.push({ type: 'notice', event: 'tooManyPartitions', transactionalId, limit });
  respond(turn, call, failure(apiVersion >= firstVersionOfBrokers ? 'TRANSACTION_ABORTABLE' : 'INVALID_TXN_STATE'));
}

/** Aborts the transaction after this time. */
export function setTimeoutOf({ state, moment }: Turn, transaction: Transaction, timeoutMs: number): void {
  transaction.timeout ??= new Deadline({ type: 'transaction', transaction });
  state.deadlines.set(transaction.timeout, moment.monotonicMs + timeoutMs);
}
