import type { Clock, Deferred, Timer } from '@streambus/runtime';

/** The part of a session in which no work starts: 5 of 45 seconds. */
const marginShare = 1 / 9;

export interface LeaseHolder {
  /** Called when work stops starting. A heartbeat may still renew the lease. */
  onDue(): void;
  /** Called when other members may own the partitions. */
  onExpired(): void;
}

/**
 * A member's right to work on its partitions, by its own clock. A coordinator's session begins no earlier than the
 * heartbeat was sent, so the lease counts from then. Shortly before it ends no more work starts, and at its end the
 * partitions are lost. A process that was frozen meanwhile gets that margin to learn whether its session has survived.
 */
export class Lease {
  readonly #clock: Clock;
  readonly #holder: LeaseHolder;
  /** Infinity while there is no lease. */
  #dueAtMs = Number.POSITIVE_INFINITY;
  #timer: Timer | undefined;
  #resumed: Deferred<void> | undefined;

  constructor(clock: Clock, holder: LeaseHolder) {
    this.#clock = clock;
    this.#holder = holder;
  }

  /** Call it when the coordinator has confirmed the membership. @param sentAtMs - when that request was sent */
  renew(sentAtMs: number, sessionMs: number): void {
    const marginMs = sessionMs * marginShare;
    const dueAtMs = sentAtMs + sessionMs - marginMs;
    const leftMs = dueAtMs - this.#clock.monotonicMs();
    if (this.#timer !== undefined && (dueAtMs <= this.#dueAtMs || leftMs <= 0)) return;
    this.end();
    this.#dueAtMs = dueAtMs;
    this.#timer = this.#clock.setTimer(Math.max(0, leftMs), () => {
      this.#timer = this.#clock.setTimer(marginMs, () => {
        this.#holder.onExpired();
        this.end();
      });
      this.#holder.onDue();
    });
  }

  /** Ask before work starts. @returns a promise if it must not, which resolves when the lease is renewed or over */
  suspension(nowMs: number): Promise<void> | undefined {
    if (nowMs < this.#dueAtMs) return undefined;
    this.#resumed ??= Promise.withResolvers<void>();
    return this.#resumed.promise;
  }

  /** Call it when the member has left, or has lost its partitions. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
    this.#resumed?.resolve();
    this.#resumed = undefined;
  }
}
