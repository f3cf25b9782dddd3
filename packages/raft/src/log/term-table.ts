import { assert, lowerBound } from '@streambus/runtime';
import type { LogIndex, Term } from '../types/identifiers.ts';

/** Consecutive entries of one term, from `start` to the start of the next run. */
interface TermRun {
  readonly start: LogIndex;
  readonly term: Term;
}

/**
 * The terms of a log, as the indexes at which they begin. Leaders change rarely, so millions of entries need a few
 * rows, and finding a term reads no entry.
 *
 * ```text
 * index   4  5  6  7  8  9
 * term    1  1  3  3  3  4        rows: (4, term 1), (6, term 3), (9, term 4)
 * ```
 *
 * The table is never empty. Its last run has no end: the log knows where it ends.
 */
export class TermTable {
  readonly #runs: TermRun[];
  #newest: TermRun;

  constructor(start: LogIndex, term: Term) {
    this.#newest = { start, term };
    this.#runs = [this.#newest];
  }

  get lastTerm(): Term {
    return this.#newest.term;
  }

  /** The term at `index`; undefined before the first row. */
  termAt(index: LogIndex): Term | undefined {
    return index >= this.#newest.start ? this.#newest.term : this.#runs[this.#rowOf(index)]?.term;
  }

  /** Records the term of an entry that was added at the end of the log. */
  extend(index: LogIndex, term: Term): void {
    if (term === this.#newest.term) return;
    assert(index > this.#newest.start, 'terms must be recorded in the order of their indexes');
    this.#newest = { start: index, term };
    this.#runs.push(this.#newest);
  }

  /** Records that the log now ends at this position, which may be before the first row. */
  endAt(index: LogIndex, term: Term): void {
    this.#runs.length = this.#rowOf(index) + 1;
    this.#newest = this.#runs.pop() ?? { start: index, term };
    this.#runs.push(this.#newest);
  }

  /** Removes the runs that end before `index`. */
  forgetBelow(index: LogIndex): void {
    this.#runs.splice(0, this.#rowOf(index));
  }

  /** Bisects for the last row that starts at or before `index`; -1 if there is none. */
  #rowOf(index: LogIndex): number {
    return lowerBound(this.#runs, ({ start }) => start <= index) - 1;
  }
}
