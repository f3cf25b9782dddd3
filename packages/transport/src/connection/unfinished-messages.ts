import { upgradeNotice } from '@streambus/runtime';
import type { AnyChannel } from '../api/channel.ts';
import { frameHeaderBytes } from '../wire/frame.ts';

/** Counts the messages of one peer and channel whose handler has returned a promise that is still pending. */
export class UnfinishedMessages {
  readonly #channel: AnyChannel;
  readonly #onChange: () => void;
  #messages = 0;
  #bytes = 0;
  #wasPaused = false;

  /** @param onChange - called when {@link isFull} has changed */
  constructor(channel: AnyChannel, onChange: () => void) {
    this.#channel = channel;
    this.#onChange = onChange;
  }

  /** Whether the peer has to pause the channel. */
  get isFull(): boolean {
    return this.#messages >= this.#channel.maxQueuedMessages || this.#bytes >= this.#channel.maxQueuedBytes;
  }

  /** Bytes above the channel's limit. Headers count, so that empty messages are bounded too. */
  get excessBytes(): number {
    return this.#bytes + this.#messages * frameHeaderBytes - this.#channel.maxQueuedBytes;
  }

  /** @param result - what the handler returned for a message of this size */
  track(result: unknown, bytes: number): void {
    if (this.#channel.backpressure === false) return;
    if (typeof (result as PromiseLike<unknown> | undefined)?.then !== 'function') return;
    this.#add(1, bytes);
    // A rejection stays unhandled, as an exception of the handler stays uncaught.
    void Promise.resolve(result).finally(() => this.#add(-1, -bytes));
  }

  #add(messages: number, bytes: number): void {
    const wasFull = this.isFull;
    this.#messages += messages;
    this.#bytes += bytes;
    if (this.isFull === wasFull) return;
    if (this.isFull && this.#channel.backpressure === undefined && !this.#wasPaused) {
      this.#wasPaused = true;
      upgradeNotice(
        `channel '${this.#channel.name}' is paused until its handler has finished some messages; set backpressure of the channel to false if the handler waits for later messages, or else to true`,
        'SB_BACKPRESSURE',
      );
    }
    this.#onChange();
  }
}
