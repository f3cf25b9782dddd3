import { Deadline } from '../../state/deadlines.ts';
import type { CallToken } from '../../state/effects.ts';
import type { TransactionErrorName } from '../api/errors.ts';
import type { Outcome } from '../state/effects.ts';
import type { PartitionState, Turn } from '../state/partition-state.ts';
import type { Call, CallRequest, StoredTransaction, Transaction } from '../state/transaction.ts';

/** Later versions distinguish a fenced producer from a producer with a wrong epoch. */
const fencedSince = { InitProducerId: 4, AddPartitionsToTxn: 2, EndTxn: 2 } as const;

export function failure(error: TransactionErrorName): Outcome {
  return { error, producerId: -1, producerEpoch: -1 };
}

/** Registers a call. If too many are waiting, it refuses the call and returns undefined. */
export function beginCall(turn: Turn, request: CallRequest, token: CallToken): Call | undefined {
  const { state, moment, effects } = turn;
  if (state.calls.size >= state.options.maxPendingCallsPerPartition) {
    effects.push({ type: 'respond', token, outcome: failure('COORDINATOR_NOT_AVAILABLE') });
    return undefined;
  }
  const call: Call = {
    token,
    request,
    beganMs: moment.monotonicMs,
    outcome: undefined,
    transaction: undefined,
    appendId: 0,
    timeout: new Deadline({ type: 'call', token }),
  };
  state.calls.set(token, call);
  return call;
}

export function respond(turn: Turn, call: Call, outcome: Outcome): void {
  endCall(turn.state, call);
  turn.effects.push({ type: 'respond', token: call.token, outcome });
}

/** Responds to a call once the state on which the response is based is durable. */
export function respondWhenStored(turn: Turn, call: Call, transaction: Transaction, outcome: Outcome): void {
  if (transaction.isDurable) {
    respond(turn, call, outcome);
    return;
  }
  call.outcome = outcome;
  call.appendId = transaction.lastAppendId;
  wait(turn.state, call, transaction, turn.moment.monotonicMs + turn.state.options.appendTimeoutMs);
}

/**
 * Handles a call again when the transaction is complete, or responds with CONCURRENT_TRANSACTIONS if that takes too
 * long.
 */
export function waitForMarkers(turn: Turn, call: Call, transaction: Transaction): void {
  const untilMs = call.beganMs + turn.state.options.markerWaitMs;
  if (untilMs > turn.moment.monotonicMs) wait(turn.state, call, transaction, untilMs);
  else respond(turn, call, failure('CONCURRENT_TRANSACTIONS'));
}

function wait(state: PartitionState, call: Call, transaction: Transaction, untilMs: number): void {
  call.transaction = transaction;
  const calls = state.waiting.get(transaction);
  if (calls === undefined) state.waiting.set(transaction, new Set([call]));
  else calls.add(call);
  state.deadlines.set(call.timeout, untilMs);
}

/** Stops a call from waiting, without responding to it. */
export function stopWaiting(state: PartitionState, call: Call): void {
  const { transaction } = call;
  if (transaction === undefined) return;
  call.transaction = undefined;
  state.deadlines.clear(call.timeout);
  const calls = state.waiting.get(transaction);
  calls?.delete(call);
  if (calls?.size === 0) state.waiting.delete(transaction);
}

function endCall(state: PartitionState, call: Call): void {
  stopWaiting(state, call);
  state.calls.delete(call.token);
}

/** Cancels a call: it gets no response. */
export function cancelCall({ state }: Turn, token: CallToken): void {
  const call = state.calls.get(token);
  if (call !== undefined) endCall(state, call);
}

/** Responds to a call that has timed out. The requested change may still happen. */
export function onCallDeadline(turn: Turn, token: CallToken): void {
  const call = turn.state.calls.get(token);
  if (call === undefined) return;
  const waitsForMarkers = call.outcome === undefined;
  respond(turn, call, failure(waitsForMarkers ? 'CONCURRENT_TRANSACTIONS' : 'COORDINATOR_NOT_AVAILABLE'));
}

/** The error for a producer that is not the registered one. */
export function producerError(
  { api, apiVersion, producerId }: CallRequest,
  registered: StoredTransaction,
): TransactionErrorName {
  if (producerId !== registered.producerId && api !== 'InitProducerId') return 'INVALID_PRODUCER_ID_MAPPING';
  return apiVersion < fencedSince[api] ? 'INVALID_PRODUCER_EPOCH' : 'PRODUCER_FENCED';
}
