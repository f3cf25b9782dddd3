import type { Deferred } from '@streambus/runtime';

interface Waiter {
  readonly offset: number;
  readonly deferred: Deferred<void>;
  next: Waiter | undefined;
}

/** Promises that resolve when the log reaches an offset. */
export class OffsetWaiters {
  /** A linked list, sorted by offset, then by age. An array would be allocated again each time that it ran empty. */
  #first: Waiter | undefined;
  #last: Waiter | undefined;

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  /** The highest offset that is waited for; -1 if there is none. */
  get lastOffset(): number {
    return this.#last?.offset ?? -1;
  }

  wait(offset: number): Promise<void> {
    const before = this.#lastUpTo(offset);
    const waiter = {
      offset,
      deferred: Promise.withResolvers<void>(),
      next: before === undefined ? this.#first : before.next,
    };
    if (before === undefined) this.#first = waiter;
    else before.next = waiter;
    if (waiter.next === undefined) this.#last = waiter;
    return waiter.deferred.promise;
  }

  resolveUpTo(offset: number): void {
    for (let waiter = this.#first; waiter !== undefined && waiter.offset <= offset; waiter = this.#first) {
      this.#first = waiter.next;
      if (waiter.next === undefined) this.#last = undefined;
      // A waiter that has reached the old generation would keep all later ones from being collected.
      waiter.next = undefined;
      waiter.deferred.resolve();
    }
  }

  rejectAbove(offset: number, error: Error): void {
    const kept = this.#lastUpTo(offset);
    const first = kept === undefined ? this.#first : kept.next;
    if (kept === undefined) this.#first = undefined;
    else kept.next = undefined;
    this.#last = kept;
    for (let waiter = first; waiter !== undefined; waiter = waiter.next) waiter.deferred.reject(error);
  }

  #lastUpTo(offset: number): Waiter | undefined {
    if (this.lastOffset <= offset) return this.#last;
    let found: Waiter | undefined;
    for (let waiter = this.#first; waiter !== undefined && waiter.offset <= offset; waiter = waiter.next)
      found = waiter;
    return found;
  }
}
