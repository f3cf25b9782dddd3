import { EntryType, type LogIndex, type Message } from '@streambus/raft';
import { type Deferred, defer } from '@streambus/runtime';

/** Entries that may be applied and not stored. Further ones wait for the disk. */
const maxEntriesAhead = 4096;

export interface ApplyGateDependencies {
  /** False while the disk is full or hangs. Such a node must fall behind, so that its problem shows. */
  readonly isDiskWorking: () => boolean;
  readonly apply: (batch: Message) => void;
}

/**
 * Limits how far the state machine gets ahead of the disk with `applyBeforeStored`. Committed entries are never
 * replaced, so applying them early is safe if nothing in the directory depends on them. Two things would:
 *
 * - A snapshot, which waits for {@link ApplyGate.untilStored}.
 * - A membership change, which makes the node forget the storage of removed peers. It is applied once it is stored.
 */
export class ApplyGate {
  readonly #parts: ApplyGateDependencies;
  /** The first index of each write in progress, oldest first. A later write can begin at a lower index. */
  readonly #writes: LogIndex[] = [];
  /** The core limits these with `maxCommittedBytesPerReady`. */
  readonly #held: Message[] = [];
  #waiter: { readonly index: LogIndex; readonly isStored: Deferred<boolean> } | undefined;

  constructor(parts: ApplyGateDependencies) {
    this.#parts = parts;
  }

  beginWrite(firstIndex: LogIndex): void {
    this.#writes.push(firstIndex);
  }

  /** The oldest write is durable. */
  endWrite(): void {
    this.#writes.shift();
    if (this.#waiter !== undefined && this.#isStored(this.#waiter.index)) {
      this.#waiter.isStored.resolve(true);
      this.#waiter = undefined;
    }
    this.#release();
  }

  /** Applies a batch of committed entries, now or after a write. */
  add(batch: Message): void {
    this.#held.push(batch);
    this.#release();
  }

  /** For one caller at a time. @returns undefined if the entry is stored; a promise of false if the node ends first */
  untilStored(index: LogIndex): Promise<boolean> | undefined {
    if (this.#isStored(index)) return undefined;
    this.#waiter = { index, isStored: defer() };
    return this.#waiter.isStored.promise;
  }

  end(): void {
    this.#waiter?.isStored.resolve(false);
  }

  #release(): void {
    for (let batch = this.#held[0]; batch !== undefined && this.#mayApply(batch); batch = this.#held[0]) {
      this.#held.shift();
      this.#parts.apply(batch);
    }
  }

  #mayApply({ entries }: Message): boolean {
    const last = entries.at(-1)?.index ?? 0;
    const lastChange = entries.findLast(({ type }) => type !== EntryType.normal)?.index ?? 0;
    return this.#isStored(this.#parts.isDiskWorking() ? Math.max(lastChange, last - maxEntriesAhead) : last);
  }

  #isStored(index: number): boolean {
    return this.#writes.every((first) => first > index);
  }
}
