import {
  ConfChangeType,
  createConfState,
  createInitialSnapshot,
  createMessage,
  createRaft,
  type Entry,
  EntryType,
  emptyBytes,
  encodeConfChange,
  logIndex,
  MemoryStorage,
  type MessageFields,
  MessageType,
  nodeId,
  noNode,
  type Raft,
  RaftError,
  type RaftOptions,
  term,
} from '@streambus/raft';
import { InvariantError, type Logger, silentLogger } from '@streambus/runtime';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { change, members, normal, start } from './single-node.ts';

type Content = Pick<Entry, 'type' | 'data'>;

const { addNode, addLearnerNode, removeNode } = ConfChangeType;
const invalidOptions = expect.objectContaining({ code: 'RAFT_OPTIONS_INVALID' });

/** A log of term 1, from index 2 on. Nothing of it is known to be committed. */
function storageOf(contents: readonly Content[], voters = members(1)): MemoryStorage {
  const storage = new MemoryStorage(createInitialSnapshot(voters));
  storage.append(contents.map((content, at) => ({ ...content, index: logIndex(2 + at), term: term(1) })));
  storage.setHardState({ term: term(1), vote: noNode, commit: logIndex(1) });
  return storage;
}

function work(raft: Raft, storage?: MemoryStorage): void {
  while (raft.hasReady()) {
    const { entries } = raft.ready();
    storage?.append(entries);
    raft.advance();
  }
}

function receive(raft: Raft, fields: MessageFields): void {
  raft.step(createMessage({ to: raft.id, term: raft.term, ...fields }, nodeId(2)));
}

/** A single voter that leads, and has added node 2 as a learner. */
function leadWithLearner(storage: MemoryStorage, logger?: Logger): Raft {
  const raft = start(storage, {}, logger);
  raft.campaign();
  work(raft, storage);
  raft.applyConfChange(change(addLearnerNode, 2));
  return raft;
}

let warnings: string[] = [];
beforeEach(() => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
});
afterEach(() => vi.restoreAllMocks());

describe('a start with strict', () => {
  function compacted(): MemoryStorage {
    const storage = storageOf([normal, normal, normal]);
    storage.createSnapshot(logIndex(4), members(1), emptyBytes);
    storage.compact(logIndex(4));
    return storage;
  }

  it.each([0, 2])('is refused if a state at %i lacks the snapshot', (applied) => {
    expect(() => start(compacted(), { applied: logIndex(applied), strict: true })).toThrow(invalidOptions);
  });

  it.each([{}, { applied: logIndex(4) }])('succeeds at the snapshot with %o', (options) => {
    expect(start(compacted(), { ...options, strict: true }).status().applied).toBe(4);
  });
});

