import { isStorable } from '../../state/member-checks.ts';
import type { InitProducerRequest } from '../api/requests.ts';
import { addTransaction, bytesOfId, type Turn } from '../state/partition-state.ts';
import { lastProducerEpoch, matchProducer } from '../state/producer-epochs.ts';
import { type Call, createTransaction, isDecided, type Transaction } from '../state/transaction.ts';
import { failure, producerError, respond, respondWhenStored, waitForMarkers } from './calls.ts';
import { change, store } from './changes.ts';
import { fence } from './decisions.ts';
import { nextProducer, takeProducerId } from './producer-ids.ts';

/**
 * Handles InitProducerId: registers a producer and fences the one before. A producer that names its own id and epoch
 * continues with the next epoch (KIP-360).
 */
export function handleInitProducer(turn: Turn, call: Call, request: InitProducerRequest): void {
  const { transactionalId, transactionTimeoutMs, producerId, producerEpoch } = request;
  const { maxTransactionTimeoutMs } = turn.state.options;
  if (transactionalId === '' || !isStorable(transactionalId) || producerId < 0 !== producerEpoch < 0) {
    respond(turn, call, failure('INVALID_REQUEST'));
  } else if (transactionTimeoutMs <= 0 || transactionTimeoutMs > maxTransactionTimeoutMs) {
    respond(turn, call, failure('INVALID_TRANSACTION_TIMEOUT'));
  } else {
    const transaction = turn.state.transactions.get(transactionalId);
    if (transaction === undefined) register(turn, call, request);
    else replace(turn, call, request, transaction);
  }
}

function register(turn: Turn, call: Call, { transactionalId, transactionTimeoutMs }: InitProducerRequest): void {
  const { transactions, options, budget } = turn.state;
  const limit = options.maxTransactionalIdsPerPartition;
  if (transactions.size >= limit) {
    turn.effects.push({ type: 'notice', event: 'tooManyIds', transactionalId, limit });
    respond(turn, call, failure('COORDINATOR_NOT_AVAILABLE'));
    return;
  }
  if (!budget.admitsNew(transactionalId, bytesOfId(transactionalId))) {
    respond(turn, call, failure('COORDINATOR_NOT_AVAILABLE'));
    return;
  }
  const producerId = takeProducerId(turn, call);
  if (producerId === undefined) return;
  const transaction = createTransaction(transactionalId, producerId);
  addTransaction(turn.state, transaction);
  change(turn, transaction, { timeoutMs: transactionTimeoutMs });
  store(turn, transaction);
  respondWithProducer(turn, call, transaction);
}

function replace(turn: Turn, call: Call, request: InitProducerRequest, transaction: Transaction): void {
  const isNew = request.producerId < 0;
  const match = isNew ? 'current' : matchProducer(transaction, request);
  const isKnown = match === 'current' || (match === 'previous' && transaction.state !== 'Ongoing');
  if (!isKnown) {
    respond(turn, call, failure(producerError(call.request, transaction)));
  } else if (transaction.state === 'Ongoing') {
    const { transactionalId, producerId, producerEpoch, timeoutMs } = transaction;
    turn.effects.push({ type: 'notice', event: 'fenced', transactionalId, producerId, producerEpoch, timeoutMs });
    fence(turn, transaction, !isNew);
    respond(turn, call, failure('CONCURRENT_TRANSACTIONS'));
  } else if (isDecided(transaction)) {
    waitForMarkers(turn, call, transaction);
  } else {
    // A repeated request gets the epoch that the lost response had.
    const isRepeated = match === 'previous' && transaction.producerEpoch <= lastProducerEpoch;
    const producer = isRepeated ? {} : nextProducer(turn, call, transaction, !isNew);
    if (producer === undefined) return;
    change(turn, transaction, { ...producer, state: 'Empty', timeoutMs: request.transactionTimeoutMs, startedMs: -1 });
    store(turn, transaction);
    respondWithProducer(turn, call, transaction);
  }
}

/** Responds with the producer's new id and epoch, once they are durable. */
export function respondWithProducer(turn: Turn, call: Call, transaction: Transaction): void {
  const { producerId, producerEpoch } = transaction;
  respondWhenStored(turn, call, transaction, { error: 'NONE', producerId, producerEpoch });
}
