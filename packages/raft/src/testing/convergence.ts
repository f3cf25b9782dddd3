import { isQuorum } from '../membership/quorums.ts';
import type { NodeId } from '../types/identifiers.ts';
import type { MemoryCluster } from './memory-cluster.ts';
import type { MemoryNode } from './memory-node.ts';

/** Whether there is a leader that has committed in its term, and every voter has applied all of it. */
export function hasConverged(cluster: MemoryCluster): boolean {
  const leader = cluster.leader();
  if (leader === undefined) return false;
  const { commit, term } = leader.raft;
  if (leader.termAt(commit) !== term || leader.appliedIndex !== commit) return false;
  return leader.confState.voters.every((id) => cluster.node(id).appliedIndex === commit);
}

/** Whether the running nodes are a quorum of each membership that one of them has. */
export function hasRunningQuorum(cluster: MemoryCluster): boolean {
  const isRunning = (id: NodeId): boolean => cluster.node(id).running;
  const memberships = cluster.nodes.filter(({ running }) => running).map(({ raft }) => raft.status().confState);
  const known = memberships.filter(({ voters }) => voters.length > 0);
  return known.length > 0 && known.every((membership) => isQuorum(membership, isRunning));
}

/**
 * Whether a voter is in a later term than the leader, and no node in that term will ever request the leader's vote,
 * because they campaign among former members or do not know that they are voters. Without pre-vote and
 * check-quorum, a message from an earlier term is silently ignored, so the leader never learns of the term that
 * would depose it.
 */
export function hasUnheardVoter(cluster: MemoryCluster): boolean {
  const leader = cluster.leader();
  if (leader === undefined) return false;
  const isAhead = (node: MemoryNode): boolean => node.raft.status().hardState.term > leader.raft.term;
  const asksLeader = (node: MemoryNode): boolean => {
    const { voters, votersOutgoing } = node.raft.status().confState;
    const members = [...voters, ...votersOutgoing];
    return members.includes(node.id) && members.includes(leader.id);
  };
  const ahead = cluster.nodes.filter(isAhead);
  return ahead.some(({ id }) => leader.confState.voters.includes(id)) && !ahead.some(asksLeader);
}
