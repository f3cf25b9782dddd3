import {
  type ComplianceCase,
  createSeededRandom,
  requireEqual,
  requireError,
  requireThat,
} from '@streambus/runtime/testing';
import type { Storage } from '../api/storage.ts';
import { MemoryStorage } from '../log/memory-storage.ts';
import { toConfState } from '../membership/membership.ts';
import { type ConfState, createConfState } from '../types/conf-state.ts';
import { type Entry, EntryType, entryBytes } from '../types/entry.ts';
import type { RaftErrorCode } from '../types/errors.ts';
import type { HardState } from '../types/hard-state.ts';
import { type LogIndex, logIndex, nodeId, noLimit, noNode, term } from '../types/identifiers.ts';
import { createInitialSnapshot, type Snapshot } from '../types/snapshot.ts';

/** An empty storage under test, and the functions that write to it. Writes may return promises. */
export interface StorageSubject {
  readonly storage: Storage;
  /** Stores {@link Ready.hardState}. */
  setHardState(state: HardState): unknown;
  /** Stores {@link Ready.entries}, which replace all entries from the first one's index on. */
  append(entries: readonly Entry[]): unknown;
  /** Stores {@link Ready.snapshot}, which replaces the log. */
  applySnapshot(snapshot: Snapshot): unknown;
  /** Stores a snapshot of the state machine at `index`, then drops the entries up to there. */
  compact(index: LogIndex, confState: ConfState, data: Uint8Array): unknown;
  /** Reopens the storage, as after a process crash. Omit it for a volatile storage, to skip the restart checks. */
  reopen?(): StorageSubject | Promise<StorageSubject>;
}

const members = createConfState([nodeId(1), nodeId(2), nodeId(3)]);

/** Every field differs from its default, and the ids have more than one digit. */
const jointMembers: ConfState = {
  ...createConfState([1, 9, 10].map(nodeId), [nodeId(11)]),
  votersOutgoing: [1, 2, 3].map(nodeId),
  learnersNext: [nodeId(2)],
  autoLeave: true,
};

function entryOf(index: number, entryTerm = 1, dataBytes = 3): Entry {
  const data = Uint8Array.from({ length: dataBytes }, (_, at) => index + at);
  return { index: logIndex(index), term: term(entryTerm), type: EntryType.normal, data };
}

function entriesOf(first: number, last: number, entryTerm = 1): readonly Entry[] {
  return Array.from({ length: last - first + 1 }, (_, at) => entryOf(first + at, entryTerm));
}

/** Initializes the storage like a founding member's, so that the log starts after index 1. */
async function begin(subject: StorageSubject, last: number): Promise<void> {
  await subject.applySnapshot(createInitialSnapshot(members));
  await subject.append(entriesOf(2, last));
}

function storageCase(name: string, run: (subject: StorageSubject) => Promise<void>): ComplianceCase<StorageSubject> {
  return { name, run };
}

async function requireCode(action: () => unknown, code: RaftErrorCode): Promise<void> {
  const error = await requireError(action);
  requireEqual('code' in error ? error.code : error.message, code);
}

/** Everything that the core can read, as text. */
function contentOf(storage: Storage): unknown {
  const [first, last] = [storage.firstIndex(), storage.lastIndex()];
  const entries = first > last ? [] : storage.entries(first, logIndex(last + 1), noLimit);
  return { first, last, termBefore: storage.term(logIndex(first - 1)), entries: entries.map(fieldsOf) };
}

function fieldsOf({ index, term: entryTerm, type, data }: Entry): readonly unknown[] {
  return [index, entryTerm, type, data];
}

/** The core sorts the lists, so their order is free. */
function requireMembership(actual: ConfState, expected: ConfState): void {
  requireEqual(JSON.stringify(toConfState(actual)), JSON.stringify(toConfState(expected)));
}

/** Checks what a follower would be sent, and what the node would start with. */
async function requireStoredMembership(subject: StorageSubject, expected: ConfState): Promise<StorageSubject> {
  requireMembership(subject.storage.snapshot().metadata.confState, expected);
  if (subject.reopen === undefined) return subject;
  const again = await subject.reopen();
  requireMembership(again.storage.snapshot().metadata.confState, expected);
  requireMembership(again.storage.initialState().confState, expected);
  return again;
}

