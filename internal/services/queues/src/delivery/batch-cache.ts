import type { JobBatch } from '../log/job-batch.ts';

export const maxCachedBytes: number = 8 * 1024 * 1024;

/** The batches with the jobs that workers get next, by base offset. The one that was added first is evicted first. */
export class BatchCache {
  readonly #batches = new Map<number, JobBatch>();
  #bytes = 0;

  get(baseOffset: number): JobBatch | undefined {
    return this.#batches.get(baseOffset);
  }

  add(batch: JobBatch): void {
    this.#delete(batch.baseOffset);
    if (this.#bytes + batch.sizeBytes > maxCachedBytes) {
      for (const baseOffset of this.#batches.keys()) {
        this.#delete(baseOffset);
        if (this.#bytes + batch.sizeBytes <= 0.75 * maxCachedBytes) break;
      }
    }
    this.#batches.set(batch.baseOffset, batch);
    this.#bytes += batch.sizeBytes;
  }

  clear(): void {
    this.#batches.clear();
    this.#bytes = 0;
  }

  #delete(baseOffset: number): void {
    this.#bytes -= this.#batches.get(baseOffset)?.sizeBytes ?? 0;
    this.#batches.delete(baseOffset);
  }
}
