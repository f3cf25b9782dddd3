import { assert } from '@streambus/runtime';
import type { LogIndex } from '../types/identifiers.ts';

interface Inflight {
  readonly lastIndex: LogIndex;
  readonly bytes: number;
}

/**
 * The append messages in flight to one follower, oldest first.
 *
 * The pipeline is full with `maxMessages` messages or at least `maxBytes` bytes. The last message may exceed
 * `maxBytes`, so that a single larger one can be sent.
 *
 * Invariants:
 * 1. The last indexes are ascending.
 * 2. `bytes` is the sum over all messages in flight.
 */
export class Inflights {
  readonly #maxMessages: number;
  readonly #maxBytes: number;
  #queue: Inflight[] = [];
  #head = 0;
  #bytes = 0;

  constructor(maxMessages: number, maxBytes: number) {
    this.#maxMessages = maxMessages;
    this.#maxBytes = maxBytes;
  }

  get count(): number {
    return this.#queue.length - this.#head;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get full(): boolean {
    return this.count >= this.#maxMessages || this.#bytes >= this.#maxBytes;
  }

  /** Adds a message whose last entry is `lastIndex`. */
  add(lastIndex: LogIndex, bytes: number): void {
    assert(!this.full, () => `inflights are full with ${this.count} messages, ${this.#bytes} bytes`);
    const newest = this.#queue.at(-1);
    assert(newest === undefined || newest.lastIndex < lastIndex, () => `inflight ${lastIndex} does not ascend`);
    this.#queue.push({ lastIndex, bytes });
    this.#bytes += bytes;
  }

  /** Removes the messages up to `index`, which the follower has. */
  freeTo(index: LogIndex): void {
    for (let oldest = this.#queue[this.#head]; oldest !== undefined && oldest.lastIndex <= index; ) {
      this.#bytes -= oldest.bytes;
      this.#head += 1;
      oldest = this.#queue[this.#head];
    }
    this.#dropFreed();
  }

  reset(): void {
    this.#queue = [];
    this.#head = 0;
    this.#bytes = 0;
  }

  /** Unused places are removed in batches, because each removal copies the queue. */
  #dropFreed(): void {
    if (this.#head === this.#queue.length) {
      this.#queue.length = 0;
      this.#head = 0;
    } else if (this.#head >= 64 && this.#head * 2 >= this.#queue.length) {
      this.#queue.splice(0, this.#head);
      this.#head = 0;
    }
  }
}
