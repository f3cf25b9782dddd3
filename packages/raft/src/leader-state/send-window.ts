import { assert } from '@streambus/runtime';
import type { LogIndex } from '../types/identifiers.ts';

/** How much may be on its way to one follower. */
export interface WindowLimits {
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
}

/** An append that is not acknowledged, linked to the one that was sent after it. */
interface SentAppend {
  readonly lastIndex: LogIndex;
  readonly bytes: number;
  later: SentAppend | undefined;
}

/** The unacknowledged appends to one follower, oldest first. Like TCP's send window, it bounds the pipeline. */
export class SendWindow {
  readonly #limits: WindowLimits;
  #oldest: SentAppend | undefined;
  #newest: SentAppend | undefined;
  #messages = 0;
  #bytes = 0;

  constructor(limits: WindowLimits) {
    this.#limits = limits;
  }

  get messages(): number {
    return this.#messages;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** The append that crosses the byte limit is still sent. Otherwise a large entry would never be. */
  get isFull(): boolean {
    const { maxInflightMessages, maxInflightBytes } = this.#limits;
    return this.#messages >= maxInflightMessages || (this.#bytes > 0 && this.#bytes >= maxInflightBytes);
  }

  recordSent(lastIndex: LogIndex, bytes: number): void {
    assert(!this.isFull, 'entries were sent through a full window');
    const sent: SentAppend = { lastIndex, bytes, later: undefined };
    if (this.#newest === undefined) {
      this.#oldest = sent;
    } else {
      assert(lastIndex > this.#newest.lastIndex, 'appends must be sent in the order of the log');
      this.#newest.later = sent;
    }
    this.#newest = sent;
    this.#messages += 1;
    this.#bytes += bytes;
  }

  /** Acknowledgements are cumulative: one covers every append that ends at or before its index. */
  acknowledge(index: LogIndex): void {
    while (this.#oldest !== undefined && this.#oldest.lastIndex <= index) {
      this.#messages -= 1;
      this.#bytes -= this.#oldest.bytes;
      this.#oldest = this.#oldest.later;
    }
    if (this.#oldest === undefined) this.#newest = undefined;
  }
}
