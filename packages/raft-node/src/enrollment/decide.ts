import type { Admission } from '../storage/identity.ts';
import type { EnrollResponse } from './messages.ts';

export type Decision =
  | { readonly start: Admission | 'bootstrap' }
  /** The node asks again. */
  | { readonly problem: string };

/**
 * Decides how a node with an empty directory begins. Silence never counts as consent to a new cluster.
 *
 * @param voters - the ids in its `peers`
 * @param responses - of every other node in `peers`, and of the leaders that they have named
 */
export function decide(voters: readonly number[], responses: ReadonlyMap<number, EnrollResponse>): Decision {
  const problems: string[] = [];
  for (const [id, response] of responses) {
    if (response.type === 'admitted') return { start: { index: response.index, term: response.term } };
    const problem = problemOf(response, voters);
    if (problem !== undefined) problems.push(`node ${id}: ${problem}`);
  }
  return problems.length === 0 ? { start: 'bootstrap' } : { problem: problems.join('; ') };
}

function problemOf(response: Exclude<EnrollResponse, Admission>, voters: readonly number[]): string | undefined {
  switch (response.type) {
    case 'new': {
      const isSame = response.voters.length === voters.length && voters.every((id) => response.voters.includes(id));
      return isSame ? undefined : `it would found a cluster of other peers (${response.voters.join(', ')})`;
    }
    case 'occupied':
      return 'it is connected to another process with this nodeId';
    case 'redirect':
      return `it follows node ${response.id}`;
    case 'wait':
      return response.reason;
  }
}
