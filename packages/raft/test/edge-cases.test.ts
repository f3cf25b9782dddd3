import {
  ConfChangeTransition,
  ConfChangeType,
  type ConfChangeV2,
  createConfState,
  createInitialSnapshot,
  createMessage,
  createRaft,
  EntryType,
  emptyBytes,
  encodeConfChange,
  hardStatesEqual,
  localAppendThread,
  localApplyThread,
  logIndex,
  MemoryStorage,
  type MessageFields,
  MessageType,
  messageTypeName,
  nodeId,
  noNode,
  type RaftOptions,
  term,
} from '@streambus/raft';
import { createMemoryCluster, type MemoryCluster } from '@streambus/raft/testing';
import { createSeededRandom } from '@streambus/runtime/testing';
import { describe, expect, it, vi } from 'vitest';

const [one, two, three] = [nodeId(1), nodeId(2), nodeId(3)];
const timeouts = { electionTimeoutTicks: 10, heartbeatTimeoutTicks: 1 };
const plainRaft = { preVote: false, checkQuorum: false };
const context = Uint8Array.of(1);

function change(type: ConfChangeType, id: number): ConfChangeV2 {
  return { transition: ConfChangeTransition.auto, changes: [{ type, nodeId: nodeId(id) }], context: emptyBytes };
}

function createFollower(options: Partial<RaftOptions> = {}) {
  const storage = new MemoryStorage(createInitialSnapshot(createConfState([one, two, three])));
  return {
    storage,
    raft: createRaft({ id: two, ...timeouts, ...options }, { storage, random: createSeededRandom(1) }),
  };
}

describe('a batch with a snapshot', () => {
  it('must be synced, because it acknowledges the snapshot', () => {
    const { raft } = createFollower();
    const fromLeader = { from: one, to: two, term: term(2) };
    raft.step(createMessage({ type: MessageType.heartbeat, ...fromLeader }));
    raft.ready();
    raft.advance();
    const metadata = { index: logIndex(9), term: term(2), confState: createConfState([one, two, three]) };
    raft.step(createMessage({ type: MessageType.snapshot, ...fromLeader, snapshot: { data: emptyBytes, metadata } }));
    expect(raft.ready()).toMatchObject({
      entries: [],
      messages: [{ type: MessageType.appendResponse, index: 9 }],
      mustSync: true,
    });
  });
});

describe('a membership change that is dropped', () => {
  const addLearner = change(ConfChangeType.addLearnerNode, 4);

  it('for its size can be retried', () => {
    const cluster = createMemoryCluster({ voters: 3, spares: 1, seed: 1, raft: { maxUncommittedBytes: 8 } });
    const { raft } = cluster.elect(1);
    raft.propose([new Uint8Array(8)]);
    expect(() => raft.proposeConfChange(addLearner)).toThrow(
      expect.objectContaining({ code: 'RAFT_UNCOMMITTED_FULL' }),
    );
    cluster.settle();
    raft.proposeConfChange(addLearner);
    cluster.settle();
    expect(raft.status().confState.learners).toEqual([4]);
  });

  it('with a later entry that cannot be decoded can be retried', () => {
    const cluster = createMemoryCluster({ voters: 3, spares: 1, seed: 1 });
    const { raft } = cluster.elect(1);
    const entries = [encodeConfChange(addLearner), { type: EntryType.confChangeV2, data: Uint8Array.of(0xff) }].map(
      (fields) => ({ term: term(0), index: logIndex(0), ...fields }),
    );
    expect(() => raft.step(createMessage({ type: MessageType.propose, from: two, to: one, entries }))).toThrow(
      expect.objectContaining({ code: 'RAFT_CONF_CHANGE_INVALID' }),
    );
    raft.proposeConfChange(addLearner);
    cluster.settle();
    expect(raft.status().confState.learners).toEqual([4]);
  });
});

describe('entries that are applied and compacted before advance', () => {
  function compactFirstOf(...types: EntryType[]) {
    const { raft, storage } = createFollower();
    const entries = types.map((type, at) => ({ term: term(2), index: logIndex(2 + at), type, data: emptyBytes }));
    const place = { index: logIndex(1), logTerm: term(1), commit: logIndex(1 + entries.length) };
    raft.step(createMessage({ type: MessageType.append, from: one, to: two, term: term(2), ...place, entries }));
    storage.append(raft.ready().entries);
    storage.createSnapshot(logIndex(2), raft.status().confState, emptyBytes);
    storage.compact(logIndex(2));
    return raft;
  }

  it('do not prevent a campaign', () => {
    const raft = compactFirstOf(EntryType.normal, EntryType.normal);
    raft.campaign();
    expect(raft.role).toBe('preCandidate');
  });

  it('do not hide a later membership change that is not applied', () => {
    const raft = compactFirstOf(EntryType.normal, EntryType.confChangeV2);
    raft.campaign();
    expect(raft.role).toBe('follower');
  });
});

