import type { CreateInvariant } from './invariant.ts';

/** A group reads back what it has committed last, or what it has asked for and heard nothing of. */
export const committedOffsets: CreateInvariant = (violated) => {
  const stored = new Map<string, number>();
  /** Asked for without a response: each may take effect once, any time. */
  const open = new Map<string, Set<number>>();
  /** Their offsets are known only as lower bounds. "Inputs Are Counted Once" checks that they pass no record. */
  const passingGaps = new Set<string>();
  return {
    name: 'Committed Offsets',
    source: 'coordinator: an acknowledged commit is what the next fetch gives',
    onCommit(step, { group, partition, offset, passesGaps, isStoredStart }) {
      if (passesGaps) passingGaps.add(group);
      const key = `${group}/${partition}`;
      const unacknowledged = open.get(key) ?? new Set();
      open.set(key, unacknowledged);
      if (step === 'asked') {
        unacknowledged.add(offset);
      } else if (step === 'stored') {
        unacknowledged.delete(offset);
        stored.set(key, offset);
      } else {
        // No program asks for a stored start. "Inputs Are Counted Once" checks that it passes no record.
        if (isStoredStart && !stored.has(key)) return;
        const expected = stored.get(key) ?? -1;
        const isExpected = passingGaps.has(group) ? offset >= expected : offset === expected;
        if (!isExpected && !unacknowledged.has(offset)) {
          violated(`${group} has committed ${expected} in ${partition}, and is told ${offset}`);
        }
      }
    },
  };
};
