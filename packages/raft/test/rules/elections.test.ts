import { isLocalMessage, logIndex, MessageType, type MessageTypeName, nodeId } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import {
  bytes,
  candidate,
  change,
  type Fields,
  follower,
  leader,
  members,
  newLeader,
  ScriptedNode,
  type Setup,
  snapshotAt,
} from './scripted-node.ts';

const upToDate = { index: 4, logTerm: 2 };
const transfer = bytes('CampaignTransfer');
const leases = { readOnlyMode: 'leaseBased' } as const;

describe('the term of a message', () => {
  it.each(['append', 'heartbeat', 'snapshot', 'vote', 'preVote', 'timeoutNow'] as const)(
    'is required in %s',
    (type) => {
      const node = new ScriptedNode();
      expect(node.receive(type, { term: 0, ...upToDate })).toEqual([]);
      expect([node.state, ...node.problems]).toEqual(['follower in 2', 'raft ignored a request without a term']);
    },
  );

  it.each<[MessageTypeName, Fields, string]>([
    ['append', {}, 'follower in 7 of 2'],
    ['heartbeat', {}, 'follower in 7 of 2'],
    ['snapshot', {}, 'follower in 7 of 2'],
    ['appendResponse', {}, 'follower in 7'],
    ['heartbeatResponse', {}, 'follower in 7'],
    ['voteResponse', {}, 'follower in 7'],
    ['preVoteResponse', { reject: true }, 'follower in 7'],
    ['vote', { context: transfer }, 'follower in 7'],
    ['vote', {}, 'leader in 3'],
    ['preVote', { context: transfer }, 'leader in 3'],
    ['preVoteResponse', {}, 'leader in 3'],
  ])('if later, in %s %j, leaves a leader as %s', (type, fields, state) => {
    const node = leader();
    node.receive(type, { term: 7, ...fields });
    expect(node.state).toBe(state);
    expect(node.storage.initialState().hardState).toMatchObject(
      node.raft.term === 7 ? { term: 7, vote: 0 } : { term: 3, vote: 1 },
    );
  });

  it('counts also in a type of a later version', () => {
    const node = leader();
    expect(node.receive('beat', { type: 99 })).toEqual([]);
    node.receive('beat', { type: 99, term: 7 });
    expect(node.state).toBe('follower in 7');
  });

  it.each([
    [false, false, ['preVote']],
    [false, true, ['append', 'heartbeat', 'preVote']],
    [true, false, ['append', 'vote', 'heartbeat', 'preVote']],
    [true, true, ['append', 'heartbeat', 'preVote']],
  ])('if earlier, changes nothing; checkQuorum %s and preVote %s respond to %j', (checkQuorum, preVote, answered) => {
    const types = Object.keys(MessageType) as MessageTypeName[];
    for (const node of [follower, candidate, newLeader].map((start) => start({ checkQuorum, preVote }))) {
      const before = node.raft.status();
      for (const type of types.filter((name) => !isLocalMessage(MessageType[name]))) {
        const response = /vote/i.test(type) ? `${type}Response>2 reject` : 'appendResponse>2';
        const fields = { term: 1, index: 5, commit: 4, snapshot: snapshotAt(9, 1) };
        expect(node.receive(type, fields), type).toEqual(answered.includes(type) ? [response] : []);
      }
      expect(node.raft.status()).toEqual(before);
    }
  });
});

