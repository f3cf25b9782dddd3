import type { Entry } from '@streambus/raft';

/** The cost of an entry beside its data, as bytes. */
const entryOverheadBytes = 256;

/** A lower load explains no delay. */
const minSurgeBytesPerMs = 64;

const recentMs = 2000;
const usualMs = 10_000;

/** A large entry occupies a slow link long after it was appended. */
const surgeLastsMs = 15_000;

/** Tells whether a leader became slow when its writes increased. The load would slow its successor just as much. */
export class WriteLoad {
  #newBytes = 0;
  #updatedMs: number;
  /** Exponential moving averages, in bytes per millisecond. */
  #recentRate = 0;
  #usualRate = 0;
  #surgeEndsMs = 0;

  constructor(nowMs: number) {
    this.#updatedMs = nowMs;
  }

  get isSurging(): boolean {
    return this.#updatedMs < this.#surgeEndsMs;
  }

  add(entries: readonly Entry[]): void {
    for (const { data } of entries) this.#newBytes += data.length + entryOverheadBytes;
  }

  /** @param isDelayed - a load counts as usual only while the node copes with it */
  update(nowMs: number, isDelayed: boolean): void {
    const average = (rate: number, overMs: number): number =>
      rate * Math.exp((this.#updatedMs - nowMs) / overMs) + this.#newBytes / overMs;
    this.#recentRate = average(this.#recentRate, recentMs);
    if (!isDelayed) this.#usualRate = average(this.#usualRate, usualMs);
    else if (this.#recentRate > Math.max(minSurgeBytesPerMs, 2 * this.#usualRate))
      this.#surgeEndsMs = nowMs + surgeLastsMs;
    this.#newBytes = 0;
    this.#updatedMs = nowMs;
  }
}
