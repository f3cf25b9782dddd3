import {
  ConfChangeTransition,
  ConfChangeType,
  createInitialSnapshot,
  createMessage,
  type Entry,
  EntryType,
  emptyBytes,
  encodeConfChange,
  localAppendThread,
  localApplyThread,
  logIndex,
  MemoryStorage,
  type MessageFields,
  MessageType,
  nodeId,
  noNode,
  type Raft,
  RaftError,
  term,
} from '@streambus/raft';
import { createMemoryCluster } from '@streambus/raft/testing';
import { silentLogger } from '@streambus/runtime';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { change, members, normal, start } from './single-node.ts';

const { addNode, addLearnerNode, removeNode } = ConfChangeType;
const adding = (id: number) => encodeConfChange(change(addNode, id));

/** Entries of term 1, from index 2 on. */
function entriesOf(contents: readonly Pick<Entry, 'type' | 'data'>[]): Entry[] {
  return contents.map((content, at) => ({ ...content, index: logIndex(2 + at), term: term(1) }));
}

function storageOf(contents: readonly Pick<Entry, 'type' | 'data'>[], commit: number, voters = members(1, 2, 3)) {
  const storage = new MemoryStorage(createInitialSnapshot(voters));
  storage.append(entriesOf(contents));
  storage.setHardState({ term: term(1), vote: noNode, commit: logIndex(commit) });
  return storage;
}

function receive(raft: Raft, fields: MessageFields): void {
  raft.step(createMessage({ to: raft.id, term: term(1), ...fields }, nodeId(2)));
}

let warnings: string[] = [];
beforeEach(() => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
});
afterEach(() => vi.restoreAllMocks());

describe('a change that is applied behind a pending snapshot', () => {
  function receiveSnapshot(raft: Raft, index: number, confState = members(1, 2, 3, 4, 5)): void {
    const metadata = { index: logIndex(index), term: term(1), confState };
    receive(raft, { type: MessageType.snapshot, snapshot: { data: emptyBytes, metadata } });
  }

  it.each([false, true])('leaves the membership of the snapshot alone (asynchronous: %s)', (asyncStorageWrites) => {
    const changes = [change(addLearnerNode, 4), change(addLearnerNode, 5)] as const;
    const raft = start(storageOf(changes.map(encodeConfChange), 3), { asyncStorageWrites });
    expect(raft.ready().committedEntries).toHaveLength(2);
    receiveSnapshot(raft, 8);
    expect(raft.applyConfChange(changes[0])).toMatchObject({ voters: [1, 2, 3], learners: [4] });
    receiveSnapshot(raft, 9);
    expect(raft.applyConfChange(changes[1])).toMatchObject({ voters: [1, 2, 3], learners: [4, 5] });
    expect(raft.status().confState).toEqual(members(1, 2, 3, 4, 5));
  });

  it('is judged by the membership of its own time', () => {
    const leave = { transition: ConfChangeTransition.auto, changes: [], context: emptyBytes };
    const joint = { ...members(1, 2, 3), votersOutgoing: [nodeId(1)] };
    const raft = start(storageOf([encodeConfChange(leave)], 2, joint));
    raft.ready();
    receiveSnapshot(raft, 8);
    expect(raft.applyConfChange(leave)).toEqual(members(1, 2, 3));
  });
});

