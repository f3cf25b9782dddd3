import type { CreateInvariant } from './invariant.ts';

/** A barrier lets through only when the local state shows every operation that completed, reads included, before it was asked for. */
export const readBarrier: CreateInvariant = (violated) => {
  const places = new Map<number, number>();
  const wanted = new Map<number, number>();
  let completedUpTo = 0;
  return {
    name: 'Read Barrier',
    source: 'Ongaro, dissertation, section 6.4',
    onApplied(_node, { index, operation }) {
      places.set(operation, index);
    },
    onCalled({ id, isBarrier }) {
      if (isBarrier) wanted.set(id, completedUpTo);
    },
    onEnded({ id, isBarrier, state, readIndex = 0, completedBy }) {
      if (state !== 'completed') return;
      if (!isBarrier) {
        completedUpTo = Math.max(completedUpTo, places.get(id) ?? 0);
        return;
      }
      completedUpTo = Math.max(completedUpTo, readIndex);
      const atLeast = wanted.get(id) ?? 0;
      if (readIndex < atLeast) {
        violated(
          `node ${completedBy} reads at ${readIndex}, behind a barrier that was asked for when ${atLeast} was returned`,
        );
      }
    },
  };
};
