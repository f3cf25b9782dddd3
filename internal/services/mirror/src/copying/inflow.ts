/** The end of a partition is compared over at least this time, since it advances in steps. */
const windowMs = 2000;

/** Estimates how fast a partition of the other cluster grows. Its brokers tell only offsets, whose size is taken from the copied records. */
export class Inflow {
  #sample: { readonly endOffset: number; readonly atMs: number } | undefined;
  #offsetsPerSecond = 0;
  #bytesPerOffset: number | undefined;

  /** Whether records were copied that show their size. */
  get hasSize(): boolean {
    return this.#bytesPerOffset !== undefined;
  }

  get bytesPerSecond(): number {
    return this.#offsetsPerSecond * (this.#bytesPerOffset ?? 0);
  }

  noteEnd(endOffset: number, atMs: number): void {
    const sample = this.#sample;
    if (sample !== undefined) {
      if (atMs - sample.atMs < windowMs) return;
      this.#offsetsPerSecond = (Math.max(0, endOffset - sample.endOffset) * 1000) / (atMs - sample.atMs);
    }
    this.#sample = { endOffset, atMs };
  }

  noteCopied(offsets: number, sizeBytes: number): void {
    if (offsets > 0) this.#bytesPerOffset = sizeBytes / offsets;
  }
}
