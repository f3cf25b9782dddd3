import { IdIndex } from './id-index.ts';
import type { JobKey } from './job-key.ts';
import { type Column, JobRows, type RowState, rowFlags, rowStates, slotOf } from './job-rows.ts';
import { RowHeap } from './row-heap.ts';
import { hashNumber, RowIndex } from './row-index.ts';
import { StartOrder } from './start-order.ts';

export interface NewRow {
  readonly offset: number;
  readonly batchOffset: number;
  readonly origin: number;
  readonly id: Uint8Array | undefined;
  readonly timeMs: number;
  readonly logBytes: number;
  readonly sizeBytes: number;
  readonly maxAttempts: number;
}

/** The options that most jobs lack. */
export interface RowFeatures {
  readonly keepMs: number;
  readonly key: Uint8Array | undefined;
  readonly keyConcurrency: number;
  /** -1 for high, 0 for normal and 1 for low. */
  readonly priority: number;
}

/**
 * The jobs of a partition, without their data.
 *
 * Invariants:
 * 1. A delayed, failed or completed row is in the heap of its state, unless it is reserved. {@link order} has the waiting ones.
 * 2. A replaced row is active. It is removed when its lease ends.
 */
export class JobTable {
  readonly rows: JobRows<JobKey> = new JobRows();
  readonly order: StartOrder = new StartOrder(this.rows);
  readonly ids: IdIndex;
  readonly delayed: RowHeap = new RowHeap(this.rows);
  readonly failed: RowHeap = new RowHeap(this.rows);
  /** Ordered by expiry. */
  readonly completed: RowHeap = new RowHeap(this.rows);
  readonly #heaps = [undefined, undefined, undefined, undefined, this.delayed, this.failed, this.completed];
  readonly #counts = [0, 0, 0, 0, 0, 0, 0];
  readonly #movedOrigins = new RowIndex();
  readonly #replaced = new Set<number>();
  readonly #seed: number;
  #rowCount = 0;
  #allBytes = 0;
  #completedBytes = 0;
  #blockedRows = 0;

  constructor(hashSeed: number) {
    this.#seed = hashSeed;
    this.ids = new IdIndex(this.rows, hashSeed);
  }

  /** The number of unfinished and failed jobs. Completed ones never fill a queue. */
  get size(): number {
    return this.#rowCount - this.count(rowStates.completed);
  }

  /** The size of the unfinished and failed jobs. */
  get bytes(): number {
    return this.#allBytes - this.#completedBytes;
  }

  /** The size of the completed jobs and their results. */
  get completedBytes(): number {
    return this.#completedBytes;
  }

  /** The row with the lowest offset. */
  get oldest(): number | undefined {
    return this.rows.from(0).next().value ?? undefined;
  }

  count(state: RowState): number {
    return this.#counts[state] ?? 0;
  }

  get(row: number, column: Column): number {
    return this.rows.get(row, column);
  }

  set(row: number, column: 'attempts' | 'crashes' | 'failureOffset' | 'outputOffset' | 'adder', value: number): void {
    const page = this.rows.page(row);
    if (column === 'attempts' || column === 'crashes') page[column][slotOf(row)] = value;
    else page.store(column, slotOf(row), value);
  }

  /** The offset at which the job was added. */
  originOf(row: number): number {
    return this.rows.originOf(row);
  }

  offsetOf(row: number): number {
    return this.rows.page(row).offset[slotOf(row)] ?? 0;
  }

  batchOffsetOf(row: number): number {
    const page = this.rows.page(row);
    return (page.offset[slotOf(row)] ?? 0) - (page.offsetDelta[slotOf(row)] ?? 0);
  }

  idOf(row: number): Uint8Array {
    return this.rows.idOf(row);
  }

  has(row: number, flag: number): boolean {
    return this.rows.has(row, flag);
  }

  mark(row: number, flag: number): void {
    const { flags } = this.rows.page(row);
    flags[slotOf(row)] = (flags[slotOf(row)] ?? 0) | flag;
  }

  /** Adds an uncommitted row. */
  add(job: NewRow, features?: RowFeatures): number {
    const row = this.rows.append(job.offset, job.id, rowStates.uncommitted);
    const page = this.rows.page(row);
    const slot = slotOf(row);
    page.offsetDelta[slot] = job.offset - job.batchOffset;
    if (job.origin !== job.offset) page.store('movedBy', slot, job.offset - job.origin);
    page.timeMs[slot] = job.timeMs;
    page.logBytes[slot] = job.logBytes;
    page.sizeBytes[slot] = job.sizeBytes;
    page.maxAttempts[slot] = job.maxAttempts;
    this.#counts[rowStates.uncommitted] = this.count(rowStates.uncommitted) + 1;
    this.#rowCount++;
    this.#allBytes += job.sizeBytes;
    if (job.origin !== job.offset) this.#movedOrigins.add(hashNumber(job.origin, this.#seed), row);
    if (features === undefined) return row;
    page.store('keepMs', slot, features.keepMs);
    this.order.add(row, features.priority, features.key, features.keyConcurrency);
    return row;
  }

