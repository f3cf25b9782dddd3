import type { allJobStates } from '@streambus/kafka';
import { assert } from '@streambus/runtime';

export const pageRows = 256;
/** The columns of a page, with the objects of their arrays. */
const pageBytes = 47 * pageRows + 2560;
const noId = new Uint8Array(0);

/** The state of a row. `uncommitted` jobs belong to an open transaction. */
export const rowStates = {
  gone: 0,
  uncommitted: 1,
  waiting: 2,
  active: 3,
  delayed: 4,
  failed: 5,
  completed: 6,
} as const;
export type RowState = (typeof rowStates)[keyof typeof rowStates];

/** The state of a job as users see it. */
export type ShownState = (typeof allJobStates)[number];
const shownStates = [undefined, undefined, 'waiting', 'active', 'delayed', 'failed', 'completed'] as const;

interface NamedKey {
  readonly name: string;
}

/** A change of state clears them. */
export const rowFlags = {
  /** A change of the job is being written. */
  reserved: 1,
  /** The job replaces others with its id when its transaction commits. */
  replaces: 2,
  /** The job is waiting, and an active job has its id, or is a run of its serial schedule. */
  blocked: 4,
  /** The job has failed, and a later job with its id has completed, failed or been aborted. */
  superseded: 8,
  /** The job is cancelled. Its row is active until its lease ends, and is then kept like a completed one. */
  cancelled: 16,
  /** The row is uncommitted, and its id was taken when it was written. */
  surplus: 32,
} as const;

/** The columns that a page allocates for its first value other than 0. */
const optionalColumns = [
  'movedBy',
  'failureOffset',
  'outputOffset',
  'adder',
  'keepMs',
  'priority',
  'maxSiblings',
  'keepsId',
  'series',
  'commitOffset',
  'addIdHigh',
  'addIdLow',
] as const;
export type OptionalColumn = (typeof optionalColumns)[number];

/** The columns that are read as they were written. */
export type Column =
  | OptionalColumn
  | 'offset'
  | 'offsetDelta'
  | 'timeMs'
  | 'logBytes'
  | 'sizeBytes'
  | 'attempts'
  | 'crashes'
  | 'maxAttempts';

/** The columns of consecutive rows. {@link slotOf} gives the index of a row. */
export class Page<Key> {
  readonly offset: Float64Array = new Float64Array(pageRows);
  /** The offset minus the base offset of its batch. */
  readonly offsetDelta: Uint32Array = new Uint32Array(pageRows);
  /** When the job is or was due, or when it failed, completed or was cancelled. */
  readonly timeMs: Float64Array = new Float64Array(pageRows);
  /** The bytes of the log before the job's batch, counted from an arbitrary start. */
  readonly logBytes: Float64Array = new Float64Array(pageRows);
  readonly sizeBytes: Uint32Array = new Uint32Array(pageRows);
  /** The row's index in the heap of its state, plus 1; 0 while it is in none. */
  readonly heapPosition: Uint32Array = new Uint32Array(pageRows);
  readonly attempts: Uint16Array = new Uint16Array(pageRows);
  /** 0 unless the job has its own limit. */
  readonly maxAttempts: Uint16Array = new Uint16Array(pageRows);
  readonly crashes: Uint8Array = new Uint8Array(pageRows);
  readonly state: Uint8Array = new Uint8Array(pageRows);
  readonly flags: Uint8Array = new Uint8Array(pageRows);
  /** By how many offsets the job has been moved since it was added. The columns from here on are optional. */
  movedBy: Float64Array | undefined;
  /** The base offset of the batch with the job's last error; 0 for none. */
  failureOffset: Float64Array | undefined;
  /** The `adderOf` the principal who has added the job; 0 unless that one may only write. */
  adder: Float64Array | undefined;
  /** The base offset of the batch with the job's completion or its last progress; 0 for none. */
  outputOffset: Float64Array | undefined;
  keepMs: Float64Array | undefined;
  /** -1 for high, 0 for normal and 1 for low. */
  priority: Float64Array | undefined;
  /** How many other jobs of its key may be active when the job starts: its `keyConcurrency` minus 1. */
  maxSiblings: Float64Array | undefined;
  /** 1 if the id stays taken after the job has completed or failed. */
  keepsId: Float64Array | undefined;
  /** A hash of the job's schedule, if its runs must not overlap. */
  series: Float64Array | undefined;
  /** The offset of the commit marker, for a job of a transaction that has an id. */
  commitOffset: Float64Array | undefined;
  /** The `Fingerprint` of the add id. */
  addIdHigh: Float64Array | undefined;
  addIdLow: Float64Array | undefined;
  /** A completed job has only the name. */
  keys: (Key | string | undefined)[] | undefined;
  /** The number of rows that are not gone. */
  live = 0;
  readonly #idEnds = new Uint32Array(pageRows + 1);
  #ids = noId;
  /** NaN once the row that had it has stopped waiting. */
  #earliestWaitingMs = Number.POSITIVE_INFINITY;

