/** Growth is measured over at least this time, because the end offset advances in steps. */
const windowMs = 2000;

/**
 * Estimates how fast a source partition grows. Brokers report only offsets, so the size comes from the copied records.
 */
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
