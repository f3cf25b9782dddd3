/** Runs one task at a time, in the order in which they are added. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();
  #shared: Promise<void> | undefined;

  /** Runs the task after all earlier ones, whether they succeed or fail. Settles as the task does. */
  run<T>(task: () => T | Promise<T>): Promise<T> {
    const result = this.#last.then(task);
    // The caller handles a failure; the next task starts regardless.
    this.#last = result.catch(() => {});
    return result;
  }

  /** Like {@link run}, but if the task of an earlier call has not started yet, it runs for both calls. */
  runShared(task: () => Promise<void>): Promise<void> {
    this.#shared ??= this.run(() => {
      this.#shared = undefined;
      return task();
    });
    return this.#shared;
  }

  /** Resolves when no task that was added before this call is left. */
  async idle(): Promise<void> {
    await this.#last;
  }
}
