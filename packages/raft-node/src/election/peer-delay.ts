/** The samples that are compared. */
const windowRounds = 20;

/** A lossy link delays only some messages, so the median would miss it. */
const quantile = 0.8;

/** A ping without a response is replaced after this many rounds. */
const lostAfterRounds = 50;

/** How long one peer would take to confirm a write: the round trip of a ping, plus the wait for its disk. */
export class PeerDelay {
  /** The shortest round trip so far, which is the peer's distance. */
  minRoundTripMs: number = Number.POSITIVE_INFINITY;
  readonly #samplesMs: number[] = [];
  #outstanding: { readonly id: number; readonly sentMs: number } | undefined;
  #lastPingRound = Number.NEGATIVE_INFINITY;
  #latestMs = 0;

  /** The delay that a fifth of the recent samples reach. */
  get typicalMs(): number {
    const sorted = this.#samplesMs.toSorted((one, other) => one - other);
    return sorted[Math.floor(sorted.length * quantile)] ?? 0;
  }

  /** Records the present delay, which includes the age of a ping without a response. */
  takeSample(nowMs: number): number {
    const delayMs = Math.max(this.#latestMs, nowMs - (this.#outstanding?.sentMs ?? nowMs));
    if (this.#samplesMs.push(delayMs) > windowRounds) this.#samplesMs.shift();
    return delayMs;
  }

  /** @returns whether a ping is due. Its id is the round */
  beginPing(round: number, intervalRounds: number, nowMs: number): boolean {
    if (round - this.#lastPingRound < (this.#outstanding === undefined ? intervalRounds : lostAfterRounds))
      return false;
    this.#lastPingRound = round;
    this.#outstanding = { id: round, sentMs: nowMs };
    return true;
  }

  onPong(id: number, diskMs: number, nowMs: number): void {
    if (this.#outstanding === undefined || this.#outstanding.id !== id) return;
    const roundTripMs = nowMs - this.#outstanding.sentMs;
    this.#outstanding = undefined;
    this.minRoundTripMs = Math.min(this.minRoundTripMs, roundTripMs);
    this.#latestMs = roundTripMs + diskMs;
  }

  /** The connection was lost, or is new. A ping that was lost with it is not a delay. */
  reset(): void {
    this.#outstanding = undefined;
    this.#lastPingRound = Number.NEGATIVE_INFINITY;
    this.#latestMs = 0;
  }
}
