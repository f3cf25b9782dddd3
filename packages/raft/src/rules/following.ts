import { toMembership } from '../membership/membership.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Follower } from '../node/roles.ts';
import { namesMember } from '../types/conf-state.ts';
import { asIndex, minIndex, noNode } from '../types/identifiers.ts';
import { type Message, MessageType } from '../types/message.ts';
import type { Snapshot } from '../types/snapshot.ts';
import { contradictsCommitted, refuseLeader } from './lost-entries.ts';
import { acknowledgement } from './messages.ts';

/* The follower's side of replication. */

/** Handles an append, a heartbeat or a snapshot of the current term. Only that term's leader sends them. */
export function handleLeaderMessage(node: NodeState, message: Message): void {
  const { role } = node;
  if (node.leader !== noNode && node.leader !== message.from) {
    const fields = { term: node.term, leader: node.leader, other: message.from };
    node.logger.error(
      fields,
      'raft found two leaders in one term: a voter has lost its vote, or two clusters are connected',
    );
  }
  if (role.kind === 'leader' || node.markedTerm === node.term) return;
  // A campaigner learns here that another node has won.
  const follower = role.kind === 'follower' ? role : node.follow(message.from);
  follower.leader = message.from;
  follower.timer.elapsed = 0;
  node.renewVotePromise();

  if (message.type === MessageType.append) {
    takeEntries(node, follower, message);
  } else if (message.type === MessageType.heartbeat) {
    node.log.raiseCommit(message.commit);
    node.send({ type: MessageType.heartbeatResponse, to: message.from, context: message.context });
  } else {
    if (message.snapshot !== undefined) takeSnapshot(node, message.snapshot);
    node.effects.send(acknowledgement(node, message.from, node.log.commit));
  }
}

/** AppendEntries (section 3.5). */
function takeEntries(node: NodeState, follower: Follower, append: Message): void {
  const { log } = node;
  const { from, index, logTerm, entries } = append;
  if (contradictsCommitted(log, append)) {
    refuseLeader(node, follower);
  } else if (index < log.commit) {
    // The position may be compacted here. Committed entries match every leader's, so it can continue after them.
    node.effects.send(acknowledgement(node, from, log.commit));
  } else if (log.contains(index, logTerm)) {
    log.merge(entries);
    // Entries after this append may be left over from another leader, so they are neither committed nor acknowledged.
    const matched = asIndex(index + entries.length);
    log.raiseCommit(minIndex(append.commit, matched));
    node.effects.send(acknowledgement(node, from, matched));
  } else {
    const hint = log.matchBound(minIndex(index, log.lastIndex), logTerm);
    node.logger.debug({ index, logTerm, hint: hint.index }, 'raft refused an append');
    const rejection = { reject: true, index, rejectHint: hint.index, logTerm: hint.term };
    node.send({ type: MessageType.appendResponse, to: from, ...rejection });
  }
}

/** InstallSnapshot (section 5.1). */
function takeSnapshot(node: NodeState, snapshot: Snapshot): void {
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
