import { sized } from '@streambus/runtime/seeds';
import { describe, expect, it } from 'vitest';
import { logIndex, type NodeId, nodeId, noLimit } from '../types/identifiers.ts';
import { isQuorum, outcomeOf, quorumIndex, type Voters } from './quorums.ts';

/** The long test has five. */
const size = sized(4, 5);

/** Every pair of sets of up to `size` voters, in every overlap. Ids are interchangeable, so only sizes matter. */
function* allVoterSets(): Generator<Voters & { readonly nodes: number }> {
  const range = (first: number, count: number): NodeId[] =>
    Array.from({ length: count }, (_, offset) => nodeId(first + offset));
  for (let incoming = 0; incoming <= size; incoming += 1) {
    for (let outgoing = 0; outgoing <= size; outgoing += 1) {
      for (let shared = 0; shared <= Math.min(incoming, outgoing); shared += 1) {
        const votersOutgoing = range(incoming - shared + 1, outgoing);
        yield { voters: range(1, incoming), votersOutgoing, nodes: incoming + outgoing - shared };
      }
    }
  }
}

/** Tries every way to give each node one of the values 0, 1 and 2, and returns the first that fail the check. */
function forEveryAssignment(check: (voters: Voters, valueAt: (id: NodeId) => number) => boolean): string[] {
  const failures: string[] = [];
  for (const voters of allVoterSets()) {
    for (let code = 0; code < 3 ** voters.nodes; code += 1) {
      const values = [...code.toString(3).padStart(voters.nodes, '0')].map(Number);
      if (!check(voters, (id) => values[id - 1] ?? 0)) failures.push(JSON.stringify({ voters, values }));
    }
  }
  return failures.slice(0, 3);
}

/** The definition: in each half that has voters, more agree than do not. */
function bothHalves({ voters, votersOutgoing }: Voters, agrees: (id: NodeId) => boolean): boolean {
  const lead = (ids: readonly NodeId[]): number => ids.reduce((sum, id) => sum + (agrees(id) ? 1 : -1), 0);
  return [voters, votersOutgoing].every((ids) => ids.length === 0 || lead(ids) > 0);
}

describe(`for up to ${size} incoming and ${size} outgoing voters`, () => {
  it('the quorum index is the highest that both halves have reached', () => {
    const failures = forEveryAssignment((voters, reached) => {
      const expected = [noLimit, 2, 1, 0].find((index) => bothHalves(voters, (id) => reached(id) >= index));
      return quorumIndex(voters, (id) => logIndex(reached(id))) === expected;
    });
    expect(failures).toEqual([]);
  });

  it('a vote is won with both halves, and lost when the missing responses cannot win it', () => {
    const [no, missing, yes] = [0, 1, 2];
    const failures = forEveryAssignment((voters, response) => {
      const ballot = new Map<NodeId, boolean>();
      for (const id of [...voters.voters, ...voters.votersOutgoing]) {
        if (response(id) !== missing) ballot.set(id, response(id) === yes);
      }
      if (bothHalves(voters, (id) => response(id) === yes)) return outcomeOf(voters, ballot) === 'won';
      return outcomeOf(voters, ballot) === (bothHalves(voters, (id) => response(id) !== no) ? 'open' : 'lost');
    });
    expect(failures).toEqual([]);
  });
});

it('nodes that are not voters do not count', () => {
  const voters = { voters: [1, 2, 3].map(nodeId), votersOutgoing: [] };
  expect(isQuorum(voters, (id) => id >= 3)).toBe(false);
  expect(isQuorum(voters, (id) => id >= 2)).toBe(true);
});
