const maxEpoch = 2 ** 31 - 1;

/**
 * The epoch of the next request of a share session. The connection keeps the order, so a request need not wait for the
 * previous response.
 */
export class SessionEpoch {
  /** The epoch that ends the session. */
  static readonly final = -1;
  #next = 0;

  /** Whether a request has opened the session. */
  get isOpen(): boolean {
    return this.#next > 0;
  }

  next(): number {
    const epoch = this.#next;
    this.#next = epoch === maxEpoch ? 1 : epoch + 1;
    return epoch;
  }
}
