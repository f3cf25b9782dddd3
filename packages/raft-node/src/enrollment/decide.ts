import { assert } from '@streambus/runtime';
import type { Admission } from '../storage/identity.ts';
import type { EnrollResponse } from './messages.ts';

/** After `failed`, it is unknown whether the peer has received the request. */
export type Outcome = EnrollResponse | { readonly type: 'failed'; readonly reason: string };

/** The outcome of one request to each peer, by id. */
export type Round = ReadonlyMap<number, Outcome>;

export type Decision =
  | { readonly start: Admission | 'bootstrap' }
  /** The node asks again. */
  | { readonly problem: string };

/**
 * Decides how a node with an empty directory begins. Silence never counts as consent to a new cluster.
 *
 * @param voters - the ids in its `peers`
 * @param responses - of every other node in `peers`, of outsiders, and of the leaders that they have named
 * @param veto - this node's own reason not to found a cluster
 */
export function decide(voters: readonly number[], responses: Round, veto: string | undefined): Decision {
  assert(voters.length > 1, 'a node enrolls without peers');
  assert(voters.filter((id) => !responses.has(id)).length === 1, 'not exactly the other voters were asked');
  const problems: string[] = [];
  for (const [id, response] of responses) {
    if (response.type === 'admitted') return { start: { index: response.index, term: response.term } };
    const problem = problemOf(response, voters);
    if (problem !== undefined) problems.push(`node ${id}: ${problem}`);
  }
  const problem = problems.length > 0 ? problems.join('; ') : veto;
  return problem === undefined ? { start: 'bootstrap' } : { problem };
}

/**
 * A leader measures a member's absence from the last request that was not vacant. If it has missed a round, it may have
 * missed such a request, so it gets another. Otherwise a short restart of the member would look like a long absence.
 */
export function isVacantFor(peer: number, previous: Round): boolean {
  const hasResponded = (previous.get(peer)?.type ?? 'failed') !== 'failed';
  return hasResponded && [...previous.values()].every(({ type }) => type !== 'occupied');
}

export function agreesToFound(response: Outcome, voters: readonly number[]): boolean {
  if (response.type !== 'new') return false;
  return response.voters.length === voters.length && voters.every((id) => response.voters.includes(id));
}

function problemOf(response: Exclude<Outcome, Admission>, voters: readonly number[]): string | undefined {
  switch (response.type) {
    case 'new':
      return agreesToFound(response, voters)
        ? undefined
        : `it would found a cluster of other peers (${response.voters.join(', ')})`;
    case 'occupied':
      return 'it is connected to another process with this nodeId';
    case 'redirect':
      return `it follows node ${response.id}`;
    case 'wait':
    case 'failed':
      return response.reason;
  }
}
