import { createMessage, logIndex, MessageType, nodeId, noLimit } from '@streambus/raft';
import { createMemoryCluster, type MemoryCluster } from '@streambus/raft/testing';
import { describe, expect, it } from 'vitest';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Loses the newest entries that a node has stored. */
function cutLog(cluster: MemoryCluster, id: number, count: number): void {
  const { storage } = cluster.node(id);
  cluster.crash(id);
  const last = logIndex(storage.lastIndex() - count);
  storage.append(storage.entries(last, logIndex(last + 1), noLimit));
  const { hardState } = storage.initialState();
  storage.setHardState({ ...hardState, commit: last });
  cluster.restart(id);
}

/** Node 1 has lost an entry that it and node 3 have committed, and node 2 never had it. */
function clusterWithLoss(guardCommitted: boolean): MemoryCluster {
  const cluster = createMemoryCluster({ voters: 3, seed: 1, raft: { guardCommitted } });
  const { raft } = cluster.elect(1);
  cluster.partition([[1, 3], [2]]);
  raft.propose([bytes('kept by node 3')]);
  cluster.settle();
  cluster.tickAll();
  cluster.settle();
  expect(cluster.node(3).raft.commit).toBe(raft.lastIndex);
  cutLog(cluster, 1, 1);
  return cluster;
}

/** The entries in a node's log that are proposals. */
function textsOf(cluster: MemoryCluster, id: number): readonly string[] {
  const { storage } = cluster.node(id);
  const entries = storage.entries(storage.firstIndex(), logIndex(storage.lastIndex() + 1), noLimit);
  return entries.map(({ data }) => new TextDecoder().decode(data)).filter((text) => text !== '');
}

describe('when a voter has lost a committed entry', () => {
  it.each([1, 2])('node %i, which lacks it, gives way to the one that has it', (candidate) => {
    const cluster = clusterWithLoss(true);
    cluster.heal();
    cluster.node(candidate).raft.campaign();
    cluster.settle();
    expect(cluster.leader()).toBeUndefined();
    cluster.tickUntil(() => cluster.leader() !== undefined, 100);
    expect(cluster.leader()?.id).toBe(3);
    cluster.tickUntil(() => [1, 2].every((id) => textsOf(cluster, id).includes('kept by node 3')), 10);
  });

  it('a node that has it refuses a leader that was elected meanwhile, and the others go on', () => {
    const cluster = clusterWithLoss(true);
    cluster.partition([[1, 2], [3]]);
    const { raft } = cluster.elect(2);
    cluster.heal();
    for (let round = 0; round < 50; round++) {
      cluster.tickAll();
      cluster.settle();
    }
    raft.propose([bytes('after')]);
    cluster.settle();
    expect([raft.role, raft.commit]).toEqual(['leader', raft.lastIndex]);
    expect(textsOf(cluster, 1)).toEqual(['after']);
    expect(textsOf(cluster, 3)).toEqual(['kept by node 3']);
    expect(cluster.node(3).raft.leader).toBe(0);
  });

  it('a leader passes over the acknowledgement of an entry that it does not have', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 1 });
    const { raft } = cluster.elect(1);
    const index = logIndex(raft.lastIndex + 10);
    const result = { type: MessageType.appendResponse, from: nodeId(2), to: nodeId(1), term: raft.term, index };
    raft.step(createMessage(result));
    raft.propose([bytes('after')]);
    cluster.settle();
    expect([raft.role, raft.commit]).toEqual(['leader', raft.lastIndex]);
  });
});
