import {
  ConfChangeTransition,
  ConfChangeType,
  createMessage,
  logIndex,
  type Message,
  MessageType,
  nodeId,
  term,
} from '@streambus/raft';
import { createMemoryCluster, type MemoryCluster, type MemoryNode } from '@streambus/raft/testing';
import { describe, expect, it } from 'vitest';

const context = (value: string): Uint8Array => new TextEncoder().encode(value);

describe('section 6.4: reads without a log entry', () => {
  it.each([1, 3, 5])('the leader of %i nodes returns its commit index when a quorum has confirmed it', (voters) => {
    const cluster = createMemoryCluster({ voters, seed: 4 });
    const leader = cluster.elect(1);
    leader.raft.readIndex(context('a'));
    cluster.settle();
    expect(leader.takeReadStates()).toEqual([{ index: leader.raft.commit, context: context('a') }]);
  });

  it('a follower asks its leader', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4 });
    const leader = cluster.elect(1);
    cluster.node(2).raft.readIndex(context('b'));
    cluster.settle();
    expect(cluster.node(2).takeReadStates()).toEqual([{ index: leader.raft.commit, context: context('b') }]);
  });

  it('a leader that was deposed without knowing serves no read', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4, raft: { preVote: false, checkQuorum: false } });
    const old = cluster.elect(1);
    cluster.partition([[1], [2, 3]]);
    cluster.elect(2).raft.propose([new Uint8Array(1)]);
    cluster.settle();
    expect(old.raft.role).toBe('leader');
    old.raft.readIndex(context('c'));
    cluster.settle();
    expect(old.takeReadStates()).toEqual([]);
  });

  describe.each([
    ['a removed leader', ConfChangeType.removeNode],
    ['a demoted leader', ConfChangeType.addLearnerNode],
  ])('%s that stays in office beside a single voter', (_name, type) => {
    function createWithoutVote(): { cluster: MemoryCluster; old: MemoryNode } {
      const cluster = createMemoryCluster({ voters: 2, seed: 4, raft: { stepDownOnRemoval: false } });
      const old = cluster.elect(1);
      const changes = [{ type, nodeId: old.id }];
      old.raft.proposeConfChange({ transition: ConfChangeTransition.auto, changes, context: new Uint8Array(0) });
      cluster.settle();
      expect([old.raft.role, old.confState.voters]).toEqual(['leader', [2]]);
      return { cluster, old };
    }

    it('serves a read that the voter confirms', () => {
      const { cluster, old } = createWithoutVote();
      old.raft.readIndex(context('e'));
      cluster.settle();
      expect(old.takeReadStates()).toEqual([{ index: old.raft.commit, context: context('e') }]);
    });

    it('serves no read after the voter has elected itself', () => {
      const { cluster, old } = createWithoutVote();
      cluster.partition([[1], [2]]);
      const successor = cluster.elect(2);
      expect(successor.raft.commit).toBeGreaterThan(old.raft.commit);
      expect(old.raft.role).toBe('leader');
      old.raft.readIndex(context('f'));
      cluster.settle();
      expect(old.takeReadStates()).toEqual([]);
    });
  });

  it('duplicates of the messages of an earlier read confirm no later one', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4, raft: { preVote: false, checkQuorum: false } });
    const old = cluster.elect(1);
    cluster.node(2).raft.readIndex(context('earlier'));
    const received: Message[] = [];
    for (cluster.process(2); cluster.inFlight.length > 0;) {
      received.push(...cluster.inFlight.slice(0, 1).filter(({ to }) => to === old.id));
      cluster.deliver();
      for (const { id } of cluster.nodes) cluster.process(id);
    }
    expect(cluster.node(2).takeReadStates()).toHaveLength(1);
    cluster.partition([[1], [2, 3]]);
    cluster.elect(2).raft.propose([new Uint8Array(1)]);
    cluster.settle();
    old.raft.readIndex(context('later'));
    for (const message of received) old.raft.step(message);
    cluster.settle();
    expect([old.raft.role, old.takeReadStates()]).toEqual(['leader', []]);
  });

  it('two nodes may use the same context at the same time', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4 });
    cluster.elect(1);
    for (const id of [1, 2]) cluster.node(id).raft.readIndex(context('same'));
    cluster.settle();
    expect([1, 2].map((id) => cluster.node(id).takeReadStates().length)).toEqual([1, 1]);
  });

  it('a new leader serves reads only when it has committed in its term', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4, raft: { preVote: false, checkQuorum: false } });
    cluster.elect(1);
    const { raft } = cluster.node(2);
    raft.campaign();
    for (let rounds = 0; raft.role !== 'leader'; rounds += 1) {
      for (const { id } of cluster.nodes) cluster.process(id);
      for (let count = cluster.inFlight.length; count > 0; count -= 1) cluster.deliver();
      if (rounds > 20) throw new Error('nobody was elected');
    }
    raft.readIndex(context('d'));
    cluster.process(2);
    expect(cluster.inFlight.some(({ type }) => type === MessageType.heartbeat)).toBe(false);
    cluster.settle();
    expect(cluster.node(2).takeReadStates()).toEqual([{ index: 3, context: context('d') }]);
  });

  it('a single voter that restarted does not return a stale commit index', () => {
    const cluster = createMemoryCluster({ voters: 1, seed: 4, raft: { preVote: false } });
    const node = cluster.elect(1);
    node.raft.propose([new Uint8Array(1)]);
    cluster.settle();
    const committed = node.raft.commit;
    // The commit index is stored without a sync: a crash may take it back.
    node.storage.setHardState({ term: term(1), vote: nodeId(1), commit: logIndex(0) });
    cluster.restart(1);
    const { raft } = cluster.node(1);
    raft.campaign();
    cluster.process(1);
    expect(raft.role).toBe('leader');
    raft.readIndex(context('e'));
    cluster.settle();
    expect(node.takeReadStates()).toMatchObject([{ index: committed + 1 }]);
  });

  it('one round confirms every read before it', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4 });
    const leader = cluster.elect(1);
    for (const value of ['f', 'g', 'h']) leader.raft.readIndex(context(value));
    cluster.process(1);
    cluster.deliver(cluster.inFlight.findLastIndex(({ to }) => to === 2));
    cluster.partition([[1, 2], [3]]);
    while (cluster.inFlight.length > 0) cluster.drop();
    cluster.process(2);
    cluster.process(3);
    cluster.heal();
    cluster.deliver();
    cluster.process(1);
    expect(leader.takeReadStates().map(({ context: of }) => new TextDecoder().decode(of))).toEqual(['f', 'g', 'h']);
  });

  it('past maxPendingReads a read gets no response', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4, raft: { maxPendingReads: 2 } });
    const leader = cluster.elect(1);
    for (const value of ['j', 'k', 'l']) leader.raft.readIndex(context(value));
    cluster.settle();
    expect(leader.takeReadStates()).toHaveLength(2);
  });

  it('a heartbeat response for an unknown read is ignored', () => {
    const cluster = createMemoryCluster({ voters: 3, seed: 4 });
    const leader = cluster.elect(1);
    const result = { type: MessageType.heartbeatResponse, from: nodeId(2), term: term(1), context: context('z') };
    leader.raft.step(createMessage(result));
    expect(leader.takeReadStates()).toEqual([]);
  });
});

