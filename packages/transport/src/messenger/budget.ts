/** A limit on the number of messages and their bytes. A single message always fits, whatever its size. */
export class Budget {
  readonly #maxMessages: number;
  readonly #maxBytes: number;
  #messages = 0;
  #bytes = 0;

  constructor(maxMessages: number, maxBytes: number) {
    this.#maxMessages = maxMessages;
    this.#maxBytes = maxBytes;
  }

  /** Counts a message. @returns false, without counting it, if it does not fit */
  tryAdd(bytes: number): boolean {
    const fits = this.#messages === 0 || (this.#messages < this.#maxMessages && this.#bytes + bytes <= this.#maxBytes);
    if (!fits) return false;
    this.#messages++;
    this.#bytes += bytes;
    return true;
  }

  remove(bytes: number): void {
    this.#messages--;
    this.#bytes -= bytes;
  }
}
