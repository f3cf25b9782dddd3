/** The least that may be pending. It leaves a link of 34 kB/s within the default `timeoutMs`. */
const minBytes = 4_000_000;

/** The window is what one to two such parts of a record's timeout have acknowledged. */
const periodsPerTimeout = 8;

/**
 * Limits how far one `sendAll` reads ahead of its acknowledgements. A record's timeout runs while it is buffered, so a
 * buffer that a slow link cannot empty in that time would fail records although the link works.
 */
export class SendWindow {
  readonly #periodMs: number;
  #periodEndMs: number;
  /** Counts of records. Results do not tell sizes, so bytes follow from the average. */
  #taken = 0;
  #settled = 0;
  #takenBytes = 0;
  /** {@link #settled} at the start of this period, and of the one before. */
  #settledAtStart = 0;
  #settledBefore = 0;

  constructor(timeoutMs: number, nowMs: number) {
    this.#periodMs = timeoutMs / periodsPerTimeout;
    this.#periodEndMs = nowMs + this.#periodMs;
  }

  get pending(): number {
    return this.#taken - this.#settled;
  }

  get isFull(): boolean {
    const { pending } = this;
    return pending > this.#settled - this.#settledBefore && pending * this.#takenBytes > minBytes * this.#taken;
  }

  /** Call before the record is added, because it may get its result at once. */
  take(): void {
    this.#taken++;
  }

  addBytes(bytes: number): void {
    this.#takenBytes += bytes;
  }

  settle(): void {
    this.#settled++;
  }

  advance(nowMs: number): void {
    if (nowMs < this.#periodEndMs) return;
    this.#settledBefore = this.#settledAtStart;
    this.#settledAtStart = this.#settled;
    this.#periodEndMs = nowMs + this.#periodMs;
  }
}
