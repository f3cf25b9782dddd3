import { assert } from '@streambus/runtime';
import type { Storage } from '../api/storage.ts';
import type { Allowance } from '../leader-state/flows.ts';
import type { Replica } from '../leader-state/replica.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import { namesMember } from '../types/conf-state.ts';
import { isRaftError } from '../types/errors.ts';
import { asIndex, type LogIndex, minIndex } from '../types/identifiers.ts';
import { isEmptySnapshot, type Snapshot } from '../types/snapshot.ts';

/* What a leader sends to its peers: entries, snapshots and heartbeats. */

type Payload = Allowance | 'snapshot';

export function broadcast(node: NodeState, leader: Leader): void {
  for (const peer of leader.replicas.peers) update(node, leader, peer);
}

/**
 * Sends a peer what it lacks, or else an append without entries. That carries the commit index, and its response
 * shows whether the logs match.
 */
export function update(node: NodeState, leader: Leader, peer: Replica): void {
  deliver(node, leader, peer, payloadFor(node, peer));
}

/** Sends a peer one message with what it lacks, if there is any. */
export function topUp(node: NodeState, leader: Leader, peer: Replica): void {
  const payload = payloadFor(node, peer);
  if (payload !== 'emptyAppend') deliver(node, leader, peer, payload);
}

/** Sends a peer as much of what it lacks as its flow control allows. One acknowledgement can free many appends. */
export function fillWindow(node: NodeState, leader: Leader, peer: Replica): void {
  let payload = payloadFor(node, peer);
  while (payload === 'entries') {
    sendAppend(node, leader, peer, payload);
    payload = payloadFor(node, peer);
  }
  if (payload === 'snapshot') offerSnapshot(node, leader, peer);
}

/** Heartbeats bypass flow control, so that a follower with a full pipeline still hears its leader. */
export function sendHeartbeats(node: NodeState, leader: Leader): void {
  node.assertLeads(leader);
  const readRound = leader.readRounds.newestContext;
  for (const peer of leader.replicas.peers) {
    assert(peer.match <= node.log.lastIndex, 'a peer matches entries that the leader does not have');
    // A heartbeat names no position, and after `match` the peer may hold entries that are not the committed ones.
    const commit = minIndex(peer.match, node.log.commit);
    node.send(peer.id, { kind: 'heartbeat', commit, readRound });
    peer.sentHeartbeat(commit);
  }
}

/** The most that a peer can be sent now, given its flow control and what the log still has. */
function payloadFor({ log }: NodeState, { allowance, next }: Replica): Payload {
  if (allowance === 'nothing') return 'nothing';
  // Every append, even an empty one, names the position before its entries.
  if (log.termAt(asIndex(next - 1)) === undefined) return 'snapshot';
  if (allowance === 'emptyAppend') return 'emptyAppend';
  if (next < log.firstIndex) return 'snapshot';
  return next <= log.lastIndex ? 'entries' : 'emptyAppend';
}

function deliver(node: NodeState, leader: Leader, peer: Replica, payload: Payload): void {
  if (payload === 'snapshot') offerSnapshot(node, leader, peer);
  else if (payload !== 'nothing') sendAppend(node, leader, peer, payload);
}

function sendAppend(node: NodeState, leader: Leader, peer: Replica, payload: 'entries' | 'emptyAppend'): void {
  const { log, settings } = node;
  node.assertLeads(leader);
  assert(log.lastTerm === node.term, "a leader's log must end in its own term");
  const previousIndex = asIndex(peer.next - 1);
  const previousTerm = log.termAt(previousIndex);
  assert(previousTerm !== undefined, 'an append must follow a position that the log knows');
  const entries = payload === 'entries' ? log.page(peer.next, log.lastIndex, settings.maxMessageBytes) : [];
  node.send(peer.id, { kind: 'append', previousIndex, previousTerm, entries, leaderCommit: log.commit });
  peer.sentAppend(entries, log.commit, leader.clock);
}

/** Sends the storage's snapshot (section 5.1), unless that would be wasted. The next update or top-up tries again. */
function offerSnapshot(node: NodeState, leader: Leader, peer: Replica): void {
  // Snapshots are large, and asking for one may make the storage create it.
  const snapshot = peer.recentActive ? availableSnapshot(node.storage) : undefined;
  if (snapshot === undefined) return;

  const { index, term, confState } = snapshot.metadata;
  const to = peer.id;
  // A peer ignores a snapshot that was taken before it joined, and would need another at once.
  if (namesMember(confState, to)) {
    assert(index >= peer.match, () => `the log was compacted beyond its snapshot, which is at ${index}`);
    node.logger.debug({ to, index, term, next: peer.next }, 'raft sends a snapshot');
    peer.sentSnapshot(index);
    node.send(to, { kind: 'snapshot', snapshot });
  } else {
    reportWithheld(node, leader, peer, index);
  }
}

/** The caller may be taking a newer snapshot already, so the warning waits for an election timeout. */
function reportWithheld({ logger, settings }: NodeState, { clock }: Leader, peer: Replica, index: LogIndex): void {
  const fields = { to: peer.id, index };
  if (peer.withheldSnapshot?.index !== index) {
    peer.withheldSnapshot = { index, warnAt: clock + settings.electionTimeoutTicks };
    logger.info(fields, 'raft needs a newer snapshot: the stored one does not include the follower');
  } else if (clock >= peer.withheldSnapshot.warnAt) {
    peer.withheldSnapshot.warnAt = Number.POSITIVE_INFINITY;
    logger.warn(fields, 'raft cannot bring a new member up to date: take a snapshot that includes it');
  }
}

function availableSnapshot(storage: Storage): Snapshot | undefined {
  try {
    const snapshot = storage.snapshot();
    assert(!isEmptySnapshot(snapshot), 'storage compacted its log and has no snapshot of it');
    return snapshot;
  } catch (error) {
    if (isRaftError(error, 'RAFT_SNAPSHOT_UNAVAILABLE')) return undefined;
    throw error;
  }
}
