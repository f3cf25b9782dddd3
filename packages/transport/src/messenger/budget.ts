import { assert } from '@streambus/runtime';

/** A limit on the number of messages and their bytes. A single message always fits, whatever its size. */
export class Budget {
  readonly maxMessages: number;
  readonly maxBytes: number;
  #messages = 0;
  #bytes = 0;

  constructor(maxMessages: number, maxBytes: number) {
    this.maxMessages = maxMessages;
    this.maxBytes = maxBytes;
  }

  get isEmpty(): boolean {
    return this.#messages === 0;
  }

  /** Counts a message. @returns false, without counting it, if it does not fit */
  tryAdd(bytes: number): boolean {
    const fits = this.#messages === 0 || (this.#messages < this.maxMessages && this.#bytes + bytes <= this.maxBytes);
    if (!fits) return false;
    this.#messages++;
    this.#bytes += bytes;
    return true;
  }

  remove(bytes: number): void {
    assert(this.#messages > 0, 'a budget gets back only the messages that it has counted');
    this.#messages--;
    this.#bytes -= bytes;
    assert(this.#messages > 0 || this.#bytes === 0, 'a budget gets back the bytes that it has counted');
  }
}
