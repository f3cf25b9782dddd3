import { type MessageTypeName, nodeId, RaftError } from '@streambus/raft';
import { describe, expect, it, vi } from 'vitest';
import {
  bytes,
  candidate,
  change,
  type Fields,
  follower,
  leader,
  members,
  newLeader,
  type ScriptedNode,
} from './scripted-node.ts';

const pair = { confState: members([1, 2]) };
const oneByOne = { maxMessageBytes: 0, maxInflightMessages: 2 };

describe('commitment', () => {
  it('needs a quorum of voters at an entry of this term, and is announced once to each peer', () => {
    const node = newLeader({ confState: members([1, 2, 3], [4]) });
    expect(node.acknowledge(4, 5)).toEqual([]);
    expect(node.acknowledge(2, 4)).toEqual(['append>2 index=4 logTerm=2 commit=2 entries=5']);
    expect(node.acknowledge(2, 5)).toEqual([2, 4].map((to) => `append>${to} index=5 logTerm=3 commit=5`));
    expect(node.tick()).toEqual(['heartbeat>2 commit=5', 'heartbeat>3', 'heartbeat>4 commit=5']);
    expect(node.acknowledge(3, 5)).toEqual(['append>3 index=5 logTerm=3 commit=5']);
    expect([...node.acknowledge(3, 5), ...node.acknowledge(3, 4), ...node.receive('heartbeatResponse')]).toEqual([]);
    node.propose('a');
    node.acknowledge(4, 6);
    expect(node.tick()).toEqual([2, 3, 4].map((to) => `heartbeat>${to} commit=5`));
    node.acknowledge(2, 6);
    node.tick();
    expect(node.acknowledge(3, 6)).toEqual(['append>3 index=6 logTerm=3 commit=6']);
  });

  it('by the write of the leader is announced too, and releases the reads that waited', () => {
    const node = candidate(pair);
    node.step('voteResponse');
    node.raft.readIndex(bytes('a'));
    node.step('appendResponse', { index: 5 });
    expect([node.raft.commit, node.progress(1)]).toMatchObject([2, { match: 4, recentActive: true }]);
    expect(node.work().slice(1)).toEqual(['heartbeat>2 commit=5 context=1', 'append>2 index=5 logTerm=3 commit=5']);
  });

  it('ignores an acknowledgement beyond the log, and logs that once', () => {
    const node = newLeader();
    expect([...node.acknowledge(2, 6), ...node.acknowledge(3, 6)]).toEqual([]);
    expect([node.raft.commit, node.progress(2)?.match, node.problems.length]).toEqual([2, 0, 1]);
  });
});

