import { describe, expect, it } from 'vitest';
import { logIndex, nodeId } from '../types/identifiers.ts';
import { ReadRounds } from './read-rounds.ts';

const voters = { voters: [1, 2, 3, 4, 5].map(nodeId), votersOutgoing: [] };

function roundsOf(...numbers: number[]) {
  const rounds = new ReadRounds();
  for (const number of numbers) {
    rounds.open({ number, request: undefined, index: logIndex(1), openedAt: 0, acknowledgedBy: new Set([nodeId(1)]) });
  }
  const closedBy = (from: number, context: string): number[] =>
    rounds.acknowledge(nodeId(from), new TextEncoder().encode(context), voters).map(({ number }) => number);
  return { rounds, closedBy };
}

describe('read rounds', () => {
  it('close with a quorum for one round, together with all older ones', () => {
    const { rounds, closedBy } = roundsOf(9, 10, 11);
    expect([closedBy(2, '9'), closedBy(3, '10'), closedBy(3, '10')]).toEqual([[], [], []]);
    expect(closedBy(4, '10')).toEqual([9, 10]);
    expect(new TextDecoder().decode(rounds.newestContext)).toBe('11');
  });

  it.each(['', '8', '11', '010', '10 ', '1e1', ':', '1/'])('ignore the context %j', (context) => {
    const { closedBy } = roundsOf(9, 10);
    expect([closedBy(2, context), closedBy(3, context)]).toEqual([[], []]);
  });

  it('read every digit', () => {
    const { closedBy } = roundsOf(1234567890);
    expect([closedBy(2, '1234567890'), closedBy(3, '1234567890')]).toEqual([[], [1234567890]]);
  });

  it('never reuse a number', () => {
    expect(() => roundsOf(9, 9)).toThrow('invariant 10');
  });
});