describe('section 6.4.1: reads by a lease', () => {
  function createLeased(): { cluster: MemoryCluster; leader: MemoryNode } {
    const cluster = createMemoryCluster({ voters: 3, seed: 4, raft: { readOnlyMode: 'leaseBased' } });
    return { cluster, leader: cluster.elect(1) };
  }

  function passTicks(cluster: MemoryCluster, ticks: number): void {
    for (let ticked = 0; ticked < ticks; ticked += 1) {
      cluster.tickAll();
      cluster.settle();
    }
  }

  /** Whether a read is answered without a message to anybody. */
  function respondsAtOnce({ raft }: MemoryNode): boolean {
    raft.readIndex(context('now?'));
    if (!raft.hasReady()) return false;
    const { readStates, messages } = raft.ready();
    raft.advance();
    return readStates.length === 1 && messages.length === 0;
  }

  it('are served immediately when a quorum has acknowledged a heartbeat', () => {
    const { cluster, leader } = createLeased();
    passTicks(cluster, 1);
    expect(respondsAtOnce(leader)).toBe(true);
  });

  it('take a round before there is a lease, and the round gives one', () => {
    const { cluster, leader } = createLeased();
    leader.raft.readIndex(context('first'));
    cluster.process(1);
    expect(leader.takeReadStates()).toEqual([]);
    cluster.settle();
    expect(leader.takeReadStates()).toHaveLength(1);
    expect(respondsAtOnce(leader)).toBe(true);
  });

  it('are not served immediately an election timeout after the last acknowledged heartbeat', () => {
    const { cluster, leader } = createLeased();
    passTicks(cluster, 1);
    cluster.partition([[1], [2, 3]]);
    cluster.tick(1, 8);
    cluster.process(1);
    expect(respondsAtOnce(leader)).toBe(true);
    cluster.tick(1);
    cluster.process(1);
    expect([leader.raft.role, respondsAtOnce(leader)]).toEqual(['leader', false]);
  });

  it('count from when the heartbeat was sent, however late its response is', () => {
    const { cluster, leader } = createLeased();
    cluster.tick(1);
    cluster.process(1);
    cluster.tick(1, 9);
    for (let left = cluster.inFlight.length; left > 0; left -= 1) cluster.deliver();
    for (const id of [2, 3]) cluster.process(id);
    for (let left = cluster.inFlight.length; left > 0; left -= 1) cluster.deliver();
    expect([leader.raft.role, respondsAtOnce(leader)]).toEqual(['leader', false]);
  });

  it('take a round for the rest of the term once leadership was offered to another', () => {
    const { cluster, leader } = createLeased();
    passTicks(cluster, 1);
    leader.raft.transferLeadership(nodeId(2));
    cluster.process(1);
    expect(respondsAtOnce(leader)).toBe(false);
  });

  it('take a round after the membership changed', () => {
    const { cluster, leader } = createLeased();
    passTicks(cluster, 1);
    leader.raft.applyConfChange({
      transition: ConfChangeTransition.auto,
      changes: [{ type: ConfChangeType.removeNode, nodeId: nodeId(3) }],
      context: new Uint8Array(0),
    });
    expect(respondsAtOnce(leader)).toBe(false);
  });

  it('bind a node that has restarted, and one that has heard of a later term', () => {
    const { cluster } = createLeased();
    passTicks(cluster, 1);
    const { raft } = cluster.node(2);
    raft.step(createMessage({ type: MessageType.appendResponse, from: nodeId(3), to: nodeId(2), term: term(5) }));
    cluster.process(2);
    cluster.restart(3);
    for (const id of [2, 3]) {
      const asked = { type: MessageType.vote, from: nodeId(1), to: nodeId(id), term: term(6), index: logIndex(9) };
      cluster.node(id).raft.step(createMessage({ ...asked, logTerm: term(5) }));
      expect(cluster.node(id).raft.ready().messages).toEqual([]);
    }
  });

  it('bind a node that is asked to campaign', () => {
    const { cluster } = createLeased();
    passTicks(cluster, 1);
    cluster.node(2).raft.campaign();
    expect(cluster.node(2).raft.role).toBe('follower');
  });
});
