import type { Clock, Timer } from '@streambus/runtime';
import type { Delivery, SharedPartition } from './delivery.ts';

/** Locks are renewed after this fraction of their duration, so that there is time for another attempt. */
const renewAfter = 0.5;

/** The locked records that are not acknowledged yet, and a timer that renews their locks. */
export class HeldRecords {
  readonly #clock: Clock;
  readonly #renew: (deliveries: readonly Delivery[]) => void;
  /** The oldest lock first. */
  readonly #held = new Set<Delivery>();
  #timer: Timer | undefined;
  #lockMs = 30_000;

  /** @param renew - renews the locks of these records; calls {@link renewed} for each that succeeds */
  constructor(clock: Clock, renew: (deliveries: readonly Delivery[]) => void) {
    this.#clock = clock;
    this.#renew = renew;
  }

  get size(): number {
    return this.#held.size;
  }

  /** How long a renewal may take, in milliseconds. */
  get slackMs(): number {
    return this.#lockMs * (1 - renewAfter);
  }

  /** How long a record is locked, in milliseconds. */
  get lockMs(): number {
    return this.#lockMs;
  }

  set lockMs(lockMs: number) {
    if (lockMs > 0) this.#lockMs = lockMs;
  }

  add(delivery: Delivery): void {
    this.#held.add(delivery);
    this.#start();
  }

  has(delivery: Delivery): boolean {
    return this.#held.has(delivery);
  }

  /** @returns whether the record was held */
  remove(delivery: Delivery): boolean {
    return this.#held.delete(delivery);
  }

  /** Notes that the record's lock was renewed for its full duration. */
  renewed(delivery: Delivery, lockedAtMs: number): void {
    if (!this.#held.delete(delivery)) return;
    delivery.lockedAtMs = lockedAtMs;
    this.add(delivery);
  }

  /** Whether the broker has certainly not given the record to another consumer yet. */
  isLocked(delivery: Delivery): boolean {
    return this.#clock.monotonicMs() < delivery.lockedAtMs + this.#lockMs;
  }

  /** Removes all records, or those of one partition. */
  drain(partition?: SharedPartition): readonly Delivery[] {
    const drained = [...this.#held].filter(({ from }) => partition === undefined || from === partition);
    for (const delivery of drained) this.#held.delete(delivery);
    if (this.#held.size === 0) this.#cancel();
    return drained;
  }

  #start(): void {
    const [oldest] = this.#held;
    if (this.#timer !== undefined || oldest === undefined) return;
    const dueMs = oldest.lockedAtMs + this.#lockMs * renewAfter - this.#clock.monotonicMs();
    this.#timer = this.#clock.setTimer(Math.max(dueMs, this.#lockMs / 100), () => {
      this.#timer = undefined;
      this.#renewDue();
      this.#start();
    });
  }

  #renewDue(): void {
    const due: Delivery[] = [];
    const lockedBeforeMs = this.#clock.monotonicMs() - this.#lockMs * renewAfter;
    for (const delivery of this.#held) {
      if (delivery.lockedAtMs > lockedBeforeMs) break;
      due.push(delivery);
    }
    if (due.length > 0) this.#renew(due);
  }

  #cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
