import type { Replica } from '../leader-state/replica.ts';
import { isVoter } from '../membership/membership.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import type { NodeId } from '../types/identifiers.ts';
import { leaveJointIfDue } from './proposals.ts';
import { update } from './sending.ts';

/*
 * Ending a leadership on purpose. In a transfer (section 3.10) the leader stops taking proposals, brings the target's log
 * up to date, and tells it to campaign at once. A leader that resigns cannot wait, so it skips the second step.
 */

export function handleTransferRequest(node: NodeState, leader: Leader, target: NodeId): void {
  if (!isVoter(node.membership, target) || target === leader.transferTarget) return;
  if (target === node.id) {
    cancelTransfer(node, leader);
    return;
  }
  leader.transferTarget = target;
  leader.transferEndsAt = leader.clock + node.settings.electionTimeoutTicks;
  const replica = leader.replicas.of(target);
  if (!handOverIfCaughtUp(node, leader, replica)) update(node, leader, replica);
}

/** Ends a transfer in progress, and makes up for the one proposal that no client would retry. */
export function cancelTransfer(node: NodeState, leader: Leader): void {
  if (leader.transferTarget === undefined) return;
  leader.transferTarget = undefined;
  leaveJointIfDue(node, leader);
}

/** @returns whether this is the transfer target and it was told to campaign */
export function handOverIfCaughtUp(node: NodeState, leader: Leader, replica: Replica): boolean {
  if (replica.id !== leader.transferTarget || replica.match !== node.log.lastIndex) return false;
  tellToCampaign(node, leader, replica.id);
  return true;
}

/** Steps down, and names the active voter with the most complete log as successor. */
export function resign(node: NodeState, leader: Leader, cause: 'requested' | 'removed'): void {
  node.assertLeads(leader);
  let successor: Replica | undefined;
  for (const peer of leader.replicas.peers) {
    if (!peer.recentActive || !node.membership.voters.includes(peer.id)) continue;
    if (successor === undefined || peer.match > successor.match) successor = peer;
  }
  const fields = { term: node.term, heir: successor?.id };
  if (cause === 'removed') node.logger.info(fields, 'raft leader steps down: it is no longer a voter');
  else node.logger.warn(fields, 'raft leader steps down: it cannot append entries');
  if (successor !== undefined) tellToCampaign(node, leader, successor.id);
  node.stepDown();
}

function tellToCampaign(node: NodeState, leader: Leader, to: NodeId): void {
  node.assertLeads(leader);
  leader.lease.forfeit();
  node.send(to, { kind: 'timeoutNow' });
}
