import { logIndex, nodeId, noLimit } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import {
  bytes,
  candidate,
  carrying,
  change,
  entriesFrom,
  type Fields,
  follower,
  leader,
  members,
  ScriptedNode,
  snapshotAt,
} from './scripted-node.ts';

const storedTerms = ({ storage }: ScriptedNode): string =>
  storage
    .entries(storage.firstIndex(), logIndex(storage.lastIndex() + 1), noLimit)
    .map(({ term }) => term)
    .join('');

describe('a follower with the log 1122, committed up to 2', () => {
  it.each([
    // The append's previous index and term, entries and commit index; then the response, the log and the commit index.
    [4, 2, [3, 3], 5, 'index=6', '112233', 5],
    [4, 2, [3], 9, 'index=5', '11223', 5],
    [4, 2, [], 1, 'index=4', '1122', 2],
    [3, 2, [], 4, 'index=3', '1122', 3],
    [2, 1, [2], 4, 'index=3', '1122', 3],
    [2, 1, [3], 2, 'index=3', '113', 2],
    [2, 1, [1, 1], 2, 'index=4', '1111', 2],
    [2, 1, [2, 3, 3], 4, 'index=5', '11233', 4],
    [1, 1, [1, 3], 3, 'index=2', '1122', 2],
    [0, 0, [1], 3, 'index=2', '1122', 2],
    [6, 3, [3], 7, 'reject index=6 logTerm=2 rejectHint=4', '1122', 2],
    [3, 3, [], 4, 'reject index=3 logTerm=2 rejectHint=3', '1122', 2],
    [4, 1, [3], 4, 'reject index=4 logTerm=1 rejectHint=2', '1122', 2],
  ])(
    'after (%i, term %i) gets %j with commit index %i: %s',
    (index, logTerm, terms, commit, response, log, committed) => {
      const node = new ScriptedNode();
      const output = node.receive('append', {
        term: 3,
        index,
        logTerm,
        commit,
        entries: entriesFrom(index + 1, ...terms),
      });
      expect([...output, storedTerms(node), node.raft.commit]).toEqual([
        `appendResponse>2 ${response}`,
        log,
        committed,
      ]);
      expect(node.problems).toEqual([]);
    },
  );

  it.each([
    ['is committed already', snapshotAt(2, 3, members([1, 2])), 2, '1122', 3],
    ['is missing', undefined, 2, '1122', 3],
    ['does not name it', snapshotAt(9, 3, members([2, 3])), 2, '1122', 3],
    ['is in its log', snapshotAt(3, 2, members([1, 2])), 3, '1122', 3],
    ['conflicts with its log', snapshotAt(3, 3, members([1, 2])), 3, '', 2],
    ['names it as a learner', snapshotAt(9, 3, members([2], [1])), 9, '', 1],
    ['names it as outgoing', snapshotAt(9, 3, { ...members([2]), votersOutgoing: [nodeId(1)] }), 9, '', 1],
  ])('gets a snapshot that %s', (_, snapshot, index, log, voters) => {
    const node = new ScriptedNode();
    expect(node.receive('snapshot', { term: 3, snapshot })).toEqual([`appendResponse>2 index=${index}`]);
    const { applied, confState, lastTerm } = node.raft.status();
    expect([applied, storedTerms(node), confState.voters.length, lastTerm]).toEqual([index, log, voters, log ? 2 : 3]);
  });

  it('takes every field of the membership from the newest snapshot, and applies an older change to its own time', () => {
    const node = follower();
    const joint = {
      ...members([1, 5], [6]),
      votersOutgoing: [1, 2].map(nodeId),
      learnersNext: [nodeId(2)],
      autoLeave: true,
    };
    node.apply(change('addNode', 4));
    node.step('snapshot', { snapshot: snapshotAt(8, 2, members([1, 2])) });
    node.step('snapshot', { snapshot: snapshotAt(9, 2, joint) });
    expect(node.raft.applyConfChange(change('removeNode', 2))).toEqual(members([1, 3, 4]));
    expect(node.raft.applyConfChange(change('removeNode', 3))).toEqual(members([1, 4]));
    expect(node.raft.status().confState).toEqual(joint);
  });

  it('commits by a heartbeat, and stops if that shows that its log was lost', () => {
    const node = follower();
    expect(node.receive('heartbeat', { commit: 3, context: bytes('7') })).toEqual(['heartbeatResponse>2 context=7']);
    expect(node.raft.commit).toBe(3);
    expect(() => node.step('heartbeat', { commit: 5 })).toThrow('the rest of the log was lost');
  });

  it.each<Fields>([
    { index: 2, logTerm: 2 },
    { index: 1, logTerm: 2 },
    { index: 0, entries: entriesFrom(1, 1, 3) },
  ])('ignores a leader that contradicts a committed entry, for that term (%#)', (fields) => {
    const node = follower();
    for (const type of ['append', 'heartbeat', 'snapshot', 'timeoutNow'] as const) {
      expect(node.receive(type, { term: 3, commit: 4, ...fields })).toEqual([]);
    }
    expect([node.state, node.raft.commit, node.problems.length]).toEqual(['follower in 3', 2, 1]);
    expect(node.receive('heartbeat', { term: 4 })).toEqual(['heartbeatResponse>2']);
  });

  it('sees no contradiction in compacted entries', () => {
    const node = follower();
    node.compact(2);
    expect(node.receive('append', { index: 1, logTerm: 1 })).toEqual(['appendResponse>2 index=2']);
  });
});

describe('a second leader of one term', () => {
  it('is logged once in each term', () => {
    const node = follower();
    for (const term of [2, 3]) for (const from of [2, 3, 2, 3]) node.receive('heartbeat', { from, term });
    expect(node.problems).toEqual([expect.stringContaining('two leaders'), expect.stringContaining('two leaders')]);
  });

  it('does not change the log of the first', () => {
    const node = leader();
    expect(node.receive('append', { index: 5, logTerm: 3, entries: entriesFrom(6, 3) })).toEqual([]);
    expect([node.state, node.raft.lastIndex, node.problems.length]).toEqual(['leader in 3', 5, 1]);
  });
});

describe('requests for the leader', () => {
  it('are forwarded with their origin, and only a transfer gets a term', () => {
    const node = follower();
    expect([
      ...node.propose(),
      ...node.propose('a', 'b'),
      ...node.read('c'),
      ...node.transferTo(3),
      ...node.receive('readIndex', { from: 3, term: 0, entries: carrying('d'), context: bytes('e') }),
      ...node.receive('readIndexResponse', { index: 9, entries: carrying('c') }),
    ]).toEqual([
      'propose>2 term=0 entries=a,b',
      'readIndex>2 term=0 entries=c',
      'transferLeader>2 from=3',
      'readIndex>2 from=3 term=0 entries=d context=e',
      'read c at 9',
    ]);
    expect([node.state, node.raft.commit]).toEqual(['follower in 2 of 2', 2]);
  });

  it('are dropped by a candidate', () => {
    const node = candidate();
    expect([...node.read('a'), ...node.transferTo(3), ...node.receive('readIndexResponse')]).toEqual([]);
    expect(() => node.propose('a')).toThrow(expect.objectContaining({ code: 'RAFT_NO_LEADER', retriable: true }));
  });
});
