import { RaftNodeError } from '../errors/errors.ts';
import { rowLength } from './page.ts';
import type { PendingAttempt } from './pending-writes.ts';
import { type Rows, rowsOf, type Tables, type Write } from './rows.ts';

type Admission =
  | { readonly verdict: 'fits'; readonly bytes: number }
  | { readonly verdict: 'exceeds'; readonly error: RaftNodeError }
  /** It depends on the outcome of pending attempts, of which this is the newest. */
  | { readonly verdict: 'undecided'; readonly until: PendingAttempt };

/** Enforces `maxBytes` on the calling node. Replicas apply every entry, so their limits may differ. */
export class Quota {
  readonly #maxBytes: number;
  /** The most that each pending attempt adds, oldest first. */
  readonly #reservations = new Map<PendingAttempt, number>();
  #reservedBytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** @param withPending - `committed` with this node's pending writes, which may still fail */
  admit(writes: readonly Write[], committed: Tables, withPending: Rows, indexBytes: number): Admission {
    const growths = [growthOf(writes, rowsOf(committed)), growthOf(writes, withPending)];
    const [least, most] = [Math.min(...growths), Math.max(...growths)];
    if (most <= 0) return { verdict: 'fits', bytes: 0 };
    let usedBytes = indexBytes;
    for (const { bytes } of committed.values()) usedBytes += bytes;
    const freeBytes = Math.max(0, this.#maxBytes - usedBytes);
    if (this.#reservedBytes + most <= freeBytes) return { verdict: 'fits', bytes: most };
    const until = least <= freeBytes ? [...this.#reservations.keys()].at(-1) : undefined;
    if (until !== undefined) return { verdict: 'undecided', until };
    const used = `${usedBytes} bytes${indexBytes > 0 ? ' with its indexes' : ''}`;
    const problem = `the store has ${used}, and the transaction adds ${least}; maxBytes is ${this.#maxBytes}`;
    const error = new RaftNodeError('RAFT_NODE_STORAGE_FULL', `${problem}: delete rows, or raise it`);
    return { verdict: 'exceeds', error };
  }

  reserve(attempt: PendingAttempt, bytes: number): void {
    this.#reservations.set(attempt, bytes);
    this.#reservedBytes += bytes;
  }

  release(attempt: PendingAttempt): void {
    this.#reservedBytes -= this.#reservations.get(attempt) ?? 0;
    this.#reservations.delete(attempt);
  }
}

/** @param writes - at most one for each row */
function growthOf(writes: readonly Write[], rows: Rows): number {
  let bytes = 0;
  for (const { table, key, value } of writes) bytes += rowLength(key, value) - rowLength(key, rows.get(table, key));
  return bytes;
}
