import { assert, checkArgument, is } from '@streambus/runtime';
import type { InitialState, Storage } from '../api/storage.ts';
import * as rules from '../types/argument-rules.ts';
import type { ConfState } from '../types/conf-state.ts';
import { type Entry, limitEntries } from '../types/entry.ts';
import { RaftError } from '../types/errors.ts';
import { emptyHardState, type HardState } from '../types/hard-state.ts';
import { asIndex, type LogIndex, type Term } from '../types/identifiers.ts';
import { emptySnapshot, isEmptySnapshot, type Snapshot } from '../types/snapshot.ts';

/**
 * A {@link Storage} in memory, for tests, and for clusters that need not survive a crash.
 *
 * Invariants:
 * 1. `entries[i].index === compactedIndex + 1 + i`.
 * 2. Take a snapshot at or after an index before you compact up to it. A received snapshot drops all entries.
 */
export class MemoryStorage implements Storage {
  #hardState: HardState = emptyHardState;
  #snapshot: Snapshot = emptySnapshot;
  #compactedIndex: LogIndex = emptySnapshot.metadata.index;
  #compactedTerm: Term = emptySnapshot.metadata.term;
  #entries: Entry[] = [];

  /** @param initial - the first snapshot of a new cluster; omit it on a node that will be added to a cluster */
  constructor(initial?: Snapshot) {
    if (initial === undefined) return;
    rules.checkShape('initial', initial, rules.snapshot);
    this.applySnapshot(initial);
  }

  initialState(): InitialState {
    const { confState, index } = this.#snapshot.metadata;
    return { hardState: this.#hardState, confState, snapshotIndex: index };
  }

  entries(low: LogIndex, high: LogIndex, maxBytes: number): readonly Entry[] {
    if (low < this.firstIndex()) throw compacted(low, this.firstIndex());
    if (high > this.lastIndex() + 1) throw unavailable(asIndex(high - 1), this.lastIndex());
    const base = this.#compactedIndex + 1;
    return limitEntries(this.#entries.slice(low - base, high - base), maxBytes);
  }

  term(index: LogIndex): Term {
    if (index === this.#compactedIndex) return this.#compactedTerm;
    if (index < this.#compactedIndex) throw compacted(index, this.firstIndex());
    const entry = this.#entries[index - this.#compactedIndex - 1];
    if (entry === undefined) throw unavailable(index, this.lastIndex());
    return entry.term;
  }

  firstIndex(): LogIndex {
    return asIndex(this.#compactedIndex + 1);
  }

  lastIndex(): LogIndex {
    return asIndex(this.#compactedIndex + this.#entries.length);
  }

  snapshot(): Snapshot {
    return this.#snapshot;
  }

  /** Stores {@link Ready.hardState}. */
  setHardState(state: HardState): void {
    checkArgument('state', state, rules.hardState);
    this.#hardState = state;
  }

  /** Stores {@link Ready.entries}. They replace all entries from the first one's index on. */
  append(entries: readonly Entry[]): void {
    rules.checkShape('entries', entries, rules.entryList);
    const first = entries[0];
    if (first === undefined) return;
    assert(
      first.index <= this.lastIndex() + 1,
      () => `entry ${first.index} would leave a gap after ${this.lastIndex()}`,
    );
    const skipped = Math.max(0, this.firstIndex() - first.index);
    const kept = Math.max(0, first.index - this.firstIndex());
    if (skipped >= entries.length) return;
    if (kept < this.#entries.length) this.#entries.length = kept;
    for (const entry of skipped === 0 ? entries : entries.slice(skipped)) this.#entries.push(entry);
  }

  /**
   * Stores a received {@link Ready.snapshot}. The log then starts after it.
   *
   * @throws RaftError `RAFT_SNAPSHOT_OUT_OF_DATE` when the present snapshot is at least as new
   */
  applySnapshot(snapshot: Snapshot): void {
    rules.checkShape('snapshot', snapshot, rules.snapshot);
    this.#refuseOlder(snapshot.metadata.index);
    this.#snapshot = snapshot;
    this.#compactedIndex = snapshot.metadata.index;
    this.#compactedTerm = snapshot.metadata.term;
    this.#entries = [];
  }

  /**
   * Stores a snapshot of the state at `index`. The log stays until {@link compact}.
   *
   * @throws RaftError `RAFT_SNAPSHOT_OUT_OF_DATE` when the present snapshot is at least as new; `RAFT_UNAVAILABLE` when
   *   the log ends before `index`
   */
  createSnapshot(index: LogIndex, confState: ConfState, data: Uint8Array): Snapshot {
    checkArgument('index', index, rules.count);
    rules.checkShape('confState', confState, rules.confState);
    checkArgument('data', data, is.bytes);
    this.#refuseOlder(index);
    this.#snapshot = { data, metadata: { index, term: this.term(index), confState } };
    return this.#snapshot;
  }

  /**
   * Drops the entries up to `index`, which must be applied. Call {@link createSnapshot} first: without a snapshot that
   * covers them, no follower can catch up, and a restart needs a state machine that has kept its state.
   *
   * @throws RaftError `RAFT_COMPACTED` when they were dropped before; `RAFT_UNAVAILABLE` when the log ends before
   * `index`
   */
  compact(index: LogIndex): void {
    checkArgument('index', index, rules.count);
    if (index <= this.#compactedIndex) throw compacted(index, this.firstIndex());
    const term = this.term(index);
    this.#entries.splice(0, index - this.#compactedIndex);
    this.#compactedIndex = index;
    this.#compactedTerm = term;
  }

  #refuseOlder(index: LogIndex): void {
    if (isEmptySnapshot(this.#snapshot) || index > this.#snapshot.metadata.index) return;
    throw new RaftError(
      'RAFT_SNAPSHOT_OUT_OF_DATE',
      `snapshot is at index ${index}; storage has one at ${this.#snapshot.metadata.index}`,
    );
  }
}

function compacted(index: LogIndex, firstIndex: LogIndex): RaftError {
  return new RaftError('RAFT_COMPACTED', `entry ${index} was compacted; the first is ${firstIndex}`);
}

function unavailable(index: LogIndex, lastIndex: LogIndex): RaftError {
  return new RaftError('RAFT_UNAVAILABLE', `entry ${index} is not there; the last is ${lastIndex}`);
}
