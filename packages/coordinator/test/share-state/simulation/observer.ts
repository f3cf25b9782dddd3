import { assert } from '@streambus/runtime';
import type { ShareState } from '../../../src/api/share-state.ts';

/** What the last leader knows to be stored. Each write has a number, which is the delivery count of its records. */
interface View {
  readonly startOffset: number;
  readonly writes: ReadonlyMap<number, number>;
}

/** Checks that each leader finds what its predecessor has stored, and nothing that was written afterwards. */
export class Observer {
  readonly #name: string;
  #leaderEpoch = 0;
  #view: View;
  /** A write of the last leader that is not confirmed. */
  #open: ShareState | undefined;
  /** The confirmed, or found, write of each leader that has a successor. */
  readonly #found = new Map<number, number>();
  #lastWrite = 0;
  stored = 0;
  takeovers = 0;

  constructor(name: string, startOffset: number) {
    this.#name = name;
    this.#view = { startOffset, writes: new Map() };
  }

  nextWrite(_leaderEpoch: number): number {
    return ++this.#lastWrite;
  }

  hasRead(leaderEpoch: number, state: ShareState): void {
    // The responses to two leaders may arrive in any order.
    if (leaderEpoch < this.#leaderEpoch) return;
    const found = viewOf(state);
    const possible = [this.#view, ...(this.#open === undefined ? [] : [changed(this.#view, this.#open)])];
    assert(
      possible.some((view) => textOf(view) === textOf(found)),
      () => `${this.#name}: leader ${leaderEpoch} finds ${textOf(found)}, not ${possible.map(textOf).join(' or ')}`,
    );
    this.#found.set(this.#leaderEpoch, state.deliveryCompleteCount);
    this.#leaderEpoch = leaderEpoch;
    this.#view = found;
    this.#open = undefined;
    this.takeovers++;
  }

  writes(leaderEpoch: number, change: ShareState): void {
    if (leaderEpoch === this.#leaderEpoch) this.#open = change;
  }

  hasWritten(leaderEpoch: number, change: ShareState): void {
    this.stored++;
    if (leaderEpoch === this.#leaderEpoch) {
      this.#view = changed(this.#view, change);
      this.#open = undefined;
      return;
    }
    // Its confirmation is late: the successor must have found the write.
    assert(
      this.#found.get(leaderEpoch) === change.deliveryCompleteCount,
      () => `${this.#name}: leader ${leaderEpoch} has stored write ${change.deliveryCompleteCount} after its time`,
    );
  }
}

function viewOf({ startOffset, batches }: ShareState): View {
  const writes = new Map<number, number>();
  for (const { firstOffset, lastOffset, deliveryCount } of batches) {
    for (let offset = firstOffset; offset <= lastOffset; offset++) writes.set(offset, deliveryCount);
  }
  return { startOffset, writes };
}

function changed(view: View, change: ShareState): View {
  const writes = new Map([...view.writes, ...viewOf(change).writes]);
  for (const offset of writes.keys()) if (offset < change.startOffset) writes.delete(offset);
  return { startOffset: change.startOffset, writes };
}

function textOf({ startOffset, writes }: View): string {
  return `${startOffset}: ${[...writes].sort(([left], [right]) => left - right).join(' ')}`;
}
