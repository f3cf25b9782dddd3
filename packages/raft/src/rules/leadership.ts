import { assert } from '@streambus/runtime';
import { Lease } from '../leader-state/lease.ts';
import { ReadRounds } from '../leader-state/read-rounds.ts';
import { Replica } from '../leader-state/replica.ts';
import { ReplicaSet } from '../leader-state/replica-set.ts';
import { isQuorum } from '../membership/quorums.ts';
import type { NodeState } from '../node/node-state.ts';
import type { Leader } from '../node/roles.ts';
import { namesMember } from '../types/conf-state.ts';
import { emptyBytes } from '../types/entry.ts';
import { cancelTransfer } from './handover.ts';
import { acceptData } from './proposals.ts';
import { openRound } from './reads.ts';
import { sendHeartbeats } from './sending.ts';

/* The start of a leadership, and a leader's periodic duties. */

export function becomeLeader(node: NodeState): void {
  const { id, settings, membership } = node;
  const { lastIndex } = node.log;
  assert(namesMember(membership, id), () => `node ${id} leads and is not a member`);
  assert(node.vote === id, 'invariant 1: a leader has voted for another node in its term');
  assert(node.role.kind === 'candidate', 'only a candidate becomes the leader');
  assert(!node.log.hasPendingSnapshot, 'a node becomes the leader while it restores a snapshot');

  const leader: Leader = {
    kind: 'leader',
    clock: 0,
    heartbeatAt: settings.heartbeatTimeoutTicks,
    checkAt: settings.electionTimeoutTicks,
    replicas: new ReplicaSet(id, membership, (member) =>
      member === id ? Replica.ofLeader(id, lastIndex, settings) : Replica.inherited(member, lastIndex, settings),
    ),
    removedAt: new Map(),
    transferTarget: undefined,
    transferEndsAt: 0,
    // Any inherited entry may be a membership change.
    changeBarrier: lastIndex,
    uncommittedBytes: 0,
    lease: new Lease(settings.electionTimeoutTicks),
    readRounds: new ReadRounds(),
    deferredReads: [],
  };
  node.assumeRole(leader);
  // Inherited entries are committed only together with one of this term: see `advanceCommit`.
  acceptData(node, leader, [emptyBytes]);
}

export function tickLeader(node: NodeState, leader: Leader): void {
  const { settings } = node;
  leader.clock += 1;
  if (leader.clock >= leader.checkAt) {
    leader.checkAt = leader.clock + settings.electionTimeoutTicks;
    if (settings.checkQuorum) checkQuorum(node, leader);
  }
  // A transfer that takes an election timeout has failed (section 3.10).
  if (node.role === leader && leader.clock >= leader.transferEndsAt) cancelTransfer(node, leader);
  if (node.role === leader && leader.clock >= leader.heartbeatAt) {
    leader.heartbeatAt = leader.clock + settings.heartbeatTimeoutTicks;
    sendPeriodicHeartbeats(node, leader);
  }
}

/** In lease mode each periodic heartbeat is also a read round without a reader, which renews the lease. */
export function sendPeriodicHeartbeats(node: NodeState, leader: Leader): void {
  if (node.usesLeases) openRound(node, leader, undefined);
  sendHeartbeats(node, leader);
}

/** Steps down unless a quorum has responded since the last check, so that clients find another leader (section 6.2). */
export function checkQuorum(node: NodeState, { replicas }: Leader): void {
  if (isQuorum(node.membership, (id) => replicas.of(id).recentActive)) {
    for (const peer of replicas.peers) peer.recentActive = false;
  } else {
    node.logger.warn({ term: node.term }, 'raft leader steps down: no quorum responds');
    node.stepDown();
  }
}