describe('a node whose crash lost the commit index of its last entries', () => {
  const twoChanges = [normal, adding(4), normal, adding(5)];

  it.each<[string, (raft: Raft) => void]>([
    ['a call', (raft) => raft.campaign()],
    ['a transfer', (raft) => receive(raft, { type: MessageType.timeoutNow })],
    ['its timer', (raft) => Array.from({ length: 19 }, () => raft.tick())],
  ])('applies all changes but the last before it campaigns for %s', (_cause, campaign) => {
    const raft = start(storageOf(twoChanges, 1));
    campaign(raft);
    expect(raft.ready()).toMatchObject({ hardState: { commit: 3 }, messages: [] });
    raft.applyConfChange(change(addNode, 4));
    raft.advance();
    raft.campaign();
    expect(raft.ready().messages.map(({ to }) => to)).toEqual([2, 3, 4]);
  });

  it.each([
    ['one change', [normal, adding(4)], {}],
    ['no validation', twoChanges, { disableConfChangeValidation: true }],
  ])('infers nothing with %s', (_case, contents, options) => {
    const raft = start(storageOf(contents, 1), options);
    raft.campaign();
    expect(raft).toMatchObject({ commit: 1, role: 'preCandidate' });
  });

  it('commits the second of three changes', () => {
    const raft = start(storageOf([adding(4), adding(5), adding(6), normal], 1));
    raft.campaign();
    expect(raft).toMatchObject({ commit: 3, role: 'follower' });
  });

  it('infers nothing from changes that arrive while it runs', () => {
    const raft = start(storageOf([], 1));
    receive(raft, { type: MessageType.append, index: logIndex(1), logTerm: term(1), entries: entriesOf(twoChanges) });
    raft.campaign();
    expect(raft).toMatchObject({ commit: 1, lastIndex: 5, role: 'preCandidate' });
  });

  it('lets a leader replace changes that were appended without validation', () => {
    const raft = start(storageOf(twoChanges, 1));
    const entries = [{ ...normal, index: logIndex(2), term: term(2) }];
    receive(raft, { type: MessageType.append, term: term(2), index: logIndex(1), logTerm: term(1), entries });
    raft.campaign();
    expect(raft).toMatchObject({ commit: 1, lastIndex: 2 });
  });
});

describe('the first entry to apply after a start', () => {
  function compacted(snapshot: number, through: number): MemoryStorage {
    const storage = storageOf(Array(6).fill(normal), 7);
    storage.createSnapshot(logIndex(snapshot), members(1, 2, 3), emptyBytes);
    storage.compact(logIndex(through));
    return storage;
  }
  const firstApplied = (storage: MemoryStorage, applied?: number) =>
    start(storage, applied === undefined ? {} : { applied: logIndex(applied) }).ready().committedEntries[0]?.index;

  it.each([
    { snapshot: 5, through: 3, applied: undefined, first: 6, warning: '4 to 5 are not returned again' },
    { snapshot: 5, through: 2, applied: 0, first: 6, warning: '3 to 5 are not returned again' },
    { snapshot: 5, through: 3, applied: 3, first: 4 },
    { snapshot: 5, through: 5, applied: undefined, first: 6 },
    { snapshot: 5, through: 5, applied: 2, first: 6, warning: '3 to 5 are skipped' },
    { snapshot: 3, through: 5, applied: undefined, first: 6, warning: '4 to 5 are skipped' },
    { snapshot: 3, through: 5, applied: 5, first: 6 },
  ])('is $first with a snapshot at $snapshot, compacted through $through, applied $applied', (row) => {
    expect(firstApplied(compacted(row.snapshot, row.through), row.applied)).toBe(row.first);
    expect(warnings).toEqual(row.warning === undefined ? [] : [expect.stringContaining(row.warning)]);
  });

  it('is 1 if applied is 0 and the log is whole', () => {
    const storage = new MemoryStorage();
    storage.append([{ ...normal, index: logIndex(1), term: term(1) }]);
    storage.setHardState({ term: term(1), vote: noNode, commit: logIndex(1) });
    storage.createSnapshot(logIndex(1), members(1), emptyBytes);
    expect(firstApplied(storage, 0)).toBe(1);
  });

  it('is the first of the log if the storage reports no snapshot index', () => {
    const storage = compacted(5, 3);
    const { hardState, confState } = storage.initialState();
    storage.initialState = () => ({ hardState, confState });
    expect(firstApplied(storage)).toBe(4);
  });

  it('cannot be one that neither the log nor the snapshot has', () => {
    const message = expect.stringContaining('applied is 3; it must be at least 5');
    expect(() => firstApplied(compacted(3, 5), 3)).toThrow(
      expect.objectContaining({ code: 'RAFT_OPTIONS_INVALID', message }),
    );
  });

  it('is not refused while the snapshot is unknown', () => {
    const storage = compacted(3, 6);
    storage.snapshot = () => {
      throw new RaftError('RAFT_SNAPSHOT_UNAVAILABLE', 'not yet');
    };
    expect(firstApplied(storage, 3)).toBe(7);
    expect(warnings).toHaveLength(1);
  });
});

