import type { ClientOperation } from '../clients/client-operation.ts';
import type { CreateInvariant } from './invariant.ts';

/** An operation that completed before another began has its place in the log before that. With the responses being those of the log, and
 * reads behind barriers, this is linearizability of whatever state machine, since its order is known.
 */
export const logOrder: CreateInvariant = (violated) => {
  const places = new Map<number, number>();
  /** The highest index of the operations that completed before an operation began. */
  const after = new Map<number, number>();
  let completedUpTo = 0;
  return {
    name: 'Log Order',
    source: 'Herlihy and Wing, 1990: an order that respects that of calls and responses',
    onCalled({ id, isBarrier }: ClientOperation) {
      if (!isBarrier) after.set(id, completedUpTo);
    },
    onApplied({ id }, { index, operation }) {
      if (places.has(operation)) return;
      places.set(operation, index);
      const before = after.get(operation) ?? 0;
      if (index < before)
        violated(`node ${id} applies operation ${operation} at ${index}; it was asked for after ${before}`);
    },
    onEnded({ id, state, isBarrier }) {
      if (state === 'completed' && !isBarrier) completedUpTo = Math.max(completedUpTo, places.get(id) ?? 0);
    },
  };
};
