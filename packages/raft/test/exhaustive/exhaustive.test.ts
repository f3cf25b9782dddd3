import { describe, expect, it } from 'vitest';
import { smallCases } from './cases.ts';
import { type Bounds, search } from './search.ts';

describe('every state of three nodes is safe', () => {
  it.for(Object.entries<Bounds>(smallCases))('%s', ([, bounds]) => {
    const { states, nodeStates, committed } = search(bounds);
    const visited = `${states} states of the cluster, ${nodeStates} of single nodes`;
    // The search got as far as to commit each new leader's entry, each proposal and the change.
    const { candidates, proposals = 0, change } = bounds;
    expect(committed, visited).toBeGreaterThanOrEqual(candidates.length + proposals + (change === undefined ? 0 : 1));
  });
});