describe('a joint membership that a transfer has kept', () => {
  it.each(['expires', 'is cancelled'])('is left when the transfer %s', (end) => {
    const cluster = createMemoryCluster({ voters: 3, seed: 1 });
    const { raft } = cluster.elect(1);
    cluster.crash(3);
    raft.proposeConfChange({ ...change(removeNode, 3), transition: ConfChangeTransition.jointImplicit });
    raft.transferLeadership(nodeId(3));
    cluster.settle();
    expect(raft.status().confState.autoLeave).toBe(true);
    if (end === 'is cancelled') raft.transferLeadership(raft.id);
    else cluster.tickUntil(() => raft.status().leadTransferee === noNode, 10);
    cluster.settle();
    expect(raft.status().confState).toEqual(members(1, 2));
  });
});

describe('a member with the id of a local thread', () => {
  it.each([localAppendThread, localApplyThread])('%i is not added in the asynchronous mode', (id) => {
    const cluster = createMemoryCluster({ voters: 1, seed: 1, raft: { asyncStorageWrites: true } });
    const { raft, storage } = cluster.elect(1);
    raft.proposeConfChange(change(addLearnerNode, id));
    cluster.settle();
    expect(raft.status().confState).toEqual(members(1));
    expect(storage.initialState().hardState.vote).toBe(1);
  });

  it.each([
    [addNode, localApplyThread, false],
    [addLearnerNode, localApplyThread, false],
    [removeNode, localApplyThread, true],
    [addNode, 4, true],
    [addLearnerNode, 4, true],
  ] as const)('is refused only as a new member: change type %i, node %i', (type, id, isAdmitted) => {
    const leader = createMemoryCluster({ voters: 1, seed: 1, raft: { asyncStorageWrites: true } }).elect(1);
    leader.raft.proposeConfChange(change(type, id));
    expect(leader.log().at(-1)?.type).toBe(isAdmitted ? EntryType.confChangeV2 : EntryType.normal);
  });

  it('causes a warning in a stored membership and in a new one', () => {
    start(storageOf([], 1, members(1, localApplyThread))).applyConfChange(change(addLearnerNode, localAppendThread));
    expect(warnings).toEqual([localApplyThread, localAppendThread].map((id) => expect.stringContaining(`is ${id},`)));
  });
});

describe('the log of a leader', () => {
  function lead() {
    const lines: string[] = [];
    const record = (_fields: object, line: string) => void lines.push(line);
    const raft = start(storageOf([], 1, members(1)), {}, { ...silentLogger, debug() {}, info: record, warn: record });
    raft.campaign();
    for (let batches = 0; raft.role !== 'leader' && batches < 2; batches += 1) {
      raft.ready();
      raft.advance();
    }
    raft.applyConfChange(change(addNode, 2));
    lines.length = 0;
    return { raft, lines };
  }

  it('names its removal as the cause of stepping down', () => {
    const { raft, lines } = lead();
    raft.applyConfChange(change(removeNode, 1));
    expect(lines).toEqual(['raft membership changed', 'raft leader steps down: it is no longer a voter']);
  });

  it('has one line for a snapshot that is too old for a follower', () => {
    const { raft, lines } = lead();
    receive(raft, { type: MessageType.appendResponse, term: raft.term, index: logIndex(1), reject: true });
    receive(raft, { type: MessageType.heartbeatResponse, term: raft.term });
    expect(lines).toEqual(['raft needs a newer snapshot: the stored one does not include the follower']);
  });
});