/** The compliance suite for {@link Storage}. Each case needs an empty storage. */
export const storageCompliance: readonly ComplianceCase<StorageSubject>[] = [
  storageCase('Empty: the log begins at 1, and index 0 has term 0', async ({ storage }) => {
    const { hardState } = storage.initialState();
    requireEqual([storage.firstIndex(), storage.lastIndex(), storage.term(logIndex(0))], [1, 0, 0]);
    requireEqual([hardState.term, hardState.vote, hardState.commit], [0, 0, 0]);
  }),

  storageCase('Initial snapshot: the log begins after it, and its membership counts', async (subject) => {
    await subject.applySnapshot(createInitialSnapshot(members));
    const { storage } = subject;
    requireEqual([storage.firstIndex(), storage.lastIndex(), storage.term(logIndex(1))], [2, 1, 1]);
    requireEqual(storage.initialState().confState.voters, [1, 2, 3]);
    requireEqual(storage.snapshot().metadata.index, 1);
  }),

  storageCase('Entries: come back as they were, without the one at the end of the range', async (subject) => {
    await begin(subject, 6);
    const change: Entry = { ...entryOf(7, 2), type: EntryType.confChangeV2 };
    await subject.append([change, { ...entryOf(8, 2, 0) }]);
    const read = subject.storage.entries(logIndex(6), logIndex(9), noLimit);
    requireEqual(read.map(fieldsOf), [entryOf(6), change, entryOf(8, 2, 0)].map(fieldsOf));
    requireEqual(
      subject.storage.entries(logIndex(3), logIndex(5), noLimit).map(({ index }) => index),
      [3, 4],
    );
  }),

  storageCase('Entries: as many as maxBytes allows, and at least one', async (subject) => {
    await begin(subject, 6);
    const count = (maxBytes: number): number => subject.storage.entries(logIndex(2), logIndex(7), maxBytes).length;
    const bytes = entryBytes(entryOf(2));
    requireEqual([0, bytes, 2 * bytes - 1, 2 * bytes, 5 * bytes].map(count), [1, 1, 1, 2, 5]);
  }),

  storageCase('Entries: what was read does not change with later writes', async (subject) => {
    await begin(subject, 6);
    const read = subject.storage.entries(logIndex(2), logIndex(7), noLimit);
    const before = read.map(fieldsOf);
    await subject.append([entryOf(4, 2)]);
    await subject.compact(logIndex(3), members, new Uint8Array(1));
    requireEqual(read.map(fieldsOf), before);
  }),

  storageCase('Append: replaces all entries from the first index on, also with fewer', async (subject) => {
    await begin(subject, 9);
    await subject.append([entryOf(5, 2), entryOf(6, 2)]);
    const { storage } = subject;
    requireEqual([storage.lastIndex(), storage.term(logIndex(4)), storage.term(logIndex(5))], [6, 1, 2]);
    await requireCode(() => storage.term(logIndex(7)), 'RAFT_UNAVAILABLE');
    await subject.append([]);
    requireEqual(storage.lastIndex(), 6);
  }),

  storageCase('Outside the log: RAFT_COMPACTED before it, RAFT_UNAVAILABLE after it', async (subject) => {
    await begin(subject, 6);
    await subject.compact(logIndex(4), members, new Uint8Array(1));
    const { storage } = subject;
    await requireCode(() => storage.entries(logIndex(4), logIndex(6), noLimit), 'RAFT_COMPACTED');
    await requireCode(() => storage.term(logIndex(3)), 'RAFT_COMPACTED');
    await requireCode(() => storage.entries(logIndex(5), logIndex(8), noLimit), 'RAFT_UNAVAILABLE');
    await requireCode(() => storage.term(logIndex(7)), 'RAFT_UNAVAILABLE');
  }),

  storageCase('Compaction: the term of the last dropped entry stays known', async (subject) => {
    await begin(subject, 4);
    await subject.append(entriesOf(5, 8, 3));
    await subject.compact(logIndex(5), members, Uint8Array.of(7));
    const { storage } = subject;
    requireEqual([storage.firstIndex(), storage.term(logIndex(5)), storage.lastIndex()], [6, 3, 8]);
    const { data, metadata } = storage.snapshot();
    requireEqual([metadata.index, metadata.term, metadata.confState.voters, data], [5, 3, [1, 2, 3], Uint8Array.of(7)]);
  }),

  storageCase('Compaction: of the whole log leaves its end where it was', async (subject) => {
    await begin(subject, 6);
    await subject.compact(logIndex(6), members, new Uint8Array(1));
    const { storage } = subject;
    requireEqual([storage.firstIndex(), storage.lastIndex(), storage.term(logIndex(6))], [7, 6, 1]);
    await subject.append([entryOf(7, 2)]);
    requireEqual([storage.lastIndex(), storage.term(logIndex(7))], [7, 2]);
  }),

  storageCase('Snapshot: a received one replaces the log, before and behind its index', async (subject) => {
    for (const index of [4, 20]) {
      await subject.append(entriesOf(subject.storage.lastIndex() + 1, index + 3));
      const confState = createConfState([nodeId(1), nodeId(index)]);
      await subject.applySnapshot({
        data: Uint8Array.of(index),
        metadata: { index: logIndex(index), term: term(5), confState },
      });
      const { storage } = subject;
      requireEqual([storage.firstIndex(), storage.lastIndex(), storage.term(logIndex(index))], [index + 1, index, 5]);
      requireEqual(
        [storage.snapshot().data, storage.snapshot().metadata.confState.voters],
        [Uint8Array.of(index), [1, index]],
      );
    }
  }),

  storageCase('Restart: votes, entries and snapshots are there, and replaced entries are not', async (subject) => {
    if (subject.reopen === undefined) return;
    await begin(subject, 9);
    await subject.append([entryOf(7, 4)]);
    await subject.compact(logIndex(3), members, Uint8Array.of(3));
    await subject.setHardState({ term: term(4), vote: nodeId(2), commit: logIndex(5) });
    const before = contentOf(subject.storage);
    const { storage } = await subject.reopen();
    requireEqual(contentOf(storage), before);
    const { hardState, confState } = storage.initialState();
    requireEqual([hardState.term, hardState.vote, hardState.commit, confState.voters], [4, 2, 5, [1, 2, 3]]);
    requireEqual([storage.snapshot().metadata.index, storage.snapshot().data], [3, Uint8Array.of(3)]);
  }),

  storageCase('Membership: every field of a received snapshot is kept, and replaced by the next', async (first) => {
    let subject = first;
    for (const [at, confState] of [jointMembers, members].entries()) {
      const metadata = { index: logIndex(9 + at), term: term(2), confState };
      await subject.applySnapshot({ data: Uint8Array.of(1), metadata });
      subject = await requireStoredMembership(subject, confState);
    }
  }),

  storageCase('Membership: every field is kept by a compaction, and replaced by the next', async (first) => {
    let subject = first;
    await begin(subject, 12);
    for (const [at, confState] of [jointMembers, members].entries()) {
      await subject.compact(logIndex(9 + at), confState, Uint8Array.of(1));
      subject = await requireStoredMembership(subject, confState);
    }
  }),

  storageCase('Hard state: a new term clears the vote, and a later vote in that term is stored', async (first) => {
    if (first.reopen === undefined) return;
    let subject = first;
    await begin(subject, 6);
    for (const state of [
      { term: term(2), vote: nodeId(3), commit: logIndex(2) },
      { term: term(3), vote: noNode, commit: logIndex(2) },
      { term: term(3), vote: nodeId(1), commit: logIndex(2) },
    ]) {
      await subject.setHardState(state);
      subject = await reopened(subject);
      const stored = subject.storage.initialState().hardState;
      requireEqual([stored.term, stored.vote], [state.term, state.vote]);
    }
  }),

  storageCase('Entries: stay in order across 10, 100 and 256, with any type and bytes', async (subject) => {
    await begin(subject, 2);
    const types = Object.values(EntryType);
    const entries = entriesOf(3, 260).map((entry, at) => ({ ...entry, type: types[at % types.length] ?? entry.type }));
    await subject.append(entries);
    const requireEntries = ({ storage }: StorageSubject): void => {
      requireEqual(storage.lastIndex(), 260);
      requireEqual(storage.entries(logIndex(3), logIndex(261), noLimit).map(fieldsOf), entries.map(fieldsOf));
    };
    requireEntries(subject);
    requireEntries(await reopened(subject));
  }),

  storageCase('Any order of writes: reads are those of MemoryStorage', async (subject) => {
    for (let seed = 1; seed <= 3; seed++) await compareWithTwin(await reopened(subject), seed);
  }),
];

