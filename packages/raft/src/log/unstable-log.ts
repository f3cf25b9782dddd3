import { assert } from '@streambus/runtime';
import type { Entry } from '../types/entry.ts';
import { asIndex, type LogIndex, maxIndex, minIndex, type Term } from '../types/identifiers.ts';
import type { Snapshot } from '../types/snapshot.ts';

/**
 * The end of the log that is not stored yet: a received snapshot, then entries.
 *
 * Invariants:
 * 1. `entries[i].index === offset + i`.
 * 2. `offset <= offsetInProgress <= offset + entries.length`: entries before `offsetInProgress` are being written.
 * 3. With a snapshot, `offset` is after it.
 */
export class UnstableLog {
  #snapshot: Snapshot | undefined;
  #snapshotInProgress = false;
  #entries: Entry[] = [];
  #offset: LogIndex;
  #offsetInProgress: LogIndex;

  constructor(offset: LogIndex) {
    this.#offset = offset;
    this.#offsetInProgress = offset;
  }

  /** The index of the first entry, or of the next one if there is none. */
  get offset(): LogIndex {
    return this.#offset;
  }

  get snapshot(): Snapshot | undefined {
    return this.#snapshot;
  }

  /** The index of the last entry, or of the snapshot. */
  get lastIndex(): LogIndex | undefined {
    if (this.#entries.length > 0) return asIndex(this.#offset + this.#entries.length - 1);
    return this.#snapshot?.metadata.index;
  }

  get hasEntries(): boolean {
    return this.#entries.length > 0;
  }

  get hasNextEntries(): boolean {
    return this.#offset + this.#entries.length > this.#offsetInProgress;
  }

  /** Entries to write that were not returned yet. */
  nextEntries(): readonly Entry[] {
    if (!this.hasNextEntries) return noEntries;
    return this.#entries.slice(this.#offsetInProgress - this.#offset);
  }

  /** A snapshot to write that was not returned yet. */
  nextSnapshot(): Snapshot | undefined {
    return this.#snapshotInProgress ? undefined : this.#snapshot;
  }

  /** The term of the entry or snapshot at `index`; undefined if it is not here. */
  termAt(index: LogIndex): Term | undefined {
    if (index < this.#offset) {
      const metadata = this.#snapshot?.metadata;
      return metadata?.index === index ? metadata.term : undefined;
    }
    return this.#entries[index - this.#offset]?.term;
  }

  /** The entries from `low` to `high`-1. All of them must be here. */
  slice(low: LogIndex, high: LogIndex): readonly Entry[] {
    assert(low >= this.#offset && high <= this.#offset + this.#entries.length, () => {
      const last = this.#offset + this.#entries.length - 1;
      return `unstable log has ${this.#offset} to ${last}; asked for ${low} to ${high - 1}`;
    });
    return this.#entries.slice(low - this.#offset, high - this.#offset);
  }

  /** Everything that was returned is being written. */
  acceptInProgress(): void {
    this.#offsetInProgress = asIndex(this.#offset + this.#entries.length);
    this.#snapshotInProgress = this.#snapshot !== undefined;
  }

  /**
   * Everything up to this entry is stored.
   *
   * Ignored if the entry is not here any more, or was replaced by one of another term during the write.
   */
  stableTo(index: LogIndex, term: Term): void {
    if (index < this.#offset || this.#entries[index - this.#offset]?.term !== term) return;
    this.#entries = this.#entries.slice(index + 1 - this.#offset);
    this.#offset = asIndex(index + 1);
    this.#offsetInProgress = maxIndex(this.#offsetInProgress, this.#offset);
    this.#check();
  }

  stableSnapshotTo(index: LogIndex): void {
    if (this.#snapshot?.metadata.index !== index) return;
    this.#snapshot = undefined;
    this.#snapshotInProgress = false;
  }

  /** Restarts the unstable log after a snapshot. */
  restore(snapshot: Snapshot): void {
    this.#offset = asIndex(snapshot.metadata.index + 1);
    this.#offsetInProgress = this.#offset;
    this.#entries = [];
    this.#snapshot = snapshot;
    this.#snapshotInProgress = false;
  }

  /** Appends entries. They replace all entries from the first one's index on. */
  truncateAndAppend(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    const from = first.index;
    const end = this.#offset + this.#entries.length;
    assert(from <= end, () => `entry ${from} would leave a gap after ${end - 1}`);
    if (from <= this.#offset && from !== end) {
      this.#entries = [...entries];
      this.#offset = from;
      this.#offsetInProgress = from;
    } else {
      // Removed entries may be in arrays that were returned, so those are never changed.
      this.#entries.length = from - this.#offset;
      for (const entry of entries) this.#entries.push(entry);
      this.#offsetInProgress = minIndex(this.#offsetInProgress, from);
    }
    this.#check();
  }

  #check(): void {
    const first = this.#entries[0];
    assert(
      first === undefined || first.index === this.#offset,
      () => `unstable log begins at ${first?.index}, not ${this.#offset}`,
    );
    const last = this.#entries.at(-1);
    const end = this.#offset + this.#entries.length;
    assert(last === undefined || last.index === end - 1, () => `unstable log ends at ${last?.index}, not ${end - 1}`);
    assert(
      this.#offset <= this.#offsetInProgress && this.#offsetInProgress <= end,
      () => `unstable log writes before ${this.#offsetInProgress} of ${this.#offset} to ${end - 1}`,
    );
  }
}

const noEntries: readonly Entry[] = Object.freeze([]);
