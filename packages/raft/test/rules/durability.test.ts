import { localAppendThread, localApplyThread, logIndex, type MessageTypeName } from '@streambus/raft';
import { describe, expect, it } from 'vitest';
import { bytes, entriesFrom, type Fields, leader, members, ScriptedNode, snapshotAt } from './scripted-node.ts';

const append = { index: 4, logTerm: 2, entries: entriesFrom(5, 2) };
const asynchronous = { asyncStorageWrites: true };

describe('a promise waits for its write', () => {
  const receipt = 'storageAppendResponse>1 from=thread';

  it.each<[string, MessageTypeName, Fields, boolean, string[]]>([
    ['a vote in the same term', 'vote', append, true, ['storageAppend>thread commit=2 vote=2 [voteResponse>2]']],
    ['a new term', 'heartbeat', { term: 3 }, true, ['heartbeatResponse>2', 'storageAppend>thread commit=2']],
    ['a pre-vote', 'preVote', append, false, ['storageAppend>thread term=0 [preVoteResponse>2]']],
    [
      'entries',
      'append',
      append,
      true,
      [`storageAppend>thread term=0 entries=5 [appendResponse>2 index=5] [${receipt} index=5 logTerm=2]`],
    ],
    [
      'an empty append',
      'append',
      { ...append, entries: [] },
      false,
      ['storageAppend>thread term=0 [appendResponse>2 index=4]'],
    ],
    [
      'a snapshot',
      'snapshot',
      { snapshot: snapshotAt(9, 2) },
      true,
      [`storageAppend>thread commit=9 snapshot=9 [appendResponse>2 index=9] [${receipt} snapshot=9]`],
    ],
    ['a heartbeat', 'heartbeat', {}, false, ['heartbeatResponse>2']],
    [
      'a commit index',
      'heartbeat',
      { commit: 3 },
      false,
      [
        'heartbeatResponse>2',
        'storageAppend>thread commit=3',
        'storageApply>thread term=0 entries=3 [storageApplyResponse>1 from=thread term=0 entries=3]',
      ],
    ],
  ])('%s', (_, type, fields, mustSync, messages) => {
    const [node, synchronous] = [new ScriptedNode(asynchronous), new ScriptedNode()];
    for (const each of [node, synchronous]) each.step(type, fields);
    const ready = node.raft.ready();
    expect(ready.messages.map((message) => node.describe(message))).toEqual(messages);
    expect([ready.mustSync, node.raft.hasReady()]).toEqual([mustSync, false]);
    expect(synchronous.raft.ready()).toEqual({ ...ready, messages: [expect.objectContaining({ to: 2 })] });
  });

  it('a heartbeat that grants a lease, but no request', () => {
    const node = new ScriptedNode({ ...asynchronous, readOnlyMode: 'leaseBased' });
    node.step('heartbeat', { term: 3 });
    node.raft.readIndex(bytes('a'));
    expect(node.raft.ready().messages.map((message) => node.describe(message))).toEqual([
      'readIndex>2 term=0 entries=a',
      'storageAppend>thread commit=2 [heartbeatResponse>2]',
    ]);
  });

  it('entries that a leader accepts between ready and advance', () => {
    const node = leader({ confState: members([1]) });
    node.raft.propose([bytes('a')]);
    node.storage.append(node.raft.ready().entries);
    node.raft.propose([bytes('b')]);
    expect(node.raft.commit).toBe(5);
    node.raft.advance();
    expect(node.raft.ready()).toMatchObject({ hardState: { commit: 6 }, entries: [{ index: 7 }], mustSync: true });
  });
});

it('each change of the hard or soft state is reported once, even without other work', () => {
  const node = new ScriptedNode({ vote: 3 });
  const { raft } = node;
  const reported = (type: MessageTypeName, fields?: Fields) => {
    expect(raft.hasReady()).toBe(false);
    node.step(type, fields);
    expect(raft.hasReady()).toBe(true);
    const { softState, hardState } = raft.ready();
    raft.advance();
    return { ...softState, ...hardState };
  };
  expect(reported('appendResponse', { term: 3 })).toEqual({ term: 3, vote: 0, commit: 2 });
  expect(reported('heartbeat')).toEqual({ role: 'follower', leader: 2 });
  expect(reported('heartbeat')).toEqual({});
  expect(reported('forgetLeader')).toEqual({ role: 'follower', leader: 0 });
  expect(reported('timeoutNow')).toEqual({ role: 'candidate', leader: 0, term: 4, vote: 1, commit: 2 });
});

describe('the receipt of a write', () => {
  /** Does the next write, and returns a function that delivers its receipt and returns the indexes that this releases. */
  function write({ raft, storage }: ScriptedNode): () => number[] {
    const { snapshot, entries, messages, committedEntries } = raft.ready();
    expect(committedEntries).toEqual([]);
    if (snapshot !== undefined) storage.applySnapshot(snapshot);
    storage.append(entries);
    return () => {
      for (const response of messages.flatMap(({ responses }) => responses)) if (response.to === 1) raft.step(response);
      return raft.ready().committedEntries.map(({ index }) => index);
    };
  }

  function receiving(): ScriptedNode {
    const node = new ScriptedNode({ ...asynchronous, applied: logIndex(4) });
    node.step('append', { ...append, commit: 5 });
    return node;
  }

  it('releases only the entries that it covers', () => {
    const node = receiving();
    const first = write(node);
    node.step('append', { index: 5, logTerm: 2, entries: entriesFrom(6, 2), commit: 6 });
    const second = write(node);
    expect([first(), second()]).toEqual([[5], [6]]);
  });

  it('confirms no entries after a change of term, and the next receipt makes up for that', () => {
    const node = receiving();
    const first = write(node);
    node.step('heartbeat', { term: 3 });
    const second = write(node);
    expect([first(), second()]).toEqual([[], [5]]);
  });

  it('counts without a term', () => {
    const node = receiving();
    write(node);
    node.step('storageAppendResponse', { from: localAppendThread, term: 0, index: 5, logTerm: 2 });
    expect(node.raft.ready().committedEntries).toMatchObject([{ index: 5 }]);
  });

  it('confirms its own snapshot in any term, and not a newer one', () => {
    const node = new ScriptedNode(asynchronous);
    const receipts = [7, 9].map((index) => {
      node.step('snapshot', { snapshot: snapshotAt(index, 2) });
      node.step('append', { index, logTerm: 2, entries: entriesFrom(index + 1, 2) });
      return write(node);
    });
    node.step('heartbeat', { term: 3 });
    const states = receipts.map((deliver) => {
      deliver();
      node.raft.campaign();
      return [node.raft.status().applied, node.raft.role];
    });
    expect(states).toEqual([
      [7, 'follower'],
      [9, 'preCandidate'],
    ]);
  });
});

it('entries count as applied when that is reported, in any term, which frees their part of the budget', () => {
  const node = new ScriptedNode({ ...asynchronous, log: [1, 1, 2, 2, 2, 2, 2], maxCommittedBytesPerReady: 12 });
  node.step('heartbeat', { commit: 7 });
  const { committedEntries: entries } = node.raft.ready();
  node.step('heartbeat', { term: 3 });
  node.step('storageApplyResponse', { from: localApplyThread, term: 0 });
  expect([node.raft.status().applied, node.raft.ready().committedEntries]).toEqual([2, []]);
  node.step('storageApplyResponse', { from: localApplyThread, term: 0, entries });
  expect([node.raft.status().applied, node.raft.ready().committedEntries]).toEqual([4, entriesFrom(5, 2, 2)]);
});
