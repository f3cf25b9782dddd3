import type { Clock, Timer } from '@streambus/runtime';

/**
 * Receives the result of a wait. One of its methods is called once, in the middle of a change of the partition, so it
 * must neither throw nor call the partition.
 */
export interface AcknowledgementListener {
  resolve(): void;
  reject(error: Error): void;
}

interface Waiter {
  readonly endOffset: number;
  /** On the monotonic clock. */
  readonly deadlineMs: number;
  readonly listener: AcknowledgementListener;
  next: Waiter | undefined;
}

/**
 * Requests that wait for the high watermark to reach their records. Each wait ends with the high watermark, with its
 * deadline, or when the owner rejects it. All waits share one timer.
 */
export class Acknowledgements {
  readonly #clock: Clock;
  readonly #timedOut: (endOffset: number) => Error;
  /** A linked list, sorted by offset, then by age. An array would be allocated again each time that it ran empty. */
  #first: Waiter | undefined;
  #last: Waiter | undefined;
  #timer: Timer | undefined;
  #timerDueMs = Number.POSITIVE_INFINITY;

  /** @param timedOut - creates the error for a wait whose deadline has passed */
  constructor(clock: Clock, timedOut: (endOffset: number) => Error) {
    this.#clock = clock;
    this.#timedOut = timedOut;
  }

  get count(): number {
    return this.#waiters().length;
  }

  /** @param timeoutMs - Infinity for none */
  wait(endOffset: number, timeoutMs: number, listener: AcknowledgementListener): void {
    const deadlineMs = timeoutMs === Number.POSITIVE_INFINITY ? timeoutMs : this.#clock.monotonicMs() + timeoutMs;
    this.#insert({ endOffset, deadlineMs, listener, next: undefined });
    if (deadlineMs < Number.POSITIVE_INFINITY) this.#arm(deadlineMs);
  }

  /** The high watermark has risen. */
  resolveUpTo(highWatermark: number): void {
    for (let waiter = this.#first; waiter !== undefined; waiter = this.#first) {
      if (waiter.endOffset > highWatermark) return;
      this.#first = waiter.next;
      // A waiter that has reached the old generation would keep all later ones from being collected.
      waiter.next = undefined;
      waiter.listener.resolve();
    }
    this.#last = undefined;
    this.#disarm();
  }

  /** Records above an offset were lost. */
  rejectAbove(offset: number, error: Error): void {
    for (const { listener } of this.#remove(({ endOffset }) => endOffset > offset)) listener.reject(error);
    if (this.#first === undefined) this.#disarm();
  }

  /**
   * @param problem - called only if a request is waiting: a change of leader affects thousands of partitions, and
   * creating an error is expensive
   */
  rejectAll(problem: () => Error): void {
    if (this.#first !== undefined) this.rejectAbove(-1, problem());
  }

  #insert(waiter: Waiter): void {
    let before = this.#last;
    if (before !== undefined && before.endOffset > waiter.endOffset) {
      before = undefined;
      for (let at = this.#first; at !== undefined && at.endOffset <= waiter.endOffset; at = at.next) before = at;
    }
    waiter.next = before === undefined ? this.#first : before.next;
    if (before === undefined) this.#first = waiter;
    else before.next = waiter;
    if (waiter.next === undefined) this.#last = waiter;
  }

  #remove(isOver: (waiter: Waiter) => boolean): Waiter[] {
    const waiters = this.#waiters();
    this.#first = undefined;
    this.#last = undefined;
    for (const waiter of waiters) if (!isOver(waiter)) this.#insert(waiter);
    return waiters.filter(isOver);
  }

  #waiters(): Waiter[] {
    const waiters: Waiter[] = [];
    for (let waiter = this.#first; waiter !== undefined; waiter = waiter.next) waiters.push(waiter);
    return waiters;
  }

  #arm(deadlineMs: number): void {
    if (deadlineMs >= this.#timerDueMs) return;
    this.#disarm();
    this.#timerDueMs = deadlineMs;
    this.#timer = this.#clock.setTimer(deadlineMs - this.#clock.monotonicMs(), () => this.#expire());
  }

  #disarm(): void {
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    this.#timer = undefined;
    this.#timerDueMs = Number.POSITIVE_INFINITY;
  }

  #expire(): void {
    this.#disarm();
    const nowMs = this.#clock.monotonicMs();
    const expired = this.#remove(({ deadlineMs }) => deadlineMs <= nowMs);
    for (const { endOffset, listener } of expired) listener.reject(this.#timedOut(endOffset));
    let nextMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#waiters()) nextMs = Math.min(nextMs, deadlineMs);
    if (nextMs < Number.POSITIVE_INFINITY) this.#arm(nextMs);
  }
}