describe('a voter', () => {
  it.each(['vote', 'preVote'] as const)('grants a %s exactly if its vote is free and the log is sufficient', (type) => {
    const logs = [
      [4, 2, true],
      [5, 2, true],
      [1, 3, true],
      [3, 2, false],
      [9, 1, false],
    ] as const;
    const cases = [0, 2, 3].flatMap((vote) => [2, 3].flatMap((term) => logs.map((log) => ({ vote, term, log }))));
    for (const { vote, term, log } of cases) {
      const [index, logTerm, suffices] = log;
      const node = new ScriptedNode({ vote });
      const granted = suffices && (term === 3 || vote !== 3);
      const grant = type === 'preVote' && term === 3 ? ' term=3' : '';
      const output = node.receive(type, { term, index, logTerm, commit: 2, rejectHint: 1 });
      expect(output).toEqual([`${type}Response>2${granted ? grant : ' reject'}`]);
      const kept = term === 2 ? vote : 0;
      const stored = type === 'vote' ? { term, vote: granted ? 2 : kept } : { term: 2, vote };
      expect(node.storage.initialState().hardState).toEqual({ ...stored, commit: 2 });
    }
  });

  it('rejects a candidate of a term whose leader it knows', () => {
    expect(follower().receive('vote', { from: 3, index: 1, logTerm: 3 })).toEqual(['voteResponse>3 reject']);
  });

  it.each<[MessageTypeName, Fields, number]>([
    ['vote', upToDate, 10],
    ['vote', {}, 4],
    ['preVote', upToDate, 4],
    ['heartbeat', {}, 10],
    ['heartbeat', { term: 1 }, 4],
    ['append', { index: 9 }, 10],
    ['snapshot', {}, 10],
  ])('that gets %s %j after 6 ticks campaigns %i ticks later', (type, fields, ticks) => {
    const node = new ScriptedNode();
    node.tick(6);
    node.receive(type, fields);
    expect([node.tick(ticks - 1).length, node.tick().length]).toEqual([0, 2]);
  });

  it.each([{}, leases])('protects its leader for exactly an election timeout, with %j', (setup) => {
    const node = follower({ ...setup, confState: members([2, 3], [1]) });
    node.tick(5);
    node.receive('append', upToDate);
    node.tick(9);
    for (const context of ['', 'Campaign', 'CampaignElection', 'CampaignTransfers'].map(bytes)) {
      expect(node.receive('vote', { from: 3, term: 3, ...upToDate, context })).toEqual([]);
    }
    node.tick();
    expect(node.receive('vote', { from: 3, term: 3, ...upToDate })).toEqual(['voteResponse>3']);
    expect(node.problems).toEqual([]);
  });

  it.each<[Setup, Fields]>([
    [{ checkQuorum: false }, {}],
    [{}, { context: transfer }],
    [leases, { context: transfer }],
  ])('protects no leader without checkQuorum, or against a transfer (%#)', (setup, fields) => {
    expect(follower(setup).receive('vote', { from: 3, term: 3, ...upToDate, ...fields })).toEqual(['voteResponse>3']);
  });

  it('has promised nothing if it has never stored a term', () => {
    const node = new ScriptedNode({ ...leases, storedTerm: 0 });
    expect(node.receive('vote', { term: 3, ...upToDate })).toEqual(['voteResponse>2']);
  });

  it('keeps the promise of a lease after a restart and in a later term', () => {
    const node = new ScriptedNode(leases);
    node.tick(9);
    node.receive('appendResponse', { term: 3 });
    expect([...node.receive('vote', upToDate), ...node.campaign()]).toEqual([]);
    node.tick();
    expect(node.receive('vote', upToDate)).toEqual(['voteResponse>2']);
    expect(node.campaign()).toHaveLength(2);
  });

  it.each([
    ['follower in 2', () => follower(), 0],
    ['follower in 2 of 2', () => follower(leases), 1],
    ['follower in 2', () => new ScriptedNode(leases), 0],
    ['candidate in 3', () => candidate(leases), 0],
    ['leader in 3', () => leader(), 0],
  ])('is a %s after forgetLeader (%#)', (state, start, warnings) => {
    const node = start();
    expect(node.call((raft) => raft.forgetLeader())).toEqual([]);
    expect([node.state, node.problems.length]).toEqual([state, warnings]);
  });
});

