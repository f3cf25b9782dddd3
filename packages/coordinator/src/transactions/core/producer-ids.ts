import type { Turn } from '../state/partition-state.ts';
import { isExhausted } from '../state/producer-epochs.ts';
import type { Call, StoredTransaction, Transaction } from '../state/transaction.ts';

/** Returns an unused producer id, or undefined if none is available yet; the call is then handled again later. */
export function takeProducerId({ state, effects }: Turn, call: Call): number | undefined {
  const producerId = state.spareProducerIds.pop();
  if (producerId !== undefined) return producerId;
  state.waitingForId.push(call);
  effects.push({ type: 'allocateProducerId' });
  return undefined;
}

/**
 * The producer with its next epoch, or with another id if the epochs are used up or unknown. Undefined while the call waits for
 * that id.
 *
 * @param mayContinue - whether the present producer may repeat its request and gets the same response
 */
export function nextProducer(
  turn: Turn,
  call: Call,
  transaction: Transaction,
  mayContinue: boolean,
): Pick<StoredTransaction, 'producerId' | 'producerEpoch' | 'previousProducerId'> | undefined {
  const { producerId, producerEpoch } = transaction;
  const previousProducerId = mayContinue ? producerId : -1;
  const needsId = isExhausted(transaction) || (!mayContinue && turn.state.options.mayLackEpochs(producerId));
  if (!needsId) return { producerId, producerEpoch: producerEpoch + 1, previousProducerId };
  const nextId = takeProducerId(turn, call);
  return nextId === undefined ? undefined : { producerId: nextId, producerEpoch: 0, previousProducerId };
}
