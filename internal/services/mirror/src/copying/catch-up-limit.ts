import { ByteRate } from '@streambus/runtime';

/** Producers would notice a second's worth of copied bytes at once. */
const burstSeconds = 0.05;
/** A slower answer does not make the next request larger. */
const maxRoundTripSeconds = 0.5;

/**
 * The rate at which the partitions of all mirrors of a broker catch up. What producers add to them meanwhile is copied on top of it: otherwise
 * a cluster that gets more than the limit would never be reached.
 */
export class CatchUpLimit {
  readonly #bucket: ByteRate;
  #limit: number;
  /** Bytes per second, by whoever reports them. */
  readonly #inflows = new Map<object, number>();
  #bytesPerSecond: number;

  /** @param limit - bytes per second; Infinity for no limit, 0 to pause */
  constructor(limit: number, nowMs: number) {
    this.#limit = limit;
    this.#bytesPerSecond = limit;
    this.#bucket = new ByteRate(limit, nowMs, burstSeconds);
  }

  change(limit: number, nowMs: number): void {
    this.#limit = limit;
    this.#bytesPerSecond = limit === 0 ? 0 : [...this.#inflows.values()].reduce((sum, inflow) => sum + inflow, limit);
    this.#bucket.change(this.#bytesPerSecond, nowMs);
  }

  /** Replaces what a reporter has said about the growth of its partitions that are behind. */
  noteInflow(reporter: object, bytesPerSecond: number, nowMs: number): void {
    if (bytesPerSecond > 0) this.#inflows.set(reporter, bytesPerSecond);
    else this.#inflows.delete(reporter);
    this.change(this.#limit, nowMs);
  }

  /** When the next request may be sent. */
  dueMs(nowMs: number): number {
    return this.#bucket.availableAtMs(nowMs);
  }

  /** The size of requests that reach the limit one after the other; Infinity without a limit. */
  requestBytes(roundTripMs: number): number {
    return this.#bytesPerSecond * Math.min(Math.max(burstSeconds, roundTripMs / 1000), maxRoundTripSeconds);
  }

  charge(bytes: number): void {
    this.#bucket.charge(bytes);
  }
}