describe('a campaign', () => {
  const log = 'index=4 logTerm=2 commit=2 rejectHint=1';

  it('asks the voters of both halves, and needs a majority of each', () => {
    const node = new ScriptedNode({ confState: { ...members([1, 2], [4]), votersOutgoing: [1, 3].map(nodeId) } });
    expect(node.campaign()).toEqual([`preVote>2 term=3 ${log}`, `preVote>3 term=3 ${log}`]);
    for (const from of [2, 2, 4]) expect(node.receive('preVoteResponse', { from, term: 3 })).toEqual([]);
    expect(node.receive('voteResponse', { from: 3 })).toEqual([]);
    expect(node.receive('preVoteResponse', { from: 3, term: 3 })).toEqual([`vote>2 ${log}`, `vote>3 ${log}`]);
    for (const from of [2, 2, 4]) expect(node.receive('voteResponse', { from })).toEqual([]);
    expect(node.receive('preVoteResponse', { from: 3 })).toEqual([]);
    expect(node.receive('voteResponse', { from: 3 })).toEqual(
      [2, 3, 4].map((to) => `append>${to} index=4 logTerm=2 commit=2 entries=5`),
    );
  });

  it.each([true, false])('starts over with an empty ballot at each timeout (preVote: %s)', (preVote) => {
    const node = new ScriptedNode({ preVote, confState: members([1, 2, 3, 4]) });
    for (const from of [2, 3, 4]) {
      expect(node.tick(9)).toEqual([]);
      expect(node.tick()[0]).toBe(preVote ? `preVote>2 term=3 ${log}` : `vote>2 ${log}`);
      expect(
        preVote ? node.receive('preVoteResponse', { from, term: 3 }) : node.receive('voteResponse', { from }),
      ).toEqual([]);
    }
  });

  it('counts the first response of each voter, and keeps its vote when it is lost', () => {
    const node = candidate();
    node.receive('voteResponse', { reject: true });
    node.receive('voteResponse');
    expect(node.state).toBe('candidate in 3');
    node.receive('voteResponse', { from: 3, reject: true });
    expect([node.state, node.raft.status().hardState.vote]).toEqual(['follower in 3', 1]);
  });

  it('is refused with a warning on a leader with leases', () => {
    const node = leader(leases);
    node.tick(10);
    expect([node.campaign(), node.problems]).toEqual([[], [expect.stringContaining('depend on the lease')]]);
  });

  it('for a transfer skips the pre-vote, and starts only on a follower', () => {
    const node = follower();
    expect(node.receive('timeoutNow')).toEqual([2, 3].map((to) => `vote>${to} ${log} context=CampaignTransfer`));
    expect([...node.receive('timeoutNow'), ...leader().receive('timeoutNow'), ...leader().campaign()]).toEqual([]);
  });

  it.each<[string, MessageTypeName, Fields]>([
    ['a snapshot is stored', 'snapshot', { snapshot: snapshotAt(9, 2) }],
    ['a change on a later page is applied', 'heartbeat', { commit: 4 }],
  ])('waits until %s', (_, type, fields) => {
    const node = follower({ log: [1, 1, 2, [2, change('addLearnerNode', 4)]], maxCommittedBytesPerReady: 1 });
    node.step(type, fields);
    node.raft.campaign();
    node.step('timeoutNow');
    for (let ticks = 0; ticks < 10; ticks += 1) node.raft.tick();
    expect(node.state).toBe('follower in 2 of 2');
    node.work();
    expect(node.campaign()).toHaveLength(2);
  });
});

