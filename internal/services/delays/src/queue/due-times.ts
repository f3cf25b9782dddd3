/** A record that waits, by its offset in the internal topic. */
export interface DueRecord {
  readonly offset: number;
  readonly dueMs: number;
}

const firstCapacity = 256;

/** A min-heap of waiting records by due time, with 16 bytes per record. */
export class DueTimes {
  /** Pairs of time and offset. */
  #heap = new Float64Array(2 * firstCapacity);
  #size = 0;

  /** Number of records that wait. */
  get size(): number {
    return this.#size;
  }

  /** When the next record is due; undefined if none waits. */
  get nextMs(): number | undefined {
    return this.#size === 0 ? undefined : this.#heap[0];
  }

  add(dueMs: number, offset: number): void {
    if (this.#heap.length === 2 * this.#size) this.#resize(2 * this.#size);
    let at = this.#size++;
    while (at > 0) {
      const parent = (at - 1) >>> 1;
      if (!this.#isBefore(dueMs, offset, parent)) break;
      this.#copy(parent, at);
      at = parent;
    }
    this.#set(at, dueMs, offset);
  }

  /** Adds many records faster than one at a time. */
  addAll(others: DueTimes): void {
    const size = this.#size + others.#size;
    if (2 * size > this.#heap.length) this.#resize(size);
    this.#heap.set(others.#heap.subarray(0, 2 * others.#size), 2 * this.#size);
    this.#size = size;
    for (let at = (size >>> 1) - 1; at >= 0; at--) this.#sink(at, this.#heap[2 * at] ?? 0, this.#heap[2 * at + 1] ?? 0);
  }

  /** Removes a record with a linear search. @returns whether it was present */
  remove(offset: number): boolean {
    for (let at = 0; at < this.#size; at++) {
      if (this.#heap[2 * at + 1] !== offset) continue;
      // Moves the record to the root, where it is removed.
      for (let parent = (at - 1) >>> 1; at > 0; at = parent, parent = (at - 1) >>> 1) this.#copy(parent, at);
      this.#dropFirst();
      return true;
    }
    return false;
  }

  /** Takes up to `maxCount` records that are due, in the order of their times. */
  take(nowMs: number, maxCount: number): readonly DueRecord[] {
    const taken = this.#drop(nowMs, maxCount);
    const capacity = this.#heap.length / 2;
    if (capacity > firstCapacity && 8 * this.#size < capacity) this.#resize(Math.max(firstCapacity, 2 * this.#size));
    return taken;
  }

  /** Returns the records that are due next, without taking them. */
  next(maxCount: number): readonly DueRecord[] {
    const next = this.#drop(Number.POSITIVE_INFINITY, maxCount);
    for (const { dueMs, offset } of next) this.add(dueMs, offset);
    return next;
  }

  #drop(nowMs: number, maxCount: number): readonly DueRecord[] {
    const dropped: DueRecord[] = [];
    while (dropped.length < maxCount) {
      const dueMs = this.nextMs;
      if (dueMs === undefined || dueMs > nowMs) break;
      dropped.push({ dueMs, offset: this.#heap[1] ?? 0 });
      this.#dropFirst();
    }
    return dropped;
  }

  #dropFirst(): void {
    const last = --this.#size;
    this.#sink(0, this.#heap[2 * last] ?? 0, this.#heap[2 * last + 1] ?? 0);
  }

  /** Sifts a record down from an index. */
  #sink(from: number, dueMs: number, offset: number): void {
    let at = from;
    for (let child = 2 * at + 1; child < this.#size; child = 2 * at + 1) {
      const [nextMs = 0, nextOffset = 0] = [this.#heap[2 * child + 2], this.#heap[2 * child + 3]];
      if (child + 1 < this.#size && this.#isBefore(nextMs, nextOffset, child)) child++;
      if (this.#isBefore(dueMs, offset, child)) break;
      this.#copy(child, at);
      at = child;
    }
    this.#set(at, dueMs, offset);
  }

  /** @param capacity - in records; at least the current size */
  #resize(capacity: number): void {
    const heap = new Float64Array(2 * capacity);
    heap.set(this.#heap.subarray(0, 2 * this.#size));
    this.#heap = heap;
  }

  /** Records with the same due time keep their arrival order. */
  #isBefore(dueMs: number, offset: number, at: number): boolean {
    const otherMs = this.#heap[2 * at] ?? 0;
    return dueMs < otherMs || (dueMs === otherMs && offset < (this.#heap[2 * at + 1] ?? 0));
  }

  #copy(from: number, to: number): void {
    this.#set(to, this.#heap[2 * from] ?? 0, this.#heap[2 * from + 1] ?? 0);
  }

  #set(at: number, dueMs: number, offset: number): void {
    this.#heap[2 * at] = dueMs;
    this.#heap[2 * at + 1] = offset;
  }
}