describe('a peer that is behind', () => {
  it.each<[Fields, string]>([
    [{ rejectHint: 3, logTerm: 2 }, 'index=3 logTerm=2 commit=2 entries=4,5'],
    [{ rejectHint: 3, logTerm: 1 }, 'index=2 logTerm=1 commit=2 entries=3,4,5'],
    [{ rejectHint: 3 }, 'index=3 logTerm=2 commit=2 entries=4,5'],
    [{}, 'commit=2 entries=1,2,3,4,5'],
  ])('is probed once at the hint %j', (hint, append) => {
    const node = newLeader();
    const reject = () => node.receive('appendResponse', { reject: true, index: 4, ...hint });
    expect([reject(), reject(), node.progress(2)?.match]).toEqual([[`append>2 ${append}`], [], 0]);
  });

  it('has its window filled after each acknowledgement, whether that commits or not', () => {
    const node = newLeader({ ...oneByOne, maxInflightMessages: 3 });
    node.propose(...'abcdefgh');
    const sentAfter = (from: number, index: number): string =>
      node
        .acknowledge(from, index)
        .flatMap((line) => line.split('entries=').slice(1))
        .join();
    expect([sentAfter(2, 4), sentAfter(2, 7), sentAfter(3, 5), sentAfter(3, 7)]).toEqual([
      '5,6,7',
      '8,9,10',
      '6,7,8',
      '9,10',
    ]);
    expect(node.receive('heartbeatResponse')).toEqual(['append>2 index=10 logTerm=3 commit=7']);
    expect(node.propose('i')).toEqual([]);
  });

  it('is probed again after probeTimeoutTicks, or after it was unreachable', () => {
    const node = newLeader({ probeTimeoutTicks: 2 });
    const probesAfter = (ticks: number): number => {
      node.tick(ticks);
      return node.receive('heartbeatResponse').length;
    };
    expect([1, 1, 1, 1, 0].map(probesAfter)).toEqual([0, 1, 0, 1, 0]);
    node.raft.reportUnreachable(nodeId(2));
    expect([0, 0].map(probesAfter)).toEqual([1, 0]);
  });

  function compacted(): ScriptedNode {
    const node = newLeader();
    node.acknowledge(3);
    node.compact(5);
    return node;
  }

  it.each([
    ['finished', 'append>2 index=5 logTerm=3 commit=5'],
    ['failed', 'snapshot>2 snapshot=5'],
  ] as const)('gets one snapshot, and nothing else until it has %s', (result, next) => {
    const node = compacted();
    expect(node.acknowledge(2, 2)).toEqual(['snapshot>2 snapshot=5']);
    node.raft.reportUnreachable(nodeId(2));
    expect([
      ...node.receive('heartbeatResponse'),
      ...node.receive('appendResponse', { reject: true, index: 5 }),
      ...node.acknowledge(2, 1),
    ]).toEqual([]);
    node.raft.reportSnapshot(nodeId(2), result);
    expect(node.progress(2)).toMatchObject({ match: 2, paused: true });
    expect(node.receive('heartbeatResponse')).toEqual([next]);
  });

  it('gets a snapshot if the end of its full window is compacted', () => {
    const node = leader({ maxInflightMessages: 1 });
    for (const text of 'ab') {
      node.propose(text);
      node.acknowledge(3);
    }
    node.compact(7);
    expect(node.receive('heartbeatResponse')).toEqual(['snapshot>2 snapshot=7']);
  });

  it('waits for a snapshot that is unavailable, but other errors of the storage reach the caller', () => {
    const node = compacted();
    const snapshot = vi.spyOn(node.storage, 'snapshot');
    for (const error of [new RaftError('RAFT_SNAPSHOT_UNAVAILABLE', 'not yet'), new Error('broken')]) {
      snapshot.mockImplementationOnce(() => {
        throw error;
      });
    }
    expect(node.receive('heartbeatResponse')).toEqual([]);
    expect(() => node.receive('heartbeatResponse')).toThrow('broken');
    expect(node.receive('heartbeatResponse')).toEqual(['snapshot>2 snapshot=5']);
  });

  it('causes one warning when a snapshot has not named it for an election timeout', () => {
    const node = newLeader();
    node.acknowledge(3);
    node.compact(5, members([1, 3]));
    const warnings = [0, 9, 1, 1].map((ticks) => {
      node.tick(ticks);
      expect(node.receive('heartbeatResponse')).toEqual([]);
      return node.problems.length;
    });
    expect(warnings).toEqual([0, 0, 1, 1]);
  });
});

it('reports of the transport about a stranger, or to a follower, change nothing', () => {
  for (const { raft } of [leader(), follower()]) {
    const before = raft.status();
    raft.reportUnreachable(nodeId(9));
    for (const id of [2, 9]) raft.reportSnapshot(nodeId(id), 'failed');
    expect(raft.status()).toEqual(before);
  }
});

describe('the timers of a leader', () => {
  it('send heartbeats at their interval', () => {
    const node = leader({ ...pair, heartbeatTimeoutTicks: 3 });
    expect(Array.from({ length: 9 }, () => node.tick().length).join('')).toBe('001001001');
  });

  it.each<[MessageTypeName, Fields, number]>([
    ['heartbeatResponse', {}, 20],
    ['appendResponse', {}, 20],
    ['appendResponse', { reject: true }, 20],
    ['heartbeatResponse', { from: 4 }, 10],
    ['heartbeatResponse', { term: 2 }, 10],
  ])('after only one %s %j, end the leadership at tick %i', (type, fields, ticks) => {
    const node = newLeader({ confState: members([1, 2, 3], [4]) });
    node.receive(type, fields);
    node.tick(ticks - 1);
    expect([node.state, node.tick(), node.state]).toEqual(['leader in 3', [], 'follower in 3']);
  });

  it('never end it without checkQuorum', () => {
    expect(newLeader({ checkQuorum: false }).tick(30)).toHaveLength(60);
  });
});

