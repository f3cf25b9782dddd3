const sampleEveryMs = 5000;
/** As in the alerts. It spans many rounds of retention, each of which frees space at once. */
const windowMs = 3_600_000;

interface Sample {
  readonly atMs: number;
  readonly freeBytes: number;
}

/** Estimates from the last hour how fast the free space of a disk shrinks. */
export class SpaceForecast {
  readonly #samples: Sample[] = [];
  #latest: Sample | undefined;

  add(sample: Sample): void {
    const samples = this.#samples;
    this.#latest = sample;
    if (sample.atMs - (samples.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY) >= sampleEveryMs) samples.push(sample);
    while (sample.atMs - (samples[0]?.atMs ?? sample.atMs) > windowMs) samples.shift();
  }

  /**
   * Time until only `floorBytes` are free.
   *
   * @returns undefined if the free space does not shrink, or was measured for less than `minSpanMs`
   */
  untilMs(floorBytes: number, minSpanMs: number): number | undefined {
    const [first, latest] = [this.#samples[0], this.#latest];
    if (first === undefined || latest === undefined) return undefined;
    const [spanMs, usedBytes] = [latest.atMs - first.atMs, first.freeBytes - latest.freeBytes];
    if (spanMs < minSpanMs || usedBytes <= 0) return undefined;
    return Math.round((Math.max(0, latest.freeBytes - floorBytes) * spanMs) / usedBytes);
  }
}
