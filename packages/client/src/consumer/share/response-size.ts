const minBytes = 16 * 1024;
const initialBytes = 1024 * 1024;
const maxBytes = 8 * 1024 * 1024;

/**
 * Adapts the size limit of ShareFetch responses to the speed of the link. Locks run while a response is transferred, so
 * the records of a response that is too large for the link would expire in every delivery.
 */
export class ResponseSize {
  #limitBytes = initialBytes;

  get limitBytes(): number {
    return this.#limitBytes;
  }

  /** @param targetMs - how long a fetch should take at most */
  onResponse(bytes: number, durationMs: number, targetMs: number): void {
    if (bytes === 0) return;
    const fittingBytes = Math.floor((bytes * targetMs) / Math.max(durationMs, 1));
    // A small response says little about the bandwidth, so the limit grows to twice its size at most.
    const nextBytes =
      durationMs > targetMs ? fittingBytes : Math.max(this.#limitBytes, Math.min(fittingBytes, 2 * bytes));
    this.#limitBytes = Math.min(Math.max(nextBytes, minBytes), maxBytes);
  }
}
