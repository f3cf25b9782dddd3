import { type Clock, delay, nextTurn } from '@streambus/runtime';
import type { HostedReplica } from './hosted-replica.ts';

/** How long to open replicas before yielding the event loop. Replicas that were read ahead open without any I/O. */
const turnMs = 5;

/** How long to leave the event loop to other work between turns, once clients are being served. */
const restMs = 15;

/** Opens a few replicas at a time. Replicas that a request is waiting for go first. */
export class OpeningQueue {
  /**
   * Whether the broker is already serving clients. If so, clients get most of the time, unless they are waiting for a
   * replica.
   */
  isInBackground = false;
  readonly #maxConcurrent: number;
  readonly #clock: Clock;
  /** Replicas in call order. The entries before {@link #next}, and prioritized entries, have been started. */
  #order: HostedReplica[] = [];
  #next = 0;
  readonly #waiting = new Map<HostedReplica, () => void>();
  readonly #urgent: (() => void)[] = [];
  #running = 0;
  #turnBeganMs = 0;
  #rest: Promise<void> | undefined;

  constructor(maxConcurrent: number, clock: Clock) {
    this.#maxConcurrent = maxConcurrent;
    this.#clock = clock;
  }

  async run(replica: HostedReplica, open: () => Promise<void>): Promise<void> {
    if (this.#running >= this.#maxConcurrent) {
      this.#order.push(replica);
      await new Promise<void>((start) => this.#waiting.set(replica, start));
    } else this.#running++;
    try {
      await this.#whenTurn();
      await open();
    } finally {
      this.#startNext();
    }
  }

  /** Opens a replica before those that no request waits for. */
  hurry(replica: HostedReplica): void {
    const start = this.#waiting.get(replica);
    if (start === undefined) return;
    this.#waiting.delete(replica);
    this.#urgent.push(start);
  }

  /** Resolves when there is time budget to open another replica. */
  async #whenTurn(): Promise<void> {
    while (this.#rest !== undefined) await this.#rest;
    if (this.#clock.monotonicMs() - this.#turnBeganMs < turnMs) return;
    this.#rest = this.#letOthersWork();
    await this.#rest;
  }

  async #letOthersWork(): Promise<void> {
    const canWait = this.isInBackground && this.#urgent.length === 0;
    await (canWait ? delay(this.#clock, restMs) : nextTurn(this.#clock));
    this.#turnBeganMs = this.#clock.monotonicMs();
    this.#rest = undefined;
  }

  /** Hands the slot directly to the next waiter, so that no later call can take it. */
  #startNext(): void {
    const next = this.#urgent.shift() ?? this.#takeFirst();
    if (next === undefined) this.#running--;
    else next();
  }

  /** Avoids iterating over the map, which would skip over all removed entries on every call. */
  #takeFirst(): (() => void) | undefined {
    while (this.#next < this.#order.length) {
      const replica = this.#order[this.#next++] as HostedReplica;
      const start = this.#waiting.get(replica);
      if (start === undefined) continue;
      this.#waiting.delete(replica);
      return start;
    }
    this.#order = [];
    this.#next = 0;
    return undefined;
  }
}