describe('the committed position in an election', () => {
  const log = [1, 1, 2, [2, change('addLearnerNode', 4)], 2] as const;

  it.each<[Fields, string]>([
    [{ index: 2 }, ' commit=2 rejectHint=1'],
    [{ index: 3, commit: 1, rejectHint: 1 }, ' commit=2 rejectHint=1'],
    [{ index: 3, commit: 2, rejectHint: 1 }, ''],
    [{ index: 1 }, ''],
  ])('is in a rejection only if the candidate can use it: %j', (fields, report) => {
    expect(new ScriptedNode().receive('vote', fields)).toEqual([`voteResponse>2 reject${report}`]);
  });

  it.each<[MessageTypeName, Fields, string, number]>([
    ['vote', {}, 'follower in 3', 4],
    ['vote', { commit: 5 }, 'follower in 3', 5],
    ['preVote', { term: 4 }, 'follower in 3', 4],
    ['preVote', { term: 6 }, 'follower in 5', 4],
    ['voteResponse', { reject: true }, 'follower in 3', 4],
    ['preVoteResponse', { reject: true }, 'follower in 3', 4],
    ['vote', { commit: 3 }, 'candidate in 3', 2],
    ['vote', { commit: 6 }, 'candidate in 3', 2],
    ['vote', { rejectHint: 3 }, 'candidate in 3', 2],
    ['vote', { rejectHint: 0 }, 'candidate in 3', 2],
  ])('in %s %j leaves a %s with commit index %i', (type, fields, state, commit) => {
    const node = candidate({ log });
    node.receive(type, { commit: 4, rejectHint: 2, ...fields });
    expect([node.state, node.raft.commit]).toEqual([state, commit]);
  });

  it('is ignored by a leader, and by a node that has committed the change', () => {
    for (const node of [newLeader({ log }), candidate({ log, applied: logIndex(4) })]) {
      const before = node.raft.status();
      node.receive('vote', { commit: 5, rejectHint: 2 });
      expect(node.raft.status()).toEqual(before);
    }
  });
});

describe('an objection', () => {
  const guarded = { guardCommitted: true, log: [1, 2, 2, 2] };
  const objection = { reject: true, index: 5, logTerm: 2, commit: 3 };

  it.each<[Setup, Fields, string]>([
    [guarded, { index: 1, logTerm: 2 }, ' index=4 logTerm=2 commit=2'],
    [guarded, { index: 9, logTerm: 1 }, ' index=4 logTerm=2 commit=2 rejectHint=2'],
    [guarded, { index: 2, logTerm: 2 }, ' commit=2 rejectHint=2'],
    [{ guardCommitted: true }, { index: 2, logTerm: 1 }, ' commit=2 rejectHint=1'],
    [{ ...guarded, applied: logIndex(0) }, {}, ''],
    [{}, { index: 1, logTerm: 1 }, ''],
  ])('is raised only against a log that lacks a committed entry: %j, %j', (setup, fields, rest) => {
    expect(new ScriptedNode(setup).receive('vote', fields)).toEqual([`voteResponse>2 reject${rest}`]);
  });

  it.each([
    ['vote', 7],
    ['preVote', 6],
  ] as const)('to a blocked %s has the term that its sender is in', (type, term) => {
    const node = follower(guarded);
    expect(node.receive(type, { from: 3, term: 7 })).toEqual([
      `${type}Response>3 term=${term} reject index=4 logTerm=2 commit=2`,
    ]);
    expect(node.state).toBe('follower in 2 of 2');
  });

  it.each<[Setup, Fields, string]>([
    [guarded, {}, 'follower'],
    [guarded, { index: 3, logTerm: 3 }, 'follower'],
    [guarded, { index: 4 }, 'candidate'],
    [guarded, { index: 0, logTerm: 3 }, 'candidate'],
    [guarded, { commit: 0 }, 'candidate'],
    [guarded, { reject: false }, 'candidate'],
    [{}, {}, 'candidate'],
  ])('with %j and %j leaves a %s, also if it comes late', (setup, fields, role) => {
    for (const [type, term] of [
      ['voteResponse', 3],
      ['preVoteResponse', 2],
    ] as const) {
      const node = candidate({ ...setup, confState: members([1, 2, 3, 4]) });
      node.receive(type, { ...objection, ...fields, term });
      expect(node.raft.role).toBe(role);
    }
  });

  it('that does not hold still counts as a rejection', () => {
    const node = candidate({ ...guarded, confState: members([1, 2]) });
    node.receive('voteResponse', { ...objection, index: 4 });
    expect(node.state).toBe('follower in 3');
  });
});
