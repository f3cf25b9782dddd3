import { type JobRows, type RowState, rowFlags, rowStates } from './job-rows.ts';
import { hashBytes, RowIndex } from './row-index.ts';

const noRows: readonly number[] = [];

/**
 * Finds the rows that have an id.
 *
 * Once it is built, every waiting, active or delayed row with an id is in `#unfinishedIds`, and every completed one in
 * `#completedIds`. `#failedIds` has one row for each id that has failed, and the other failed rows with that id are linked to
 * it through `#earlierFailed`.
 */
export class IdIndex {
  readonly #rows: JobRows;
  readonly #seed: number;
  readonly #unfinishedIds = new RowIndex();
  readonly #failedIds = new RowIndex();
  #completedIds: RowIndex | undefined;
  readonly #earlierFailed = new Map<number, number>();
  readonly #laterFailed = new Map<number, number>();
  #isBuilt = false;

  constructor(rows: JobRows, hashSeed: number) {
    this.#rows = rows;
    this.#seed = hashSeed;
  }

  /** Indexes the ids of all rows, in steps, and those of later rows as they are added. */
  *build(): Generator<void, void> {
    let count = 0;
    for (const row of this.#rows.from(0)) {
      this.#reindex(row, undefined, this.#indexFor(this.#rows.stateOf(row)));
      if (++count % 1000 === 0) yield;
    }
    this.#isBuilt = true;
  }

  /** Follows a change of state. */
  change(row: number, before: RowState, after: RowState): void {
    if (this.#isBuilt) this.#reindex(row, this.#indexFor(before), this.#indexFor(after));
  }

  unfinishedWith(id: Uint8Array): readonly number[] {
    return this.#find(this.#unfinishedIds, id);
  }

  /** There are several only if a failed job was retried beside a later one. */
  completedWith(id: Uint8Array): readonly number[] {
    return this.#completedIds === undefined ? noRows : this.#find(this.#completedIds, id);
  }

  /** The row that failed last. */
  failedWith(id: Uint8Array): number | undefined {
    return this.#find(this.#failedIds, id)[0];
  }

  /** The rows that failed after the last superseded one. Usually there is at most one. */
  currentFailuresOf(id: Uint8Array): readonly number[] {
    let row = this.failedWith(id);
    if (row === undefined) return noRows;
    const rows: number[] = [];
    for (; row !== undefined && !this.#rows.has(row, rowFlags.superseded); row = this.#earlierFailed.get(row))
      rows.push(row);
    return rows;
  }

  #find(index: RowIndex, id: Uint8Array): readonly number[] {
    const rows = index.find(hashBytes(id, this.#seed));
    return rows.length === 0 ? rows : rows.filter((row) => Buffer.compare(this.#rows.idOf(row), id) === 0);
  }

  #indexFor(state: RowState): RowIndex | undefined {
    if (state === rowStates.gone || state === rowStates.uncommitted) return undefined;
    if (state === rowStates.completed) {
      this.#completedIds ??= new RowIndex();
      return this.#completedIds;
    }
    return state === rowStates.failed ? this.#failedIds : this.#unfinishedIds;
  }

  #reindex(row: number, from: RowIndex | undefined, to: RowIndex | undefined): void {
    if (from === to) return;
    const id = this.#rows.idOf(row);
    if (id.length === 0) return;
    const hash = hashBytes(id, this.#seed);
    if (from === this.#failedIds) this.#removeFailed(hash, row);
    else from?.remove(hash, row);
    if (to === this.#failedIds) this.#addFailed(hash, row, this.failedWith(id));
    else to?.add(hash, row);
  }

  /** Only the last failure is indexed: an id that fails again and again would make its probe sequence ever longer. */
  #addFailed(hash: number, row: number, last: number | undefined): void {
    if (last !== undefined && this.#isEarlierFailure(row, last)) {
      this.#linkFailed(this.#earlierFailed.get(last), row);
      this.#linkFailed(row, last);
      return;
    }
    if (last !== undefined) this.#failedIds.remove(hash, last);
    this.#linkFailed(last, row);
    this.#failedIds.add(hash, row);
  }

  /** Times alone would put a failure behind the one that it supersedes, if the clock was set back. */
  #isEarlierFailure(row: number, other: number): boolean {
    const rows = this.#rows;
    const isSuperseded = rows.has(row, rowFlags.superseded);
    if (isSuperseded !== rows.has(other, rowFlags.superseded)) return isSuperseded;
    return rows.get(row, 'timeMs') < rows.get(other, 'timeMs');
  }

  #removeFailed(hash: number, row: number): void {
    const earlier = this.#earlierFailed.get(row);
    const later = this.#laterFailed.get(row);
    this.#earlierFailed.delete(row);
    this.#laterFailed.delete(row);
    if (later !== undefined) {
      this.#linkFailed(earlier, later);
      return;
    }
    this.#failedIds.remove(hash, row);
    if (earlier === undefined) return;
    this.#laterFailed.delete(earlier);
    this.#failedIds.add(hash, earlier);
  }

  #linkFailed(earlier: number | undefined, later: number): void {
    if (earlier === undefined) this.#earlierFailed.delete(later);
    else {
      this.#earlierFailed.set(later, earlier);
      this.#laterFailed.set(earlier, later);
    }
  }
}
