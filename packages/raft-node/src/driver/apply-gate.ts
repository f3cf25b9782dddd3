import { EntryType, type LogIndex, type Message } from '@streambus/raft';
import { assert, type Deferred } from '@streambus/runtime';
import type { DiskWatch } from '../election/disk-watch.ts';

/** Entries that may be applied and not stored. Further ones wait for the disk. */
const maxEntriesAhead = 4096;

/**
 * Limits how far the state machine gets ahead of the disk with `applyBeforeStored`. Committed entries are never
 * replaced, so applying them early is safe if nothing in the directory depends on them. Two things would:
 *
 * - A snapshot, which waits for {@link ApplyGate.untilStored}.
 * - A membership change, which makes the node forget the storage of removed peers. It is applied once it is stored.
 */
export class ApplyGate {
  /** The first index of each write in progress, oldest first. A later write can begin at a lower index. */
  readonly #writes: LogIndex[] = [];
  /** The core limits these with `maxCommittedBytesPerReady`. */
  readonly #held: Message[] = [];
  #waiter: { readonly index: LogIndex; readonly isStored: Deferred<boolean> } | undefined;

  beginWrite(firstIndex: LogIndex): void {
    this.#writes.push(firstIndex);
  }

  /** The oldest write is durable. */
  endWrite(): void {
    assert(this.#writes.length > 0, 'no write has begun');
    this.#writes.shift();
    if (this.#waiter !== undefined && this.#isStored(this.#waiter.index)) {
      this.#waiter.isStored.resolve(true);
      this.#waiter = undefined;
    }
  }

  hold(batch: Message): void {
    this.#held.push(batch);
  }

  /**
   * Removes the oldest batch, if it may be applied. A node whose disk is full or hangs must fall behind, so that its
   * problem shows.
   */
  take(disk: DiskWatch): Message | undefined {
    const entries = this.#held[0]?.entries;
    if (entries === undefined) return undefined;
    const last = entries.at(-1)?.index ?? 0;
    const lastChange = entries.findLast(({ type }) => type !== EntryType.normal)?.index ?? 0;
    const needed = disk.isWorking ? Math.max(lastChange, last - maxEntriesAhead) : last;
    return this.#isStored(needed) ? this.#held.shift() : undefined;
  }

  /** For one caller at a time. @returns undefined if the entry is stored; a promise of false if the node ends first */
  untilStored(index: LogIndex): Promise<boolean> | undefined {
    if (this.#isStored(index)) return undefined;
    assert(this.#waiter === undefined, 'two snapshots wait for the disk');
    this.#waiter = { index, isStored: Promise.withResolvers() };
    return this.#waiter.isStored.promise;
  }

  end(): void {
    this.#waiter?.isStored.resolve(false);
  }

  #isStored(index: number): boolean {
    return this.#writes.every((first) => first > index);
  }
}
