import {
  createConfState,
  createInitialSnapshot,
  createMessage,
  createRaft,
  MemoryStorage,
  MessageType,
  nodeId,
  term,
} from '@streambus/raft';
import { createMemoryCluster } from '@streambus/raft/testing';
import { silentLogger } from '@streambus/runtime';
import { createSeededRandom } from '@streambus/runtime/testing';
import { expect, it, vi } from 'vitest';

it('the response to a heartbeat of an earlier term causes no snapshot', () => {
  const cluster = createMemoryCluster({ voters: 3, seed: 1 });
  cluster.cut(1, 3);
  const leader = cluster.elect(1);
  const progress = () => leader.raft.status().progress.get(nodeId(3));
  const next = progress()?.next;
  leader.raft.step(
    createMessage({ type: MessageType.appendResponse, from: nodeId(3), to: leader.id, term: leader.raft.term }),
  );
  expect(progress()).toMatchObject({ state: 'probe', next });
});

it('requests for a transfer do not keep a leader that no voter responds to', () => {
  const cluster = createMemoryCluster({ voters: 3, seed: 1, raft: { electionTimeoutTicks: 10 } });
  const { raft } = cluster.elect(1);
  for (const target of [2, 3, 2, 3]) {
    raft.transferLeadership(nodeId(target));
    cluster.tick(1, 5);
  }
  expect(raft.role).toBe('follower');
});

it('a second leader of one term is logged as an error', () => {
  const storage = new MemoryStorage();
  storage.applySnapshot(createInitialSnapshot(createConfState([1, 2, 3].map(nodeId))));
  const error = vi.fn();
  const raft = createRaft(
    { id: nodeId(1), electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 },
    { storage, random: createSeededRandom(1), logger: { ...silentLogger, error } },
  );
  for (const [from, at] of [
    [2, 2],
    [2, 2],
    [3, 3],
    [2, 3],
  ] as const)
    raft.step(createMessage({ type: MessageType.heartbeat, from: nodeId(from), to: nodeId(1), term: term(at) }));
  expect(error.mock.calls).toEqual([[{ term: 3, leader: 3, other: 2 }, expect.stringContaining('two leaders')]]);
});
