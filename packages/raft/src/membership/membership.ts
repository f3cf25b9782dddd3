import { assert, assertNever, type Brand } from '@streambus/runtime';
import {
  type ConfChangeSingle,
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
} from '../types/conf-change.ts';
import type { ConfState } from '../types/conf-state.ts';
import { type NodeId, noNode } from '../types/identifiers.ts';
import type { Voters } from './quorums.ts';

/*
 * Membership as immutable values and pure functions (chapter 4).
 *
 * Nodes apply a change at different times, so for a while some count by the old voters and some by the new. That is
 * safe only if every old quorum overlaps every new one. Adding or removing one voter keeps that overlap. Replacing
 * one does not:
 *
 *   old voters   1  2  3          {1, 3} elect node 1
 *   new voters   1  2     4       {2, 4} elect node 2 in the same term
 *
 * Joint consensus (section 4.3) puts a membership between the two that needs a majority of both:
 *
 *                outgoing    incoming    quorums
 *   before                   1 2 3       {1, 2}  {1, 3}     {2, 3}
 *   joint        1 2 3       1 2 4       {1, 2}  {1, 3, 4}  {2, 3, 4}
 *   after                    1 2 4       {1, 2}  {1, 4}     {2, 4}
 *
 * Each quorum overlaps all those in the rows next to it. A leader admits one change at a time, so the first and the
 * last row never decide at the same time.
 */

/** A {@link ConfState} with sorted lists that satisfies invariant 9. Only {@link toMembership} creates one. */
export type Membership = Brand<Omit<ConfState, 'addresses'>, 'Membership'>;

/** What a change does to the membership. */
export type MembershipStep =
  | { readonly kind: 'simple'; readonly changes: readonly ConfChangeSingle[] }
  | { readonly kind: 'enter'; readonly changes: readonly ConfChangeSingle[]; readonly autoLeave: boolean }
  | { readonly kind: 'leave' };

/** Why a step does not fit a membership. */
export const refusals = {
  nothingToLeave: 'there is no joint configuration to leave',
  simpleWhileJoint: 'the configuration is joint; it must be left before another change',
  enterWhileJoint: 'the configuration is joint already; leave it first',
  enterWithoutVoters: 'there are no voters; a joint configuration needs some',
  noVoterLeft: 'no voter would be left',
} as const;

export type Refusal = keyof typeof refusals;

/** Copies, sorts and checks a membership. */
export function toMembership(state: ConfState): Membership {
  const membership = toConfState(state);
  for (const id of membership.learners) assert(!isVoter(membership, id), () => `node ${id} is learner and voter`);
  for (const id of membership.learnersNext) {
    assert(
      membership.votersOutgoing.includes(id),
      () => `node ${id} is to become a learner and is not an outgoing voter`,
    );
  }
  assert(isJoint(membership) || !membership.autoLeave, 'autoLeave is set in a configuration that is not joint');
  return membership as Membership;
}

/** A copy with sorted lists and without addresses, which the caller may keep. */
export function toConfState(state: ConfState): ConfState {
  return {
    voters: sortedSet(state.voters),
    learners: sortedSet(state.learners),
    votersOutgoing: sortedSet(state.votersOutgoing),
    learnersNext: sortedSet(state.learnersNext),
    autoLeave: state.autoLeave,
  };
}

export function isSameMembership(one: ConfState, other: ConfState): boolean {
  return JSON.stringify(toConfState(one)) === JSON.stringify(toConfState(other));
}

export function isJoint(membership: ConfState): boolean {
  return membership.votersOutgoing.length > 0;
}

export function isVoter(membership: ConfState, id: NodeId): boolean {
  return membership.voters.includes(id) || membership.votersOutgoing.includes(id);
}

/** The incoming and outgoing voters, in ascending order. */
export function allVoters({ voters, votersOutgoing }: Voters): readonly NodeId[] {
  return sortedSet([...voters, ...votersOutgoing]);
}

/** The voters and learners, in ascending order. */
export function allMembers({ voters, votersOutgoing, learners }: ConfState): readonly NodeId[] {
  return sortedSet([...voters, ...votersOutgoing, ...learners]);
}

/** Reads the kind of step from the form of a change. */
export function stepOf({ transition, changes }: ConfChangeV2): MembershipStep {
  if (transition === ConfChangeTransition.auto && changes.length === 0) return { kind: 'leave' };
  if (transition === ConfChangeTransition.auto && changes.length === 1) return { kind: 'simple', changes };
  return { kind: 'enter', changes, autoLeave: transition !== ConfChangeTransition.jointExplicit };
}

/** The membership after a step, or the reason why there is none. */
export function membershipAfter(before: Membership, step: MembershipStep): Membership | Refusal {
  switch (step.kind) {
    case 'simple':
      return isJoint(before) ? 'simpleWhileJoint' : reassign(before, step.changes);
    case 'enter':
      if (isJoint(before)) return 'enterWhileJoint';
      if (before.voters.length === 0) return 'enterWithoutVoters';
      return reassign({ ...before, votersOutgoing: before.voters, autoLeave: step.autoLeave }, step.changes);
    case 'leave': {
      if (!isJoint(before)) return 'nothingToLeave';
      const learners = [...before.learners, ...before.learnersNext];
      return toMembership({ voters: before.voters, learners, votersOutgoing: [], learnersNext: [], autoLeave: false });
    }
  }
}

/**
 * Whether a step that led to `after` took this node out of the cluster, if only to add it again. An outgoing voter
 * stays a member whatever the changes say.
 */
export function wasRemoved(id: NodeId, step: MembershipStep, after: Membership): boolean {
  if (step.kind === 'leave' || after.votersOutgoing.includes(id)) return false;
  return step.changes.some(({ type, nodeId }) => type === ConfChangeType.removeNode && nodeId === id);
}

type Seat = 'voter' | 'learner' | 'none';

/** Gives each node the seat that the last change for it asks for. The outgoing voters stay as they are. */
function reassign(state: ConfState, changes: readonly ConfChangeSingle[]): Membership | Refusal {
  const seats = new Map<NodeId, Seat>();
  for (const id of state.voters) seats.set(id, 'voter');
  for (const id of state.learners) seats.set(id, 'learner');
  for (const { type, nodeId } of changes) {
    // An application cancels a committed change by setting its node to 0.
    if (nodeId !== noNode && type !== ConfChangeType.updateNode) seats.set(nodeId, seatFor(type));
  }

  const seated = (seat: Seat): NodeId[] => [...seats.keys()].filter((id) => seats.get(id) === seat);
  const voters = seated('voter');
  if (voters.length === 0) return 'noVoterLeft';
  // A demoted voter keeps its vote in the outgoing half, so it becomes a learner only when that half is dropped.
  const isOutgoing = (id: NodeId): boolean => state.votersOutgoing.includes(id);
  const learners = seated('learner').filter((id) => !isOutgoing(id));
  return toMembership({ ...state, voters, learners, learnersNext: seated('learner').filter(isOutgoing) });
}

function seatFor(type: Exclude<ConfChangeType, typeof ConfChangeType.updateNode>): Seat {
  switch (type) {
    case ConfChangeType.addNode:
      return 'voter';
    case ConfChangeType.addLearnerNode:
      return 'learner';
    case ConfChangeType.removeNode:
      return 'none';
    default:
      return assertNever(type, 'membership change');
  }
}

function sortedSet(ids: readonly NodeId[]): NodeId[] {
  return [...new Set(ids)].sort((a, b) => a - b);
}
