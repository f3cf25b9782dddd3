import { assert } from '@streambus/runtime';
import { isJoint } from '../membership/membership.ts';
import type { HeartbeatResponse, ReadRequest } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import { type LogIndex, noNode } from '../types/identifiers.ts';
import { sendHeartbeats } from './sending.ts';

/*
 * Linearizable reads without a log entry (section 6.4). A read must see everything that was committed before it
 * began, so it may run once the state machine has reached the commit index of that moment. The leader's own commit
 * index is that index if two things hold:
 *
 * 1. It has committed an entry of its term. Until then, an earlier leader may have committed more than it knows.
 * 2. No later leader exists. A round of heartbeats proves that, and so does a valid lease.
 */

export function serveRead(node: NodeState, leader: Leader, request: ReadRequest): void {
  node.assertLeads(leader);
  if (request.context.length === 0) return;
  const { log, membership } = node;
  if (log.termAt(log.commit) !== node.term) {
    if (leader.deferredReads.length < node.settings.maxPendingReads) leader.deferredReads.push(request);
    return;
  }
  // No other node can be elected then. A removed leader has no such proof: the one voter left can elect itself.
  const isSoleVoter = membership.voters.length === 1 && membership.voters[0] === node.id && !isJoint(membership);
  if (isSoleVoter || (node.usesLeases && leader.lease.isValid(leader.clock))) answer(node, request, log.commit);
  else if (openRound(node, leader, request)) sendHeartbeats(node, leader);
}

/** Continues the reads that waited for the first commit of this term. */
export function serveDeferredReads(node: NodeState, leader: Leader): void {
  if (leader.deferredReads.length === 0) return;
  for (const request of leader.deferredReads.splice(0)) serveRead(node, leader, request);
}

/**
 * Opens a round, which the next heartbeats will carry.
 *
 * @returns false if `maxPendingReads` rounds are open
 */
export function openRound(node: NodeState, leader: Leader, request: ReadRequest | undefined): boolean {
  if (leader.readRounds.size >= node.settings.maxPendingReads) return false;
  leader.readRounds.open({
    number: node.takeReadRoundNumber(),
    request,
    index: node.log.commit,
    openedAt: leader.clock,
    acknowledgedBy: new Set([node.id]),
  });
  return true;
}

/** Counts a heartbeat response, and answers the reads that it confirms. */
export function countReadAcknowledgement(
  node: NodeState,
  leader: Leader,
  { from, readRound }: HeartbeatResponse,
): void {
  node.assertLeads(leader);
  for (const round of leader.readRounds.acknowledge(from, readRound, node.membership)) {
    leader.lease.renew(round.openedAt);
    if (round.request !== undefined) answer(node, round.request, round.index);
  }
}

function answer(node: NodeState, { reader, context }: ReadRequest, index: LogIndex): void {
  assert(index <= node.log.commit, 'a read waits for an entry that is not committed');
  if (reader === noNode || reader === node.id) node.effects.reportRead({ index, context });
  else node.send(reader, { kind: 'readIndexResponse', readIndex: index, context });
}