it('maxUncommittedBytes admits a proposal that fits, an empty one, and a single large one', () => {
  const node = leader({ maxUncommittedBytes: 4 });
  node.propose('abc');
  node.propose('d');
  expect(() => node.propose('', 'e')).toThrow(expect.objectContaining({ code: 'RAFT_UNCOMMITTED_FULL' }));
  node.acknowledge(2, 6);
  expect(node.raft.status()).toMatchObject({ uncommittedBytes: 1, lastIndex: 7 });
  node.acknowledge(2, 7);
  node.propose('large');
  node.propose('');
  expect(node.raft.status()).toMatchObject({ uncommittedBytes: 5, lastIndex: 9 });
});

describe('a transfer', () => {
  const target = (node: ScriptedNode): number => node.raft.status().leadTransferee;

  it.each([[[2, 3]], [[3, 2]]])(
    'tells only its target to campaign, when that has the whole log (order %j)',
    (order) => {
      for (const node of [leader(), newLeader()]) {
        node.propose('a', 'b');
        expect([...node.transferTo(2), ...node.acknowledge(2, 6)].join()).not.toContain('timeoutNow');
        for (const from of order) {
          expect(node.acknowledge(from).filter((line) => line.startsWith('timeoutNow'))).toEqual(
            from === 2 ? ['timeoutNow>2'] : [],
          );
        }
      }
    },
  );

  it('reaches a target that was paused during the last commit', () => {
    const node = newLeader();
    node.transferTo(2);
    node.acknowledge(3);
    expect(node.acknowledge(2)).toEqual(['append>2 index=5 logTerm=3 commit=5', 'timeoutNow>2']);
  });

  it('tests the log of a target that is behind', () => {
    const node = leader();
    node.propose('a');
    expect(node.transferTo(2)).toEqual(['append>2 index=6 logTerm=3 commit=5']);
  });

  it('ends after an election timeout, which a repeated or invalid request does not extend', () => {
    const node = leader({ confState: members([1, 2, 3], [4]) });
    node.tick(3);
    expect(node.transferTo(2)).toEqual(['timeoutNow>2']);
    node.tick(9);
    expect([2, 4, 9].flatMap((id) => node.transferTo(id))).toEqual([]);
    expect(target(node)).toBe(2);
    expect(() => node.raft.proposeConfChange(change('addNode', 4))).toThrow(
      expect.objectContaining({ code: 'RAFT_TRANSFERRING' }),
    );
    node.tick();
    expect(target(node)).toBe(0);
  });

  it.each<[string, (node: ScriptedNode) => void, number]>([
    ['a transfer to the leader', (node) => node.transferTo(1), 0],
    ['a transfer to another voter', (node) => node.transferTo(3), 3],
    ['its demotion', (node) => node.apply(change('addLearnerNode', 2)), 0],
    ['another change', (node) => node.apply(change('removeNode', 3)), 2],
  ])('to node 2 meets %s', (_, event, after) => {
    const node = leader();
    node.transferTo(2);
    event(node);
    expect(target(node)).toBe(after);
  });
});

it.each([
  [{ 2: 4, 3: 5 }, ['timeoutNow>3']],
  [{ 2: 5, 3: 4 }, ['timeoutNow>2']],
  [{ 2: 5, 3: 5 }, ['timeoutNow>2']],
  [{ 3: 4, 4: 5, 5: 5 }, ['timeoutNow>3']],
  [{ 4: 5 }, []],
])('a leader that resigns names the active incoming voter with the longest log of %j', (matches, output) => {
  const node = newLeader({ confState: { ...members([1, 2, 3], [4]), votersOutgoing: [1, 5].map(nodeId) } });
  for (const [id, match] of Object.entries(matches)) node.acknowledge(Number(id), match);
  expect([node.call((raft) => raft.resign()), node.state]).toEqual([output, 'follower in 3']);
});
