import { assert, checkResult, InvariantError, type Rule } from '@streambus/runtime';
import type { Storage } from '../api/storage.ts';
import { type Entry, EntryType, entriesBytes, limitEntries } from '../types/entry.ts';
import { asIndex, type LogIndex, maxIndex, minIndex, type Term, zeroIndex, zeroTerm } from '../types/identifiers.ts';
import type { Snapshot } from '../types/snapshot.ts';
import type { Position } from './position.ts';
import { readEntries, readTerm } from './storage-reads.ts';
import { TermTable } from './term-table.ts';

const synchronous: Rule = [() => true, 'an index, because the methods of a Storage are synchronous'];

/**
 * The log as the node sees it: a window over the storage that also shows what the caller has yet to store.
 *
 * ```text
 *            first          durable     offered      last
 *              v               v           v           v
 *  snapshot  | 4   5   6   7   8 | 9  10  11 | 12  13  14
 *              read from the       being       waiting for
 *              storage             written     the next `ready`
 * ```
 *
 * The commit index moves independently of these watermarks, because a quorum of other nodes may store an entry before
 * this one does. The caller compacts the storage without notice, so the first index is never cached.
 *
 * It asserts these invariants of the specification:
 * - 3: commit ≤ last index, and commit never decreases.
 * - 4: durable ≤ offered ≤ last index, and the log has no gaps.
 * - 5: a committed entry is never replaced.
 */
export class LogWindow {
  readonly #storage: Storage;
  /** Begins at the entry that was last at the start. Older terms are left in the storage, so a start reads only one. */
  #terms: TermTable;
  /** The entries above durable. Only copies of this array leave the class. */
  #unconfirmed: Entry[] = [];
  /** A received snapshot that hides the storage's content until it is stored. */
  #pending: { readonly snapshot: Snapshot; offered: boolean } | undefined;
  #durable: LogIndex;
  #offered: LogIndex;
  #commit: LogIndex;

  constructor(storage: Storage) {
    // The first read also finds a storage whose methods are asynchronous.
    const first = checkResult('storage.firstIndex', storage.firstIndex(), synchronous);
    const last = storage.lastIndex();
    assert(first <= last + 1, () => `storage begins at ${first} and ends at ${last}`);
    this.#storage = storage;
    this.#durable = last;
    this.#offered = last;
    this.#commit = asIndex(first - 1);
    this.#terms = new TermTable(last, storage.term(last));
  }