  get memoryBytes(): number {
    let columns = this.keys === undefined ? 0 : 1;
    for (const column of optionalColumns) if (this[column] !== undefined) columns++;
    return pageBytes + this.#ids.length + columns * pageRows * Float64Array.BYTES_PER_ELEMENT;
  }

  /** A backlog that does not move, such as that of a limited key, is not scanned. */
  get earliestWaitingMs(): number {
    if (!Number.isNaN(this.#earliestWaitingMs)) return this.#earliestWaitingMs;
    let earliestMs = Number.POSITIVE_INFINITY;
    for (let slot = 0; slot < pageRows; slot++)
      if (this.state[slot] === rowStates.waiting) earliestMs = Math.min(earliestMs, this.timeMs[slot] ?? 0);
    this.#earliestWaitingMs = earliestMs;
    return earliestMs;
  }

  /** @param timeMs - default: unchanged */
  setState(slot: number, state: RowState, timeMs: number | undefined): void {
    if (this.state[slot] === rowStates.waiting && this.timeMs[slot] === this.#earliestWaitingMs)
      this.#earliestWaitingMs = Number.NaN;
    this.state[slot] = state;
    if (timeMs !== undefined) this.timeMs[slot] = timeMs;
    if (state === rowStates.waiting)
      this.#earliestWaitingMs = Math.min(this.#earliestWaitingMs, this.timeMs[slot] ?? 0);
  }

  storeKey(slot: number, key: Key | string | undefined): void {
    this.keys ??= new Array(pageRows).fill(undefined);
    this.keys[slot] = key;
  }

  store(column: OptionalColumn, slot: number, value: number): void {
    if (value === 0 && this[column] === undefined) return;
    this[column] ??= new Float64Array(pageRows);
    this[column][slot] = value;
  }

  /** Empty for a job without an id. */
  idAt(slot: number): Uint8Array {
    const start = this.#idEnds[slot] ?? 0;
    const end = this.#idEnds[slot + 1] ?? 0;
    return start === end ? noId : this.#ids.subarray(start, end);
  }

  /** Must be called once for each slot, in order. */
  appendId(slot: number, id: Uint8Array = noId): void {
    const start = this.#idEnds[slot] ?? 0;
    const end = start + id.length;
    if (end > this.#ids.length) {
      const grown = new Uint8Array(end + Math.ceil(end / (slot + 1)) * (pageRows - slot - 1));
      grown.set(this.#ids);
      this.#ids = grown;
    }
    if (end > start) this.#ids.set(id, start);
    this.#idEnds[slot + 1] = end;
  }
}

export function slotOf(row: number): number {
  return row % pageRows;
}

/**
 * One row for each job, numbered in the order of their offsets. The rows are columns of typed arrays, so that a million
 * jobs cost the garbage collector nothing. A page is freed with its last job.
 */
export class JobRows<Key extends NamedKey = NamedKey> {
  readonly #pages: (Page<Key> | undefined)[] = [];
  readonly #firstOffsets: number[] = [];
  /** The number of the first entry of `#pages`. */
  #firstPage = 0;
  #nextRow = 0;

  get memoryBytes(): number {
    return this.#pages.reduce((sum, page) => sum + (page?.memoryBytes ?? 0), 0);
  }

  /** Adds a row, whose offset is above all earlier ones. */
  append(offset: number, id: Uint8Array | undefined, state: RowState): number {
    const row = this.#nextRow++;
    const slot = slotOf(row);
    if (slot === 0) {
      this.#pages.push(new Page());
      this.#firstOffsets.push(offset);
      this.#freeIfEmpty(this.#pages.length - 2);
    }
    const page = this.page(row);
    page.offset[slot] = offset;
    page.state[slot] = state;
    page.appendId(slot, id);
    page.live++;
    return row;
  }

  remove(row: number): void {
    const page = this.page(row);
    page.state[slotOf(row)] = rowStates.gone;
    page.live--;
    this.#freeIfEmpty(this.#indexOf(row));
  }

  /** The page of a row that is not gone. */
  page(row: number): Page<Key> {
    const page = this.#pages[this.#indexOf(row)];
    assert(page !== undefined, 'the row of a job has a page');
    return page;
  }

  stateOf(row: number): RowState {
    return (this.#pages[this.#indexOf(row)]?.state[slotOf(row)] ?? rowStates.gone) as RowState;
  }

  /** Undefined for a row that is gone or uncommitted. */
  shownStateOf(row: number): ShownState | undefined {
    const state = shownStates[this.stateOf(row)];
    return state !== undefined && this.has(row, rowFlags.cancelled) ? 'cancelled' : state;
  }

  get(row: number, column: Column): number {
    return this.page(row)[column]?.[slotOf(row)] ?? 0;
  }

  /** Whether a row has any of these {@link rowFlags}. */
  has(row: number, flags: number): boolean {
    return ((this.page(row).flags[slotOf(row)] ?? 0) & flags) !== 0;
  }

  /** Empty for a job without an id. */
  idOf(row: number): Uint8Array {
    return this.page(row).idAt(slotOf(row));
  }

  keyOf(row: number): Key | undefined {
    const key = this.page(row).keys?.[slotOf(row)];
    return typeof key === 'string' ? undefined : key;
  }

  /** Unlike {@link keyOf}, it knows the key of a completed job too. */
  keyNameOf(row: number): string | undefined {
    const key = this.page(row).keys?.[slotOf(row)];
    return typeof key === 'string' ? key : key?.name;
  }

  /** The offset at which the job was added. */
  originOf(row: number): number {
    const { offset, movedBy } = this.page(row);
    return (offset[slotOf(row)] ?? 0) - (movedBy?.[slotOf(row)] ?? 0);
  }

  /** The earliest time of a waiting row; infinite if there is none. */
  get earliestWaitingMs(): number {
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const page of this.#pages) if (page !== undefined) earliestMs = Math.min(earliestMs, page.earliestWaitingMs);
    return earliestMs;
  }

  /** The rows of each page that has at most this many, in order. The last page is still being filled, and is left out. */
  *sparsePages(maxLive: number): Generator<number[], void> {
    for (const [index, page] of this.#pages.slice(0, -1).entries()) {
      if (page === undefined || page.live > maxLive) continue;
      const firstRow = (this.#firstPage + index) * pageRows;
      const rows: number[] = [];
      for (let slot = 0; slot < pageRows; slot++) if (page.state[slot] !== rowStates.gone) rows.push(firstRow + slot);
      yield rows;
    }
  }

  /** The row of the job at an offset, unless it is gone. */
  at(offset: number): number | undefined {
    const row = this.#lowerBound(offset);
    return this.stateOf(row) !== rowStates.gone && this.page(row).offset[slotOf(row)] === offset ? row : undefined;
  }

  /** The rows from an offset on, in order: those in one state, or all that are not gone. Rows may change meanwhile. */
  *from(offset: number, state?: RowState): Generator<number, void> {
    for (let row = this.#lowerBound(offset); row < this.#nextRow;) {
      const states = this.#pages[this.#indexOf(row)]?.state;
      const start = slotOf(row);
      const slot = states === undefined ? -1 : nextSlot(states, start, state);
      if (slot >= 0) yield row - start + slot;
      row += (slot < 0 ? pageRows : slot + 1) - start;
    }
  }

  /** No job from this offset on has an earlier row. */
  #lowerBound(offset: number): number {
    const index = Math.max(0, countBelow(this.#firstOffsets, this.#firstOffsets.length, offset + 1) - 1);
    const firstRow = (this.#firstPage + index) * pageRows;
    const page = this.#pages[index];
    if (page === undefined) return firstRow;
    return firstRow + countBelow(page.offset, Math.min(pageRows, this.#nextRow - firstRow), offset);
  }

  #indexOf(row: number): number {
    return Math.floor(row / pageRows) - this.#firstPage;
  }

  #freeIfEmpty(index: number): void {
    if (this.#pages[index]?.live !== 0 || index === this.#pages.length - 1) return;
    this.#pages[index] = undefined;
    const freed = this.#pages.findIndex((page) => page !== undefined);
    this.#pages.splice(0, freed);
    this.#firstOffsets.splice(0, freed);
    this.#firstPage += freed;
  }
}

function nextSlot(states: Uint8Array, from: number, wanted: RowState | undefined): number {
  if (wanted !== undefined) return states.indexOf(wanted, from);
  for (let slot = from; slot < pageRows; slot++) if (states[slot] !== rowStates.gone) return slot;
  return -1;
}

/** The number of values below a limit, among the first `length` of an ascending array. */
export function countBelow(sorted: ArrayLike<number>, length: number, limit: number): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? 0) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