describe('maxInflightBytes 0', () => {
  it('lets one append with data be in flight at a time', () => {
    const cluster = createMemoryCluster({ voters: 2, seed: 1, raft: { maxMessageBytes: 0, maxInflightBytes: 0 } });
    const { raft } = cluster.elect(1);
    raft.propose([Uint8Array.of(1), Uint8Array.of(2), Uint8Array.of(3)]);
    expect(raft.status().progress.get(two)).toMatchObject({ inflightMessages: 1, inflightFull: true });
    cluster.settle();
    expect(raft.commit).toBe(raft.lastIndex);
  });
});

describe('a transfer to node 0', () => {
  it.each([1, 2])('is ignored on node %i', (id) => {
    const cluster = createMemoryCluster({ voters: 3, seed: 1 });
    cluster.elect(1);
    cluster.node(id).raft.transferLeadership(noNode);
    cluster.settle();
    expect(cluster.leader()?.id).toBe(1);
  });
});

describe('the id of a local thread', () => {
  it.each([localAppendThread, localApplyThread])('%i is accepted as a node id, with a warning', (id) => {
    using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const raft = createRaft({ id, ...timeouts }, { storage: new MemoryStorage(), random: createSeededRandom(1) });
    expect(raft.id).toBe(id);
    expect(warn).toHaveBeenCalledExactlyOnceWith(
      expect.stringContaining(`id is ${id}`),
      'StreamBusWarning',
      'SB_RAFT_RESERVED_ID',
    );
  });
});

describe('a grant from an earlier pre-vote', () => {
  it('can start an election, and does not count in it', () => {
    const { raft } = createFollower();
    const grant = (from: number) =>
      createMessage({ type: MessageType.preVoteResponse, from: nodeId(from), to: two, term: term(1) });
    const campaign = (): void => {
      raft.campaign();
      raft.ready();
      raft.advance();
    };
    campaign();
    raft.step(grant(1));
    campaign();
    expect(raft).toMatchObject({ role: 'preCandidate', term: 1 });
    raft.step(grant(3));
    raft.ready();
    raft.advance();
    raft.step(grant(3));
    expect(raft).toMatchObject({ role: 'candidate', term: 2 });
  });
});

// So no candidate applies its own removal, and no leader applies a change while reads wait for its first commit.
describe('a committed membership change is applied before a campaign', () => {
  /** Node 2 knows that the removal is committed, and its apply thread has not run. */
  function commitRemovalOf(id: number): MemoryCluster {
    const cluster = createMemoryCluster({ voters: 3, seed: 1, raft: { ...plainRaft, asyncStorageWrites: true } });
    cluster.elect(1).raft.proposeConfChange(change(ConfChangeType.removeNode, id));
    const { raft } = cluster.node(2);
    for (const before = raft.commit; raft.commit === before; cluster.deliver()) {
      for (const node of cluster.nodes) {
        cluster.process(node.id);
        cluster.processAppend(node.id);
      }
    }
    raft.campaign();
    expect(raft.role).toBe('follower');
    cluster.settle();
    return cluster;
  }

  it('so a node that is being removed never campaigns', () => {
    const { raft } = commitRemovalOf(2).node(2);
    raft.campaign();
    expect(raft.role).toBe('follower');
  });

  it("so a new leader's first commit comes from an acknowledgement, which releases its reads", () => {
    const cluster = commitRemovalOf(3);
    const node = cluster.node(2);
    for (node.raft.campaign(); node.raft.role !== 'leader'; cluster.deliver()) {
      for (const { id } of cluster.nodes) {
        cluster.process(id);
        cluster.processAppend(id);
      }
    }
    expect(node.raft.status().applied).toBe(node.raft.commit);
    node.raft.readIndex(context);
    cluster.settle();
    expect(node.takeReadStates()).toEqual([{ index: node.raft.lastIndex, context }]);
  });
});

describe('lease rounds that a single voter has left open', () => {
  it('delay no read of its own, and close at the first heartbeat response of a second voter', () => {
    const raft = { readOnlyMode: 'leaseBased', maxPendingReads: 2 } as const;
    const cluster = createMemoryCluster({ voters: 1, spares: 1, seed: 1, raft });
    const leader = cluster.elect(1);
    const read = (): number => {
      leader.raft.readIndex(context);
      cluster.settle();
      return leader.takeReadStates().length;
    };
    cluster.tick(1, 5);
    expect(read()).toBe(1);
    leader.raft.proposeConfChange(change(ConfChangeType.addNode, 2));
    cluster.settle();
    cluster.tick(1);
    cluster.settle();
    expect(read()).toBe(1);
  });
});

