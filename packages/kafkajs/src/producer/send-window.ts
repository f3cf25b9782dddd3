/** Half of the client's buffer limit, at which it rejects further sends. */
export const maxWindowBytes: number = 64 * 1024 * 1024;

/** Applies backpressure: large `send` calls wait until earlier messages are acknowledged, which bounds memory use. */
export class SendWindow {
  #bytes = 0;
  readonly #waiting: (() => void)[] = [];

  /** Whether the caller may {@link take} the bytes. Otherwise it has to {@link wait}. */
  fits(bytes: number): boolean {
    return this.#waiting.length === 0 && this.#hasCapacity(bytes);
  }

  take(bytes: number): void {
    this.#bytes += bytes;
  }

  /** Queues behind earlier callers, then reserves the bytes. */
  async wait(bytes: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#waiting.push(resolve);
    if (this.#waiting.length > 1) await promise;
    while (!this.#hasCapacity(bytes)) {
      const room = Promise.withResolvers<void>();
      this.#waiting[0] = room.resolve;
      await room.promise;
    }
    this.#bytes += bytes;
    this.#waiting.shift();
    this.#waiting[0]?.();
  }

  free(bytes: number): void {
    this.#bytes -= bytes;
    this.#waiting[0]?.();
  }

  /** A message that is larger than the whole window is sent when the window is empty. */
  #hasCapacity(bytes: number): boolean {
    return this.#bytes === 0 || this.#bytes + bytes <= maxWindowBytes;
  }
}
