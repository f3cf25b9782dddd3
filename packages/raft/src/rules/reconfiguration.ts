import { Replica } from '../leader-state/replica.ts';
import {
  isVoter,
  type Membership,
  type MembershipStep,
  membershipAfter,
  refusals,
  stepOf,
  wasRemoved,
} from '../membership/membership.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import type { ConfChangeV2 } from '../types/conf-change.ts';
import { namesMember } from '../types/conf-state.ts';
import { RaftError } from '../types/errors.ts';
import { advanceCommit } from './commitment.ts';
import { resign } from './handover.ts';
import { broadcast, topUp } from './sending.ts';

/**
 * Puts a committed change into effect. The dissertation does that when the entry is appended (section 4.1). Waiting
 * until it is applied means that a membership never has to be rolled back.
 *
 * @returns the membership as of the change's entry
 */
export function reconfigure(node: NodeState, change: ConfChangeV2): Membership {
  const step = stepOf(change);
  if (node.log.hasPendingSnapshot) {
    // Nothing is released behind a pending snapshot, so this change is older, and the snapshot's membership includes
    // it. Applying it there again could undo a later change.
    node.supersededMembership = takeStep(node.supersededMembership, step);
    return node.supersededMembership;
  }
  node.adoptMembership(takeStep(node.membership, step));
  if (node.role.kind === 'leader') adjustLeadership(node, node.role, step);
  return node.membership;
}

function takeStep(before: Membership, step: MembershipStep): Membership {
  const after = membershipAfter(before, step);
  if (typeof after !== 'string') return after;
  throw new RaftError('RAFT_CONF_CHANGE_INVALID', `membership change cannot be made: ${refusals[after]}`);
}

function adjustLeadership(node: NodeState, leader: Leader, step: MembershipStep): void {
  const { membership, settings } = node;
  const { lastIndex } = node.log;
  for (const { id } of leader.replicas.peers) if (!namesMember(membership, id)) leader.removedAt.set(id, lastIndex);
  leader.replicas = leader.replicas.forMembership(membership, (id, known) =>
    known === undefined || wasRemoved(id, step, membership)
      ? Replica.joining(id, lastIndex, settings, leader.removedAt.get(id))
      : known,
  );
  leader.lease.expire();

  if (isVoter(membership, node.id)) {
    // The new quorum may be smaller, and may already have entries that the old one lacked.
    if (advanceCommit(node, leader)) broadcast(node, leader);
    else for (const peer of leader.replicas.peers) topUp(node, leader, peer);
    if (leader.transferTarget !== undefined && !isVoter(membership, leader.transferTarget)) {
      leader.transferTarget = undefined;
    }
  } else if (settings.stepDownOnRemoval) {
    // Until the others learn that the change is committed, they need this node's vote (section 4.2.2).
    broadcast(node, leader);
    resign(node, leader, 'removed');
  }
}
