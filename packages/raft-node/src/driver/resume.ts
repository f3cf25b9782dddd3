import type { Raft } from '@streambus/raft';
import type { RaftNodeStatus } from '../api/status.ts';
import type { ReplicaStorage } from '../storage/replica-storage.ts';

/**
 * Marks a state machine that is read without a barrier, and so must not go back in time at a restart. Its node saves the
 * commit index when it is idle and when it stops, and applies the log up to there before `start` resolves.
 */
export const resumesAtCommit: unique symbol = Symbol('resumesAtCommit');

/** A busy node needs no extra sync, because each record has the commit index. @returns a function for each tick */
export function idleCommitSaver(raft: Raft, storage: ReplicaStorage, afterTicks: number): () => void {
  let { commit } = raft;
  let idleTicks = 0;
  return () => {
    idleTicks = commit === raft.commit ? idleTicks + 1 : 0;
    commit = raft.commit;
    if (idleTicks === afterTicks) void storage.saveCommit?.();
  };
}

/** Whether a node has applied all of its stored log that it can without peers. */
export function hasResumed(atStart: RaftNodeStatus, { applied, role, phase, members }: RaftNodeStatus): boolean {
  // The only voter campaigns at once, and commits its whole log, unless its disk is full.
  const commitsAlone =
    role !== 'follower' && phase === 'running' && members.voters.length + members.votersOutgoing.length === 1;
  return applied >= (commitsAlone ? atStart.lastIndex : atStart.commit);
}
