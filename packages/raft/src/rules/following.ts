import { assert } from '@streambus/runtime';
import type { Position } from '../log/position.ts';
import { toMembership } from '../membership/membership.ts';
import type { Append, LeaderMessage } from '../messages/kinds.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Follower } from '../node/roles.ts';
import { namesMember } from '../types/conf-state.ts';
import { asIndex, minIndex, type NodeId, noNode } from '../types/identifiers.ts';
import type { Snapshot } from '../types/snapshot.ts';
import { contradictsCommitted, refuseLeader } from './lost-entries.ts';

/* The follower's side of replication. */

/** Handles an append, a heartbeat or a snapshot of the current term. Only that term's leader sends them. */
export function handleLeaderMessage(node: NodeState, message: LeaderMessage): void {
  assert(message.term === node.term, 'a node follows the leader of another term');
  const { role } = node;
  const { from } = message;
  if (node.leader !== noNode && node.leader !== from) reportSecondLeader(node, from);
  if (role.kind === 'leader' || node.markedTerm === node.term) return;
  // A campaigner learns here that another node has won.
  const follower = role.kind === 'follower' ? role : node.follow(from);
  follower.leader = from;
  follower.timer.elapsed = 0;
  node.renewVotePromise();

  if (message.kind === 'append') {
    takeEntries(node, follower, message);
  } else if (message.kind === 'heartbeat') {
    node.log.raiseCommit(message.commit);
    node.send(from, { kind: 'heartbeatResponse', readRound: message.readRound, last: positionToReport(node) });
  } else {
    if (message.snapshot !== undefined) takeSnapshot(node, message.snapshot);
    node.send(from, { kind: 'appendAccepted', matchIndex: node.log.commit });
  }
}

/** Each report can open a new window of appends, so a disk that hangs must end them. */
const maxUnstoredEntries = 4096;

function positionToReport({ log, settings }: NodeState): Position | undefined {
  return settings.applyBeforeStored && log.lastIndex - log.durable <= maxUnstoredEntries ? log.lastPosition : undefined;
}

/** Election Safety is violated. A peer causes this, so it is not an assertion. */
function reportSecondLeader(node: NodeState, other: NodeId): void {
  if (node.twoLeadersTerm === node.term) return;
  node.twoLeadersTerm = node.term;
  node.logger.error(
    { term: node.term, leader: node.leader, other },
    'raft found two leaders in one term: a voter has lost its vote, or two clusters are connected',
  );
}

/** AppendEntries (section 3.5). */
function takeEntries(node: NodeState, follower: Follower, append: Append): void {
  const { log } = node;
  const { from, previousIndex, previousTerm, entries, leaderCommit } = append;
  if (contradictsCommitted(log, append)) {
    refuseLeader(node, follower);
  } else if (previousIndex < log.commit && !takesOverlap(node, append)) {
    // The position may be compacted here. Committed entries match every leader's, so it can continue after them.
    node.send(from, { kind: 'appendAccepted', matchIndex: log.commit });
  } else if (log.contains(previousIndex, previousTerm)) {
    log.merge(entries);
    // Entries after this append may be left over from another leader, so they are neither committed nor acknowledged.
    const matched = asIndex(previousIndex + entries.length);
    log.raiseCommit(minIndex(leaderCommit, matched));
    node.send(from, { kind: 'appendAccepted', matchIndex: matched });
  } else {
    const hint = log.matchBound(minIndex(previousIndex, log.lastIndex), previousTerm);
    node.logger.debug({ index: previousIndex, logTerm: previousTerm, hint: hint.index }, 'raft refused an append');
    node.send(from, { kind: 'appendRejected', rejectedIndex: previousIndex, hint });
  }
}

/** The leader would send the new entries again, but only after a response, which waits for the disk. */
function takesOverlap({ log, settings }: NodeState, { previousIndex, previousTerm, entries }: Append): boolean {
  const hasNewEntries = previousIndex + entries.length > log.commit;
  return settings.applyBeforeStored && hasNewEntries && log.contains(previousIndex, previousTerm);
}

/** InstallSnapshot (section 5.1). */
function takeSnapshot(node: NodeState, snapshot: Snapshot): void {
  assert(node.role.kind === 'follower', 'only a follower restores a snapshot');
  const { id, log, logger } = node;
  const { index, term, confState } = snapshot.metadata;
  if (index <= log.commit) return;
  if (!namesMember(confState, id)) {
    logger.warn({ id, index }, 'raft ignored a snapshot whose members do not include this node');
  } else if (log.contains(index, term)) {
    // The log has all that the snapshot has, and perhaps later entries that were acknowledged. They must stay.
    log.raiseCommit(index);
  } else {
    if (!log.hasPendingSnapshot) node.supersededMembership = node.membership;
    node.adoptMembership(toMembership(confState));
    log.replaceWith(snapshot);
    logger.info({ index, term }, 'raft restores a snapshot');
  }
}