async function reopened(subject: StorageSubject): Promise<StorageSubject> {
  return subject.reopen === undefined ? subject : await subject.reopen();
}

/** Makes the same random writes to a storage and to a {@link MemoryStorage}, and compares what can be read. */
async function compareWithTwin(first: StorageSubject, seed: number): Promise<void> {
  const random = createSeededRandom(seed);
  const twin = new MemoryStorage();
  let subject = first;
  let currentTerm = 10 * seed;
  const base = subject.storage.lastIndex() + 10;
  const snapshot = {
    data: Uint8Array.of(1),
    metadata: { index: logIndex(base), term: term(currentTerm), confState: members },
  };
  for (const storage of [subject, twin]) await storage.applySnapshot(snapshot);
  for (let step = 0; step < 100; step++) {
    const [low, high] = [twin.firstIndex(), twin.lastIndex()];
    const at = low + random.below(high - low + 2);
    const kind = random.below(10);
    if (kind < 7) {
      currentTerm += random.below(2);
      const entries = entriesOf(at, at + random.below(5), currentTerm);
      for (const storage of [subject, twin]) await storage.append(entries);
    } else if (kind < 9 && at <= high) {
      const index = logIndex(at);
      await subject.compact(index, members, Uint8Array.of(step));
      twin.createSnapshot(index, members, Uint8Array.of(step));
      twin.compact(index);
    } else subject = await reopened(subject);
    const [actual, expected] = [subject.storage, twin].map((storage) => JSON.stringify(contentOf(storage)));
    requireThat(actual === expected, `after ${step + 1} writes of seed ${seed} the log is ${expected}, not ${actual}`);
  }
}
