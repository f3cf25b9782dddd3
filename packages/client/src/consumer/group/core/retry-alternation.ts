export interface WorkSources<Work> {
  takeNew(): Work | undefined;
  /** Takes work that had to wait, and may start now. */
  takeDue(): Work | undefined;
  isRetry(work: Work): boolean;
}

/** Alternates retries with new work. If handlers fail slowly, some retry is always due, and would starve the rest. */
export class RetryAlternation<Work> {
  readonly #sources: WorkSources<Work>;
  #wasRetry = false;

  constructor(sources: WorkSources<Work>) {
    this.#sources = sources;
  }

  next(): Work | undefined {
    const { takeNew, takeDue, isRetry } = this.#sources;
    const work = this.#wasRetry ? (takeNew() ?? takeDue()) : (takeDue() ?? takeNew());
    if (work !== undefined) this.#wasRetry = isRetry(work);
    return work;
  }
}