describe('the membership at a start after the snapshot', () => {
  const growth = [change(addNode, 2), change(addNode, 3)].map(encodeConfChange);
  const votersOf = (storage: MemoryStorage, applied: number, options: Partial<RaftOptions> = {}) =>
    start(storage, { applied: logIndex(applied), ...options }).status().confState.voters;

  function withOwnMembership(confState = members(1)): MemoryStorage {
    const storage = storageOf(growth);
    const { hardState } = storage.initialState();
    storage.initialState = () => ({ hardState, confState });
    return storage;
  }

  it.each([
    [2, [1, 2]],
    [3, [1, 2, 3]],
  ])('has the changes up to applied, %i', (applied, voters) => {
    expect(votersOf(storageOf(growth), applied)).toEqual(voters);
    expect(warnings).toEqual([expect.stringContaining('starts with those changes applied')]);
  });

  it('is joint if the log says so, and skips invalid changes', () => {
    const garbage = { type: EntryType.confChangeV2, data: Uint8Array.of(255) };
    const storage = storageOf([garbage, ...[change(removeNode, 1), change(addNode, 2, 3)].map(encodeConfChange)]);
    expect(start(storage, { applied: logIndex(4) }).status().confState).toMatchObject({
      voters: [1, 2, 3],
      votersOutgoing: [1],
    });
  });

  it('is the option confState, whatever the log says', () => {
    expect(votersOf(storageOf(growth), 3, { confState: members(1, 3), strict: true })).toEqual([1, 3]);
    expect(warnings).toEqual([]);
  });

  it('is that of a storage that has followed the changes', () => {
    expect(votersOf(withOwnMembership(members(1, 3)), 3, { strict: true })).toEqual([1, 3]);
    expect(warnings).toEqual([]);
  });

  it('is reported if a storage keeps its own, and has followed none of the changes', () => {
    expect(votersOf(withOwnMembership(), 3)).toEqual([1]);
    expect(warnings).toEqual([expect.stringContaining('starts with that of the snapshot')]);
    expect(() => votersOf(withOwnMembership(), 3, { strict: true })).toThrow(invalidOptions);
  });

  it('is not derived from a log that has lost changes to compaction', () => {
    const storage = storageOf(growth);
    storage.compact(logIndex(2));
    expect(() => votersOf(storage, 3, { strict: true })).toThrow(invalidOptions);
  });

  it.each([true, false])('does not repeat a change that the snapshot covers (snapshotIndex: %s)', (hasIndex) => {
    const storage = storageOf(growth);
    // The application has cancelled the first change.
    storage.createSnapshot(logIndex(2), members(1), emptyBytes);
    const { hardState, confState } = storage.initialState();
    if (!hasIndex) storage.initialState = () => ({ hardState, confState });
    expect(votersOf(storage, 3)).toEqual([1, 3]);
  });

  it('asks for no snapshot if the log has no change after it', () => {
    const storage = storageOf([...growth, normal]);
    storage.createSnapshot(logIndex(3), members(1, 2, 3), emptyBytes);
    const snapshot = vi.spyOn(storage, 'snapshot');
    expect([votersOf(storage, 4), snapshot.mock.calls]).toEqual([[1, 2, 3], []]);
  });

  it('needs no warning if the changes undo each other', () => {
    expect(votersOf(storageOf([change(addNode, 2), change(removeNode, 2)].map(encodeConfChange)), 3)).toEqual([1]);
    expect(warnings).toEqual([]);
  });
});

describe('a message for another node', () => {
  it('is ignored, with one warning', () => {
    const raft = start(storageOf([normal], members(1, 2, 3)));
    const before = raft.status();
    for (const commit of [2, 9]) {
      receive(raft, { type: MessageType.heartbeat, to: nodeId(3), term: term(2), commit: logIndex(commit) });
    }
    receive(raft, { type: MessageType.propose, to: nodeId(3), term: term(0) });
    expect([raft.status(), raft.hasReady()]).toEqual([before, false]);
    expect(warnings).toEqual([expect.stringContaining('node 1 ignores messages for other nodes')]);
  });

  it('is not one without a recipient', () => {
    const raft = start(storageOf([normal], members(1, 2, 3)));
    receive(raft, { type: MessageType.heartbeat, to: noNode, commit: logIndex(2) });
    expect(raft.commit).toBe(2);
  });
});