describe('the start on a long log', () => {
  it('reads one term, and a rejection then reads a logarithmic number', () => {
    const storage = new MemoryStorage();
    const entries = Array.from({ length: 2 ** 16 }, (_, at) => ({
      term: term(1 + at),
      index: logIndex(1 + at),
      type: EntryType.normal,
      data: emptyBytes,
    }));
    storage.append(entries);
    const reads = vi.spyOn(storage, 'term');
    const raft = createRaft({ id: two, ...timeouts }, { storage, random: createSeededRandom(1) });
    expect(reads).toHaveBeenCalledOnce();
    const place = { index: logIndex(2 ** 16), logTerm: term(777) };
    raft.step(createMessage({ type: MessageType.append, from: one, to: two, term: term(2 ** 17), ...place }));
    expect(raft.ready().messages).toMatchObject([{ reject: true, rejectHint: 777, logTerm: 777 }]);
    expect(reads.mock.calls.length).toBeLessThanOrEqual(1 + 17);
  });
});

describe('local messages from a local thread', () => {
  it('start a campaign, send heartbeats and check the quorum', () => {
    const cluster = createMemoryCluster({ voters: 2, seed: 1 });
    const { raft } = cluster.node(1);
    const step = (type: MessageType): void => raft.step(createMessage({ type }, localAppendThread));
    step(MessageType.campaign);
    cluster.settle();
    step(MessageType.beat);
    cluster.process(1);
    expect(cluster.inFlight).toMatchObject([{ type: MessageType.heartbeat, to: 2 }]);
    step(MessageType.checkQuorum);
    expect(raft.role).toBe('leader');
    step(MessageType.checkQuorum);
    expect(raft.role).toBe('follower');
  });
});

describe('a leader', () => {
  it('ignores its own acknowledgement after its removal', () => {
    const cluster = createMemoryCluster({ voters: 2, seed: 1, raft: { stepDownOnRemoval: false } });
    const { raft, storage } = cluster.elect(1);
    raft.propose([context]);
    storage.append(raft.ready().entries);
    raft.applyConfChange(change(ConfChangeType.removeNode, 1));
    raft.advance();
    expect(raft).toMatchObject({ role: 'leader', commit: raft.lastIndex - 1 });
  });

  it('stays in office when a vote request names it as the candidate', () => {
    const { raft } = createMemoryCluster({ voters: 2, seed: 1 }).elect(1);
    const place = { term: raft.term, logTerm: raft.term, index: raft.lastIndex };
    raft.step(createMessage({ type: MessageType.vote, from: one, to: one, ...place }));
    expect(raft.status()).toMatchObject({ softState: { role: 'leader' }, hardState: { vote: 1 } });
  });

  it('sends a snapshot in place of entries that were compacted before their write was confirmed', () => {
    const raftOptions = { maxInflightMessages: 1, maxMessageBytes: 0 };
    const { raft, storage } = createMemoryCluster({ voters: 2, seed: 1, raft: raftOptions }).elect(1);
    raft.propose([context, context]);
    storage.append(raft.ready().entries);
    storage.createSnapshot(raft.lastIndex, raft.status().confState, emptyBytes);
    storage.compact(raft.lastIndex);
    const index = logIndex(raft.lastIndex - 1);
    raft.step(createMessage({ type: MessageType.appendResponse, from: two, to: one, term: raft.term, index }));
    expect(raft.status().progress.get(two)).toMatchObject({ state: 'snapshot', pendingSnapshot: raft.lastIndex });
  });
});

describe('with guardCommitted', () => {
  const toFollower = (fields: MessageFields) => createMessage({ from: one, to: two, ...fields });

  it.each([
    { index: 1, role: 'candidate' },
    { index: 2, role: 'follower' },
  ])('a candidate at index 1 is a $role after an objection from a log that ends at $index', ({ index, role }) => {
    const { raft } = createFollower({ ...plainRaft, guardCommitted: true });
    raft.campaign();
    const objection = { reject: true, index: logIndex(index), logTerm: term(1), commit: logIndex(1) };
    raft.step(toFollower({ type: MessageType.voteResponse, term: raft.term, ...objection }));
    expect(raft.role).toBe(role);
  });

  it('a voter does not object by the term of a commit index that its storage has compacted', () => {
    const { raft, storage } = createFollower({ ...plainRaft, guardCommitted: true });
    const entries = [{ term: term(2), index: logIndex(2), type: EntryType.normal, data: emptyBytes }];
    raft.step(toFollower({ type: MessageType.append, term: term(2), index: logIndex(1), logTerm: term(1), entries }));
    storage.append(raft.ready().entries);
    raft.advance();
    storage.compact(logIndex(2));
    raft.step(toFollower({ type: MessageType.vote, term: term(3), index: logIndex(1), logTerm: term(0) }));
    expect(raft.ready().messages).toMatchObject([{ reject: true, commit: 0 }]);
  });
});

describe('helpers', () => {
  it('compare hard states by every field', () => {
    const state = { term: term(2), vote: one, commit: logIndex(3) };
    const others = [{}, { term: term(3) }, { vote: two }, { commit: logIndex(4) }];
    expect(others.map((other) => hardStatesEqual(state, { ...state, ...other }))).toEqual([true, false, false, false]);
  });

  it('name a message type of a later version', () => {
    expect(messageTypeName(99 as MessageType)).toBe('unknown');
  });
});
