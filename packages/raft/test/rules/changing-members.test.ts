import { type ConfChangeV2, EntryType, logIndex, nodeId, noLimit } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import {
  carrying,
  change,
  entriesFrom,
  leader,
  members,
  newLeader,
  ScriptedNode,
  type Setup,
} from './scripted-node.ts';

const addLearner = change('addLearnerNode', 4);
const leave = change('addNode');
const joint = { ...members([1, 2]), votersOutgoing: [1, 2, 3].map(nodeId) };

/** Proposes the changes in one message, and returns for each whether it is in the log. */
function admitted(node: ScriptedNode, ...changes: ConfChangeV2[]): boolean[] {
  const first = logIndex(node.raft.lastIndex + 1);
  node.receive('propose', { term: 0, entries: changes.flatMap((one) => entriesFrom(0, [0, one])) });
  const entries = node.storage.entries(first, logIndex(first + changes.length), noLimit);
  return entries.map(({ type, data }) => type !== EntryType.normal || data.length > 0);
}

describe('a change is admitted', () => {
  it('only when all inherited entries and the change before are applied', () => {
    const node = newLeader();
    expect(admitted(node, addLearner)).toEqual([false]);
    node.acknowledge(2, 5);
    node.receive('propose', { term: 0, entries: carrying('a') });
    expect(admitted(node, leave, addLearner, addLearner)).toEqual([false, true, false]);
    node.acknowledge(2, 8);
    expect(admitted(node, addLearner)).toEqual([false]);
    node.step('appendResponse', { index: 9 });
    expect([admitted(node, addLearner), admitted(node, addLearner)]).toEqual([[false], [true]]);
  });

  it('in a joint membership only if it leaves that', () => {
    expect(admitted(leader({ confState: joint }), addLearner, leave)).toEqual([false, true]);
  });

  it('always without validation', () => {
    expect(admitted(newLeader({ disableConfChangeValidation: true }), addLearner, leave)).toEqual([true, true]);
  });
});

describe('a leader that applies a change', () => {
  it('probes a new member, which counts as active, and keeps what it knows of the others', () => {
    const node = leader();
    const before = node.progress(2);
    expect(node.apply(change('addNode', 4))).toEqual(['append>4 index=4 logTerm=2 commit=5 entries=5']);
    expect([node.progress(2), node.progress(4)]).toMatchObject([before, { match: 0, recentActive: true }]);
  });

  it('forgets the progress of a learner that the change removes and adds', () => {
    const node = leader({ confState: members([1, 2], [3, 4]) });
    node.apply({ ...addLearner, changes: [...change('removeNode', 4).changes, ...addLearner.changes] });
    expect([3, 4].map((id) => node.progress(id)?.match)).toEqual([5, 0]);
    node.acknowledge(4, 3);
    expect(node.progress(4)?.match).toBe(3);
  });

  it('commits what the smaller quorum has', () => {
    const node = leader({ confState: members([1, 2]) });
    node.propose('a');
    expect(node.apply(change('addLearnerNode', 2))).toEqual(['append>2 index=6 logTerm=3 commit=6']);
  });

  it.each(['removeNode', 'addLearnerNode'] as const)(
    'announces its commit index before it resigns after %s',
    (type) => {
      const appends = [2, 3].map((to) => `append>${to} index=5 logTerm=3 commit=5`);
      expect(leader().apply(change(type, 1))).toEqual([...appends, 'timeoutNow>2']);
    },
  );

  it('refuses proposals for good if it stays after its removal', () => {
    const node = leader({ stepDownOnRemoval: false });
    expect(node.apply(change('removeNode', 1))).toEqual([]);
    expect(() => node.propose('a')).toThrow(expect.objectContaining({ code: 'RAFT_REMOVED', retriable: false }));
  });
});

describe('an inherited joint membership that ends automatically', () => {
  const setup = { confState: { ...joint, autoLeave: true } };

  it('is left with one entry', () => {
    const node = newLeader(setup);
    node.propose('a');
    for (const index of [5, 6, 7]) node.acknowledge(2, index);
    expect(node.raft.status()).toMatchObject({ lastIndex: 7, confState: members([1, 2]) });
  });

  it('is not left by a node that loses its quorum just when its transfer expires', () => {
    const node = newLeader({ ...setup, applied: logIndex(4) });
    node.transferTo(2);
    node.tick(10);
    expect([node.state, node.raft.lastIndex]).toEqual(['follower in 3', 5]);
  });
});

describe('a node that is added again under its old id', () => {
  /** Entry 6 removes node 3, which is also sent entry 7. Entry 8 adds it again. */
  function readded(setup?: Setup): ScriptedNode {
    const node = leader(setup);
    node.raft.proposeConfChange(change('removeNode', 3));
    node.propose('a');
    node.acknowledge(2, 6);
    node.call((raft) => raft.proposeConfChange(change('addNode', 3)));
    node.acknowledge(2);
    return node;
  }

  const newNode = (): ScriptedNode => new ScriptedNode({ id: nodeId(3), log: [], applied: logIndex(0) });

  /** Runs one round trip, and checks that the leader never overestimates the new node. */
  function exchange(node: ScriptedNode, added: ScriptedNode): void {
    node.raft.tick();
    for (const [from, to] of [
      [node, added],
      [added, node],
    ] as const) {
      const { snapshot, entries, messages } = from.raft.ready();
      if (snapshot !== undefined) from.storage.applySnapshot(snapshot);
      from.storage.append(entries);
      from.raft.advance();
      for (const message of messages.filter((each) => each.to === to.raft.id)) {
        to.raft.step(message);
        if (message.snapshot !== undefined) from.raft.reportSnapshot(message.to, 'finished');
      }
      expect(node.progress(3)?.match).toBeLessThanOrEqual(added.raft.lastIndex);
    }
  }

  it.each([0, 5, 8])(
    'catches up whenever a late acknowledgement arrives, with a log compacted up to %i',
    (compacted) => {
      const cases = [4, 6, 7].flatMap((index) => [0, 1, 2, 3, 4].map((arrival) => ({ index, arrival })));
      for (const setup of [{}, { maxMessageBytes: 0, maxInflightMessages: 2 }]) {
        for (const { index, arrival } of cases) {
          const [node, added] = [readded(setup), newNode()];
          if (compacted > 0) node.compact(compacted);
          for (let round = 0; round < 12; round += 1) {
            if (round === arrival) node.step('appendResponse', { from: 3, index });
            exchange(node, added);
          }
          expect([node.progress(3)?.match, added.raft.commit]).toEqual([8, 8]);
        }
      }
    },
  );

  it('is still stopped if it then loses its log', () => {
    const node = readded();
    node.acknowledge(3, 8);
    node.receive('appendResponse', { from: 3, reject: true, index: 7 });
    expect(() => exchange(node, newNode())).toThrow('the rest of the log was lost');
  });

  it('does not go back behind its acknowledgement because a later append was lost', () => {
    const node = readded();
    node.acknowledge(3, 4);
    const rejection = { from: 3, reject: true, index: 8, rejectHint: 2 };
    expect(node.receive('appendResponse', rejection)).toEqual(['append>3 index=4 logTerm=2 commit=8 entries=5,6,7,8']);
  });

  it('counts for a quorum only with the last entry, if the log has not grown since the removal', () => {
    const node = leader();
    node.propose('a', 'b');
    node.apply(change('removeNode', 3));
    node.apply(change('addNode', 3));
    node.acknowledge(3, 6);
    expect(node.raft.commit).toBe(5);
    node.acknowledge(3, 7);
    expect(node.raft.commit).toBe(7);
  });
});
