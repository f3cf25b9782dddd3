import type { ClientOperation } from '../clients/client-operation.ts';
import type { CreateInvariant } from './invariant.ts';

/** What a node said of an operation is so: a response is that of the state machine, and what was rejected is never applied. */
export const correctResults: CreateInvariant = (violated) => {
  const results = new Map<number, number>();
  const rejected = new Set<number>();
  const check = (operation: ClientOperation): void => {
    const { id, isBarrier, state, result, completedBy, attempts } = operation;
    if (isBarrier) return;
    const given = results.get(id);
    if (state === 'rejected') {
      rejected.add(id);
      if (given !== undefined) violated(`operation ${id} was rejected after ${attempts} attempts, and is applied`);
    } else if (state === 'completed' && given !== result) {
      const applied = given === undefined ? 'it is applied nowhere' : `the state machine returned ${given}`;
      violated(`operation ${id} got ${result} by node ${completedBy}; ${applied}`);
    }
  };
  return {
    name: 'Correct Results',
    source: 'RaftNode: invariants 1 and 3',
    onApplied({ id }, { index, operation, result }) {
      results.set(operation, result);
      if (rejected.has(operation)) violated(`node ${id} applies operation ${operation} at ${index}; it was rejected`);
    },
    onEnded: check,
  };
};
