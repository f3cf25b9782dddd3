import { ByteRate } from '@streambus/runtime';

/** Producers would notice if a full second's bytes were copied in one burst. */
const burstSeconds = 0.05;
/** A slower response does not make the next request larger. */
const maxRoundTripSeconds = 0.5;

/**
 * Limits the rate at which the partitions of all mirrors on a broker catch up. New records from producers are copied in
 * addition to the limit; otherwise the mirror would never catch up with a source that receives more than that.
 */
export class CatchUpLimit {
  readonly #bucket: ByteRate;
  #limit: number;
  /** Bytes per second, by reporter. */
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

  /** Updates the growth rate that a reporter measures for its lagging partitions. */
  noteInflow(reporter: object, bytesPerSecond: number, nowMs: number): void {
    if (bytesPerSecond > 0) this.#inflows.set(reporter, bytesPerSecond);
    else this.#inflows.delete(reporter);
    this.change(this.#limit, nowMs);
  }

  /** When the next request may be sent. */
  dueMs(nowMs: number): number {
    return this.#bucket.availableAtMs(nowMs);
  }

  /** The size at which sequential requests reach the limit; Infinity without a limit. */
  requestBytes(roundTripMs: number): number {
    return this.#bytesPerSecond * Math.min(Math.max(burstSeconds, roundTripMs / 1000), maxRoundTripSeconds);
  }

  charge(bytes: number): void {
    this.#bucket.charge(bytes);
  }
}