  /** Changes the state of a row, replaces its flags, and ends its hold. */
  setState(row: number, state: RowState, timeMs?: number, flags = 0): void {
    const page = this.rows.page(row);
    const slot = slotOf(row);
    const before = page.state[slot] as RowState;
    this.#heaps[before]?.remove(row);
    this.#counts[before] = this.count(before) - 1;
    this.#counts[state] = this.count(state) + 1;
    if (before === rowStates.completed) this.#completedBytes -= page.sizeBytes[slot] ?? 0;
    if (state === rowStates.completed) this.#completedBytes += page.sizeBytes[slot] ?? 0;
    if (this.#blockedRows > 0 && this.has(row, rowFlags.blocked)) this.#blockedRows--;
    page.state[slot] = state;
    page.flags[slot] = flags;
    if (timeMs !== undefined) page.timeMs[slot] = timeMs;
    this.order.change(row, before, state);
    this.#heaps[state]?.add(row, state === rowStates.completed ? this.expiryOf(row) : (page.timeMs[slot] ?? 0));
    this.ids.change(row, before, state);
    if (this.#blockedRows === 0 || before !== rowStates.active) return;
    for (const other of this.unfinishedWith(this.idOf(row)))
      if (this.has(other, rowFlags.blocked) && !this.has(other, rowFlags.reserved))
        this.setState(other, rowStates.waiting);
  }

  /** Keeps the row of a job that has completed. */
  complete(row: number, timeMs: number, resultBytes: number): void {
    this.rows.page(row).sizeBytes[slotOf(row)] = this.get(row, 'sizeBytes') + resultBytes;
    this.#allBytes += resultBytes;
    this.setState(row, rowStates.completed, timeMs);
  }

  /** When a completed job is deleted. */
  expiryOf(row: number): number {
    return this.get(row, 'timeMs') + this.get(row, 'keepMs');
  }

  remove(row: number): void {
    this.setState(row, rowStates.gone);
    this.#rowCount--;
    this.#allBytes -= this.get(row, 'sizeBytes');
    const origin = this.originOf(row);
    if (origin !== this.offsetOf(row)) this.#movedOrigins.remove(hashNumber(origin, this.#seed), row);
    this.#replaced.delete(row);
    this.rows.remove(row);
  }

  /** Keeps a leased row whose job was replaced. */
  keepReplaced(row: number): void {
    if (this.rows.stateOf(row) !== rowStates.active) this.setState(row, rowStates.active);
    this.#replaced.add(row);
  }

  isReplaced(row: number): boolean {
    return this.#replaced.has(row);
  }

  /** Returns the next row to start whose id no active row has. Those before it are blocked until that changes. */
  nextWaiting(): number | undefined {
    for (;;) {
      const row = this.order.first;
      if (row === undefined) return undefined;
      const id = this.idOf(row);
      const twins = id.length === 0 ? [] : this.unfinishedWith(id);
      if (!twins.some((other) => this.rows.stateOf(other) === rowStates.active)) return row;
      this.mark(row, rowFlags.blocked);
      this.#blockedRows++;
      this.order.suspend(row);
    }
  }

  /** Keeps workers, timers and other requests away from a row until its next change of state. */
  reserve(row: number): void {
    const state = this.rows.stateOf(row);
    this.#heaps[state]?.remove(row);
    this.mark(row, rowFlags.reserved);
    if (state === rowStates.waiting || state === rowStates.delayed) this.order.suspend(row);
  }

  /** Makes up to `limit` delayed jobs wait that are due. @returns their number */
  promoteDue(nowMs: number, limit: number): number {
    let count = 0;
    for (; count < limit && this.delayed.firstTimeMs <= nowMs; count++)
      this.setState(this.delayed.first ?? 0, rowStates.waiting);
    return count;
  }

  /** The waiting, active and delayed rows with an id. A replaced one is last; otherwise there are several only if a retry and an add have raced. */
  unfinishedWith(id: Uint8Array): readonly number[] {
    const rows = this.ids.unfinishedWith(id);
    return rows.length < 2 ? rows : rows.toSorted((one, other) => +this.isReplaced(one) - +this.isReplaced(other));
  }

  /** The row of the job that was added at an offset. */
  addedAt(origin: number): number | undefined {
    const row = this.rows.at(origin);
    const candidates = row === undefined ? this.#movedOrigins.find(hashNumber(origin, this.#seed)) : [row];
    return candidates.find((each) => this.originOf(each) === origin);
  }
}
