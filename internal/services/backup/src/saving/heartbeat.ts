import type { Clock } from '@streambus/runtime';

/** A restore takes transactions up to the time until which all brokers have saved everything. */
const withTransactionsMs = 60_000;
/** Without transactions, heartbeat objects only distinguish an idle broker from one that cannot save. */
const withoutTransactionsMs = 5 * 60_000;
/** A restore allows for 2 s of clock skew, so the last transactions count only with an object from that much later. */
const followUpMs = 2_500;

/** Decides when a broker without new records writes an object anyway, as a heartbeat. */
export class Heartbeat {
  readonly #passEveryMs: number;
  readonly #clock: Clock;
  readonly #hasTransactions: () => boolean;
  /** Monotonic times. */
  #writtenMs = Number.NEGATIVE_INFINITY;
  #followUpMs = Number.POSITIVE_INFINITY;

  constructor(passEveryMs: number, clock: Clock, hasTransactions: () => boolean) {
    this.#passEveryMs = passEveryMs;
    this.#clock = clock;
    this.#hasTransactions = hasTransactions;
  }

  /** The longest time between two objects. */
  get everyMs(): number {
    return this.#intervalMs + this.#passEveryMs;
  }

  get isDue(): boolean {
    return this.#clock.monotonicMs() >= Math.min(this.#writtenMs + this.#intervalMs, this.#followUpMs);
  }

  /** @param atMs - monotonic time at which the pass began */
  wrote(atMs: number, hadRecords: boolean): void {
    this.#writtenMs = atMs;
    if (hadRecords && this.#hasTransactions()) this.#followUpMs = atMs + followUpMs;
    else if (atMs >= this.#followUpMs) this.#followUpMs = Number.POSITIVE_INFINITY;
  }

  get #intervalMs(): number {
    return this.#hasTransactions() ? withTransactionsMs : withoutTransactionsMs;
  }
}
