import { ConfChangeTransition, ConfChangeType, nodeId } from '@streambus/raft';
import { createMemoryCluster } from '@streambus/raft/testing';
import { describe, expect, it } from 'vitest';

const { removeNode, addLearnerNode } = ConfChangeType;

describe.each([
  { preVote: true, checkQuorum: true },
  { preVote: false, checkQuorum: true },
  { preVote: true, checkQuorum: false },
  { preVote: false, checkQuorum: false },
])('one of two voters leads and leaves, with %j', (raft) => {
  /** Delivers or loses each message as `fates` says, and loses all later ones. @returns whether there were later ones */
  function interrupt(type: ConfChangeType, fates: readonly boolean[]): boolean {
    const cluster = createMemoryCluster({ seed: 1, voters: 2, raft });
    const leader = cluster.elect(1);
    const changes = [{ type, nodeId: nodeId(1) }];
    leader.raft.proposeConfChange({ transition: ConfChangeTransition.auto, changes, context: new Uint8Array() });
    leader.raft.propose([Uint8Array.of(1)]);
    cluster.process(1);
    for (const arrives of fates) {
      if (arrives) cluster.deliver();
      else cluster.drop();
      for (const id of [1, 2, 1, 2]) cluster.process(id);
    }
    const hasMore = cluster.inFlight.length > 0;
    while (cluster.inFlight.length > 0) cluster.drop();
    expect(() => cluster.tickUntil(() => cluster.leader() !== undefined, 200), fates.join()).not.toThrow();
    return hasMore;
  }

  it.each([removeNode, addLearnerNode])('a leader is elected, whichever messages of change %i are lost', (type) => {
    const runs: boolean[][] = [[]];
    for (const fates of runs) {
      if (interrupt(type, fates) && fates.length < 7) runs.push([...fates, true], [...fates, false]);
    }
    expect(runs.length).toBeGreaterThan(50);
  });
});
