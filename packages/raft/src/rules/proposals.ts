import { decodeConfChange } from '../membership/conf-change-codec.ts';
import { isJoint } from '../membership/membership.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import {
  type ConfChange,
  type ConfChangeSingle,
  ConfChangeType,
  type ConfChangeV2,
  toConfChangeV2,
} from '../types/conf-change.ts';
import { type Entry, EntryType, emptyBytes, payloadBytes } from '../types/entry.ts';
import { RaftError, type RaftErrorCode } from '../types/errors.ts';
import { asIndex, isLocalThread, type LogIndex } from '../types/identifiers.ts';
import { broadcast } from './sending.ts';

/* How entries get into the leader's log. A proposal is accepted or dropped as a whole. */

/** Appends one normal entry for each payload. */
export function acceptData(node: NodeState, leader: Leader, payloads: readonly Uint8Array[]): void {
  requireAcceptingProposals(node, leader);
  const { term } = node;
  const first = node.log.lastIndex + 1;
  const entries = payloads.map((data, at) => ({ term, index: asIndex(first + at), type: EntryType.normal, data }));
  appendAndReplicate(node, leader, entries);
}

/** Appends entries of any type. A membership change that is not admitted becomes an empty entry. */
export function acceptProposal(
  node: NodeState,
  leader: Leader,
  proposed: readonly Pick<Entry, 'type' | 'data'>[],
): void {
  requireAcceptingProposals(node, leader);
  const { term } = node;
  const first = node.log.lastIndex + 1;
  let barrier = leader.changeBarrier;
  const entries = proposed.map(({ type, data }, at): Entry => {
    const entry = { term, index: asIndex(first + at), type, data };
    const change = decodeConfChange(entry);
    if (change === undefined) return entry;
    if (!admits(node, change, barrier)) return { ...entry, type: EntryType.normal, data: emptyBytes };
    barrier = entry.index;
    return entry;
  });
  appendAndReplicate(node, leader, entries);
  // The barrier moves last, because a proposal that is dropped must not block its own retry.
  leader.changeBarrier = barrier;
}

/**
 * Proposes the end of a joint membership that ends automatically, once the entry that began it is applied. A transfer
 * postpones that: either the next leader does it, or this one when the transfer has failed.
 */
export function leaveJointIfDue(node: NodeState, leader: Leader): void {
  if (!node.membership.autoLeave || node.feed.applied < leader.changeBarrier) return;
  if (!isAcceptingProposals(node, leader)) return;
  acceptProposal(node, leader, [{ type: EntryType.confChangeV2, data: emptyBytes }]);
  node.logger.info({ term: node.term }, 'raft leaves the joint configuration');
}

/** A removed leader takes no proposals, and neither does one that waits for its transfer target to catch up. */
function isAcceptingProposals(node: NodeState, leader: Leader): boolean {
  return leader.transferTarget === undefined && leader.replicas.find(node.id) !== undefined;
}

export function proposalDropped(code: RaftErrorCode, reason: string): RaftError {
  return new RaftError(code, `proposal dropped: ${reason}`, code === 'RAFT_REMOVED' ? {} : { retriable: true });
}

function requireAcceptingProposals(node: NodeState, leader: Leader): void {
  if (isAcceptingProposals(node, leader)) return;
  throw leader.replicas.find(node.id) === undefined
    ? proposalDropped('RAFT_REMOVED', `leader ${node.id} was removed from the cluster`)
    : proposalDropped('RAFT_TRANSFERRING', `leadership is being handed to node ${leader.transferTarget}`);
}

function appendAndReplicate(node: NodeState, leader: Leader, entries: readonly Entry[]): void {
  node.assertLeads(leader);
  const bytes = payloadBytes(entries);
  const waiting = leader.uncommittedBytes;
  const limit = node.settings.maxUncommittedBytes;
  // A single large proposal must get through, and so must the empty entries that the protocol depends on.
  if (waiting > 0 && bytes > 0 && waiting + bytes > limit) {
    throw proposalDropped('RAFT_UNCOMMITTED_FULL', `${waiting} bytes of proposals wait; at most ${limit} may`);
  }
  leader.uncommittedBytes += bytes;
  // `append` only extends the log, so a leader never replaces an entry (invariant 5).
  node.log.append(entries);
  // The leader writes in parallel with its followers, and counts itself like one of them: when its write is done
  // (section 10.2.1).
  node.send(node.id, { kind: 'appendAccepted', matchIndex: node.log.lastIndex });
  broadcast(node, leader);
}

/** Lets one membership change through at a time (section 4.1). */
function admits(node: NodeState, change: ConfChange | ConfChangeV2, barrier: LogIndex): boolean {
  if (node.settings.disableConfChangeValidation) return true;
  const refusal = reasonToRefuse(node, toConfChangeV2(change), barrier);
  if (refusal !== undefined) node.logger.info({ change, refusal }, 'raft ignored a membership change');
  return refusal === undefined;
}

function reasonToRefuse(node: NodeState, { changes }: ConfChangeV2, barrier: LogIndex): string | undefined {
  if (barrier > node.feed.applied) return `membership changes are blocked until entry ${barrier} is applied`;
  if (isJoint(node.membership))
    return changes.length > 0 ? 'the membership is joint, so only an empty change is accepted' : undefined;
  if (changes.length === 0) return 'an empty change needs a joint membership';
  // The caller would take messages to such a member for local work, and store or apply them.
  const thread = node.settings.asyncStorageWrites ? changes.find(addsLocalThread) : undefined;
  return thread === undefined ? undefined : `node ${thread.nodeId} names a local thread`;
}

function addsLocalThread({ type, nodeId }: ConfChangeSingle): boolean {
  return isLocalThread(nodeId) && (type === ConfChangeType.addNode || type === ConfChangeType.addLearnerNode);
}