  get firstIndex(): LogIndex {
    if (this.#pending === undefined) return this.#storage.firstIndex();
    return asIndex(this.#pending.snapshot.metadata.index + 1);
  }

  get lastIndex(): LogIndex {
    return asIndex(this.#durable + this.#unconfirmed.length);
  }

  get lastTerm(): Term {
    return this.#terms.lastTerm;
  }

  get lastPosition(): Position {
    return { index: this.lastIndex, term: this.lastTerm };
  }

  get durable(): LogIndex {
    return this.#durable;
  }

  get commit(): LogIndex {
    return this.#commit;
  }

  get hasPendingSnapshot(): boolean {
    return this.#pending !== undefined;
  }

  /** Whether there are entries or a snapshot that the caller has not been told to store. */
  get hasUnoffered(): boolean {
    return this.#offered < this.lastIndex || (this.#pending !== undefined && !this.#pending.offered);
  }

  /** The term at `index`; undefined if the entry was compacted or does not exist yet. */
  termAt(index: LogIndex): Term | undefined {
    if (index > this.lastIndex || index < this.#firstKnownTerm) return undefined;
    return this.#terms.termAt(index) ?? readTerm(this.#storage, index);
  }

  contains(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term;
  }

  /**
   * The highest position at which this log can still match another one that has `term` at `index`.
   *
   * The other log has no higher term before `index`, so every entry of a higher term in this log is ruled out. Terms
   * never decrease along a log, so bisection finds where those entries begin. An unknown term rules out nothing, and
   * is returned as 0. `learnFromRejection` has a worked example.
   */
  matchBound(index: LogIndex, term: Term): Position {
    if (index > this.lastIndex) return { index, term: zeroTerm };
    let bound: Position = { index: zeroIndex, term: zeroTerm };
    let ruledOut = index + 1;
    while (bound.index + 1 < ruledOut) {
      const middle = asIndex(bound.index + Math.floor((ruledOut - bound.index) / 2));
      const found = this.termAt(middle) ?? zeroTerm;
      if (found <= term) bound = { index: middle, term: found };
      else ruledOut = middle;
    }
    return bound;
  }

  /** The longest prefix of the entries `from` to `to`, inclusive, that fits in `maxBytes`, but at least one entry. */
  page(from: LogIndex, to: LogIndex, maxBytes: number): readonly Entry[] {
    assert(
      from >= this.firstIndex && from <= to && to <= this.lastIndex,
      () => `log has ${this.firstIndex} to ${this.lastIndex}; asked for ${from} to ${to}`,
    );
    const durable = this.#durable;
    if (from > durable) return limitEntries(this.#unconfirmed.slice(from - durable - 1, to - durable), maxBytes);

    const stored = readEntries(this.#storage, from, minIndex(to, durable), maxBytes);
    const continuesInMemory = to > durable && from + stored.length > durable && entriesBytes(stored) < maxBytes;
    if (!continuesInMemory) return stored;
    return limitEntries(stored.concat(this.#unconfirmed.slice(0, to - durable)), maxBytes);
  }

  /** The membership changes among the entries `from` to `to`, inclusive, which are read in pages of `pageBytes`. */
  changesIn(from: LogIndex, to: LogIndex, pageBytes: number): Entry[] {
    const found: Entry[] = [];
    for (let next = from; next <= to;) {
      const page = this.page(next, to, pageBytes);
      assert(page.length > 0, () => `the storage returned no entry from ${next} on`);
      for (const entry of page) if (entry.type !== EntryType.normal) found.push(entry);
      next = asIndex(next + page.length);
    }
    return found;
  }

  /** Adds consecutive entries at the end. */
  append(entries: readonly Entry[]): void {
    const termBefore = this.lastTerm;
    let last = this.lastIndex;
    for (const { index, term } of entries) {
      if (index !== last + 1) failOnGap(index, last);
      this.#terms.extend(index, term);
      last = index;
    }
    if (this.#unconfirmed.length === 0) this.#unconfirmed = entries.slice();
    else for (const entry of entries) this.#unconfirmed.push(entry);
    // The table grows only with a new term, so that is also the time to drop the rows of compacted entries.
    if (this.lastTerm !== termBefore) this.#terms.forgetBelow(minIndex(this.#firstKnownTerm, this.#commit));
  }

  /**
   * Takes over a leader's entries, which follow a position of this log. Only a conflict removes entries. If the log
   * has all of them, the message may be a late one, and the entries after them may be acknowledged already.
   *
   * ```text
   * index     3  4  5  6                    3  4  5  6
   * log       1  1  2  2                    1  1  2  2
   * entries      1  3                          1  2
   * result    1  1  3       a conflict      1  1  2  2      a late message
   * ```
   */
  merge(entries: readonly Entry[]): void {
    let shared = 0;
    for (const entry of entries) {
      if (!this.contains(entry.index, entry.term)) {
        if (entry.index <= this.lastIndex) this.truncateFor(entry);
        this.append(shared === 0 ? entries : entries.slice(shared));
        return;
      }
      shared += 1;
    }
  }

  /** Removes the entry at the index of `replacement`, and all after it. */
  truncateFor(replacement: Position): void {
    const { index, term } = replacement;
    assert(
      index > this.#commit,
      () => `entry ${index} of term ${term} would replace a committed one; committed is ${this.#commit}`,
    );
    const last = asIndex(index - 1);
    const lastTerm = this.termAt(last);
    assert(lastTerm !== undefined, () => `entry ${last} was compacted, but committed is ${this.#commit}`);
    this.#durable = minIndex(this.#durable, last);
    this.#offered = minIndex(this.#offered, last);
    this.#unconfirmed.length = last - this.#durable;
    this.#terms.endAt(last, lastTerm);
    this.#assertWatermarks();
  }

  /** Discards the whole log in favor of a leader's snapshot. */
  replaceWith(snapshot: Snapshot): void {
    const { index, term } = snapshot.metadata;
    assert(index > this.#commit, () => `snapshot ${index} would replace committed entries up to ${this.#commit}`);
    this.#pending = { snapshot, offered: false };
    this.#terms = new TermTable(index, term);
    this.#unconfirmed = [];
    this.#durable = index;
    this.#offered = index;
    this.#commit = index;
  }

  /** Raises the commit index. A lower value is old news, and is ignored. */
  raiseCommit(index: LogIndex): void {
    if (index <= this.#commit) return;
    assert(
      index <= this.lastIndex,
      () =>
        `entry ${index} is committed, but the log ends at ${this.lastIndex}: the rest of the log was lost. ` +
        'Remove this node from the cluster, and add it again with an empty storage',
    );
    this.#commit = index;
  }

  /** Returns the entries that the caller has not been told to store, and counts them as offered. */
  offerEntries(): readonly Entry[] {
    const entries = this.#unconfirmed.slice(this.#offered - this.#durable);
    this.#offered = this.lastIndex;
    return entries;
  }

  /** Returns the pending snapshot, once. */
  offerSnapshot(): Snapshot | undefined {
    if (this.#pending === undefined || this.#pending.offered) return undefined;
    this.#pending.offered = true;
    return this.#pending.snapshot;
  }

  /** Records that the log is stored up to this position, unless the entry there was replaced in the meantime. */
  confirmEntries(index: LogIndex, term: Term): void {
    if (index <= this.#durable || !this.contains(index, term)) return;
    this.#unconfirmed = this.#unconfirmed.slice(index - this.#durable);
    this.#durable = index;
    this.#offered = maxIndex(this.#offered, index);
    this.#assertWatermarks();
  }

  /** Records that the snapshot at `index` is stored. A newer one stays pending. */
  confirmSnapshot(index: LogIndex): void {
    if (this.#pending?.snapshot.metadata.index === index) this.#pending = undefined;
  }

  /**
   * The lowest index with a known term. That is the last compacted entry, unless the caller has stored, applied and
   * compacted entries that it has not confirmed yet.
   */
  get #firstKnownTerm(): LogIndex {
    return asIndex(Math.min(this.firstIndex - 1, this.#durable + 1));
  }

  #assertWatermarks(): void {
    const last = this.lastIndex;
    assert(this.#commit <= last, 'invariant 3: the commit index is beyond the end of the log');
    assert(this.#durable <= this.#offered && this.#offered <= last, 'invariant 4: the watermarks are out of order');
  }
}

function failOnGap(index: LogIndex, last: LogIndex): never {
  throw new InvariantError(`entry ${index} would leave a gap after ${last}`);
}
