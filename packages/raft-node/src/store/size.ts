import type { ReportProblem } from '../errors/report-problem.ts';
import type { StoreSize } from './api.ts';
import type { Tables } from './rows.ts';

export function sizeOf(tables: Tables): StoreSize {
  const sizes = Array.from(tables, ([name, { count, bytes }]) => ({ name, rows: count, bytes }));
  const sum = (field: 'rows' | 'bytes'): number => sizes.reduce((total, table) => total + table[field], 0);
  return { rows: sum('rows'), bytes: sum('bytes'), tables: sizes };
}

/** A follower holds two states while it restores a snapshot, and a state can take twice its bytes of heap. */
const heapToRows = 4;

/** The size is checked this many times while a store grows to its warning, because a check visits every table. */
const checks = 64;

/** Warns before rows and indexes fill the heap. Replicas have the same rows, so they would run out of memory together. */
export class SizeWarning {
  readonly thresholdBytes: number;
  readonly #heapLimitBytes: number;
  readonly #report: ReportProblem;
  #uncheckedBytes = 0;
  #hasWarned = false;

  constructor(heapLimitBytes: number, report: ReportProblem) {
    this.thresholdBytes = Math.floor(heapLimitBytes / heapToRows);
    this.#heapLimitBytes = heapLimitBytes;
    this.#report = report;
  }

  /** @param addedBytes - an upper bound of the growth since the last call */
  onChanged(tables: Tables, indexBytes: number, addedBytes: number): void {
    this.#uncheckedBytes += addedBytes;
    if (this.#uncheckedBytes < this.thresholdBytes / checks) return;
    this.#uncheckedBytes = 0;
    const size = sizeOf(tables);
    const bytes = size.bytes + indexBytes;
    // A size that hovers around the threshold warns only once.
    if (bytes < 0.8 * this.thresholdBytes) this.#hasWarned = false;
    if (this.#hasWarned || bytes < this.thresholdBytes || size.rows === 0) return;
    this.#hasWarned = true;
    const largest = size.tables.reduce((one, other) => (other.bytes > one.bytes ? other : one));
    const indexes = indexBytes > 0 ? ` and ${indexBytes} in indexes` : '';
    const use = `the store has ${size.bytes} bytes${indexes}, and the heap is limited to ${this.#heapLimitBytes}`;
    const cure = 'delete rows, or raise --max-old-space-size on every node';
    this.#report('warn', `${use}; the largest table is "${largest.name}" with ${largest.bytes} bytes; ${cure}`, {
      code: 'SB_STORE_LARGE',
    });
  }
}
