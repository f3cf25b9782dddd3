import { popHeap, pushHeap } from './heap.ts';

/** A timer that can be moved or switched off at any time. */
export class Deadline<Event> {
  /** The event to handle when the deadline expires. */
  readonly event: Event;
  /** Expiry time on the monotonic clock; infinite while the timer is off. */
  atMs: number = Number.POSITIVE_INFINITY;
  /** The time under which the queue holds the timer; infinite while it is not queued. */
  queuedAtMs: number = Number.POSITIVE_INFINITY;

  constructor(event: Event) {
    this.event = event;
  }
}

interface Entry<Event> {
  readonly atMs: number;
  readonly sequence: number;
  readonly deadline: Deadline<Event>;
}

const compactAboveEntries = 256;

/**
 * A queue of timers, ordered by expiry time.
 *
 * Moving a timer to a later time is free: it stays queued under its old time and is queued again when that time comes.
 * This suits session timers, which every heartbeat moves and which rarely expire.
 *
 * Invariant: an active deadline has an entry at `queuedAtMs`, which is not after `atMs`.
 */
export class Deadlines<Event> {
  readonly #heap: Entry<Event>[] = [];
  #sequence = 0;
  #active = 0;

  /** A lower bound of the earliest expiry time; infinite when no timer is active. */
  get nextMs(): number {
    this.#dropStale();
    return this.#heap[0]?.atMs ?? Number.POSITIVE_INFINITY;
  }

  /** Number of queue entries, including those of timers that are off. */
  get size(): number {
    return this.#heap.length;
  }

  /** The timers that are on, unordered. */
  *active(): Generator<Deadline<Event>, void, undefined> {
    for (const { atMs, deadline } of this.#heap) {
      if (atMs === deadline.queuedAtMs && deadline.atMs !== Number.POSITIVE_INFINITY) yield deadline;
    }
  }

  set(deadline: Deadline<Event>, atMs: number): void {
    if (deadline.atMs === Number.POSITIVE_INFINITY) this.#active++;
    deadline.atMs = atMs;
    if (atMs < deadline.queuedAtMs) this.#enqueue(deadline, atMs);
  }

  clear(deadline: Deadline<Event>): void {
    if (deadline.atMs === Number.POSITIVE_INFINITY) return;
    deadline.atMs = Number.POSITIVE_INFINITY;
    this.#active--;
    if (this.#heap.length > compactAboveEntries && this.#heap.length > 2 * this.#active) this.#compact();
  }

  /** Removes and returns the earliest expired timer, if any. */
  takeDue(nowMs: number): Event | undefined {
    for (;;) {
      this.#dropStale();
      const top = this.#heap[0];
      if (top === undefined || top.atMs > nowMs) return undefined;
      popHeap(this.#heap, isBefore);
      const { deadline } = top;
      deadline.queuedAtMs = Number.POSITIVE_INFINITY;
      if (deadline.atMs > nowMs) {
        this.#enqueue(deadline, deadline.atMs);
        continue;
      }
      deadline.atMs = Number.POSITIVE_INFINITY;
      this.#active--;
      return deadline.event;
    }
  }

  #dropStale(): void {
    for (let top = this.#heap[0]; top !== undefined; top = this.#heap[0]) {
      const { deadline } = top;
      const current = deadline.queuedAtMs === top.atMs;
      if (current && deadline.atMs !== Number.POSITIVE_INFINITY) return;
      if (current) deadline.queuedAtMs = Number.POSITIVE_INFINITY;
      popHeap(this.#heap, isBefore);
    }
  }

  #compact(): void {
    const entries = this.#heap.splice(0);
    for (const { deadline } of entries) deadline.queuedAtMs = Number.POSITIVE_INFINITY;
    for (const { deadline } of entries) {
      const queued = deadline.queuedAtMs !== Number.POSITIVE_INFINITY;
      if (!queued && deadline.atMs !== Number.POSITIVE_INFINITY) this.#enqueue(deadline, deadline.atMs);
    }
  }

  #enqueue(deadline: Deadline<Event>, atMs: number): void {
    deadline.queuedAtMs = atMs;
    pushHeap(this.#heap, { atMs, sequence: this.#sequence++, deadline }, isBefore);
  }
}

function isBefore<Event>(left: Entry<Event>, right: Entry<Event>): boolean {
  return left.atMs < right.atMs || (left.atMs === right.atMs && left.sequence < right.sequence);
}
