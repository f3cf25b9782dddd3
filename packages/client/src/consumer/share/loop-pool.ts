/** Repeats a step in a number of concurrent loops that can change. */
export class LoopPool {
  readonly #step: () => Promise<boolean>;
  readonly #ended = Promise.withResolvers<void>();
  #size = 0;
  #running = 0;

  /** @param step - resolves with false to end its loop */
  constructor(step: () => Promise<boolean>) {
    this.#step = step;
  }

  /** Resolves when the last loop has ended, and rejects when a step does. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  /** Surplus loops end after their current step. @param size - at least 1 */
  resize(size: number): void {
    this.#size = size;
    while (this.#running < size) this.#loop().catch(this.#ended.reject);
  }

  async #loop(): Promise<void> {
    this.#running++;
    while (this.#running <= this.#size) if (!(await this.#step())) break;
    if (--this.#running === 0) this.#ended.resolve();
  }
}