describe('a broken storage', () => {
  const rejection = { type: MessageType.appendResponse, reject: true, index: logIndex(1) };

  it('stops the node if it lacks entries that were reported as stored', () => {
    const raft = start(storageOf([]));
    raft.campaign();
    expect(() => work(raft)).toThrow(InvariantError);
  });

  it('stops the node if it returns nothing for such entries', () => {
    const storage = storageOf([]);
    storage.entries = () => [];
    const raft = start(storage);
    raft.campaign();
    expect(() => work(raft)).toThrow('entry 2 was reported as stored, but the storage ends at 1');
  });

  it.each(['entries', 'term'] as const)('causes a warning if %s fails for an entry that it has', (method) => {
    const storage = storageOf([normal, normal]);
    const raft = leadWithLearner(storage);
    const error = new RaftError(method === 'term' ? 'RAFT_COMPACTED' : 'RAFT_UNAVAILABLE', 'not now');
    storage[method] = () => {
      throw error;
    };
    expect(() => receive(raft, { ...rejection, index: logIndex(3), rejectHint: logIndex(1) })).toThrow(error);
    expect(warnings).toEqual([expect.stringContaining(`storage threw ${error.code}`)]);
  });

  it('is named if its methods are asynchronous', () => {
    const storage = Object.assign(storageOf([]), { firstIndex: async () => 2 });
    expect(() => start(storage)).toThrow(/storage.firstIndex returned .*synchronous/);
  });

  it('is named if it is compacted beyond its snapshot', () => {
    const storage = storageOf([normal, normal], createConfState([nodeId(1)], [nodeId(2)]));
    const raft = leadWithLearner(storage);
    storage.compact(logIndex(4));
    expect(() => receive(raft, { type: MessageType.appendResponse, index: logIndex(2) })).toThrow(
      'compacted beyond its snapshot',
    );
  });
});

it('a leader warns once if no snapshot includes a new member for an election timeout', () => {
  const warn = vi.fn();
  const raft = leadWithLearner(storageOf([]), { ...silentLogger, debug() {}, info() {}, warn });
  receive(raft, { type: MessageType.appendResponse, reject: true, index: logIndex(1) });
  const counts = Array.from({ length: 12 }, () => {
    raft.tick();
    receive(raft, { type: MessageType.heartbeatResponse });
    return warn.mock.calls.length;
  });
  expect(counts).toEqual([...Array(9).fill(0), 1, 1, 1]);
  expect(warn).toHaveBeenCalledWith({ to: 2, index: 1 }, expect.stringContaining('take a snapshot that includes it'));
});

it('a frozen leader that is given its missed ticks first serves no read from its lease', () => {
  const storage = storageOf([], members(1, 2));
  const raft = start(storage, { readOnlyMode: 'leaseBased', preVote: false });
  while (raft.role === 'follower') raft.tick();
  receive(raft, { type: MessageType.voteResponse });
  work(raft, storage);
  receive(raft, { type: MessageType.appendResponse, index: raft.lastIndex });
  raft.tick();
  receive(raft, { type: MessageType.heartbeatResponse, context: new TextEncoder().encode('1') });
  const readsAfter = (ticks: number) => {
    for (let tick = 0; tick < ticks; tick += 1) raft.tick();
    work(raft, storage);
    raft.readIndex(Uint8Array.of(ticks));
    const { readStates } = raft.ready();
    raft.advance();
    return readStates.length;
  };
  expect([readsAfter(0), readsAfter(9)]).toEqual([1, 0]);
});

it.each<[string, (raft: Raft) => unknown]>([
  ['random of createRaft is missing', () => createRaft({} as never, { storage: storageOf([]) } as never)],
  ['context is "hi"', (raft) => raft.readIndex('hi' as never)],
  ['to is "2"', (raft) => raft.transferLeadership('2' as never)],
  ['id is "2"', (raft) => raft.reportUnreachable('2' as never)],
  ['id is "3"', (raft) => raft.reportSnapshot('3' as never, 'failed')],
  ['status is "done"', (raft) => raft.reportSnapshot(nodeId(2), 'done' as never)],
  ['change is "hi"', (raft) => raft.applyConfChange('hi' as never)],
  ['data[1] is "hi"', (raft) => raft.propose([emptyBytes, 'hi' as never])],
  ['change.changes[0].type is missing', (raft) => raft.proposeConfChange(change(undefined as never, 2))],
  ['message.context is an object', (raft) => raft.step(JSON.parse(JSON.stringify(createMessage({ type: 3 }))))],
  ['initial.metadata.confState.voters[0] is "1"', () => storageOf([], createConfState(['1' as never]))],
])('the error for a wrong argument says: %s', (cause, call) => {
  expect(() => call(start(storageOf([])))).toThrow(cause);
});
